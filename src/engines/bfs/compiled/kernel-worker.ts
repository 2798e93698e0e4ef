// A helper thread of the compiled search. It needs no spec: it runs the kernel on the batches that it is sent.
import type { MessagePort } from "node:worker_threads";
import { serveTasks } from "../../../runtime/worker-pool.node.ts";
import { FingerprintSet } from "../fingerprint-set.ts";
import { NoCircuit } from "./failures.ts";
import { handOver } from "./hand-over.ts";
import { Kernel } from "./kernel.ts";
import type { KernelReply, KernelRequest } from "./kernel-threads.ts";

serveTasks<{ readonly port: MessagePort }>(({ port }) => {
  const set = new FingerprintSet();
  let kernel: Kernel | undefined;
  const serve = (request: KernelRequest): void => {
    if (request.kind === "circuit") kernel = new Kernel(request.code, request.words, request.maxStepBytes);
    else if (request.kind === "table") set.attach(request.memory);
    else if (kernel !== undefined) {
      const expanded = kernel.expand(request.batch, set);
      const result = expanded && handOver(expanded, request.spare);
      port.postMessage({ kind: "expanded", id: request.id, result, bytes: kernel.bytes } satisfies KernelReply);
    }
  };
  port.on("message", (request: KernelRequest) => {
    try {
      serve(request);
    } catch (error) {
      if (!(error instanceof NoCircuit)) throw error;
      kernel = undefined;
      port.postMessage({ kind: "unavailable" } satisfies KernelReply);
    }
  });
  port.postMessage({ kind: "ready" } satisfies KernelReply);
  return new Promise((resolve) => port.once("close", resolve));
});
