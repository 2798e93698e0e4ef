/**
 * The phases of a thread of the breadth-first search. Each lasts until the thread's next mark.
 * - "level": the coordinator has completed a level, and works alone. The values are its steps and the generated states.
 * - "round": the coordinator sends a round to the helpers, or does work of its own while they run tasks.
 * - "send": the coordinator sends a phase of the compiled search to so many helpers.
 * - "batch": a thread expands the batch with this index, or runs that task of the compiled search.
 * - "reply": a thread has no batch left. A helper sends its results, and the coordinator receives them.
 * - "idle": a helper waits for a round, and reads it.
 * - "serial": the coordinator has all replies, and works alone.
 * - "grow", "grown": the coordinator interrupts its phase to make room for fingerprints, while all helpers wait.
 * - "end": the search and the check of its temporal properties are over.
 *
 * The compiled search also marks its set-up:
 * - "compile", "trap": it walks and encodes, or expands a trapped state, until "ready".
 * - "expanded": the values are the states that the kernel has expanded, and the explicit evaluator, also in a paused interpreter.
 * - "no circuit: REASON": an attempt has failed, or it cannot start.
 */
export type Phase =
  | "level"
  | "round"
  | "send"
  | "batch"
  | "reply"
  | "idle"
  | "serial"
  | "grow"
  | "grown"
  | "end"
  | "compile"
  | "trap"
  | "ready"
  | "expanded"
  | `no circuit: ${string}`;

export type MarkPhase = (phase: Phase, ...values: readonly number[]) => void;

/** The global under which a benchmark preloads its recorder into each thread. */
export const markPhaseKey = Symbol.for("talus.markPhase");

/** Undefined outside such a benchmark, so `markPhase?.(...)` does not even evaluate its arguments. */
export const markPhase: MarkPhase | undefined = Reflect.get(globalThis, markPhaseKey);
