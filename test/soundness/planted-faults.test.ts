// The cross-check refutes a bounded success and a first-order proof whose encoding is wrong.
import { afterEach, expect, test, vi } from "vitest";
import { isSampleWithin, sampleOf, sampleWith, testClaim } from "../../src/engines/shared/cross-check/index.ts";
import { crossCheckAnySize } from "../../src/proofs/sizes/cross-check-any-size.ts";
import { SizeObligations } from "../../src/proofs/sizes/hold-for-all.ts";
import { crossCheckFirstOrder } from "../../src/proofs/induction/cross-check-first-order.ts";
import { createEvaluator } from "../../src/semantics/evaluator/index.ts";
import { SizeQuestions } from "../../encodings/first-order/size-questions.ts";
import { predicates } from "../../encodings/tla/operators/predicates.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { check } from "../../src/index.ts";
import { begin } from "../../src/commands/task/run.ts";
import { crossChecked } from "../../src/engines/shared/cross-check/cross-checked.ts";
import { Budget } from "../../src/runtime/index.ts";
import { quantifiedSolver as decidingNothing } from "../../src/solver/z3/quantified.browser.ts";
import { FALSE } from "../../src/solver/term/term-table.ts";
import { bounded, complete, proved, unknown } from "../tables/verdicts.ts";
import { modelOfLines } from "./model-of-lines.ts";
import { evidenceFor } from "../earned.ts";
import { withOmissions } from "../../src/semantics/verdict/evidence.ts";
import { notChecked } from "../../src/semantics/verdict/omission.ts";

const r = String.raw;
afterEach(() => void vi.restoreAllMocks());

function modelOf(next: string, formula: string, config: string, init = "x = 0") {
  const lines = [
    "VARIABLE x",
    `Init == ${init}`,
    `Next == ${next}`,
    `P == ${formula}`,
    r`Spec == Init /\ [][Next]_x /\ WF_x(Next)`,
  ];
  return modelOfLines(lines, `SPECIFICATION Spec ${config}`);
}

const problemOf = (...parts: Parameters<typeof modelOf>) =>
  pose(modelOf(...parts)).problem ?? expect.unreachable("the model is valid");
const free = r`x' \in 0..3`;

test.each([
  [free, "~(x > 1)", "INVARIANT P", "x = 0", "P is violated"],
  [r`${free} /\ (x' = 0 \/ x' > 0)`, "x < 9", "INVARIANT P", "x = 0", "excludes real"],
  [r`${free} /\ (x' = 0 \/ x' > 0)`, "x < 9", "INVARIANT P", r`x \in 0..3`, "excludes real"],
  [r`x' \in Nat /\ (x' = 0 \/ x' > 0)`, "x >= 0", "INVARIANT P", "x = 0", "excludes real"],
  [r`\E v \in 0..3 : x' = v /\ (v = x \/ x + 1 > 0)`, "x < 9", "INVARIANT P", r`x \in 0..3`, "excludes real"],
  [free, r`[]<>(x < 9) \/ <>(x > -1)`, "PROPERTY P", "x = 0", "is encoded as FALSE"],
  [free, r`[]<>(x < 9) \/ <><<x' + 9 > x>>_x`, "PROPERTY P", "x = 0", "is encoded as FALSE"],
  ["x' = 1 - x", "<>[]~(x > 0)", "PROPERTY P", "x = 0", "a fair behaviour violates P"],
])("if > is always FALSE, the bounded success of %s for %s is refuted", async (next, formula, config, init, reason) => {
  vi.spyOn(predicates, ">").mockReturnValue(FALSE);
  const model = modelOf(next, formula, config, init);
  await expect(check(model, { engines: ["bounded"], length: 3, workers: 1 })).rejects.toThrow(reason);
});

test("only an unbounded success is tested against walks of any length", () => {
  const problem = problemOf(free, "x < 3", "INVARIANT P");
  for (const verdict of [proved(), complete(1)])
    expect(() => crossChecked(problem, withOmissions(evidenceFor(verdict), notChecked(["L"])), begin({}))).toThrow(
      "P is violated",
    );
  for (const result of [bounded(0), unknown(0)].map((verdict) => evidenceFor(verdict)))
    expect(crossChecked(problem, result, begin({}))).toBe(result);
  const live = problemOf("x' = 1 - x", "<>(x = 2)", "PROPERTY P");
  expect(() => crossChecked(live, evidenceFor(proved({ temporal: ["P"] })), begin({}))).toThrow("violates P");
  expect(() => crossChecked(live, evidenceFor(proved()), begin({}))).not.toThrow();
});

