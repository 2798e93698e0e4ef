import { all, choose, type Formula, no, yes } from "./formula.ts";
import { foreignMember, integerTerm, type Lifted, type LiftedSet, termOf, test } from "./lifted.ts";
import type { Vocabulary } from "./sorts.ts";

export const integer = (term: Formula): Lifted => ({ kind: "integer", term });

/** Returns the term of an integer. It is meaningless where `isInteger` is false. */
export const integerOf = (value: Lifted): Formula => termOf(value, (v) => integerTerm(v) ?? "0");

export const isInteger = (value: Lifted): Formula => test(value, (v) => (integerTerm(v) === null ? no : yes));

export const atMost = (a: Formula, b: Formula): Formula =>
  /^\d+$/.test(a) && /^\d+$/.test(b) ? (BigInt(a) <= BigInt(b) ? yes : no) : `(<= ${a} ${b})`;

/** Returns the set of the integers that satisfy `holds`. */
export function integers(vocabulary: Vocabulary, holds: (term: Formula) => Formula): LiftedSet {
  const some: LiftedSet["some"] = (check) => vocabulary.exists("Int", (x) => all([holds(x), check(integer(x))]));
  return {
    kind: "set",
    isIntegers: true,
    has: (value) => test(value, (v) => (integerTerm(v) === null ? foreignMember(v) : holds(integerOf(v)))),
    some,
    pick: some,
    sample: some,
    arbitrary(parameters) {
      const chosen = vocabulary.declare(parameters, "Int");
      return (args) => integer(chosen(args));
    },
    code: () => ({ sorts: ["Int"], of: (value) => [integerOf(value)] }),
  };
}

/** Returns `low..high`. */
export function interval(vocabulary: Vocabulary, low: Formula, high: Formula): LiftedSet {
  const set = integers(vocabulary, (x) => all([atMost(low, x), atMost(x, high)]));
  return low === "1" ? { ...set, length: choose(atMost("0", high), high, "0") } : set;
}
