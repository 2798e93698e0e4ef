// Differential test of the first-order encoding with arithmetic, which proves invariants for unbounded data, against
// the explicit evaluator. For a random expression in a random state, the solver must never prove a wrong value. The
// state is given by types and constraints, so that the encoding sees unbounded sets and sequences, not their values.
import fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import type { Expr } from "../../src/core/ir/ir.ts";
import { call, literal } from "../../src/core/ir/build.ts";
import type { Value } from "../../src/core/value/index.ts";
import { createEvaluator, EvaluationError } from "../../src/eval/explicit/index.ts";
import { NotLifted } from "../../src/eval/first-order/lifted.ts";
import { SizeQuestions } from "../../src/eval/first-order/size-questions.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { quantifiedSolver } from "../../src/solver/index.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";
import { isLong } from "../long-checks.ts";

const solver = await quantifiedSolver(new AbortController().signal);
afterAll(solver.dispose);

/** Productions by sort: integer, Boolean, set, sequence, function. `<I>` is an integer, and so on. */
const grammar: Readonly<Record<string, readonly string[]>> = {
  I: [
    "CHOOSE k \\in <S> : k > <I>",
    "CHOOSE k \\in <S> : \\A j \\in <S> : j <= k",
    "(CHOOSE p \\in {<<k, <I>>> : k \\in <S>} : p[1] >= <I>)[2]",
    "(CHOOSE m \\in msgs : Len(m.log) >= <I>).term",
    "Max(<S>)",
    "Min(<S>)",
    "FoldSet(LAMBDA k, acc : 2 * acc - k, <I>, <S>)",
    "FoldSet(LAMBDA k, acc : acc + 4 \\div k, 0, <S>)",
    "FoldLeft(LAMBDA acc, k : 2 * acc + k, 0, <<<I>, <I>>>)",
    "Total({0, 1, 2}, <F>)",
    "Cardinality(<S>)",
    "Cardinality({k \\in <I>..<I> : k # <I>})",
    "Len(<Q>)",
    "<Q>[<I>]",
    "<F>[<I>]",
    "CASE <B> -> <I> [] <B> -> <I>",
    "IF <B> THEN <I> ELSE <I>",
  ],
  B: [
    "<I> < <I>",
    "<I> \\in <S>",
    "<Q> = <Q>",
    "<F> = <F>",
    "\\A i \\in <S> : (CHOOSE k \\in <S> : k >= i) = i",
    "\\E i \\in <S> : (CHOOSE p \\in {<<i, 1>>, <<1, 2>>} : TRUE)[2] = 2",
    "[term |-> <I>, log |-> <Q>] \\in msgs",
    "\\E m \\in msgs \\ {[term |-> <I>, log |-> <Q>]} : m.log = <Q>",
    "\\E T \\in SUBSET small : Cardinality(T) = <I>",
    "<B> /\\ <B>",
    "<B> \\/ <B>",
  ],
  S: [
    "{<I>, <I>}",
    "<S> \\union {<I>}",
    "<S> \\ {<I>}",
    "<S> \\intersect <S>",
    "{k \\in <S> : k # <I>}",
    "{2 - k : k \\in <S>}",
    "{m.term : m \\in msgs}",
    "<I>..<I>",
    "DOMAIN <F>",
  ],
  Q: [
    "SelectSeq(<Q>, LAMBDA k : k > <I>)",
    "SelectSeq(<Q>, LAMBDA k : 2 \\div k = 1)",
    "<<<I>, <I>>>",
    "Tail(<Q>)",
    "Append(<Q>, <I>)",
    "SubSeq(<Q>, <I>, <I>)",
  ],
  F: ["(<I> :> <I>) @@ <F>", "<F> @@ <F>", "[k \\in <S> |-> k + <I>]"],
};
const leaves: Readonly<Record<string, readonly string[]>> = {
  I: ["n", "0", "1", "2"],
  B: ["n > 0", "TRUE"],
  S: ["s", "small", "{}", "{0, 1, 2}"],
  Q: ["q", "<<>>"],
  F: ["q", "[k \\in 0..2 |-> n]", "(0 :> n)"],
};

