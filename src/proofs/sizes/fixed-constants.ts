import type { Argument, DefId, Expr, NamedExpr, Problem, Program } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { printValue } from "../../core/value/index.ts";
import { changedWith, type OpenConstant } from "../../../encodings/first-order/open-constants.ts";
import type { Lowered } from "../../frontend/lower/lowered.ts";
import { assumptionProblem, assumptionsAbout } from "./size-assumptions.ts";

/**
 * Returns the names of the constants that a proof depends on, and that keep their values while the `open` ones change.
 * It leaves out model values that stand for themselves, as in `None = None`.
 */
export function fixedConstants(
  lowered: Lowered,
  problem: Problem,
  candidate: NamedExpr,
  open: readonly OpenConstant[],
): readonly string[] {
  const { program, init, next, checks } = problem;
  const formulas = [init, next, ...[candidate, ...checks].map(({ expr }) => expr)].filter((e) => e !== null);
  // the problem may have further definitions, which reuse the ids of `lowered.instances`
  const ofSpec = new Map([...lowered.constants].filter(([id]) => id < lowered.program.definitions.length));
  const assumed = assumptionProblem(lowered, problem);
  const assumptions = assumptionsAbout(assumed, open).map(({ expr }) => expr);
  const names = [
    ...fixedIn(program, formulas, ofSpec, open),
    ...fixedIn(assumed.program, assumptions, lowered.constants, open),
  ];
  return [...new Set(names)].sort();
}

function fixedIn(
  program: Program,
  formulas: readonly Expr[],
  constants: ReadonlyMap<DefId, string>,
  open: readonly OpenConstant[],
): readonly string[] {
  const resized = changedWith(program, open);
  const isResized = (e: Argument): boolean => e.kind === "apply" && resized.has(e.definition);
  const changes = reaches((e) => isResized(e) || e.kind === "variable");
  const partsOf = (e: Argument): readonly Argument[] => (isResized(e) ? [] : evaluatedParts(e, program));
  return formulas
    .flatMap((formula) => [...reachable(formula, partsOf)])
    .flatMap((e) => {
      if (e.kind !== "apply" || isResized(e)) return [];
      const name = constants.get(e.definition);
      const { body } = program.definitions[e.definition];
      if (name === undefined || changes(program, body)) return [];
      return body.kind === "literal" && printValue(body.value) === name ? [] : [name];
    });
}
