// Guesses which integers only name processes. The same 1 may be an acceptor in one place and a ballot in another, so
// they are exchanged by their inferred sort. Only IC3 may use such a guess, since its certificate is validated.
import type { Expr, NamedExpr, Problem } from "../../../core/ir/ir.ts";
import { domainList, makeFunction, makeSet, rangeList, type Value } from "../../../core/value/index.ts";
import type { StateBit } from "../../../../encodings/finite-domains/transition-system.ts";
import { type Sort, Sorts } from "../../inference/types/sorts.ts";
import { withValues } from "../../../../encodings/first-order/resize/with-values.ts";
import { constantSets } from "../../../engines/shared/symmetry/constant-sets.ts";
import { type Image, keyOf } from "./rename.ts";
import type { Candidate } from "./symmetry-of.ts";

/** Maps an integer of a sort. `isNamed`: the spec has a literal for it there. */
type Visit = (integer: number, sort: Sort, isNamed: boolean) => Value;

/**
 * Returns the constant sets of integers that are the values of a sort without order or arithmetic, apart from literals
 * such as 0 for "nobody". `predicates` define the variables that `bits` has beyond those of the program.
 */
export function integerGroups(
  problem: Problem,
  predicates: readonly NamedExpr[],
  bits: readonly StateBit[],
): readonly Candidate[] {
  const sets = [...constantSets(problem.program)].filter(
    ([, { elements }]) => elements.length > 1 && elements.every((value) => typeof value === "number"),
  );
  if (sets.length === 0) return [];
  // as literals, `1..N` orders nothing and `{1, 2}` names nothing
  const sorts = new Sorts({ ...problem, program: withValues(problem.program, new Map(sets)) });
  const variables = problem.program.variables.map(({ id, span }): Expr => ({ kind: "variable", variable: id, span }));
  const roots = [...variables, ...predicates.map(({ expr }) => expr)].map((e) => sorts.of(e, new Map()));
  const uses = bits.map((bit) => {
    const found: { integer: number; sort: Sort; isNamed: boolean }[] = [];
    const record: Visit = (integer, sort, isNamed) => {
      found.push({ integer, sort, isNamed });
      return integer;
    };
    keyOf(bit, imageOf(roots, record));
    if (bit.fact.kind === "equals" && bit.fact.otherwise !== null)
      imageOf(roots, record)(bit.fact.otherwise.value, "scalar", bit, bit.path.length);
    return found;
  });
  const matches = [...Map.groupBy(uses.flat(), ({ sort }) => sort.root)].flatMap(([sort, own]) => {
    const free = new Set<Value>(own.map(({ integer }) => integer));
    for (const { integer, isNamed } of own) if (isNamed) free.delete(integer);
    const set = sets.find(([, { elements }]) => elements.length === free.size && elements.every((v) => free.has(v)));
    return set === undefined || sort.isOrdered ? [] : [{ sort, group: set[1].elements }];
  });
  // Sorts with the same values move together, because the inference may have missed a link between them.
  return [...Map.groupBy(matches, ({ group }) => group)].map(([group, own]) => {
    const moves = ({ root }: Sort): boolean => own.some(({ sort }) => sort === root);
    return {
      group,
      swap: (a, b) => imageOf(roots, (n, sort) => (moves(sort) ? (n === a ? b : n === b ? a : n) : n)),
      mentioned: (bit) => group.filter((v) => uses[bit].some(({ integer, sort }) => integer === v && moves(sort))),
    };
  });
}

/** Applies `visit` to the integers of state bits. `roots` has the sort of each variable. */
function imageOf(roots: readonly Sort[], visit: Visit): Image {
  const map = (value: Value, sort: Sort, isNamed = false): Value => {
    if (typeof value === "number") return visit(value, sort, isNamed || sort.root.constants.has(value));
    if (typeof value !== "object" || value.kind === "model") return value;
    if (value.kind === "set") return makeSet(value.elements.map((element) => map(element, sort.part("element"))));
    const range = rangeList(value);
    return makeFunction(domainList(value).map((key, i) => [mapKey(key, sort), map(range[i], sortAt(sort, key))]));
  };
  const mapKey = (key: Value, sort: Sort): Value =>
    map(key, sort.part("key"), typeof key === "number" && sort.namesKey(key));
  return (value, role, { variable, path }, depth) => {
    const sort = path.slice(0, depth).reduce((outer, key) => sortAt(outer, key.value), roots[variable]);
    return role === "key" ? mapKey(value, sort) : map(value, role === "element" ? sort.part("element") : sort);
  };
}

function sortAt(sort: Sort, key: Value): Sort {
  const isField = typeof key === "string" || (typeof key === "number" && sort.namesKey(key));
  return sort.part(isField ? `.${key}` : "value");
}
