import type { CommandName } from "../../answer/index.ts";
import { remember } from "../../base/remember.ts";
import { nothingToCheck } from "../../frontend/config/nothing-to-check.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { isError, type Verdict } from "../../eval/verdict/verdict.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Model } from "../../frontend/model/index.ts";
import { falseInstanceAssumptions } from "./false-instance-assumptions.ts";
import { stringOrderWarnings } from "./string-order.ts";

/** The commands that search for errors. Only these warn of a model that checks nothing. */
const searches: ReadonlySet<CommandName> = new Set(["check", "prove", "explore", "simulate", "dfs"]);

/** A run builds several answers to one problem. */
const orderWarnings = remember(
  (problem: Problem) => remember((length: number) => stringOrderWarnings(problem, length)),
  new WeakMap(),
);

/** Warns of false assumptions of instances; unless an error was found, of a model that checks nothing; and of a success
 *  that depends on the order of strings. */
export function unchecked(
  command: CommandName,
  { lowered, config }: Model,
  problem: Problem,
  verdict: Verdict,
): readonly Diagnostic[] {
  if (lowered === null) return [];
  const hasError = isError(verdict);
  const vacuous = searches.has(command) && !hasError ? nothingToCheck(lowered, config, problem) : [];
  const isSuccess = verdict.kind === "holds" || verdict.kind === "proved";
  const length = verdict.kind === "holds" && !verdict.complete ? verdict.depth : Infinity;
  return [...falseInstanceAssumptions(lowered), ...vacuous, ...(isSuccess ? orderWarnings(problem)(length) : [])];
}
