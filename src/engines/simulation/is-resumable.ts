// Syntactic tests of whether evaluation depends on anything besides the state, such as TLC's registers or statistics.
// Guided search and trace minimization restart walks in the middle, so they need it not to.
import { builtin, compositionProperty } from "../../core/ir/builtins.ts";
import type { Argument, Problem, Program } from "../../core/ir/ir.ts";
import { evaluatedParts } from "../../core/ir/reachable.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { searchedExpressions } from "../../search/aspect.ts";

/** Whether a walk can be resumed from a state and its depth alone. That is the precondition of guided search and of
 *  minimization. It fails if the spec uses registers, statistics, random values or file output. */
export function isResumable(problem: Problem): boolean {
  return !searchedExpressions({ ...problem, view: null }).some((e) => hasEffect(problem.program, e));
}

/** Whether lassos can be minimized. A loop revisits its states at other depths, and its formulas are evaluated outside
 *  the search, so nothing may read the level or the configuration either. */
export function hasResumableLassos(problem: Problem): boolean {
  const { program, fairness, liveness } = problem;
  const all = [...searchedExpressions(problem), ...fairness, ...liveness.map(({ expr }) => expr)];
  return !all.some((e) => hasEffect(program, e) || readsSearch(program, e));
}

const readsSearch = reaches((e) => isExit(e) || calls(e, "TLCGet", ["level", "config"]));

/** Whether the expression may read `TLCGet("level")`. */
export const readsLevel = reaches((e) => calls(e, "TLCGet", ["level"]));

/** `TLCSet("exit", ...)` is TRUE whatever its argument, which usually reads the clock. */
const isExit = (e: Argument): boolean => calls(e, "TLCSet", ["exit"]);

/** Whether this is a built-in operator with an effect, other than the harmless ones. */
const isEffect = (e: Argument): boolean =>
  e.kind === "builtin" &&
  builtin(e.operator).effect !== undefined &&
  !["Print", "PrintT", "Assert"].includes(e.operator) &&
  !calls(e, "TLCGet", ["level", "config", compositionProperty]) &&
  !isExit(e);

const isStatistic = (e: Argument): boolean =>
  calls(e, "TLCGet", ["duration", "diameter", "generated", "distinct", "queue", "stats"]);

const hasEffectOutsideExit = reaches(isEffect, (e, program) => (isExit(e) ? [] : evaluatedParts(e, program)));
const hasOtherEffect = reaches((e) => isEffect(e) && !isStatistic(e));

/** An exit condition may read statistics, but not registers: each evaluator has its own. */
const hasEffect = (program: Program, e: Argument): boolean =>
  hasEffectOutsideExit(program, e) || hasOtherEffect(program, e);

/** Whether `e` applies the built-in operator to one of these literal keys. */
function calls(e: Argument, operator: string, keys: readonly unknown[]): boolean {
  if (e.kind !== "builtin" || e.operator !== operator) return false;
  const [key] = e.arguments;
  return key.kind === "literal" && keys.includes(key.value);
}
