// Syntactic tests that let an induction over unbounded data assume that the sets in a state are finite.
import type { BuiltinName } from "../../src/core/ir/builtins.ts";
import { freeLocals } from "../../src/core/ir/free-locals.ts";
import type { Argument, DefId, Problem, Program } from "../../src/core/ir/ir.ts";
import { evaluatedParts } from "../../src/core/ir/reachable.ts";
import { reaches } from "../../src/core/ir/reaches.ts";

const infiniteSets: readonly BuiltinName[] = ["Nat", "Int", "Real", "Seq", "STRING", "Any"];

/** Whether every set in every reachable state is finite. That holds if Init and Next use an infinite set only to choose
 *  or test an element that is itself finite. Finiteness is then an invariant, and an induction may assume it. */
export function hasFiniteStates({ program, init, next }: Problem): boolean {
  const visited = new Set<DefId>();
  /** The value of `e`, and any value that it gives to a variable, is finite if those of all variables and locals are. */
  const isFiniteValue = (e: Argument): boolean => {
    if (e.kind === "unbounded" || (e.kind === "choose" && e.set === null)) return false;
    if (e.kind === "exists" || e.kind === "forall")
      return e.bindings.every(({ set }) => hasFiniteElements(set)) && isFiniteValue(e.body);
    if (e.kind === "apply") {
      const isNew = !visited.has(e.definition);
      visited.add(e.definition);
      return e.arguments.every(isFiniteValue) && (!isNew || isFiniteValue(program.definitions[e.definition].body));
    }
    if (e.kind === "builtin" && (e.operator === "\\in" || e.operator === "\\notin"))
      return isFiniteValue(e.arguments[0]) && hasFiniteElements(e.arguments[1]);
    if (e.kind === "builtin" && infiniteSets.includes(e.operator)) return false;
    return evaluatedParts(e, program).every(isFiniteValue);
  };
  /** `e` is a set, possibly infinite, whose elements are finite values. */
  const hasFiniteElements = (e: Argument): boolean => {
    if (e.kind === "apply" && !program.definitions[e.definition].recursive)
      return e.arguments.every(isFiniteValue) && hasFiniteElements(program.definitions[e.definition].body);
    if (e.kind === "filter") return hasFiniteElements(e.binding.set);
    if (e.kind === "map") return e.bindings.every(({ set }) => hasFiniteElements(set)) && isFiniteValue(e.body);
    if (e.kind === "record-set" || e.kind === "product") return evaluatedParts(e, program).every(hasFiniteElements);
    if (e.kind !== "builtin") return isFiniteValue(e);
    if (e.operator === "->") return isFiniteValue(e.arguments[0]) && hasFiniteElements(e.arguments[1]);
    const keepsElements = ["Nat", "Int", "STRING", "Seq", "\\union", "\\intersect", "\\"].includes(e.operator);
    return keepsElements ? e.arguments.every(hasFiniteElements) : isFiniteValue(e);
  };
  return init !== null && next !== null && isFiniteValue(init) && isFiniteValue(next);
}

const hasPowerset = reaches((e) => e.kind === "builtin" && e.operator === "SUBSET");

/** Whether the expression contains `{x \in SUBSET S : P}`. */
const filtersSubsets = reaches((e, program) => e.kind === "filter" && hasPowerset(program, e.binding.set));

/** Whether the expression computes elements from subsets, by `{e : x \in SUBSET S}` or by UNION. */
const mapsPowerset = reaches(
  (e, program) =>
    (e.kind === "map" && e.bindings.some(({ set }) => hasPowerset(program, set))) ||
    (e.kind === "builtin" && e.operator === "UNION" && filtersSubsets(program, e)),
);

/** Whether the expression contains `{e : x \in S}` or `UNION S` where S mentions a local name. */
const rangesOverLocal = reaches(
  (e) =>
    (e.kind === "map" && e.bindings.some(({ set }) => freeLocals(set).size > 0)) ||
    (e.kind === "builtin" && e.operator === "UNION" && freeLocals(e).size > 0),
);

/** Whether a parameter or another local may stand for an expression with SUBSET. */
const namesPowerset = reaches((e, program) => {
  const has = (part: Argument): boolean => hasPowerset(program, part);
  if (e.kind === "apply" || e.kind === "apply-local") return e.arguments.some(has);
  if (e.kind === "let") return e.definitions.some(({ body }) => has(body));
  if (e.kind === "builtin") return e.arguments.some(({ kind }) => kind === "lambda") && has(e);
  return (e.kind === "select" || e.kind === "except") && has(e);
});

/** Whether a type may compute its elements from subsets, as `{Nat \ A : A \in SUBSET Nat}` does. A finite element may then
 *  come from an infinite subset. */
export const mapsSubsets = (program: Program, type: Argument): boolean =>
  mapsPowerset(program, type) || (rangesOverLocal(program, type) && namesPowerset(program, type));
