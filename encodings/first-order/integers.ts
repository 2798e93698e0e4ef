// Unbounded integers, and sets of them, as lifted values: SMT-LIB terms of the sort Int.
import { all, choose, type Formula, no, yes } from "./formula.ts";
import {
  type Branch,
  foreignMember,
  ground,
  integerTerm,
  type Lifted,
  type LiftedSet,
  type Single,
  termOf,
  test,
} from "./lifted.ts";
import type { Vocabulary } from "./sorts.ts";

/** Returns the value of an integer term. A small numeral becomes a concrete value, so tests of it need no solver. */
export const integer = (term: Formula): Lifted =>
  /^\d{1,9}$/.test(term) ? ground(Number(term)) : { kind: "integer", term };

export const numeral = (n: number): Formula => (n < 0 ? `(- ${-n})` : String(n));

/** Returns the term of an integer. It is meaningless where `isInteger` is false. */
export const integerOf = (value: Lifted): Formula => termOf(value, (v) => integerTerm(v) ?? "0");

/** Returns the formula that the value is an integer. */
export const isInteger = (value: Lifted): Formula => test(value, (v) => (integerTerm(v) === null ? no : yes));

/** Returns the formula `a <= b`, which is a constant if both are numerals. */
export function atMost(a: Formula, b: Formula): Formula {
  if (!/^\d+$/.test(a) || !/^\d+$/.test(b)) return `(<= ${a} ${b})`;
  return BigInt(a) <= BigInt(b) ? yes : no;
}

/** Returns the set of the integers that satisfy `holds`. With a `name`, which must determine the set in the whole query, the
 *  variable of a quantifier over it is known to be a member. That removes most conditions for evaluation errors. */
export function integers(vocabulary: Vocabulary, holds: (term: Formula) => Formula, name?: string): LiftedSet {
  const member = (term: Formula): Lifted => ({ kind: "integer", term, ...(name !== undefined && { memberOf: name }) });
  const isMember = (v: Single): boolean => name !== undefined && v.kind === "integer" && v.memberOf === name;
  const some: LiftedSet["some"] = (check) => vocabulary.exists("Int", (x) => all([holds(x), check(member(x))]));
  return {
    kind: "set",
    isIntegers: true,
    has: (value) =>
      test(value, (v) => (isMember(v) ? yes : integerTerm(v) === null ? foreignMember(v) : holds(integerOf(v)))),
    some,
    pick(check) {
      const x = vocabulary.declare([], "Int")([]);
      return all([holds(x), check(member(x))]);
    },
    sample: some,
    choose: (check, { witness }) => integer(witness("Int", (x) => all([holds(x), check(integer(x))]))),
    arbitrary(parameters) {
      const chosen = vocabulary.declare(parameters, "Int");
      return (args) => integer(chosen(args));
    },
    code: () => ({ sorts: ["Int"], of: (value) => [integerOf(value)] }),
  };
}

/** An interval with constant bounds and at most this many elements also lists them, as its `cover`. */
const maxListed = 32;

/** Returns `low..high`. */
export function interval(vocabulary: Vocabulary, low: Formula, high: Formula): LiftedSet {
  // a bound that is not a numeral gives NaN, so the interval is not short
  const first = Number(low);
  const count = Number(high) - first + 1;
  const isShort = Number.isSafeInteger(first + maxListed) && count <= maxListed;
  const cover = (): readonly Branch[] =>
    Array.from({ length: Math.max(0, count) }, (_, i) => ({ when: yes, value: ground(first + i) }));
  const bounds = `${low} ${high}`;
  const set: LiftedSet = {
    ...integers(
      vocabulary,
      (x) => all([atMost(low, x), atMost(x, high)]),
      isOverOpenIntegers(bounds) ? bounds : undefined,
    ),
    isFinite: true,
    bounds: { low, high },
    size: () => choose(atMost(low, high), `(+ (- ${high} ${low}) 1)`, "0"),
    ...(isShort ? { cover } : {}),
  };
  return low === "1" ? { ...set, length: choose(atMost("0", high), high, "0") } : set;
}

/** Whether the text has an open integer, and otherwise only numerals and arithmetic. */
export const isOverOpenIntegers = (text: Formula): boolean =>
  /\bc\d+\b/.test(text) && /^[\d\s()+*-]*$/.test(text.replaceAll(/\bc\d+\b/g, ""));