test("walks give TLCGet the level of each state", () => {
  const level = 'TLCGet("level")';
  for (const [formula, role] of [
    [`${level} = x + 1`, "INVARIANT"],
    [`${level} = x + 1`, "CONSTRAINT"],
    [`${level} = x'`, "ACTION_CONSTRAINT"],
  ]) {
    const problem = problemOf(`x' = ${level}`, formula, `${role} P`);
    expect(testClaim(problem, sampleOf(problem), {})).toBe(sampleOf(problem).states);
    expect(sampleOf(problem).walks[0].end).toBe("open");
  }
});

test.each([
  [free, "x < 4", true],
  [free, "x < 3", false],
  [r`x' = 1 \div x`, "x < 4", false],
])("the walks of %s stay within %s: %s", (next, formula, expected) => {
  const problem = problemOf(next, formula, "INVARIANT P");
  expect(isSampleWithin({ ...problem, checks: [] }, sampleOf(problem), problem.checks[0])).toBe(expected);
});

test.each(["holdsAtFirst", "follows", "holdsAfter", "hasSuccessor"] as const)(
  "a proof for any size is refuted if %s excludes a real state",
  async (query) => {
    const problem = problemOf(free, r`x \in 0..3`, "INVARIANT P");
    const candidate = { ...problem.checks[0], name: "Ind", expr: { ...problem.checks[0].expr } };
    const solver = await decidingNothing();
    const obligations = new SizeObligations(problem, candidate, createEvaluator(problem.program), solver);
    const run = () => crossCheckAnySize(problem, candidate, [], obligations, solver, new Budget());
    expect(await run()).toBe(1);
    vi.spyOn(SizeQuestions.prototype, query).mockResolvedValue(true);
    await expect(run()).rejects.toThrow("excludes real states");
  },
);

// Columns: Next, the candidate, a step that the solver proposes, and the refutation. Every lemma counts as proved.
test.each([
  ["x' = x + 1", "x < 3", [1, 2], null],
  ["x' = x + 1", "x < 3", [2, 2], "does not preserve P"],
  [r`x' \in 0..10^9`, "x # 77", [0, 77], "does not preserve P"],
  [r`x' = 1 \div x`, "x < 3", [0, 0], "in Next"],
  ["x' = x + 1", "x < 3", [5, 6], "proves a lemma in a state where it does not hold"],
  ["x' = x", r`1 \div x = 1`, [0, 0], "proves a lemma in a state where it does not hold"],
  ["x' = x + 1", r`x = 1 \/ \A v \in Nat : v + x >= 0`, [1, 2], null],
])("a first-order proof of %s and %s is tested on the step %j", async (next, formula, step, reason) => {
  const problem = problemOf(next, formula, "INVARIANT P");
  const [candidate] = problem.checks;
  const action = { ...candidate, name: "Next", expr: problem.next ?? candidate.expr };
  const groups = [{ section: "steps", evaluable: { action }, together: async () => false }] as const;
  const hypothesis = { types: [], lemmas: [{ ...candidate, variables: [] }] };
  const queries = new SizeQuestions(problem, [], createEvaluator(problem.program), async () => true);
  const proof = { problem, candidate, groups, hypothesis, sample: sampleWith([]), models: [step.map((x) => [x])] };
  const tested = crossCheckFirstOrder(proof, queries, new Budget());
  await (reason === null ? expect(tested).resolves.toEqual(groups) : expect(tested).rejects.toThrow(reason));
});

test("an undefined value refutes only a claim that does not allow it", () => {
  for (const problem of [problemOf(free, "<<1>>[x] = 1", "INVARIANT P"), problemOf("x' = <<1>>[x]", "TRUE", "")]) {
    expect(() => testClaim(problem, sampleOf(problem), {})).toThrow("not in its domain");
    expect(() => testClaim(problem, sampleOf(problem), { allowsUndefined: true })).not.toThrow();
  }
});

test("a lasso that stutters refutes only a claim that allows stuttering", () => {
  const problem = problemOf(r`x < 2 /\ x' = x + 1`, "<>(x = 3)", "PROPERTY P CHECK_DEADLOCK FALSE");
  const claim = (stutters: boolean) => () =>
    testClaim(problem, sampleOf(problem), { temporal: ["P"], maxSteps: 2, stutters });
  expect(claim(true)).toThrow("violates P");
  expect(claim(false)).not.toThrow();
});

test("a property without a meaning is not refuted", () => {
  const problem = problemOf(free, r`\A v \in {x} : <>(x = 9)`, "PROPERTY P");
  expect(() => testClaim(problem, sampleOf(problem), { temporal: ["P"] })).not.toThrow();
});
