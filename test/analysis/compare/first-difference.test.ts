// `compare` reports the first difference between the engines. Each test replaces one engine by a faulty one.
import { expect, test } from "vitest";
import { toText } from "../../../src/commands/report/index.ts";
import { conclusion, type Engines, realEngines } from "../../../src/analysis/compare/index.ts";
import { NoAnswer } from "../../../encodings/unrolling/symbolic-states.ts";
import type { Verdict } from "../../../src/semantics/verdict/verdict.ts";
import { withoutChecks } from "../../../src/core/ir/checks-of.ts";
import type { Problem } from "../../../src/core/ir/ir.ts";
import { type Model, pose } from "../../../src/frontend/model/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { compare } from "../../../src/commands/api/index.ts";
import { earned, evidenceFor } from "../../earned.ts";
import { evidenceOf } from "../../../src/semantics/verdict/evidence.ts";

/** A counter that steps by 2 modulo 8, from 0 or from 1. */
const spec = `---- MODULE Spec ----
EXTENDS Naturals
VARIABLE x
Init == x \\in 0..1
Next == x' = (x + 2) % 8
Spec == Init /\\ [][Next]_x /\\ WF_x(Next)
Small == x < 4
Low == x < 9
NotFive == x # 5
NotSeven == x # 7
Returns == []<>(x < 2)
Rests == <>[](x > 3)
====`;

function modelOf(config: string): Model {
  return readModel(
    { spec: "Spec.tla" },
    memoryHost({ "Spec.tla": spec, "Spec.cfg": `SPECIFICATION Spec\n${config}\n` }),
  );
}

// Two configurations without an error. The constraint of the second one hides the states x = 5 and x = 7.
const holding = "INVARIANT Low";
const bounded = "INVARIANT Low\nCONSTRAINT NotFive";

/** The result of a faulty engine that reports success without searching. */
const holds: Verdict = earned({ kind: "holds", depth: 5, complete: false });
const immediateSuccess = { ...evidenceFor(holds), depth: 5, engine: "", solver: "" };

/** Adds the constraint of the configuration `bounded` to a problem. */
function constrained(problem: Problem): Problem {
  const constraints = pose(modelOf(bounded)).problem?.checks.filter((check) => check.role === "restriction") ?? [];
  return { ...problem, checks: [...problem.checks, ...constraints] };
}

/** Returns a faulty symbolic enumeration, which applies `change` to the states of each depth. */
const layers =
  (
    change: (states: readonly (readonly number[])[], depth: number) => readonly (readonly number[])[],
  ): Engines["layers"] =>
  async (...args) =>
    (await realEngines.layers(...args)).map((layer, depth) => ({
      ...layer,
      states: change(
        layer.states.map(([x]) => [Number(x)]),
        depth,
      ),
    }));

test.each<readonly [name: string, config: string, faulty: Partial<Engines>, firstDifference: string]>([
  [
    "check misses a state",
    holding,
    { layers: layers((states, depth) => (depth === 2 ? states.filter(([x]) => x !== 5) : states)) },
    "the enumeration has the state x = 5 after 2 steps, and check does not",
  ],
  [
    "check invents a state",
    holding,
    { layers: layers((states, depth) => (depth === 1 ? [...states, [6]] : states)) },
    "check has the state x = 6 after 1 step, and the enumeration does not",
  ],
  [
    "explore misses a state",
    holding,
    { explore: (problem, ...rest) => realEngines.explore(constrained(problem), ...rest) },
    "the enumeration has the state x = 5 after 2 steps, and explore does not",
  ],
  [
    "explore invents a state",
    bounded,
    { explore: (problem, ...rest) => realEngines.explore(withoutChecks(problem, "restriction"), ...rest) },
    "explore has the state x = 5 after 2 steps, and the enumeration does not",
  ],
  [
    "check reports success without searching",
    "INVARIANTS Low Small",
    { check: async () => immediateSuccess },
    "check finds nothing, the enumeration finds invariant Small",
  ],
  [
    "check misses an error that another error hides",
    "INVARIANTS Small NotSeven",
    {
      check: (problem, ...rest) =>
        problem.checks.some(({ name }) => name === "Small")
          ? realEngines.check(problem, ...rest)
          : Promise.resolve(immediateSuccess),
    },
    "check finds nothing, the enumeration finds invariant NotSeven",
  ],
  [
    "explore does not see that a property is violated",
    "PROPERTIES Returns Rests",
    {
      liveness: async () =>
        evidenceFor(earned({ kind: "holds", depth: 0, complete: true, temporal: ["Returns", "Rests"] })),
    },
    "check says that Rests is violated, and explore that it is not",
  ],
  [
    "check does not see that a property is violated",
    "PROPERTIES Returns Rests",
    { check: async () => evidenceFor(earned({ ...holds, temporal: ["Returns", "Rests"] })) },
    "explore says that Rests is violated, and check that it is not",
  ],
  [
    "explore reports a lasso that is not a behaviour",
    "PROPERTY Returns",
    {
      liveness: async () =>
        evidenceOf([
          {
            kind: "violated",
            of: "liveness",
            property: "Returns",
            conjunct: null,
            trace: { variables: ["x"], states: [0, 2, 4].map((x) => ({ values: [x], action: null })), loop: 2 },
          },
        ]),
    },
    "explore says that Returns is violated, and check that it is not",
  ],
])("%s", async (_, config, faulty, difference) => {
  const answer = await compare(modelOf(config), { length: 5 }, { ...realEngines, ...faulty });
  expect(answer).toMatchObject({ kind: "compared", verdict: "disagree" });
  expect(toText(answer, { color: false, width: 200 })).toContain(`\nFirst difference: ${difference}.\n`);
});

