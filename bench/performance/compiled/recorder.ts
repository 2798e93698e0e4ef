// Node preloads this file into each thread of Talus. It adds up the set-up of the compiled search, and appends its
// totals to the file that TALUS_SET_UP names. There are too many trapped states to write a line for each.
import { appendFileSync } from "node:fs";
import { type MarkPhase, markPhaseKey } from "../../../src/runtime/mark-phase.ts";

/** Times are wall seconds. */
export interface SetUp {
  /** In walks and encodings, and in trapped states. */
  compile: number;
  trap: number;
  /** Since when the kernel has expanded more states than the explicit evaluator; milliseconds since 1970, or null. */
  inUseSince: number | null;
  /** Why the compiled search was discarded or never started, or null. */
  obstacle: string | null;
}

const writeMilliseconds = 50;

function recorder(path: string): MarkPhase {
  const totals: SetUp = { compile: 0, trap: 0, inUseSince: null, obstacle: null };
  let work: "compile" | "trap" | null = null;
  let [last, written] = [0, -Infinity];
  return (phase, byKernel, byEvaluator) => {
    const now = performance.now();
    if (work !== null) totals[work] += (now - last) / 1000;
    last = now;
    if (phase === "compile") [work, totals.obstacle] = [phase, null];
    else if (phase === "trap") work = phase;
    else if (phase === "ready") work = null;
    else if (phase === "expanded")
      totals.inUseSince = byKernel > byEvaluator ? (totals.inUseSince ?? Date.now()) : null;
    else if (phase.startsWith("no circuit: ")) [work, totals.inUseSince, totals.obstacle] = [null, null, phase];
    else return;
    if (["trap", "ready", "expanded"].includes(phase) && now - written < writeMilliseconds) return;
    written = now;
    appendFileSync(path, `${JSON.stringify(totals)}\n`);
  };
}

const path = process.env.TALUS_SET_UP;
if (path !== undefined) Reflect.set(globalThis, markPhaseKey, recorder(path));
