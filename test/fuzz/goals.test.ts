// Differential test of premises and actions against a plain enumeration of a random graph.
import * as fc from "fast-check";
import { assert, expect, test } from "vitest";
import { actionGoals, GoalTable, premisesOf, searchGoals } from "../../src/analysis/goals/index.ts";
import { check } from "../../src/commands/api/check.ts";
import { askAnsweringEngine } from "../../src/commands/stages/goals/decide-goals.ts";
import { loadStrategy } from "../../src/commands/portfolio/strategies.ts";
import { isLong } from "../long-checks.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";
import { mostlyDecided } from "./mostly-decided.ts";
import { runPlan } from "../../src/commands/runner/run-plan.ts";
import { runBounded } from "../../src/commands/runner/run-alone.ts";
import { WatchedGoals } from "../../src/commands/stages/goals/watched-goals.ts";
import type { Problem } from "../../src/core/ir/ir.ts";
import { keyOf } from "../../src/semantics/actions/index.ts";
import type { Stage, Work } from "../../src/commands/runner/stage.ts";

const node = fc.nat(4);
const edge = fc.tuple(node, node);
const inputs = fc.record({
  edges: fc.array(edge, { minLength: 4, maxLength: 8 }),
  state: node,
  change: edge,
  outside: fc.integer({ min: 1, max: 8 }),
  cutStep: fc.option(edge, { freq: 2 }),
  // the explicit search would decide every goal of so small a graph, so the engines get them alone
  engine: fc.constantFrom(null, "explore", "diagrams", "proof", "bounded"),
});

const step = ([from, to]: readonly number[]) => `(x = ${from} /\\ x' = ${to})`;

/** Returns the model of a graph, and the least depth of each of its premises and actions. */
function caseOf({ edges, state, change, outside, cutStep }: typeof inputs extends fc.Arbitrary<infer T> ? T : never) {
  const depths = new Map([[0, 0]]);
  for (const [from, depth] of depths)
    for (const one of edges)
      if (one[0] === from && one[1] !== outside && `${one}` !== `${cutStep}` && !depths.has(one[1]))
        depths.set(one[1], depth + 1);
  const firstOf = (steps: typeof edges) => Math.min(...steps.map(([from]) => (depths.get(from) ?? Infinity) + 1));
  const expected = [
    state === 0 ? 0 : firstOf(edges.filter(([, to]) => to === state)),
    firstOf(edges.filter((one) => `${one}` === `${change}`)),
    depths.get(state) ?? Infinity,
    ...edges.map((one) => firstOf([one])),
  ];
  const lines = [
    "VARIABLE x",
    "Init == x = 0",
    ...edges.map((one, i) => `A${i} == ${step(one)}`),
    `Next == ${edges.map((_, i) => `A${i}`).join(" \\/ ")}`,
    `Inv == x = ${state} => x >= 0  Steps == [][${step(change)} => x >= 0]_x  Live == x = ${state} ~> x >= 0`,
    `Inside == x # ${outside}  Allowed == ~${step(cutStep ?? [9, 9])}`,
  ];
  const constraints = `${outside > 4 ? "" : "CONSTRAINT Inside"} ${cutStep ? "ACTION_CONSTRAINT Allowed" : ""}`;
  const config = `INIT Init NEXT Next CHECK_DEADLOCK FALSE INVARIANT Inv PROPERTIES Steps Live ${constraints}`;
  return { model: modelOfLines(lines, config), expected };
}

test("each premise and each action gets the answer of an enumeration", () =>
  mostlyDecided(inputs, isLong ? 400 : 12, async (input) => {
    const [{ model, expected }, { engine }] = [caseOf(input), input];
    const options = { engines: [engine ?? "explore"], workers: 1, findVacuous: false };
    const answer = await check(model, options);
    assert(answer.problem !== null);
    const goals = [...premisesOf(answer.problem), ...actionGoals(answer.problem)];
    const table = new GoalTable(answer.problem, goals);
    const task = { model: answer.model, options: {}, table, answer, isThorough: true, loadEngine: loadStrategy };
    const decide: Work = (turn) =>
      engine === null ? searchGoals(table, { budget: turn.budget, workSeconds: 10 }) : askAnsweringEngine(task, turn);
    const stage: Stage = () => ({ after: () => decide, join: (main) => main });
    await runPlan([stage], { name: "check", search: async () => answer }, answer.model, {});
    const results = goals
      .map((goal) => table.resultOf(goal))
      .map((result) => ({ ...result, depth: "depth" in result ? Number(result.depth) : Infinity }));
    expect(results).toHaveLength(expected.length);
    for (const [i, { status, depth }] of results.entries()) {
      if (status === "reached")
        expect([i, depth >= expected[i], table.traceOf(goals[i])?.states.length]).toEqual([i, true, depth + 1]);
      else expect([i, status === "unreachable" ? expected[i] === Infinity : depth < expected[i]]).toEqual([i, true]);
    }
    return results.every(({ status, depth }) => status !== "not reached" || depth > 5);
  }));

test("the unrolling of the checks finds the least depth of each goal within its bound", () =>
  mostlyDecided(fc.tuple(inputs, fc.nat(4)), isLong ? 400 : 12, async ([input, length]) => {
    const { model, expected } = caseOf(input);
    const watched = new WatchedGoals(true);
    const options = { length, watchGoals: (problem: Problem) => watched.watch(problem) };
    const { problem, verdict } = await runBounded(model, options);
    assert(problem !== null);
    const actions = actionGoals(problem).map((goal) => ({ ...goal, label: keyOf(goal) }));
    const goals = [...premisesOf(problem), ...actions];
    const table = new GoalTable(problem, goals);
    watched.addTo(table, goals, Infinity);
    if (verdict.kind !== "holds") return false;
    const missed = verdict.complete ? { status: "unreachable" } : { status: "not reached", depth: length };
    expect(goals.map((goal) => table.resultOf(goal))).toEqual(
      expected.map((depth) => (depth <= length ? { status: "reached", depth } : missed)),
    );
    return true;
  }));
