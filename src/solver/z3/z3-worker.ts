// The thread in which one Z3 runs: it answers requests one after the other and blocks while Z3 thinks.
import { parentPort, workerData } from "node:worker_threads";
import { invariant } from "../../base/invariant.ts";
import { isOutOfMemory } from "../../runtime/is-out-of-memory.ts";
import { Instantiation } from "./instances/index.ts";
import { runScript, startZ3 } from "./z3-api.ts";
import type { ThreadReply, ThreadRequest, Z3Start } from "../threads/thread-protocol.ts";
import { z3Script } from "./z3-module.ts";
import { Z3Session } from "./z3-session.ts";

const port = parentPort;
invariant(port !== null, "this file is run as a worker thread");
const { module, megabytes } = workerData as Z3Start; // what `z3Thread` passes

let printed = "";
const started = startZ3(z3Script(), module, megabytes, (text) => {
  printed = text;
});
let session: Z3Session | undefined;
let instantiation: Instantiation | undefined;

async function answer(request: ThreadRequest): Promise<ThreadReply> {
  try {
    const z3 = await started;
    if (request.kind === "script") return { kind: "output", text: runScript(z3, request.text) };
    if (request.kind === "instances") return (instantiation ??= new Instantiation(z3)).answer(request);
    return (session ??= new Z3Session(z3)).answer(request);
  } catch (error) {
    const message = isOutOfMemory(error) ? "out of memory" : error instanceof Error ? error.message : String(error);
    return { kind: "died", detail: [message, printed].filter((text) => text !== "").join("; ") };
  }
}

port.on("message", (request: ThreadRequest) => void answer(request).then((reply) => port.postMessage(reply)));
