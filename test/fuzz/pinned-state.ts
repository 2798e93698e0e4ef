// One state, which the explicit evaluator knows by its values, and the first-order encoding by types and constraints.
import { expect } from "vitest";
import { call, junction, literal, prime } from "../../src/core/ir/build.ts";
import type { Expr } from "../../src/core/ir/ir.ts";
import type { Value } from "../../src/core/value/index.ts";
import { createEvaluator, EvaluationError } from "../../src/semantics/evaluator/index.ts";
import { freeSets } from "../../encodings/first-order/free-sets.ts";
import { NotLifted } from "../../encodings/first-order/lifted.ts";
import { SizeQuestions } from "../../encodings/first-order/size-questions.ts";
import { pose } from "../../src/frontend/model/index.ts";
import type { QuantifiedSolver } from "../../src/solver/z3/quantified.ts";
import { definitionOf } from "../core/ir/lowered-program.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";

const r = String.raw;

/** The type and the value of each variable, for the two encodings. Actions assign `y`. */
const variables = {
  arithmetic: {
    n: ["Int", "2"],
    k: ["0..3", "1"],
    b: ["BOOLEAN", "TRUE"],
    t: ['{"a", "b", "c"}', '"b"'],
    o: [r`Nat \union {None}`, "3"],
    s: ["SUBSET Int", "{1, 3}"],
    u: ["SUBSET (1..3)", "{2, 3}"],
    q: ["Seq(Nat)", "<<3, 1, 2>>"],
    f: ["[1..2 -> Nat]", "<<5, 0>>"],
    seqs: [r`[1..2 -> Seq(Nat) \union {None}]`, "<<<<4, 5>>, None>>"],
    opt: [r`[1..2 -> [a : Nat, c : SUBSET (1..2)] \union {None}]`, "<<[a |-> 4, c |-> {1}], None>>"],
  },
  parameterized: {
    n: ["0..3", "2"],
    k: ["0..3", "1"],
    b: ["BOOLEAN", "TRUE"],
    t: ['{"a", "b", "c"}', '"b"'],
    u: ["SUBSET (1..3)", "{2, 3}"],
    f: ["[1..2 -> {0, 5}]", "<<5, 0>>"],
    p: ["Node", "A"],
    o: [r`Node \union {None}`, "B"],
    s: ["SUBSET Node", "{A, B}"],
    g: ["[Node -> Node]", r`[v \in Node |-> IF v = A THEN B ELSE C]`],
  },
};

export type Mode = keyof typeof variables;

const definitions = r`INSTANCE Bags
INSTANCE FiniteSetsExt
Seqs == INSTANCE SequencesExt
CONSTANTS None, Node, Key, A, B, C
Twice(F(_), v) == F(F(v))
Assign(v, w) == v' = w
Keep(v) == UNCHANGED v
Alias == y
Pairs == {1, 2} \X {1}
RECURSIVE Down(_, _), Total(_, _)
Total(F, S) == IF S = {} THEN 0 ELSE LET z == CHOOSE z \in S : TRUE IN F[z] + Total(F, S \ {z})
Down(v, w) == IF v = 0 THEN w ELSE Down(v - 1, w) + 1`;

const config = "INIT Init NEXT Next CONSTANTS None = None Node = {n1, n2, n3} Key = {k1} A = n1 B = n2 C = n3";

/** Returns the formulas for the texts, and the means to evaluate and to prove them in the state. */
export function pinnedState(mode: Mode, texts: readonly string[], solver: QuantifiedSolver) {
  const used = Object.entries(variables[mode]).filter(([name]) => new RegExp(`\\b${name}\\b`).test(texts.join()));
  const conjunction = (relation: string, column: number): string =>
    ["y = 0", ...used.map(([name, row]) => `${name} ${relation} ${row[column]}`)].join(" /\\ ");
  const lines = [
    `VARIABLES ${["y", ...used.map(([name]) => name)]}`,
    definitions,
    `Init == ${conjunction("=", 1)}`,
    `Frame == UNCHANGED <<${used.map(([name]) => name)}>>`,
    r`Next == Frame /\ y' = y`,
    r`Known == ${conjunction(r`\in`, 0)} /\ (TRUE => Init /\ Node = {A, B, C})`,
    ...texts.map((text, i) => `E${i} == ${text}`),
  ];
  const posed = pose(modelOfLines(lines, config));
  const problem = posed.problem ?? expect.unreachable(posed.diagnostics.map(({ message }) => message).join());
  const { program } = problem;
  const bodyOf = (name: string): Expr => definitionOf(program, name).body;
  const [evaluator, known] = [createEvaluator(program), bodyOf("Known")];
  const [{ values }] = evaluator.initialStates(bodyOf("Init"));
  const named = (expr: Expr) => ({ name: "claim", expr, span: expr.span, primed: false });
  const framed = (action: Expr): Expr => junction("and", [bodyOf("Frame"), action]);
  /** With 0 seconds, a query is only encoded. */
  const queries = (seconds: number, next = problem.next): SizeQuestions =>
    new SizeQuestions({ ...problem, next }, mode === "arithmetic" ? [] : freeSets(program), evaluator, async (query) =>
      seconds === 0 ? true : solver.refutes(wellFormed(query), seconds),
    );
  return {
    formulas: texts.map((_, i) => bodyOf(`E${i}`)),
    evaluate: (e: Expr) => unlessFailing(() => evaluator.state(e, values)),
    successors: (action: Expr) =>
      unlessFailing(() => evaluator.successors(framed(action), values).map((state) => state.values[0])),
    becomes: (value: Value): Expr => call("=", prime(bodyOf("Alias")), literal(value)),
    proves: (claim: Expr, seconds: number) => queries(seconds).follows(known, named(claim)).catch(unsupported),
    provesOfStep: (action: Expr, claim: Expr, seconds: number) =>
      queries(seconds)
        .holdsAfter(known, framed(action), [named(claim)])
        .catch(unsupported),
    provesEnabled: (action: Expr, seconds: number) =>
      queries(seconds, framed(action)).hasSuccessor(known).catch(unsupported),
  };
}

function unlessFailing<T>(evaluate: () => T): T | null {
  try {
    return evaluate();
  } catch (error) {
    if (error instanceof EvaluationError) return null;
    throw error;
  }
}

function unsupported(error: unknown): "unsupported" {
  if (error instanceof NotLifted) return "unsupported";
  throw error;
}

/** Returns the query. Z3 refutes no malformed one, which would pass for a counterexample. */
export function wellFormed(query: readonly string[]): readonly string[] {
  expect(query.join("\n")).not.toMatch(/undefined|null|NaN|\[object|\( |\w \)/);
  return query;
}
