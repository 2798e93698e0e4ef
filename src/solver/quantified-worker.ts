// The thread in which Z3 decides texts of SMT-LIB, one after the other.
import { parentPort, workerData } from "node:worker_threads";
import { invariant } from "../base/invariant.ts";
import type { Z3Start } from "./thread-protocol.ts";
import { createContext, startZ3 } from "./z3-api.ts";
import { z3Script } from "./z3-module.ts";

const port = parentPort;
invariant(port !== null, "this file is run as a worker thread");
const { module, megabytes } = workerData as Z3Start; // what `quantifiedSolver` passes

const started = startZ3(z3Script(), module, () => {}).then((z3) => {
  z3.ccall("Z3_global_param_set", null, ["string", "string"], ["memory_max_size", String(megabytes)]);
  return z3;
});

port.on("message", (text: string) => {
  void started
    .then((z3) => {
      const context = createContext(z3);
      const answer = z3.ccall("Z3_eval_smtlib2_string", "number", ["number", "string"], [context, text]);
      const words = z3.UTF8ToString(answer);
      z3._Z3_del_context(context);
      return words;
    })
    .catch((error: unknown) => {
      if (/memory|memout|\bOOM\b|call stack/i.test(String(error)) && !/out of bounds/.test(String(error))) return ""; // a limit
      throw error;
    })
    .then((words) => port.postMessage(words));
});
