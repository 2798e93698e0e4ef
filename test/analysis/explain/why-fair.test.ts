// The explanation of a lasso says why each fairness condition allows its loop.
import { expect, test } from "vitest";
import { fairnessSentences } from "../../../src/commands/report/fairness.ts";
import { explainCounterexample, verdictOfTrace } from "../../../src/analysis/explain/index.ts";
import { problemOf } from "../../fuzz/problem-of.ts";

// The definitions from None to Other are specifications with different fairness. The Next of Vast has too many choices
// to enumerate.
const text = `---- MODULE Doors ----
EXTENDS Integers
VARIABLES open, count
vars == <<open, count>>
Init == open = 0 /\\ count = 0
Open(d) == open = 0 /\\ open' = d /\\ UNCHANGED count
Close == open # 0 /\\ open' = 0 /\\ UNCHANGED count
Pass == open = 2 /\\ count < 1 /\\ count' = count + 1 /\\ UNCHANGED open
Look == UNCHANGED vars
Next == (\\E d \\in 1..2 : Open(d)) \\/ Close \\/ Pass
None == Init /\\ [][Next]_vars
Stuck == Init /\\ [][FALSE]_vars
Vast(k) == Init /\\ [][\\E d \\in [1..9 -> 0..20] : open' = k * d[9] /\\ UNCHANGED count]_vars
VastStuck == Vast(0)
VastMoving == Vast(1)
Idle == None /\\ WF_vars(Look)
Weak == None /\\ \\A d \\in 1..2 : WF_vars(Open(d))
Strong == None /\\ SF_vars(Close) /\\ SF_vars(Pass)
Staring == None /\\ SF_vars(open = 1 /\\ Look)
Taken == None /\\ WF_vars(Close)
Other == None /\\ []<>(open = 0)
Passed == <>(count = 1)
====`;

const condition = (kind: "WF" | "SF", action: string): string =>
  action.startsWith("Open") ? `\\A d \\in 1..2 : ${kind}_vars(Open(d))` : `${kind}_vars(${action})`;
const unfair = (kind: "WF" | "SF", action: string, state: number): string =>
  `${action} is enabled in state ${state} but never taken, and no fairness condition forces it: ${condition(kind, action)} would exclude this behaviour.`;

/** `open` lists the value of that variable in each state; `loop` is the state that the last one returns to. */
test.each<readonly [specification: string, open: readonly number[], loop: number, sentences: readonly string[]]>([
  [
    "None",
    [0],
    0,
    ["The model has no fairness condition, so it may stutter forever: add WF_vars(Next) to its SPECIFICATION."],
  ],
  [
    "None",
    [0, 1],
    0,
    [
      unfair("SF", "Open(2)", 1),
      "The model has no fairness condition, so it may repeat these steps forever: add WF_vars(A) to its SPECIFICATION for each action A that must happen.",
    ],
  ],
  ["Stuck", [0], 0, ["No step changes state 1, so fairness conditions cannot exclude this behaviour."]],
  ["VastStuck", [0], 0, []], // the budget ends before it is known that no step changes the state
  [
    "VastMoving",
    [0],
    0,
    ["The model has no fairness condition, so it may stutter forever: add WF_vars(Next) to its SPECIFICATION."],
  ],
  [
    "Idle",
    [0, 1],
    1,
    [unfair("WF", "Close", 2), "WF_vars(Look) allows this behaviour: Look only stutters in state 2."],
  ],
  [
    "Weak",
    [0, 1],
    0,
    ["WF_vars(Open(2)) allows this behaviour: Open(2) is disabled in state 2. SF_vars(Open(2)) would exclude it."],
  ],
  [
    "Weak",
    [0, 2],
    1,
    [
      unfair("WF", "Pass", 2),
      "WF_vars(Open(1)) allows this behaviour: Open(1) is disabled in state 2.",
      "WF_vars(Open(2)) allows this behaviour: Open(2) is disabled in state 2.",
    ],
  ],
  [
    "Staring",
    [0, 1],
    0,
    [
      unfair("SF", "Open(2)", 1),
      "SF_vars(open = 1 /\\ Look) allows this behaviour: open = 1 /\\ Look can only stutter in the loop.",
    ],
  ],
  [
    "Strong",
    [0, 1],
    0,
    [unfair("SF", "Open(2)", 1), "SF_vars(Pass) allows this behaviour: Pass is disabled in every state of the loop."],
  ],
  [
    "Taken",
    [0, 1],
    0,
    [
      unfair("SF", "Open(2)", 1),
      "The fairness conditions allow this behaviour: it takes each of their actions infinitely often.",
    ],
  ],
  ["Other", [0], 0, [unfair("WF", "Open(2)", 1)]], // its fairness is neither WF nor SF
])("why %s allows the loop of %j back to %i", (specification, open, loop, sentences) => {
  const problem = problemOf(text, `SPECIFICATION ${specification}\nPROPERTY Passed\nCHECK_DEADLOCK FALSE\n`);
  const states = open.map((door) => ({ values: [door, 0], action: null }));
  const outcome = verdictOfTrace(problem, { variables: ["open", "count"], states, loop });
  if (outcome.kind !== "error") throw new Error(`expected a violation of Passed, but the trace is ${outcome.kind}`);
  const { why } = explainCounterexample(problem, outcome.verdict, new Map([["Doors.tla", text]]));
  expect(why.kind === "fair" ? fairnessSentences(why.fair) : why.kind).toEqual(sentences);
});
