// Syntactic tests of whether evaluation depends on anything besides the state, such as TLC's registers or statistics.
// Guided search and trace minimization restart walks in the middle, so they need it not to.
import { type Effect, effectOf, mayHave, mayHaveOther } from "../../core/ir/effects.ts";
import type { Argument, Problem, Program } from "../../core/ir/ir.ts";
import { evaluatedParts } from "../../core/ir/reachable.ts";
import { searchedExpressions } from "../shared/states/aspect.ts";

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

const readsSearch = mayHave(["exit", "level", "config"]);

/** Whether the expression may read `TLCGet("level")`. */
export const readsLevel = mayHave(["level"]);

const harmless: readonly Effect[] = ["print", "assert", "outside", "level", "config", "property", "exit"];

/** `TLCSet("exit", ...)` is TRUE whatever its argument, which usually reads the clock. */
const hasEffectOutsideExit = mayHaveOther(harmless, (e, program) =>
  effectOf(e) === "exit" ? [] : evaluatedParts(e, program),
);
const hasOtherEffect = mayHaveOther([...harmless, "queue", "statistic"]);

/** An exit condition may read statistics, but not registers: each evaluator has its own. */
const hasEffect = (program: Program, e: Argument): boolean =>
  hasEffectOutsideExit(program, e) || hasOtherEffect(program, e);