test("a path leads to the missing state", async () => {
  const explore: Engines["explore"] = (problem, ...rest) => realEngines.explore(constrained(problem), ...rest);
  const answer = await compare(modelOf(holding), { length: 3 }, { ...realEngines, explore });
  expect(toText(answer, { color: false, width: 100 })).toMatchInlineSnapshot(`
    "The checkers disagree on Spec in 1 point: one of them is wrong.
    First difference: the enumeration has the state x = 5 after 2 steps, and explore does not.

                          check  enumeration  explore
    verdict               holds  holds        holds    agree
    distinct states              8            6        DIFFER
        the enumeration has the state x = 5 after 2 steps, and explore does not
    states after 0 steps  2      2                     agree
    states after 1 step   2      2                     agree
    states after 2 steps  2      2                     agree
    states after 3 steps  2      2                     agree

    TLC was not run: pass --tlc tla2tools.jar, or set TLA2TOOLS_JAR.

    A path to that state:

    State 1: <Initial predicate>
      x = 1

    State 2: <Next>  Spec.tla:5
      x: 1 -> 3

    State 3: <Next>  Spec.tla:5
      x: 3 -> 5

    The checkers disagree on Spec in 1 point: one of them is wrong.
    "
  `);
});

const unknown: Verdict = { kind: "unknown", depth: -1, reason: "timeout", detail: "" };
const noAnswer = { ...evidenceFor(unknown), depth: -1 };

test.each<readonly [name: string, undecided: Partial<Engines>, headline: string]>([
  [
    "no engine has an answer",
    {
      check: async () => noAnswer,
      explore: async (...args) => ({
        ...(await realEngines.explore(...args)),
        findings: [unknown],
        covered: [],
        depth: -1,
      }),
      enumerate: (problem, limits) => realEngines.enumerate(problem, { ...limits, expired: () => true }),
      layers: () => Promise.reject(new NoAnswer("timeout")),
      liveness: async () => evidenceFor(unknown),
    },
    "Unknown: no two results for Spec could be compared.",
  ],
  [
    "only one has an answer about a property",
    { liveness: async () => evidenceFor(unknown) },
    "Unknown: the checkers agree on Spec wherever both have a result; some points are undecided.",
  ],
])("%s: the result is unknown, not an agreement", async (_, undecided, sentence) => {
  const answer = await compare(
    modelOf(`${holding}\nPROPERTY Returns`),
    { length: 5 },
    { ...realEngines, ...undecided },
  );
  expect(answer).toMatchObject({ kind: "compared", verdict: "unknown" });
  expect(toText(answer, { color: false, width: 200 })).toContain(`${sentence}\n`);
});

test("a counterexample beyond the bound leaves the comparison undecided", async () => {
  const answer = await compare(modelOf("PROPERTY Rests"), { length: 2 });
  expect(answer).toMatchObject({ kind: "compared", verdict: "unknown" });
  expect(toText(answer, { color: false, width: 200 })).toContain(
    "only explore has a counterexample, which takes 4 steps\n",
  );
});

test("nothing to compare is not an agreement", () => {
  expect(conclusion([])).toBe("unknown");
});

test("without an invariant, a warning says what was compared", async () => {
  const answer = await compare(modelOf(""), { length: 2 });
  expect(answer).toMatchObject({ verdict: "agree", warnings: [expect.objectContaining({ code: "W310" })] });
});
