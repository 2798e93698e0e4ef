// The liveness-to-safety reduction proves no false property.
import { expect, test } from "vitest";
import { createEvaluator } from "../../src/semantics/evaluator/index.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { explore, prove } from "../commands/portfolio/alone.ts";
import { begin } from "../../src/commands/task/run.ts";
import { proveByProgress, proveLiveness } from "../../src/proofs/liveness/prove-liveness.ts";
import { monitorsOf } from "../../src/proofs/liveness/monitor/monitor.ts";
import { modelOfLines } from "./model-of-lines.ts";
import { type ModelTask, monitorPortfolio } from "../../src/commands/portfolio/prove-model.ts";
import { verdictOf } from "../../src/semantics/verdict/conclude.ts";

const livenessTask = (task: ModelTask) => ({
  ...task,
  runSearches: monitorPortfolio(task),
  seconds: null,
  modules: [],
});

/** Nodes send, and a delivery sets `got`. `Reliable` is configured as the empty set, so quantifiers over it are
 *  vacuous. */
const network = [
  "CONSTANTS Node, Reliable, First",
  "VARIABLES sent, got",
  "vars == <<sent, got>>",
  "Init == sent = {} /\\ got = FALSE",
  "Send(n) == sent' = sent \\union {n} /\\ got' = got",
  "Deliver == sent # {} /\\ got' = TRUE /\\ sent' = sent",
  "Next == Deliver \\/ \\E n \\in Node : Send(n)",
  "Arrives == sent # {} ~> got",
  "FairIn(S) == \\A m \\in S : WF_vars(Deliver)",
  "Follows(m) == \\A n \\in Node : m \\in sent ~> n \\in sent",
  "All(P(_)) == \\A n \\in Node : P(n)",
];
const config = "SPECIFICATION Spec PROPERTY Live CONSTANTS Node = {a, b} Reliable = {} First = a";

// Columns: the fairness condition, the property, and the verdict of `prove`. The explicit search must agree with a
// decided verdict.
test.each([
  ["\\A n \\in Reliable : WF_vars(Send(n)) /\\ WF_vars(Deliver)", "Arrives", "violated"],
  ["\\A n \\in Node : WF_vars(Send(n)) /\\ WF_vars(Deliver)", "Arrives", "proved"],
  ["\\A n \\in Node, r \\in Reliable : SF_vars(Send(n))", "<>(sent = Node)", "violated"],
  ["\\A i \\in 1..0 : <>[]got", "Arrives", "violated"],
  ["FairIn(Reliable)", "Arrives", "violated"],
  ["FairIn(Node)", "Arrives", "proved"],
  ["\\E n \\in Reliable : WF_vars(Send(n))", "Arrives", "unknown"],
  ["TRUE", "\\A n \\in Reliable : <>got", "proved"],
  ["TRUE", "\\A n \\in Reliable : <>(n \\in sent)", "proved"],
  ["TRUE", "\\A n \\in Node : \\A r \\in Reliable : <>(n \\in sent)", "proved"],
  ["TRUE", "\\A n \\in Node : <>got", "violated"],
  ["TRUE", "\\E n \\in Reliable : <>got", "violated"],
  ["WF_vars(Send(First))", "<>(First \\in sent)", "proved"],
  ["WF_vars(Send(First))", "\\A n \\in Node \\ {First} : <>(n \\in sent)", "violated"],
  // nested quantifiers that bind the same name
  ["TRUE", "\\A n \\in Node : Follows(n)", "violated"],
  ["TRUE", "All(LAMBDA p : All(LAMBDA q : p \\in sent ~> q \\in sent))", "violated"],
  // a quantified value stays the same in the next state of ENABLED, and in the middle of a composition
  ["TRUE", "\\A n \\in Node : []<>ENABLED (n' = First)", "violated"],
  ["WF_vars(Send(First))", "\\A n \\in Node : WF_(n \\in sent)(Send(n))", "violated"],
  ["\\A n \\in Node : WF_vars(Send(n))", "\\A n \\in Node : WF_(n \\in sent)(Send(n))", "proved"],
  ["\\A n \\in Node : WF_vars(Send(n))", "\\A n \\in Node : <><<Send(n) \\cdot Send(n)>>_vars", "proved"],
])("under %s, %s is %s", async (fairness, property, expected) => {
  const spec = `Spec == Init /\\ [][Next]_vars /\\ (${fairness})`;
  const model = modelOfLines([...network, spec, `Live == ${property}`], config);
  expect((await prove(model, { workers: 1, besideOthers: true })).verdict.kind).toBe(expected);
  if (expected === "unknown") return;
  expect((await explore(model, { workers: 1 })).verdict.kind).toBe(expected === "proved" ? "holds" : expected);
});

