// Differential test of the solvers' integer arithmetic against the explicit evaluator, near the limits of machine
// numbers. For a random expression over x and y, the evaluator's value, or its error, must be the only one that the
// solver allows.
import * as fc from "fast-check";
import { expect, onTestFinished, test } from "vitest";
import { noSpan } from "../../src/base/span.ts";
import { makeInteger } from "../../src/core/value/construct.ts";
import type { Value } from "../../src/core/value/value.ts";
import { createEvaluator, EvaluationError } from "../../src/semantics/evaluator/index.ts";
import { equal } from "../../encodings/tla/values/equal.ts";
import { createMachine, decode, evaluate, rootContext } from "../../encodings/tla/index.ts";
import { blastingSolver } from "../../src/solver/blasting-solver.ts";
import { createSolver } from "../../src/solver/index.ts";
import { not } from "../../src/solver/term/term-table.ts";
import { problemOf } from "./problem-of.ts";
import { isLong } from "../long-checks.ts";

const scale = isLong ? 10 : 1;

/** Generates integers within 3 of zero, or of plus or minus 2 to one of these exponents. */
function near(exponents: readonly number[]): fc.Arbitrary<bigint> {
  const centres = [0n, ...exponents.flatMap((e) => [2n ** BigInt(e), -(2n ** BigInt(e))])];
  return fc.tuple(fc.constantFrom(0n, ...centres), fc.bigInt(-3n, 3n)).map(([centre, offset]) => centre + offset);
}

/** Generates an expression over x, y and such numbers. In each form, A and B stand for the operands. */
function expression(number: fc.Arbitrary<bigint>, depth: number): fc.Arbitrary<string> {
  if (depth === 0)
    return fc.oneof(
      fc.constant("x"),
      fc.constant("y"),
      number.map((n) => `(${n})`),
    );
  const operators = ["+", "-", "*", "\\div", "%", "\\div", "%"].map((op) => `(A ${op} B)`);
  const others = [
    "(-A)",
    "(IF A < B THEN x ELSE y)",
    "(IF A = B THEN 1 ELSE x)",
    "(IF x \\in A..B THEN 1 ELSE y)",
    "Cardinality(A..B)",
  ];
  return fc
    .tuple(fc.constantFrom(...operators, ...others), expression(number, depth - 1), expression(number, 0), fc.boolean())
    .map(([form, a, b, swap]) => form.replace("A", swap ? b : a).replace("B", swap ? a : b));
}

/** Returns null for an evaluation error, such as a division by zero. A resource limit is rethrown. */
function valueOrNull(compute: () => Value): Value | null {
  try {
    return compute();
  } catch (error) {
    if (error instanceof EvaluationError && error.diagnostic.limit !== true) return null;
    throw error;
  }
}

test.each([
  { method: "Z3", exponents: [31, 53, 256], depth: 2, runs: 60 },
  { method: "bit-blasting", exponents: [31, 53], depth: 1, runs: 30 },
])(
  "$method agrees with the explicit evaluator",
  { timeout: 120_000 * scale },
  async ({ method, exponents, depth, runs }) => {
    const number = near(exponents);
    const cases = await fc.sample(fc.tuple(expression(number, depth), number, number), { numRuns: runs * scale });
    const definitions = cases.map(([text], i) => `E${i} == ${text}`).join("\n");
    const { program } = problemOf(
      `---- MODULE Spec ----\nEXTENDS Integers, FiniteSets\nVARIABLES x, y\n${definitions}
Init == x = 0 /\\ y = 0\nNext == x' = <<${cases.map((_, i) => `E${i}`)}>> /\\ y' = y\n====`,
      "INIT Init NEXT Next",
    );
    const explicit = createEvaluator(program);
    const machine = createMachine(program, "mixed");
    const { m: symbolic } = machine;
    const z3 = method === "Z3" ? await createSolver("z3", symbolic.terms) : null;
    onTestFinished(() => z3?.dispose());
    for (const [i, [text, ...numbers]] of cases.entries()) {
      const solver = z3 ?? blastingSolver(symbolic.terms, "exact");
      const { body } = program.definitions.find(({ name }) => name === `E${i}`) ?? expect.unreachable();
      // x and y are symbolic integers that the solver is told the values of. A finite range lets the encoding simplify;
      // with Z3, every other case has no range, which leaves everything to the solver.
      const isUnbounded = z3 !== null && i % 2 === 0;
      const rangeAround = (n: bigint) =>
        isUnbounded ? { low: null, high: null } : { low: n - 50_000n, high: n + 50_000n };
      const inputs = numbers.map((n) => symbolic.integers.fresh("n", rangeAround(n)));
      for (const [k, { value }] of inputs.entries())
        solver.assert(symbolic.integers.equal(value, symbolic.integers.constant(numbers[k])));
      const context = rootContext(
        machine,
        inputs.map(({ value }) => symbolic.integer(value)),
        null,
      );
      const result = evaluate(context, body);
      const fails = symbolic.terms.any(context.failures.map((f) => f.guard));
      const expected = valueOrNull(() => explicit.state(body, numbers.map(makeInteger)));
      const agrees =
        expected === null
          ? fails
          : symbolic.terms.and(not(fails), equal(context, result, symbolic.ground(expected), noSpan));
      // the expected outcome is possible, and no other is
      const same = await solver.check([agrees]);
      const other = await solver.check([not(agrees)]);
      const decoded = same.kind === "sat" && expected !== null ? decode(symbolic, result, same.model) : null;
      expect([same.kind, other.kind, decoded], `${text} at ${numbers}`).toEqual(["sat", "unsat", expected]);
    }
  },
);
