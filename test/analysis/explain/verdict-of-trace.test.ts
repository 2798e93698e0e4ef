// `verdictOfTrace` finds the first error that a given trace shows, and cuts the trace there.
import { expect, test } from "vitest";
import { explainCounterexample, verdictOfTrace } from "../../../src/analysis/explain/index.ts";
import type { Trace } from "../../../src/core/trace/index.ts";
import { problemOf } from "../../fuzz/problem-of.ts";

const text = `---- MODULE Spec ----
EXTENDS Integers, Sequences, TLC
VARIABLE x
Init == x = 0
Next == x' = x + 1 /\\ Assert(x < 3, "Next")
Low == x < 2
Loud == Assert(x < 2, "Inv")
Tail2 == x < 2 \\/ Tail(<<>>) = x
Step == [][Assert(x < 1, "Step")]_x
====`;

const trace: Trace = { variables: ["x"], states: [0, 1, 2, 3].map((x) => ({ values: [x], action: null })) };

// `states` is the length of the cut trace, and `erring` the subexpression that cannot be evaluated, if any.
test.each<readonly [config: string, kind: string, states: number, erring: string | null]>([
  ["INVARIANT Low", "violated", 3, null],
  ["INVARIANT Loud", "assert", 3, 'Assert(x < 2, "Inv")'],
  ["INVARIANT Tail2", "evaluation-error", 3, "Tail(<<>>)"],
  ["PROPERTY Step", "assert", 3, 'Assert(x < 1, "Step")'],
  ["", "assert", 4, 'Assert(x < 3, "Next")'],
])("the first error of the trace is found with the configuration %j", (config, kind, states, erring) => {
  const problem = problemOf(text, `INIT Init\nNEXT Next\n${config}\n`);
  const outcome = verdictOfTrace(problem, trace);
  if (outcome.kind !== "error") throw new Error(`expected an error, but the trace is ${outcome.kind}`);
  expect([outcome.verdict.kind, outcome.verdict.trace.states.length]).toEqual([kind, states]);
  const { why } = explainCounterexample(problem, outcome.verdict, new Map([["Spec.tla", text]]));
  expect(why.kind === "error" ? (why.erring?.text ?? null) : null).toBe(erring);
});
