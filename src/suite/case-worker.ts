import { parentPort, workerData } from "node:worker_threads";
import type { Checked, EngineName } from "../answer/index.ts";
import { invariant } from "../base/invariant.ts";
import { diskHost } from "../model/disk-host.ts";
import { readModel } from "../model/read-model.ts";
import { engines } from "../run/engines.ts";
import { proveAgain } from "../run/prove-again.ts";
import type { CaseMessage, CaseOrder } from "./case-messages.ts";
import { foundOf, withSize } from "./found-of.ts";
import { inputsOf, WatchedEnvironment } from "./inputs.ts";

// Entry of the thread of one model: reads it, asks an engine, and sends what that has found.
const port = parentPort;
invariant(port !== null, "this is the entry of a thread");
const send = (message: CaseMessage): void => port.postMessage(message);
const order = workerData as CaseOrder; // written by run-case.ts
void run(); // no `await` at the top of a thread's entry: Node 20 crashes when it ends a thread in the middle of one

async function run(): Promise<void> {
  try {
    const host = diskHost();
    const environment = new WatchedEnvironment();
    for (const [name, value] of host.environment ?? []) environment.set(name, value);
    const model = readModel(order.request, { ...host, environment });
    const { earlier, timeoutSeconds } = order;
    const certificate = earlier?.certificate ?? null;
    if (certificate !== null && (await proveAgain(model, certificate, { timeoutSeconds })))
      return send({ kind: "confirmed" });
    const ask = (engine: EngineName): Promise<Checked> =>
      engines[engine](model, {
        timeoutSeconds: order.timeoutSeconds,
        memoryMegabytes: order.memoryMegabytes,
        workers: 1, // other models have the other processors
        ...(order.length === null
          ? {}
          : { length: order.length, walkLength: order.length, bound: order.length, looksBeyond: true }),
        ...(order.walks === null ? {} : { walks: order.walks }),
      });
    let engine = order.engine ?? "explore";
    let answer = await ask(engine);
    if (order.engine === null && answer.verdict.kind === "unknown") {
      const bounded = await ask("bounded");
      if (bounded.verdict.kind !== "unknown") [engine, answer] = ["bounded", bounded];
    }
    const run = {
      found: foundOf(answer),
      engine,
      // it says nothing about properties with proofs of their own
      certificate: answer.details.liveness === undefined ? (answer.details.certificate ?? null) : null,
    };
    send({ kind: "draft", run: { ...run, inputs: null } });
    const found = await withSize(run.found, answer);
    send({ kind: "found", run: { ...run, found, inputs: inputsOf(model.texts, environment) } });
  } catch (error) {
    if (error instanceof RangeError && /call stack/.test(error.message)) send({ kind: "too-deep" });
    else send({ kind: "bug", message: error instanceof Error ? error.message : String(error) });
  }
}
