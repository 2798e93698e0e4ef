import { type CommandName, weightOf } from "../../answer/index.ts";
import { nothingToCheck } from "../../frontend/config/nothing-to-check.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Model } from "../../frontend/model/index.ts";

/** The commands that look for errors; the others ask something else of a model. */
const searches: ReadonlySet<CommandName> = new Set(["check", "prove", "explore", "simulate", "dfs"]);

/** What a model leaves unchecked, see `nothingToCheck`; of no interest where an error was found. */
export function unchecked(
  command: CommandName,
  { lowered, config }: Model,
  problem: Problem,
  verdict: Verdict,
): readonly Diagnostic[] {
  if (lowered === null || !searches.has(command) || weightOf(verdict) === 2) return [];
  return nothingToCheck(lowered, config, problem);
}
