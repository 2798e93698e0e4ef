// The first-order encoding of the built-in operators that take an operator as an argument: SelectSeq and the folds.
import type { Expr, Lambda } from "../../src/core/ir/ir.ts";
import { ascending } from "./ascending.ts";
import { upTo } from "./auxiliaries.ts";
import { failures } from "./failures.ts";
import { all, any, choose, type Formula, not, yes } from "./formula.ts";
import { integer, integerOf, isInteger } from "./integers.ts";
import { operand } from "./lift-builtin.ts";
import { cases, type Lifted, notEncodable, truth, truthOf, type Branch } from "./lifted.ts";
import type { Lifter, FirstOrderScope } from "./lifter.ts";
import { concatenation, type Sequence, sequence, sequenceOf } from "./sequences.ts";
import type { Vocabulary } from "./sorts.ts";
import { unorderedFold } from "./unordered-fold.ts";

type Builtin = Extract<Expr, { kind: "builtin" }>;

/** The value of an operator, and the condition under which it or its operator argument fails. */
export interface Result {
  readonly value: Lifted;
  fails(): Formula;
}

/** An operator argument, applied to values. */
export type Operator = (...values: readonly Lifted[]) => Result;

/** Returns the lambda as a function of lifted values. */
export const operatorOf =
  (lifter: Lifter, lambda: Lambda, scope: FirstOrderScope): Operator =>
  (...values) => {
    const locals = new Map(scope.locals);
    lambda.parameters.forEach(({ id }, i) => locals.set(id, { kind: "value", value: values[i] }));
    const inner = { ...scope, locals };
    return { value: lifter.value(lambda.body, inner), fails: () => failures(lifter, lambda.body, inner) };
  };

/** Applies SelectSeq or a fold. Null for other operators. */
export function applyHigherOrder(lifter: Lifter, e: Builtin, scope: FirstOrderScope): Result | null {
  const { vocabulary } = lifter;
  const lambda = e.arguments.find((a) => a.kind === "lambda");
  if (lambda === undefined) return null;
  const value = (i: number): Lifted => lifter.value(operand(e.arguments[i]), scope);
  const apply = operatorOf(lifter, lambda, scope);
  switch (e.operator) {
    case "SelectSeq":
      return selection(sequenceOf(value(0)), apply, vocabulary);
    case "FoldItems": {
      const items = itemsOf(sequenceOf(value(2))) ?? notEncodable("a fold ranges over a sequence of unbounded length");
      const elements = items.map((item) => ({ when: yes, value: item }));
      return fold(elements, value(1), apply, vocabulary);
    }
    case "FoldElements": {
      const set = lifter.set(operand(e.arguments[2]), scope);
      const elements = ascending(set, lifter);
      return elements === null
        ? unorderedFold(set, value(1), apply, vocabulary)
        : fold(elements, value(1), apply, vocabulary);
    }
    default:
      return null;
  }
}

/** Returns the items of a sequence whose length is a numeral below 100; null for any other. */
const itemsOf = ({ length, at }: Sequence): readonly Lifted[] | null =>
  /^\d{1,2}$/.test(length) ? Array.from({ length: Number(length) }, (_, i) => at(String(i + 1))) : null;

/** Unrolls a fold. An element whose condition is false leaves the accumulator unchanged. */
function fold(elements: readonly Branch[], base: Lifted, step: Operator, vocabulary: Vocabulary): Result {
  const stepFailures: (() => Formula)[] = [];
  let accumulator = compact(base, vocabulary);
  for (const { when, value } of elements) {
    const next = step(value, accumulator);
    stepFailures.push(() => all([when, next.fails()]));
    const merged = cases([
      { when, value: next.value },
      { when: not(when), value: accumulator },
    ]);
    accumulator = compact(merged, vocabulary);
  }
  return { value: accumulator, fails: () => any(stepFailures.map((fails) => fails())) };
}

/** Returns the value with names for its long terms. A step repeats its accumulator, which would grow exponentially. */
function compact(value: Lifted, vocabulary: Vocabulary): Lifted {
  if (value.kind === "truth") return truth(vocabulary.shared(value.holds, "Bool"));
  if (value.kind !== "ground" && isInteger(value) === yes) return integer(vocabulary.shared(integerOf(value), "Int"));
  if (value.kind !== "cases") return value;
  if (value.branches.length > maxCases) notEncodable("a fold has too many possible values");
  return {
    ...value,
    branches: value.branches.map((branch) => ({ ...branch, when: vocabulary.shared(branch.when, "Bool") })),
  };
}

/** The maximum number of cases of an accumulator. Each element that may be absent doubles them. */
const maxCases = 64;

/** Encodes SelectSeq. A sequence of constant length is filtered item by item. */
function selection(whole: Sequence, test: Operator, vocabulary: Vocabulary): Result {
  const items = itemsOf(whole);
  if (items === null) return unboundedSelection(whole, test, vocabulary);
  const tests = items.map((item) => test(item));
  const parts = items.map((item, i) => ({ length: choose(truthOf(tests[i].value), "1", "0"), at: () => item }));
  const value = sequence(vocabulary, parts.reduce(concatenation, { ...whole, length: "0" }));
  return { value, fails: () => any(tests.map(({ fails }) => fails())) };
}

/** Encodes SelectSeq for a sequence of any length, by a function from its indices to the selected positions. */
function unboundedSelection(whole: Sequence, test: Operator, vocabulary: Vocabulary): Result {
  const { count, source } = vocabulary.auxiliaries.selection(whole.length, (k) => truthOf(test(whole.at(k)).value));
  return {
    value: sequence(vocabulary, { length: count, at: (i) => whole.at(source(i)) }),
    fails: () => vocabulary.exists("Int", (k) => all([upTo(k, whole.length), test(whole.at(k)).fails()])),
  };
}
