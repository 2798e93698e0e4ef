import { Worker } from "node:worker_threads";
import type { QuantifiedSolver } from "./quantified.ts";
import { defaultMegabytes } from "./node-threads.ts";
import type { Z3Start } from "./thread-protocol.ts";
import { workerFile } from "../runtime/worker-file.ts";
import { z3Module } from "./z3-module.ts";

/** How much Z3 may do for one question, in its own unit: a few seconds. */
const mostSteps = 1_000_000;

/** Z3 for formulas with quantifiers, in a thread of its own until `signal` is aborted or it is disposed of. */
export async function quantifiedSolver(signal: AbortSignal): Promise<QuantifiedSolver> {
  const start: Z3Start = { module: await z3Module(), megabytes: defaultMegabytes };
  const worker = new Worker(workerFile("quantified-worker"), {
    workerData: start,
    stdout: true,
    stderr: true,
    execArgv: [],
  });
  let answer: (words: string) => void = () => {};
  worker.on("message", (words: string) => answer(words));
  for (const event of ["error", "exit"]) worker.on(event, () => answer("")); // so it is not known
  const end = (): void => void worker.terminate();
  signal.addEventListener("abort", end, { once: true });
  return {
    refutes: (lines) => {
      if (signal.aborted) return Promise.resolve(false);
      worker.postMessage([`(set-option :rlimit ${mostSteps})`, ...lines, "(check-sat)"].join("\n"));
      return new Promise((resolve) => {
        answer = (words) => resolve(words.trim() === "unsat");
      });
    },
    dispose() {
      signal.removeEventListener("abort", end);
      end();
    },
  };
}
