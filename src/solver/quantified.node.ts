import { checkpoint, spend, ticks, ticksPerSecond, tuning } from "../runtime/index.ts";
import { InternalError } from "../base/invariant.ts";
import { startWorker } from "../runtime/start-worker.node.ts";
import { isOutOfMemory } from "../runtime/is-out-of-memory.ts";
import { defaultMegabytes } from "./node-threads.ts";
import type { QuantifiedSolver } from "./quantified.ts";
import { Slices } from "./slices.ts";
import type { Z3Start } from "./thread-protocol.ts";
import { z3Module } from "./z3-module.ts";

const secondsPerStep = ticks.z3QuantifiedStep / ticksPerSecond;

/** Z3 for formulas with quantifiers, in a thread of its own until `signal` is aborted or it is disposed of. A query throws
 *  if the thread has crashed. */
export async function quantifiedSolver(signal: AbortSignal): Promise<QuantifiedSolver> {
  spend(ticks.z3Start);
  await checkpoint(signal);
  const { run, dispose } = startThread({ module: await z3Module(), megabytes: defaultMegabytes }, signal);
  /** Returns Z3's answer and what it prints with it. Each slice starts from scratch. */
  const solve = async (lines: readonly string[], slices: Slices, maxSeconds: number): Promise<string> => {
    for (let index = 0; !signal.aborted; index++) {
      spend(ticks.z3Context);
      const seconds = await slices.begin(index, maxSeconds, signal);
      const maxSteps = Math.round(seconds / secondsPerStep);
      const output = await run([`(set-option :rlimit ${maxSteps})`, ...lines, "(get-info :rlimit)"]);
      const [, answer = "", steps = "0"] = /^(.*?)\s*\(:rlimit (\d+)\)\s*$/s.exec(output) ?? [];
      slices.end(Number(steps) * secondsPerStep);
      if (/^(un)?sat\b/.test(answer) || Number(steps) < maxSteps || seconds === maxSeconds) return answer;
    }
    return "";
  };
  const twoSlices = new Slices(Infinity);
  return {
    refutes: async (lines) =>
      (await solve([...lines, "(check-sat)"], twoSlices, tuning.z3.quantifiedQuery)) === "unsat",
    async solveHorn(lines, maxSeconds) {
      const answer = await solve([...lines, "(check-sat)", "(get-model)"], new Slices(), maxSeconds);
      return answer.startsWith("sat") ? answer.slice("sat".length) : null;
    },
    dispose,
  };
}

interface Thread {
  /** Returns Z3's output for a script; empty once the thread is stopped or out of memory. */
  readonly run: (lines: readonly string[]) => Promise<string>;
  readonly dispose: () => void;
}

function startThread(start: Z3Start, signal: AbortSignal): Thread {
  const worker = startWorker("quantified-worker", start, { isMuted: true });
  let isStopped = false;
  const ended = new Promise<string>((resolve, reject) => {
    worker.on("error", (error) => (isStopped || isOutOfMemory(error) ? resolve("") : reject(error)));
    worker.on("exit", (code) =>
      isStopped ? resolve("") : reject(new InternalError(`Z3's thread lives until it is stopped (exit code ${code})`)),
    );
  });
  ended.catch(() => undefined); // the next query throws it
  const dispose = (): void => {
    isStopped = true;
    signal.removeEventListener("abort", dispose);
    void worker.terminate();
  };
  signal.addEventListener("abort", dispose);
  const run = (lines: readonly string[]): Promise<string> => {
    if (signal.aborted) return Promise.resolve("");
    worker.postMessage(lines.join("\n"));
    return Promise.race([ended, new Promise<string>((resolve) => worker.once("message", resolve))]);
  };
  return { run, dispose };
}
