// What guided search does with its archive: projections, shrinking and splicing.
import { expect, test } from "vitest";
import type { Check, Problem } from "../../../src/core/ir/ir.ts";
import { makeRecord, makeSet, makeTuple } from "../../../src/core/value/construct.ts";
import { printValue, type Value } from "../../../src/core/value/index.ts";
import { Abstraction } from "../../../src/engines/simulation/abstraction.ts";
import { Archive } from "../../../src/engines/simulation/archive.ts";
import { Components } from "../../../src/engines/simulation/components.ts";
import { GuidedWalker } from "../../../src/engines/simulation/guided-walk.ts";
import { type Path, prefixesOf } from "../../../src/engines/simulation/path.ts";
import { Projections } from "../../../src/engines/simulation/projections.ts";
import { renameNodes } from "../../../src/engines/simulation/rename-nodes.ts";
import { shrinkPath } from "../../../src/engines/simulation/shrink-path.ts";
import { toolsFor } from "../../../src/engines/simulation/simulate.ts";
import { type Stepped, Stepper } from "../../../src/engines/simulation/stepper.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { modelOfLines, nodes } from "../../soundness/model-of-lines.ts";

interface Start {
  readonly problem: Problem;
  readonly stepper: Stepper;
  readonly initial: Path;
}

function pathOf(stepped: Stepped): Path {
  if (stepped?.kind !== "path") throw new Error("the step is disabled or fails");
  return stepped;
}

function start(lines: readonly string[], config: string, seed = 1): Start {
  const { problem } = pose(modelOfLines(lines, `INIT Init NEXT Next CHECK_DEADLOCK FALSE ${config}`));
  if (problem === null) throw new Error("no problem");
  const tools = toolsFor(problem, { seed, now: () => 0 }, { note() {}, veto: () => {}, step() {} }, [], { walks: 0 });
  const stepper = new Stepper(tools, seed);
  return { problem, stepper, initial: pathOf(stepper.random(null, 0)) };
}

const take = ({ stepper, initial }: Start, actions: readonly number[]): Path =>
  actions.reduce((path, action) => pathOf(stepper.random(path, action)), initial);

const componentsOf = ({ problem, initial }: Start): Components =>
  new Components(initial.state, new Abstraction(problem, initial.state));

test.each([nodes(3), `Node = {"a", "b", "c"}`, "Node = {1, 2, 3}"])(
  "a projection tells whether two values belong to one node of %s, but not to which",
  (constant) => {
    const lines = [
      "CONSTANT Node VARIABLES f, g",
      "Init == f = [n \\in Node |-> 0] /\\ g = f",
      "Next == \\E m, n \\in Node : f' = [f EXCEPT ![m] = 1] /\\ g' = [g EXCEPT ![n] = 1]",
    ];
    const given = start(lines, `CONSTANT ${constant}`);
    const components = componentsOf(given);
    const keys = Array.from({ length: 50 }, () => {
      components.moveTo(take(given, [0]).state);
      return components.project([0, 1]);
    });
    expect(new Set(keys).size).toBe(2);
  },
);

test("the projections follow the open ones among 80 invariants", () => {
  const ids = Array.from({ length: 80 }, (_, i) => i);
  const lines = [
    `VARIABLES ${ids.map((i) => `x${i}`).join(", ")}`,
    `Init == ${ids.map((i) => `x${i} = 0`).join(" /\\ ")}`,
    `Next == ${ids.map((i) => `x${i}' = 0`).join(" /\\ ")}`,
    ...ids.map((i) => `P${i} == x${i} = 0`),
  ];
  const given = start(lines, `INVARIANTS ${ids.map((i) => `P${i}`).join(" ")}`);
  const projections = new Projections(given.problem, componentsOf(given).all, (n) => given.stepper.sampler.below(n));
  projections.focus(() => true);
  const first = projections.current;
  expect(first).toHaveLength(32);
  const leftOut = ids.findLast((i) => first.every(({ components }) => !components.includes(i))) ?? -1;
  expect(projections.focus(({ name }: Check) => name === `P${leftOut}`)).toEqual(first);
  // the only open invariant reads one variable, so others join it
  expect(projections.current.filter(({ components }) => components.includes(leftOut))).toHaveLength(16);
});