// Columns: the type of x, and the verdict; undefined if the method does not apply. The instance has a finite S of its
// own, which must not be mistaken for the root module's.
test.each([
  ["0..3", "proved"],
  ["Nat", undefined],
])("a proof by progress needs a finite type in the root module: S == %s", async (set, expected) => {
  const inner = "---- MODULE Inner ----\nVARIABLE x\nS == {0}\nTypeOK == x \\in S\n====";
  const lines = [
    "VARIABLE x",
    `S == ${set}`,
    "I == INSTANCE Inner",
    "AtStart == I!TypeOK",
    "TypeOK == x \\in S",
    "Init == x = 0",
    "Next == x + 1 \\in S /\\ x' = x + 1",
    "Spec == Init /\\ [][Next]_x /\\ WF_x(Next)",
    "Up == [][x' > x]_x",
    "Stops == <>(x + 1 \\notin S)",
  ];
  const model = modelOfLines(lines, "SPECIFICATION Spec PROPERTIES Up Stops", { "Inner.tla": inner });
  const problem = pose(model).problem ?? expect.unreachable("the model is valid");
  const [property] = problem.liveness;
  const [monitor] = monitorsOf(problem, property, [], createEvaluator(problem.program));
  const task = livenessTask({ model, problem, options: {}, run: begin({}) });
  const report = await proveByProgress(monitor, property, task);
  expect(report === null ? undefined : verdictOf(report).kind).toBe(expected);
});

test.each([
  ["<>(x = 7)", "violated"],
  ["<>(x = 1)", "proved"],
])("entries for undeclared names override nothing in a monitor or certificate: %s is %s", async (live, expected) => {
  const lines = ["VARIABLE x", "Spec == x = 0 /\\ [][x' = 1 - x]_x /\\ WF_x(x' = 1 - x)", `Live == ${live}`];
  // the spec declares none of these names, but the generated modules define them
  const stale = "CONSTANTS NoReturn = TRUE WatchedNext = FALSE InductiveInvariant = TRUE Shape = 3";
  const model = modelOfLines(lines, `SPECIFICATION Spec PROPERTY Live ${stale}`);
  const problem = pose(model).problem ?? expect.unreachable("the model is valid");
  const options = { workers: 1, crossCheck: false, besideOthers: true };
  const task = livenessTask({ model, problem, options, run: begin(options) });
  expect((await proveLiveness(problem.liveness[0], task)).kind).toBe(expected);
  expect((await prove(model, options)).verdict.kind).toBe(expected);
});

// Each property is true whatever value `Odd` has, but TLC evaluates it in every state, and fails for x = 2.
test.each([
  ["WF_x(Next)", "[]<>(x < 9) \\/ []<>Odd(2)", "unknown"],
  ["WF_x(Next)", "\\A k \\in 2..3 : x = 1 => []<>Odd(k)", "unknown"],
  ["WF_x(Next /\\ Odd(2))", "[]<>(x < 9)", "unknown"],
  ["\\A k \\in 2..3 : SF_x(Next /\\ Odd(k))", "<>(x = 0)", "unknown"],
  ["WF_x(Next /\\ Odd(3))", "[]<>(x < 9) \\/ []<>Odd(3)", "proved"],
])("a monitor skips no evaluation error: under %s, %s is %s", async (fairness, property, expected) => {
  const lines = [
    "VARIABLE x",
    "Next == x' = (x + 1) % 3",
    "Odd(k) == (2 \\div (x - k)) % 2 = 1",
    `Spec == x = 0 /\\ [][Next]_x /\\ ${fairness}`,
    `Live == ${property}`,
  ];
  const model = modelOfLines(lines, "SPECIFICATION Spec PROPERTY Live");
  expect((await prove(model, { workers: 1, besideOthers: true })).verdict.kind).toBe(expected);
});