/** Generates an expression of a sort. Bound variables get the depth as a suffix, since TLA+ has no shadowing. */
function expression(sort: string, depth: number): fc.Arbitrary<string> {
  const leaf = fc.constantFrom(...leaves[sort]);
  if (depth === 0) return leaf;
  return fc.constantFrom(...grammar[sort]).chain((production) => {
    const pieces = production.replaceAll(/\b(?:[ijkmpT]|acc)\b/g, `$&${depth}`).split(/<([IBSQF])>/);
    const part = (piece: string, i: number): fc.Arbitrary<string> =>
      i % 2 === 0 ? fc.constant(piece) : fc.oneof(expression(piece, 0), expression(piece, depth - 1));
    return fc.tuple(...pieces.map(part)).map((texts) => `(${texts.join("")})`);
  });
}

const number = fc.integer({ min: 0, max: 3 });
const listOf = (item: fc.Arbitrary<number | string>): fc.Arbitrary<string> =>
  fc.array(item, { maxLength: 3 }).map((items) => items.join(", "));
const message = fc.tuple(number, listOf(number)).map(([term, log]) => `[term |-> ${term}, log |-> <<${log}>>]`);
const states = fc
  .tuple(number, listOf(number), listOf(number), listOf(number), listOf(message))
  .map(
    ([n, s, small, q, msgs]) => `n = ${n} /\\ s = {${s}} /\\ small = {${small}} /\\ q = <<${q}>> /\\ msgs = {${msgs}}`,
  );

/**
 * Returns the evaluator's `value` of the expression in the state, or null if it fails. `proves` tells whether the
 * encoding proves a claim about the expression there; an expression that it cannot encode proves no claim.
 */
function compared(state: string, text: string) {
  const lines = [
    "INSTANCE SequencesExt",
    "VARIABLES n, s, small, q, msgs",
    "RECURSIVE Total(_, _)",
    "Total(D, f) == IF D = {} THEN 0 ELSE LET d == CHOOSE d \\in D : TRUE IN f[d] - Total(D \\ {d}, f)",
    `Init == ${state}`,
    "Next == UNCHANGED <<n, s, small, q, msgs>>",
    "Known == /\\ n \\in Nat /\\ s \\subseteq Nat /\\ small \\subseteq 0..3 /\\ q \\in Seq(Nat)",
    "         /\\ msgs \\subseteq [term : Nat, log : Seq(Nat)] /\\ (TRUE => Init)",
    `Value == ${text}`,
  ];
  const { problem } = pose(modelOfLines(lines, "INIT Init NEXT Next"));
  if (problem?.init == null) throw new Error("the lines are a spec");
  const { program, init } = problem;
  const [known, e] = ["Known", "Value"].map((name) => program.definitions.find((d) => d.name === name)?.body ?? init);
  const evaluator = createEvaluator(program);
  let value: Value | null = null;
  try {
    evaluator.visitInitial(init, (values) => {
      value = evaluator.state(e, values);
    });
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
  }
  const queries = new SizeQuestions(problem, "arithmetic", evaluator, (query) => solver.refutes(query, 0.1));
  const proves = (claim: (e: Expr) => Expr): Promise<boolean> =>
    queries.follows(known, { name: "claim", expr: claim(e), span: e.span }).catch((error: unknown) => {
      if (error instanceof NotLifted) return false;
      throw error;
    });
  return { value: value as Value | null, proves };
}

test("the encoding admits the evaluator's value, and its errors", async () => {
  const outcomes = new Set<string>();
  const expressions = fc.constantFrom("I", "I", "B", "S", "Q").chain((sort) => expression(sort, 2));
  const property = fc.asyncProperty(states, expressions, async (state, text) => {
    const { value, proves } = compared(state, text);
    if (value === null) {
      outcomes.add("error");
      // even e = e must be unprovable if e cannot be evaluated
      expect(await proves((e) => call("=", e, e))).toBe(false);
      return;
    }
    // the encoding must not refute the true value, as an inconsistent axiom would
    expect(await proves((e) => call("#", e, literal(value)))).toBe(false);
    if (await proves((e) => call("=", e, literal(value)))) outcomes.add("exact");
  });
  await fc.assert(property, { numRuns: isLong ? 600 : 30 });
  // the test is not vacuous: some expressions failed, and some values were proved
  expect(outcomes).toEqual(new Set(["error", "exact"]));
});
