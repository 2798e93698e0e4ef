// The first-order encoding of a fold over a set of any size. Its result must not depend on the order of the elements, so
// its step must be a sum, a maximum or a minimum.
import { freeVariables } from "./bound-variables.ts";
import { extremum, hasOnlyIntegers } from "./choice.ts";
import { choose, type Formula, no, not, yes } from "./formula.ts";
import type { Operator, Result } from "./higher-order.ts";
import { atMost, integer, integerOf, isInteger } from "./integers.ts";
import { type Lifted, type LiftedSet, notEncodable } from "./lifted.ts";
import type { Vocabulary } from "./sorts.ts";
import { sumOver } from "./sum-over.ts";

/** Folds `step(element, accumulator)` over the set, in any order. Throws NotLifted for any other step. */
export function unorderedFold(set: LiftedSet, base: Lifted, step: Operator, vocabulary: Vocabulary): Result {
  if (set.isFinite !== true || isInteger(base) !== yes) unsupported();
  return sumFold(set, base, step, vocabulary) ?? extremeFold(set, base, step, vocabulary);
}

const unsupported = (): never =>
  notEncodable("a fold or recursion other than a sum, Max or Min ranges over a set of unbounded size");

/** Encodes a fold whose step adds a term to the accumulator; null for any other. The accumulator is a bound variable
 *  there, so each term that depends on it mentions it. */
function sumFold(set: LiftedSet, base: Lifted, step: Operator, vocabulary: Vocabulary): Result | null {
  const stepFrom = (element: Lifted, term: Formula): Result => step(element, { kind: "integer", term });
  const someStep = (holds: (result: Result, accumulator: string) => Formula): Formula =>
    set.some((element) => vocabulary.exists("Int", (x) => holds(stepFrom(element, x), x)));
  if (someStep(({ value }, x) => (value.kind === "integer" && isShiftOf(value.term, x) ? no : yes)) !== no) return null;
  const total =
    sumOver(set, (element) => integerOf(stepFrom(element, "0").value), vocabulary) ??
    notEncodable("a fold adds up a set whose elements are neither nodes nor in an interval");
  return { value: integer(`(+ ${integerOf(base)} ${total})`), fails: () => someStep(({ fails }) => fails()) };
}

/** Whether the term is the variable x plus a term without x, as `(ite c (+ x 1) x)` is. */
function isShiftOf(term: Formula, x: string): boolean {
  if (term === x) return true;
  const lacksX = (part: Formula): boolean => !freeVariables(part).includes(x);
  const [operator, ...operands] = partsOf(term);
  const [a, b, c] = operands;
  if (operator === "ite") return lacksX(a) && isShiftOf(b, x) && isShiftOf(c, x);
  if ((operator !== "+" && operator !== "-") || operands.length !== 2) return false;
  return (lacksX(b) && isShiftOf(a, x)) || (operator === "+" && lacksX(a) && isShiftOf(b, x));
}

/** Splits `(f a (g b))` into f, a and `(g b)`. A symbol has no parts. */
function partsOf(term: Formula): readonly Formula[] {
  const parts: Formula[] = [];
  let [depth, start] = [0, 1];
  for (const { 0: token, index } of term.matchAll(/[() ]/g)) {
    if (token === "(") depth++;
    else if (depth === 1) {
      parts.push(term.slice(start, index));
      start = index + 1;
    }
    if (token === ")") depth--;
  }
  return parts;
}

/** Encodes a fold over a finite set of integers of any size, if its step is the maximum or the minimum of its
 *  arguments. To find out, the step is applied to two fresh constants, and its term is compared with the known
 *  spellings. */
function extremeFold(set: LiftedSet, base: Lifted, step: Operator, vocabulary: Vocabulary): Result {
  if (!hasOnlyIntegers(set)) unsupported();
  const [x, y] = [0, 1].map(() => vocabulary.declare([], "Int")([]));
  const generic = step(integer(x), integer(y));
  // whether the step is a spelling of `IF low <= high THEN x ELSE y`
  const yieldsXIfAtMost = (low: Formula, high: Formula): boolean => {
    const spellings = [
      choose(atMost(low, high), x, y),
      choose(not(atMost(high, low)), x, y),
      choose(not(atMost(low, high)), y, x),
      choose(atMost(high, low), y, x),
    ];
    return generic.value.kind === "integer" && spellings.includes(generic.value.term);
  };
  if (generic.fails() !== no) unsupported();
  const isMax = yieldsXIfAtMost(y, x);
  if (!isMax && !yieldsXIfAtMost(x, y)) unsupported();
  const which = isMax ? "greatest" : "least";
  const result = step(integer(extremum(set, which, vocabulary)), base).value;
  const isNonEmpty = set.some(() => yes);
  return { value: integer(choose(isNonEmpty, integerOf(result), integerOf(base))), fails: () => no };
}
