import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { LogLine } from "../../core/log/index.ts";
import type { ActionLabel } from "../../core/trace/index.ts";
import type { Value } from "../../core/value/index.ts";
import type { StateMap } from "../../core/value/state-map.ts";
import type { ActorChoice } from "./actors.ts";

/** A state that the spec may be in after the log lines so far, with the path to it. */
export interface Candidate {
  readonly values: readonly Value[];
  /** The step that led to it. */
  readonly action: ActionLabel | null;
  /** The log line that its step matches; null for an unlogged step. */
  readonly line: LogLine | null;
  /** The predecessor; null for an initial state, or once it has been released to save memory. */
  before: Candidate | null;
  /** The parameters that may still stand for the process in each action, given the lines on the path. */
  readonly actors: ActorChoice;
  /** The values that a solver has chosen from large sets for its step. */
  readonly witnesses?: readonly Value[] | undefined;
  /** The first invariant on the path that is false, or fails to evaluate with `error`. */
  readonly violation: { readonly name: string; readonly error: Diagnostic | null } | null;
}

/** Adds a candidate to `seen`. False if an equivalent one, which allows the same continuations, is there already. */
export function addNew(seen: StateMap<true>, { values, actors, violation }: Candidate): boolean {
  const sizeBefore = seen.size;
  seen.set([...values, actors.key, violation === null], true);
  return seen.size > sizeBefore;
}
