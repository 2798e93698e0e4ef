import { equalValues, exactText } from "../../core/value/index.ts";
import { choose, type Formula } from "./formula.ts";
import { ground, type Lifted, type LiftedSet, same, type Single, setOf, termOf } from "./lifted.ts";
import type { Vocabulary } from "./sorts.ts";

/** Returns the value as a set. If the vocabulary has arithmetic, a constant set of two or more scalars becomes an SMT
 *  enumeration sort, so that a choice from it is one term and not a case split.
 *
 *  With `isQuantified`, `some` also uses a quantifier over that sort instead of a disjunction. For the fields of
 *  messages, that gives Z3 one trigger for a whole set. */
export function enumerated(value: Lifted, vocabulary: Vocabulary, isQuantified = false): LiftedSet {
  const set = setOf(value, vocabulary.declare);
  if (!vocabulary.hasArithmetic || value.kind !== "ground") return set;
  const elements = typeof value.value === "object" && value.value.kind === "set" ? value.value.elements : [];
  if (elements.length < 2 || elements.some((v) => typeof v === "object" && v.kind !== "model")) return set;
  const { sort, constants } = vocabulary.enumeration(exactText(value.value), elements.length);
  // the element that a term of the sort denotes
  const element = (term: Formula): Lifted => ({
    kind: "cases",
    branches: elements.map((v, i) => ({ when: `(= ${term} ${constants[i]})`, value: { kind: "ground", value: v } })),
    code: { sort, term },
  });
  // a value outside the set gets the first constant
  const constantOf = (single: Single): Formula => {
    if (single.kind === "ground")
      return constants[elements.findIndex((e) => equalValues(e, single.value))] ?? constants[0];
    return elements.reduce(
      (other: Formula, e, i) => choose(same(ground(e), single), constants[i], other),
      constants[0],
    );
  };
  const codeOf = (v: Lifted): Formula =>
    v.kind === "cases" && v.code?.sort === sort ? v.code.term : termOf(v, constantOf);
  const some: LiftedSet["some"] = (check) => vocabulary.exists(sort, (x) => check(element(x)));
  return {
    ...set,
    has: (v) => (v.kind === "cases" && v.code?.sort === sort ? "true" : set.has(v)),
    some: isQuantified ? some : set.some,
    pick: (check) => check(element(vocabulary.declare([], sort)([]))),
    split: set.some,
    arbitrary(parameters) {
      const chosen = vocabulary.declare(parameters, sort);
      return (args) => element(chosen(args));
    },
    code: () => ({ sorts: [sort], of: (v) => [codeOf(v)] }),
  };
}
