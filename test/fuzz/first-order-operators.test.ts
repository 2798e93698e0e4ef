// Differential test of the first-order encoding with arithmetic, which proves invariants for unbounded data, against
// the explicit evaluator. For a random expression in a random state, the solver must never prove a wrong value. The
// state is given by types and constraints, so that the encoding sees unbounded sets and sequences, not their values.
import * as fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import type { Expr } from "../../src/core/ir/ir.ts";
import { call, literal } from "../../src/core/ir/build.ts";
import type { Value } from "../../src/core/value/index.ts";
import { createEvaluator, EvaluationError } from "../../src/semantics/evaluator/index.ts";
import { NotLifted } from "../../encodings/first-order/lifted.ts";
import { SizeQuestions } from "../../encodings/first-order/size-questions.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { quantifiedSolver } from "../../src/solver/index.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";
import { declarations, expression, idioms, idiomStates, states, types } from "./first-order-arbitrary.ts";
import { isLong } from "../long-checks.ts";

const solver = await quantifiedSolver(new AbortController().signal);
afterAll(solver.dispose);

/** The declarations of a spec, and the types of its variables. */
interface Signature {
  readonly lines: readonly string[];
  readonly types: string;
  readonly constants?: string;
}

const plain: Signature = { lines: declarations, types };

const ofIdioms: Signature = {
  lines: [
    "CONSTANT None",
    "VARIABLES n, opt, net",
    "Message == [term : Nat] \\union [term : Nat, log : Seq(Nat)]",
    "Put1(m, bag) == IF m \\in DOMAIN bag THEN [bag EXCEPT ![m] = @ + 1] ELSE bag @@ (m :> 1)",
    "Remove1(m, bag) == IF bag[m] > 1 THEN [bag EXCEPT ![m] = bag[m] - 1] ELSE [k \\in DOMAIN bag \\ {m} |-> bag[k]]",
  ],
  types: "n \\in Nat /\\ opt \\in Message \\union {None} /\\ net \\in UNION {[d -> Nat] : d \\in SUBSET Message}",
  constants: "CONSTANT None = None",
};

/**
 * Returns the evaluator's `value` of the expression in the state, or null if it fails. `proves` tells whether the
 * encoding proves a claim about the expression there; an expression that it cannot encode proves no claim.
 */
function compared(state: string, text: string, signature = plain) {
  const lines = [
    "INSTANCE Bags",
    ...signature.lines,
    `Init == ${state}`,
    "Next == FALSE",
    `Known == ${signature.types} /\\ (TRUE => Init)`,
    `Value == ${text}`,
  ];
  const { problem } = pose(modelOfLines(lines, `INIT Init NEXT Next ${signature.constants ?? ""}`));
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
  const queries = new SizeQuestions(problem, [], evaluator, (query) => solver.refutes(query, 0.1));
  const proves = (claim: (e: Expr) => Expr): Promise<boolean> =>
    queries.follows(known, { name: "claim", expr: claim(e), span: e.span }).catch((error: unknown) => {
      if (error instanceof NotLifted) return false;
      throw error;
    });
  return { value: value as Value | null, proves };
}

test.each([
  ["operators", plain, states, fc.constantFrom("I", "I", "B", "S", "Q").chain((sort) => expression(sort, 2))],
  ["idioms", ofIdioms, idiomStates, fc.constantFrom("I", "B", "B", "O").chain((sort) => expression(sort, 2, idioms))],
])("the encoding of %s admits the evaluator's value, and its errors", async (_, signature, given, expressions) => {
  const outcomes = new Set<string>();
  const property = fc.property(given, expressions, async (state, text) => {
    const { value, proves } = compared(state, text, signature);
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

test.each([
  "CopiesIn(n, SetToBag(s) (+) SetToBag({n}))",
  "BagIn(n, SetToBag(s) (-) SetToBag({n}))",
  "BagToSet((n :> 2 @@ 7 :> 1) (-) SetToBag(s))",
  "CopiesIn(9, SetToBag(s))",
  "IsABag(n :> n - 1)",
  "CopiesIn(n, (n :> 0) (+) SetToBag(s))",
])("the encoding of %s is exact", async (text) => {
  const state = "n = 1 /\\ s = {1, 7} /\\ small = {} /\\ q = <<>> /\\ msgs = {}";
  const { value, proves } = compared(state, text);
  expect(await proves((e) => call("=", e, value === null ? e : literal(value)))).toBe(value !== null);
  expect(await proves((e) => call("#", e, value === null ? e : literal(value)))).toBe(false);
});
