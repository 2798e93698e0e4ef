// The evaluator that confirms lassos and bad prefixes takes linear time, and agrees with the definitions, which take
// quadratic time for each nested operator.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { ticksSpent } from "../../../src/runtime/work.ts";
import { createLevelled, EvaluationError } from "../../../src/semantics/evaluator/index.ts";
import { lassoEvaluator } from "../../../src/semantics/lasso/evaluate-lasso.ts";
import { confirmLasso, isBadPrefix, prefixEvaluator } from "../../../src/semantics/lasso/index.ts";
import { definitionOf } from "../../core/ir/lowered-program.ts";
import { problemOf } from "../../fuzz/problem-of.ts";

type Truth = boolean | null;

/** The values of x; null is the unknown state after a prefix. */
interface Behaviour {
  readonly xs: readonly (number | null)[];
  readonly loop: number;
}

/** A formula, with its truth by definition. That throws a `RangeError` where it has no value. */
interface Formula {
  readonly text: string;
  readonly at: (behaviour: Behaviour, place: number) => Truth;
}

function junction(deciding: boolean, parts: readonly (() => Truth)[]): Truth {
  const truths: Truth[] = [];
  for (const part of parts) if (truths.at(-1) !== deciding) truths.push(part());
  return truths.includes(deciding) ? deciding : truths.includes(null) ? null : !deciding;
}

const temporal = (operator: "[]" | "<>", body: Formula): Formula => ({
  text: `${operator}(${body.text})`,
  at: (behaviour, place) => {
    const all = [...behaviour.xs.keys()];
    const later = [...all.slice(place), ...all.slice(behaviour.loop, place)];
    return junction(
      operator === "<>",
      later.map((one) => () => body.at(behaviour, one)),
    );
  },
});

const binary = (operator: "/\\" | "\\/", parts: readonly Formula[]): Formula => ({
  text: parts.map(({ text }) => `(${text})`).join(` ${operator} `),
  at: (behaviour, place) =>
    junction(
      operator === "\\/",
      parts.map(
        ({ at }) =>
          () =>
            at(behaviour, place),
      ),
    ),
});

const negated = ({ text, at }: Formula): Formula => ({
  text: `~(${text})`,
  at: (behaviour, place) => {
    const truth = at(behaviour, place);
    return truth === null ? null : !truth;
  },
});

const predicate = (text: string, holds: (x: number) => boolean): Formula => ({
  text,
  at: ({ xs }, place) => (xs[place] === null ? null : holds(xs[place])),
});

const leaves = fc.constantFrom(
  predicate("x = 0", (x) => x === 0),
  predicate("x # 1", (x) => x !== 1),
  predicate("x < 3", (x) => x < 3),
  predicate("6 \\div (3 - x) > 2", (x) => 6n / BigInt(3 - x) > 2n),
);
const operators = fc.constantFrom<"[]" | "<>">("[]", "<>");

/** A formula of the temporal level, so that no connective is part of an atom. */
function formulas(depth: number): fc.Arbitrary<Formula> {
  const over = (bodies: fc.Arbitrary<Formula>) => fc.tuple(operators, bodies).map(([op, body]) => temporal(op, body));
  if (depth === 0) return over(leaves);
  const inner = formulas(depth - 1);
  const connectives = fc.constantFrom<"/\\" | "\\/">("/\\", "\\/");
  const joined = fc.tuple(connectives, fc.oneof(leaves, inner), inner).map(([op, ...parts]) => binary(op, parts));
  return fc.oneof(over(inner), over(joined), joined, over(inner.map(negated)));
}

function outcomeOf(evaluate: () => Truth): string {
  try {
    return String(evaluate());
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof RangeError) return "undefined";
    throw error;
  }
}

test("random lassos and prefixes have the truths and the evaluation errors of the definitions", async () => {
  const all = await fc.sample(fc.oneof(formulas(1), formulas(2), formulas(3)), { numRuns: 150 });
  const definitions = all.map(({ text }, i) => `F${i} == ${text}`).join("\n");
  const text = `---- MODULE M ----\nEXTENDS Integers\nVARIABLE x\nInit == x = 0\nNext == x' = x\n${definitions}\n====`;
  const { program } = problemOf(text, "INIT Init NEXT Next");
  const { evaluator, atLevel } = createLevelled(program);
  const satisfies = lassoEvaluator(program, evaluator, atLevel);
  const walks = fc.array(fc.constantFrom(0, 0, 0, 1, 2, 2, 3), { minLength: 1, maxLength: 7 });
  const lassos = await fc.sample(fc.tuple(walks, fc.nat()), { numRuns: 40 });
  const seen = new Set<string>();
  for (const [i, formula] of all.entries())
    for (const [xs, position] of lassos) {
      const { body } = definitionOf(program, `F${i}`);
      const [states, loop] = [xs.map((x) => [x]), position % xs.length];
      const found = [
        outcomeOf(() => satisfies({ states, loop }, body)),
        outcomeOf(prefixEvaluator(states, body, program, evaluator, atLevel)),
      ];
      const behaviours = [
        { xs, loop },
        { xs: [...xs, null], loop: xs.length },
      ];
      const expected = behaviours.map((behaviour) => outcomeOf(() => formula.at(behaviour, 0)));
      expect(found, `${formula.text} on ${xs}, back to ${loop}`).toEqual(expected);
      for (const outcome of found) seen.add(outcome);
    }
  expect([...seen].sort()).toEqual(["false", "null", "true", "undefined"]);
});

test.each(["<>(x < 0)", "x = 1 ~> x < 0", "<>[]<>(x < 0)"])(
  "ten times the lasso for %s is ten times the work",
  (property) => {
    const workFor = (length: number): number => {
      const text = `---- MODULE M ----\nEXTENDS Integers\nVARIABLE x
Next == x' = IF x = ${length - 1} THEN ${length / 2} ELSE x + 1
Spec == x = 0 /\\ [][Next]_x /\\ WF_x(Next) /\\ SF_x(Next /\\ x' < x)
Live == ${property}\n====`;
      const problem = problemOf(text, "SPECIFICATION Spec PROPERTY Live");
      const states = Array.from({ length }, (_, x) => ({ values: [x], action: null }));
      const [live] = problem.liveness;
      const before = ticksSpent();
      expect(confirmLasso(problem, live, { variables: ["x"], states, loop: length / 2 }, 0).kind).toBe("violated");
      expect(isBadPrefix(problem, { variables: ["x"], states }, live.expr)).toBe(false);
      return ticksSpent() - before;
    };
    expect(workFor(4000) / workFor(400)).toBeLessThan(11);
  },
);
