// Z3 as a `QuantifiedSolver` under Node.js. Effort is limited by Z3's deterministic step count (`rlimit`) and not by
// time, so the answers do not depend on the load of the machine.
import { setMaxListeners } from "node:events";
import { checkpoint, spend, spendSeconds, ticks, ticksPerSecond, tuning } from "../../runtime/index.ts";
import { InternalError } from "../../base/invariant.ts";
import { type Z3Options, z3Thread } from "../threads/node-threads.ts";
import type { Instantiated, QuantifiedSolver } from "./quantified.ts";
import { isRecording, recordRefuted } from "./record-unsat.ts";
import { Slices } from "../slices.ts";
import { type NoReply, SolverThread } from "../threads/solver-thread.ts";
import type { InstancesRequest, ThreadReply, ThreadRequest } from "../threads/thread-protocol.ts";

/** The thread of one solver. */
interface Channel {
  readonly signal: AbortSignal;
  /** Replaces the thread if it exceeds its memory, or crashes where it may. */
  send(request: ThreadRequest, mayCrash: boolean): Promise<ThreadReply | NoReply>;
}

const secondsPerStep = (): number => ticks.z3QuantifiedStep / ticksPerSecond;

/** Starts Z3 for quantified formulas in its own thread, which runs until `signal` is aborted or the solver is disposed
 *  of. A query throws if the thread has crashed. */
export async function quantifiedSolver(signal: AbortSignal, options: Z3Options = {}): Promise<QuantifiedSolver> {
  spend(ticks.z3Start);
  await checkpoint(signal);
  const start = await z3Thread(options);
  let thread = new SolverThread("Z3", start());
  const dispose = (): void => {
    signal.removeEventListener("abort", dispose);
    thread.stop();
  };
  setMaxListeners(0, signal); // each solver of a pool listens
  signal.addEventListener("abort", dispose);
  const send: Channel["send"] = async (request, mayCrash) => {
    const reply = await thread.send(request, signal);
    if (reply.kind !== "died") return reply;
    if (!mayCrash && !isMemoryLimit(reply.detail))
      throw new InternalError(`Z3 runs a script without a crash (${reply.detail})`);
    thread = new SolverThread("Z3", start());
    return reply;
  };
  const channel = { signal, send };
  // with infinite growth, a query gets one short attempt and then its whole budget
  const twoSlices = new Slices(Infinity);
  return {
    async refutes(lines, maxSeconds = tuning.z3.quantifiedQuery) {
      const isRefuted = (await solve(channel, [...lines, "(check-sat)"], twoSlices, maxSeconds)) === "unsat";
      if (isRefuted) recordRefuted(lines);
      return isRefuted;
    },
    async unsatCore(lines, assumed, maxSeconds) {
      const check = [`(check-sat-assuming (${assumed.join(" ")}))`, "(get-unsat-core)"];
      const script = ["(set-option :produce-unsat-cores true)", ...lines, ...check];
      const core = /^unsat\s+\(([^()]*)\)$/.exec(await solve(channel, script, twoSlices, maxSeconds))?.[1].split(/\s+/);
      if (core === undefined) return null;
      recordRefuted(withCore(lines, assumed, core));
      return assumed.filter((name) => core.includes(name));
    },
    async instantiate(lines, assumed, maxSeconds, seed) {
      const found = await instantiate(channel, { text: lines.join("\n"), assumed, seed }, maxSeconds);
      if (found.kind === "refuted") recordRefuted(withCore(lines, assumed, found.core));
      return found;
    },
    async solveHorn(lines, maxSeconds) {
      // Spacer crashes on some nonlinear clauses, and another prover may succeed
      const answer = await solve(channel, [...lines, "(check-sat)", "(get-model)"], new Slices(), maxSeconds, true);
      return answer.startsWith("sat") ? answer.slice("sat".length) : null;
    },
    dispose,
  };
}

/** Returns Z3's answer with the output that follows it; empty if the thread has ended. It runs the script with a growing
 *  step limit, each time from scratch, until Z3 decides it, gives up, or has had `maxSeconds`. */
async function solve(
  { signal, send }: Channel,
  lines: readonly string[],
  slices: Slices,
  maxSeconds: number,
  mayCrash = false,
): Promise<string> {
  for (let index = 0; !signal.aborted; index++) {
    spend(ticks.z3Context);
    const seconds = await slices.begin(index, maxSeconds, signal);
    const maxSteps = Math.round(seconds / secondsPerStep());
    const text = [`(set-option :rlimit ${maxSteps})`, ...lines, "(get-info :rlimit)"].join("\n");
    const reply = await send({ kind: "script", text }, mayCrash);
    const output = reply.kind === "output" ? reply.text : "";
    const [, answer = "", steps = "0"] = /^(.*?)\s*\(:rlimit (\d+)\)\s*$/s.exec(output) ?? [];
    slices.end(Number(steps) * secondsPerStep());
    if (/^(un)?sat\b/.test(answer) || Number(steps) < maxSteps || seconds === maxSeconds) return answer;
  }
  return "";
}

/** Runs a refutation by instances slice by slice. Each is charged when it ends, and the next one continues it. */
async function instantiate(
  { signal, send }: Channel,
  first: InstancesRequest["query"],
  maxSeconds: number,
): Promise<Instantiated> {
  const sliceSteps = tuning.z3.firstSlice / secondsPerStep();
  spend(ticks.z3Context);
  for (let query = first, maxSteps = maxSeconds / secondsPerStep(); maxSteps > 0; query = null) {
    await checkpoint(signal);
    const reply = await send({ kind: "instances", query, sliceSteps, maxSteps, wantsScript: isRecording() }, false);
    if (reply.kind !== "instances") break;
    const { state, steps } = reply;
    spendSeconds(steps * secondsPerStep());
    maxSteps -= steps;
    if (state.kind === "refuted") {
      recordRefuted(state.script, "ground");
      return { kind: "refuted", core: state.core };
    }
    if (state.kind !== "paused") return state;
  }
  return { kind: "unknown" };
}

/** Returns the lines in which only the assumptions of the core hold. */
const withCore = (lines: readonly string[], assumed: readonly string[], core: readonly string[]): readonly string[] => [
  ...lines,
  ...assumed.map((name) => `(assert ${core.includes(name) ? name : `(not ${name})`})`),
];

/** Whether a crash message means that Z3 ran out of memory. Its script interpreter reports that by exit code 101. */
const isMemoryLimit = (detail: string): boolean =>
  /memory|memout|\bOOM\b|call stack|status: 101\b/i.test(detail) && !/out of bounds/.test(detail);
