import { mayHave } from "../../../core/ir/effects.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import type { Budget } from "../../../runtime/index.ts";

const mayExit = mayHave(["exit"]);

/** A table that doubles needs three times its size for a moment. */
const headroom = 4;

/** Whether a limit or the spec may end a search that takes so many bytes, before its graph has doubled. Any time limit
 *  counts, so that the answer does not depend on the clock. */
export function mayEndEarly({ program, next, checks }: Problem, budget: Budget, bytes: number): boolean {
  if (budget.millisecondsLeft() < Infinity || headroom * bytes > budget.memoryBytes) return true;
  return (next !== null && mayExit(program, next)) || checks.some(({ expr }) => mayExit(program, expr));
}
