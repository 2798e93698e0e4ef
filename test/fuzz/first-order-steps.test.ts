// The law of the first-order encoding: every concrete step extends to a model of all axioms of the query, in which the
// claim has its real value. The actions have branches that are not taken and cannot be evaluated, and the claims read
// what these branches assign.
import * as fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import { isState } from "../../src/proofs/induction/cross-check-first-order.ts";
import { call, junction, literal } from "../../src/core/ir/build.ts";
import type { Expr } from "../../src/core/ir/ir.ts";
import type { Value } from "../../src/core/value/index.ts";
import { createEvaluator, EvaluationError } from "../../src/semantics/evaluator/index.ts";
import { NotLifted } from "../../encodings/first-order/lifted.ts";
import { SizeQuestions } from "../../encodings/first-order/size-questions.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { quantifiedSolver } from "../../src/solver/index.ts";
import { isLong } from "../long-checks.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";
import { declarations, expression, type Grammar, operators, states, types } from "./first-order-arbitrary.ts";

const solver = await quantifiedSolver(new AbortController().signal);
afterAll(solver.dispose);

/** Integers, and sets of them, that have a value only for some k; and the condition for that. */
const partial = [
  ["n + (CASE k = 0 -> 5 [] k = 1 -> 9)", "k < 2"],
  ["n + <<5, 7>>[k]", "k \\in 1..2"],
  ["q[k]", "k \\in DOMAIN q"],
  ["4 \\div k", "k # 0"],
  ["CHOOSE i \\in s : i > k", "\\E i \\in s : i > k"],
];
const partialSets = [
  ["DOMAIN Tail(IF k = 1 THEN Append(q, n) ELSE q)", "k = 1 \\/ q # <<>>"],
  ["DOMAIN Tail(SubSeq(q, 1, k))", "k \\in DOMAIN q"],
  ["DOMAIN Tail(SubSeq(<<n, n, n>>, 1, k))", "k > 0"],
  ["1..q[k]", "k \\in DOMAIN q"],
];
const where = (isDefined: string): string => `{j \\in 0..2 : ${isDefined.replaceAll(/\bk\b/g, "j")}}`;

/** `R` is a set of records, and `W` a set of sets. */
const grammar: Grammar = {
  ...operators,
  R: partial.flatMap(([value, isDefined]) => [
    `{[key |-> k, cost |-> ${value}] : k \\in small}`,
    `{[key |-> k, cost |-> ${value}] : k \\in <S>}`,
    `{[key |-> k, cost |-> ${value}] : k \\in ${where(isDefined)}} \\union <R>`,
  ]),
  W: partialSets.flatMap(([value, isDefined]) => [
    `{${value} : k \\in ${where(isDefined)}} \\union {{}}`,
    `{${value} : k \\in ${where(isDefined)}} \\union {1..<I>}`,
  ]),
};

/** Values of several kinds, most of which TLC cannot compare. */
const shapes = fc.constantFrom("<<n>>", "<<n, 1>>", "[a |-> n]", "[a |-> 1, b |-> n]", "(0 :> n)", "q", "{n}", "n");
const comparisons = fc
  .tuple(shapes, shapes, fc.constantFrom("$1 = $2", "$1 \\in {$2}", "$1 \\in [a : Nat]", "$1 \\in Nat \\X Nat"))
  .map(([a, b, form]) => form.replace("$1", a).replace("$2", b));

/** For each sort of the assigned variable `out`, the claims about it. */
const claims: Grammar = {
  R: [
    "(CHOOSE o \\in out : \\A p \\in out : o.cost <= p.cost).cost",
    "(CHOOSE o \\in out : o.key >= 1).key",
    "\\A o \\in out : (CHOOSE p \\in out : p.key = o.key).cost = o.cost",
    "Cardinality(out)",
    "Max({o.cost : o \\in out})",
    "(CHOOSE A \\in SUBSET out : A # {}) = out",
  ],
  W: [
    "Cardinality(out)",
    "Cardinality(out \\ {{1}})",
    "\\E A \\in SUBSET out : Cardinality(A) = 2",
    "CHOOSE A \\in out : TRUE",
  ],
  S: ["Max(out)", "CHOOSE o \\in out : o > 0", "Cardinality(out)", "FoldSet(LAMBDA o, sum : o - sum, 0, out)"],
  Q: [
    "SelectSeq(out, LAMBDA o : o > 1)",
    "Cardinality({o \\in DOMAIN out : out[o] > 1})",
    "\\A o, p \\in DOMAIN out : out[o] = out[p]",
  ],
  I: ["out"],
};
const safeValues: Readonly<Record<string, string>> = {
  R: "{[key |-> 1, cost |-> n]}",
  W: "{{n}}",
  S: "{1, n}",
  Q: "<<n>>",
  I: "n",
};

