import { mayHaveOther } from "../../../core/ir/effects.ts";
import type { Argument, Expr, Problem, Program } from "../../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../../core/ir/reachable.ts";
import { makeRecord, makeSet, type Value } from "../../../core/value/index.ts";
import { abandonAfter, tuning } from "../../../runtime/index.ts";
import { aspectOf, searchedExpressions } from "./aspect.ts";
import { countReachable, ValueCounter } from "./value-counter.ts";

/** Returns the part of `TLCGet("spec")` that has the variables, with their names and their numbers of values.
 *  Precondition, or else undefined: `formula` reads nothing else of it, and a second search finds the same states. */
export function specRecord(problem: Problem, formula: Expr): Value | undefined {
  const { program } = problem;
  if (!readsOnlyCounts(program, formula) || problem.symmetry !== null || problem.view !== null) return undefined;
  if (searchedExpressions(aspectOf(problem, "behaviours")).some((e) => hasEffect(program, e))) return undefined;
  const counter = new ValueCounter(program.variables.map(({ id }) => id));
  if (abandonAfter(tuning.diagnosis.counting.finite, () => countReachable(problem, counter)) !== true) return undefined;
  const variables = counter.counts(program, true).variables.map(({ name, values }) =>
    makeRecord([
      ["name", name],
      ["coverage", makeRecord([["distinct", values]])],
    ]),
  );
  return makeRecord([["variables", makeSet(variables)]]);
}

const hasEffect = mayHaveOther(["print", "assert", "outside"]);

/** Whether the formula has `v \in TLCGet("spec").variables`, and reads only `v.name` and `v.coverage` of that record. */
function readsOnlyCounts(program: Program, formula: Expr): boolean {
  const parts = [...reachable(formula, (e) => evaluatedParts(e, program))];
  const isText = (e: Argument, text: string): boolean => e.kind === "literal" && e.value === text;
  const recordOf = (e: Argument, field: string): readonly Argument[] =>
    e.kind === "select" && isText(e.argument, field) ? [e.function] : [];
  const mayGetSpec = (e: Argument): boolean =>
    e.kind === "builtin" &&
    e.operator.startsWith("TLCGet") &&
    (e.arguments[0].kind !== "literal" || isText(e.arguments[0], "spec"));
  const bindings = parts
    .flatMap((e) => (e.kind === "forall" || e.kind === "exists" || e.kind === "map" ? e.bindings : []))
    .filter(({ set }) => recordOf(set, "variables").some(mayGetSpec));
  const isBound = (e: Argument): boolean => e.kind === "local" && bindings.some(({ variable }) => variable.id === e.id);
  const allowed = new Set([
    ...bindings.flatMap(({ set }) => recordOf(set, "variables")),
    ...parts.flatMap((e) => [...recordOf(e, "name"), ...recordOf(e, "coverage")]).filter(isBound),
  ]);
  return bindings.length > 0 && parts.every((e) => allowed.has(e) || !(mayGetSpec(e) || isBound(e)));
}