test("a forgotten feature is not drawn", () => {
  const archive = new Archive<{ depth: number }>(10);
  for (const feature of [0, 1]) archive.visit(0, feature, 0, { depth: feature });
  archive.forgetFeature(0, 0);
  expect([archive.size, archive.draw(() => 0, 9)?.feature]).toEqual([1, 1]);
});

/** The actions: 0 sends a message, 1 receives one and counts it in x, and 2 counts in y. */
const mailbox = [
  "VARIABLES sent, x, y",
  "Init == sent = 0 /\\ x = 0 /\\ y = 0",
  "Next == \\/ sent' = sent + 1 /\\ UNCHANGED <<x, y>>",
  "        \\/ sent > 0 /\\ sent' = sent - 1 /\\ x' = x + 1 /\\ y' = y",
  "        \\/ y' = y + 1 /\\ UNCHANGED <<sent, x>>",
  "P == x = 1 => y > 0",
];

// Columns: the actions of the path, the variable that must keep its value, the configuration, and the result.
test.each([
  [[2, 0, 0, 2, 1], 1, "", "0,1"],
  [[0, 1, 2, 0, 1, 2], 2, "", "2,2"],
  [[0, 1, 0, 1], 1, "", "unchanged"],
  [[2, 0, 1], 1, "INVARIANT P", "violated"],
])("shrinking %j for variable %i %s gives %s", (actions, variable, config, expected) => {
  const given = start(mailbox, config);
  const path = take(given, actions);
  const isWanted = (state: readonly Value[]): boolean => state[variable] === path.state[variable];
  const steps = shrinkPath(given.stepper, path, isWanted, () => {});
  const left = "claim" in steps ? [steps.claim.kind] : prefixesOf(steps.at(-1)?.path ?? null).slice(1);
  expect(left.map((step) => (typeof step === "string" ? step : step.action)).join() || "unchanged").toBe(expected);
});

test("shrinking a long path takes a bounded number of steps", () => {
  const given = start(mailbox, "");
  const path = take(given, new Array(1000).fill(2));
  let steps = 0;
  const poll = (): void => void steps++;
  shrinkPath(given.stepper, path, () => false, poll);
  expect(steps).toBeLessThan(6000);
});

test("renaming reaches the nodes in messages and quorums, and keeps the numbers in messages", () => {
  const names = new Map<Value, Value>(Object.entries({ a: "b", b: "a" })).set(1, 2).set(2, 1);
  const message = makeRecord(Object.entries({ to: "a", term: 1 }));
  const values = ["b", 1, message, makeTuple(["a", 2]), makeSet([1, 3])];
  const { choices } = renameNodes({ action: 0, choices: { values, branches: [] } }, names);
  expect(choices.values.map((value) => printValue(value)).join(" ")).toBe(
    `"a" 2 [term |-> 1, to |-> "b"] <<"b", 2>> {2, 3}`,
  );
});

test.each([1, 2, 3])("splicing lets other nodes repeat a scenario that was hard to find (seed %i)", (seed) => {
  // Each node has a combination lock, and a wrong digit ends the behaviour.
  const lines = [
    "CONSTANT Node VARIABLES at, isOver",
    "Init == at = [n \\in Node |-> 0] /\\ isOver = FALSE",
    "Next == \\E n \\in Node, k \\in 0..19 : LET isRight == k = (7 * at[n]) % 20 IN",
    "  /\\ ~isOver /\\ at[n] < 12 /\\ \\A m \\in Node \\ {n} : at[m] \\in {0, 12}",
    "  /\\ isOver' = ~isRight /\\ at' = [at EXCEPT ![n] = IF isRight THEN @ + 1 ELSE @]",
    "P == \\E n \\in Node : at[n] < 12",
  ];
  const { stepper, initial } = start(lines, `CONSTANT ${nodes(6)} INVARIANT P`, seed);
  const walker = new GuidedWalker(stepper, initial, () => {});
  let walks = 0;
  while (walks < 3000 && walker.walk(100) === null) walks++;
  expect(walks).toBeLessThan(3000); // random steps alone need about 10,000
});
