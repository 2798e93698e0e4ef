// Differential test of the first-order encoding with arithmetic against enumeration. A and B are random types, built
// from images and filters over a set D. If the encoding proves that Init implies `x \in B`, enumeration must agree.
import * as fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import { createEvaluator } from "../../src/semantics/evaluator/index.ts";
import { NotLifted } from "../../encodings/first-order/lifted.ts";
import { SizeQuestions } from "../../encodings/first-order/size-questions.ts";
import type { Problem } from "../../src/core/ir/ir.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { quantifiedSolver } from "../../src/solver/index.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";
import { isLong } from "../long-checks.ts";

const solver = await quantifiedSolver(new AbortController().signal);
afterAll(solver.dispose);

const field = fc.constantFrom("n", "n + 1", "2 - n", "n % 2", "1");
const domain = fc.constantFrom("D", "D \\ {0}", "{k \\in D : k # 1}");
const pairs = fc.oneof(
  fc.tuple(field, field, domain).map(([a, b, set]) => `{<<${a}, ${b}>> : n \\in ${set}}`),
  fc.tuple(field, domain).map(([a, set]) => `{<<${a}, m>> : n \\in ${set}, m \\in D}`),
  fc.constantFrom("{p \\in D \\X D : p[1] <= p[2]}", "{p \\in D \\X D : 2 \\div p[1] > 0}"),
);
/** Type constructors, in which `#` stands for a set of pairs. */
const wrapper = fc.constantFrom("#", "SUBSET #", "[1..2 -> #]", "{f \\in [1..2 -> #] : f[1] # f[2]}");
const inits = fc.constantFrom(
  "x \\in A",
  "\\E y \\in A, c \\in D : CASE c = 0 -> x \\in B [] c < 2 -> x = y [] OTHER -> FALSE",
  "\\E y \\in A, c \\in D : CASE c >= 0 -> x = y [] c = 1 -> x \\in B",
  "\\E y \\in A, c \\in D : CASE c < 2 -> x = y",
);

function problemOf(numbers: string, lines: readonly string[]): Problem {
  const model = modelOfLines([`D == ${numbers}`, "VARIABLE x", ...lines], "INIT Init NEXT Next INVARIANT Inv");
  const { problem } = pose(model);
  if (problem === null) throw new Error("the lines are a spec");
  return problem;
}

function holdsByEnumeration({ program, init, checks }: Problem): boolean {
  const evaluator = createEvaluator(program);
  const states: Parameters<typeof evaluator.state>[1][] = [];
  try {
    if (init !== null) evaluator.visitInitial(init, (state) => void states.push([...state]));
    return states.every((state) => evaluator.state(checks[0].expr, state) === true);
  } catch {
    return false;
  }
}

test("a type is proved to lie within another only if it does", async () => {
  const outcomes = new Set<boolean>();
  const property = fc.property(
    wrapper,
    pairs,
    fc.option(pairs, { freq: 2 }), // null makes B equal to A
    inits,
    async (typeConstructor, a, b, init) => {
      const [first, second] = [a, b ?? a].map((set) => typeConstructor.replace("#", set));
      const lines = [`A == ${first}`, `B == ${second}`, `Init == ${init}`, "Next == x' = x", "Inv == x \\in B"];
      // the encoding gets D as a filter of Nat, and the enumeration gets the same set as an interval
      const problem = problemOf("{k \\in Nat : k < 3}", lines);
      const queries = new SizeQuestions(problem, [], createEvaluator(problem.program), solver.refutes);
      const isProved = await queries.holdsAtFirst(problem.checks[0]).catch((error: unknown) => {
        if (error instanceof NotLifted) return false;
        throw error;
      });
      outcomes.add(isProved);
      if (isProved) expect(holdsByEnumeration(problemOf("0..2", lines))).toBe(true);
    },
  );
  await fc.assert(property, { numRuns: isLong ? 300 : 40 });
  expect(outcomes).toEqual(new Set([true, false]));
});