const actions = fc.constantFrom("R", "R", "R", "W", "W", "S", "Q", "I").chain((sort) => {
  const value = expression(sort, "RW".includes(sort) ? 1 : 2, grammar);
  const condition = fc.oneof(fc.constantFrom("n > 1", "q = <<>>", "3 \\in small"), expression("B", 1), comparisons);
  const form = fc.constantFrom(
    "IF $c THEN out' = $a ELSE out' = $b",
    "IF $c THEN out' = $a ELSE out' = $b",
    "out' = IF $c THEN $b ELSE $a",
    "\\/ out' = $a\n        \\/ $c /\\ out' = $b",
    "\\E h \\in [{z % 2 : z \\in s} -> 0..1] : IF \\E z \\in DOMAIN h : h[z] = z /\\ $c THEN out' = $b ELSE out' = $a",
    "(n' \\in {n, n + 1} /\\ out' = $a /\\ UNCHANGED <<s, small, q, msgs>>) \\cdot (out' = IF $c THEN $b ELSE out)",
    "\\E z \\in {0, n} : CASE z > 0 /\\ $c -> out' = $b [] OTHER -> out' = $a",
  );
  return fc.tuple(form, condition, value, fc.constantFrom(...claims[sort])).map(([text, c, b, claim]) => ({
    action: text
      .replace("$c", () => `(${c})`)
      .replace("$a", safeValues[sort])
      .replace("$b", () => b),
    claim,
  }));
});

/** Returns the result, or null for an evaluation error. */
function unlessError<T>(evaluate: () => T): T | null {
  try {
    return evaluate();
  } catch (error) {
    if (error instanceof EvaluationError) return null;
    throw error;
  }
}

/** Checks the law for the steps from these states, and counts what was checked. */
async function check(action: string, claim: string, starts: readonly string[], counts: Record<string, number>) {
  const lines = [
    ...declarations,
    "VARIABLE out",
    `Init == out = 0 /\\ (${starts.map((start) => `(${start})`).join(" \\/ ")})`,
    `Step == ${action}`,
    "Next == Step /\\ UNCHANGED <<n, s, small, q, msgs>>",
    `Known == ${types} /\\ out \\in Nat`,
    `Claim == ${claim}`,
  ];
  const { problem } = pose(modelOfLines(lines, "INIT Init NEXT Next"));
  if (problem?.init == null || problem.next === null) throw new Error("the lines are a spec");
  const { program, init, next } = problem;
  const [known, e] = ["Known", "Claim"].map((name) => program.definitions.find((d) => d.name === name)?.body ?? init);
  const evaluator = createEvaluator(program);
  const queries = new SizeQuestions(problem, [], evaluator, (query) => solver.refutes(query, 0.05));
  const expectUnproved = async (kind: string, from: readonly Value[], after: Expr): Promise<void> => {
    const hypothesis = junction("and", [known, isState(problem, from)]);
    const claimed = { name: "Claim", expr: after, span: e.span, primed: true };
    const isProved = await queries.holdsAfter(hypothesis, next, [claimed]).catch((error: unknown) => {
      if (error instanceof NotLifted) return null;
      throw error;
    });
    expect(isProved, kind).not.toBe(true);
    if (isProved === false) counts[kind] = (counts[kind] ?? 0) + 1;
  };
  const initial: Value[][] = [];
  evaluator.visitInitial(init, (values) => void initial.push([...values]));
  for (const from of initial) {
    const successors = unlessError(() => {
      const found: Value[][] = [];
      evaluator.visitSuccessors(next, from, (values) => void found.push([...values]));
      return found;
    });
    if (successors === null) await expectUnproved("error in the action", from, literal(true));
    for (const to of successors?.slice(-2) ?? []) {
      const value = unlessError(() => evaluator.state(e, to));
      const isReal = isState(problem, to);
      if (value === null) await expectUnproved("error in the claim", from, call("=>", isReal, call("=", e, e)));
      else await expectUnproved("step", from, call("=>", isReal, call("#", e, literal(value))));
    }
  }
}

test("every step extends to a model of the axioms", async () => {
  const counts: Record<string, number> = {};
  const starts = fc.array(states, { minLength: 2, maxLength: 2 });
  const property = fc.property(actions, starts, ({ action, claim }, from) => check(action, claim, from, counts));
  await fc.assert(property, { numRuns: isLong ? 600 : 40, endOnFailure: true });
  expect(Object.keys(counts).sort()).toEqual(["error in the action", "error in the claim", "step"]);
});

// An undefined value that looks like an element needs empty collections, and a set that is counted where it is built.
test("an undefined value is never counted", async () => {
  const counts: Record<string, number> = {};
  const empty = "n = 0 /\\ s = {} /\\ small = {} /\\ q = <<>> /\\ msgs = {}";
  const property = fc.property(expression("W", 1, grammar), states, (sets, start) =>
    check(`out' = Cardinality(${sets})`, "out", [empty, start], counts),
  );
  await fc.assert(property, { numRuns: isLong ? 100 : 12, endOnFailure: true });
  expect(counts.step).toBeGreaterThan(0);
});
