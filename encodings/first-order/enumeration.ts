// Encodes a constant set such as {"prepare", "commit"} as an SMT datatype with one constant for each element.
// A `Lifted` is a TLA+ value in terms of SMT formulas, and `LiftedSet` (`lifted.ts`) documents the set's operations.
import { equalValues, exactText } from "../../src/core/value/index.ts";
import { choose, type Formula } from "./formula.ts";
import { ground, type Lifted, type LiftedSet, same, type Single, setOf, termOf } from "./lifted.ts";
import type { Vocabulary } from "./sorts.ts";

/** Returns the value as a set. A constant set of two or more scalars becomes an SMT
 *  enumeration sort, so that a choice from it is one term and not a case split.
 *
 *  With `isQuantified`, `some` also uses a quantifier over that sort instead of a disjunction. For the fields of
 *  messages, that gives Z3 one trigger for a whole set. */
export function enumerated(value: Lifted, vocabulary: Vocabulary, isQuantified = false): LiftedSet {
  const set = setOf(value, vocabulary.declare);
  if (value.kind !== "ground") return set;
  const elements = typeof value.value === "object" && value.value.kind === "set" ? value.value.elements : [];
  if (elements.length < 2 || elements.some((v) => typeof v === "object" && v.kind !== "model")) return set;
  const { sort, constants } = vocabulary.enumeration(exactText(value.value), elements.length);
  const elementOf = (term: Formula): Lifted => ({
    kind: "cases",
    branches: elements.map((v, i) => ({ when: `(= ${term} ${constants[i]})`, value: { kind: "ground", value: v } })),
    code: { sort, term },
  });
  // The inverse of `elementOf`, for one case of a value. A value outside the set gets the first constant.
  const constantOf = (single: Single): Formula => {
    if (single.kind === "ground")
      return constants[elements.findIndex((e) => equalValues(e, single.value))] ?? constants[0];
    return elements.reduce(
      (other: Formula, e, i) => choose(same(ground(e), single), constants[i], other),
      constants[0],
    );
  };
  // A value that came from `elementOf` remembers its term, and is known to be in the set.
  const rememberedTerm = (v: Lifted): Formula | null =>
    v.kind === "cases" && v.code?.sort === sort ? v.code.term : null;
  // An unknown element: a new uninterpreted function from `parameters` to the sort.
  const arbitrary: LiftedSet["arbitrary"] = (parameters) => {
    const chosen = vocabulary.declare(parameters, sort);
    return (args) => elementOf(chosen(args));
  };
  const quantified: LiftedSet["some"] = (check) => vocabulary.exists(sort, (x) => check(elementOf(x)));
  return {
    ...set,
    has: (v) => (rememberedTerm(v) === null ? set.has(v) : "true"),
    some: isQuantified ? quantified : set.some,
    pick(check) {
      const skolemConstant = arbitrary([]);
      return check(skolemConstant([]));
    },
    split: set.some,
    choose: isQuantified ? (check, { witness }) => elementOf(witness(sort, (x) => check(elementOf(x)))) : set.choose,
    arbitrary,
    code: () => ({ sorts: [sort], of: (v) => [rememberedTerm(v) ?? termOf(v, constantOf)] }),
  };
}
