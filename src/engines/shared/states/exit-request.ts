import type { Evaluator } from "../../../semantics/evaluator/index.ts";
import type { Verdict } from "../../../semantics/verdict/verdict.ts";

/** Whether the spec has evaluated `TLCSet("exit", TRUE)`. As in TLC, a search finishes the current state and ends. */
export function isExitRequested({ registers }: Evaluator): boolean {
  return registers.has('"exit"');
}

/** Returns the verdict of a search that the spec has ended early, with no error up to `depth` steps. */
export function exitVerdict(depth: number): Verdict {
  const detail = 'the spec ended the search with TLCSet("exit", TRUE)';
  return { kind: "unknown", depth, reason: "incomplete", cause: "exit", detail };
}
