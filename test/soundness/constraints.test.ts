// CONSTRAINT and ACTION_CONSTRAINT have TLC's meaning, also under a VIEW.
import { expect, test } from "vitest";
import { type Checked, dfs, exitCodeOf, explore } from "../../src/index.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { stateGraph } from "../../src/commands/portfolio/strategies/state-graph.ts";
import { searchedGraph } from "../../src/commands/api/searched-graph.ts";
import { modelOfLines } from "./model-of-lines.ts";

const r = String.raw;

/** The names of the actions in the trace; without a trace, the kind of the verdict. */
const actionsOf = ({ verdict }: Checked): readonly (string | undefined)[] =>
  "trace" in verdict ? verdict.trace.states.slice(1).map(({ action }) => action?.name) : [verdict.kind];

/** After Start and Finish, the view is that of the initial state again, but `rounds` violates both Small and Budget. */
const rounds = [
  "VARIABLES phase, rounds",
  r`Init == phase = "idle" /\ rounds = 0`,
  r`Start == phase = "idle" /\ phase' = "busy" /\ UNCHANGED rounds`,
  r`Finish == phase = "busy" /\ phase' = "idle" /\ rounds' = rounds + 5`,
  r`Next == Start \/ Finish`,
  "View == phase",
  "Small == rounds <= 3",
  "Budget == rounds <= 4",
];

test.each([explore, dfs])("a state outside the CONSTRAINT is checked although its VIEW is known (%#)", async (run) => {
  const model = modelOfLines(rounds, "INIT Init NEXT Next VIEW View CONSTRAINT Small INVARIANT Budget");
  expect(actionsOf(await run(model))).toEqual(["Start", "Finish"]);
});

test("the drawn graph has the states of the search under a CONSTRAINT on the level", async () => {
  const lines = ["VARIABLE x", "Init == x = 0", "Next == x' = x + 1", 'Shallow == TLCGet("level") < 4'];
  const model = modelOfLines(lines, "INIT Init NEXT Next CONSTRAINT Shallow");
  const [{ problem }, { verdict, stats }] = [pose(model), await explore(model)];
  expect([stats.distinct, problem && stateGraph(problem, verdict).states.states.length]).toEqual([3, 3]);
});

test("the state graph marks a state outside the CONSTRAINT as excluded, although its VIEW is known", async () => {
  const answer = await explore(modelOfLines(rounds, "INIT Init NEXT Next VIEW View CONSTRAINT Small"));
  expect([...searchedGraph(answer, 1)].map(({ status }) => status)).toEqual(["new", "new", "excluded"]);
});

test("a CONSTRAINT is evaluated for every generated state, as in TLC", async () => {
  const lines = ["VARIABLE x", "ASSUME TLCSet(1, 0)", "Init == x = 0", r`Next == x' \in 0..3`];
  // 17 states are generated: the initial one, and four successors of each of the four states
  const counting = ["Count == TLCSet(1, TLCGet(1) + 1)", "Post == TLCGet(1) = 17"];
  const model = modelOfLines([...lines, ...counting], "INIT Init NEXT Next CONSTRAINT Count POSTCONDITION Post");
  expect(exitCodeOf(await explore(model))).toBe(0);
});

// Crash and Work lead to the same view, but only Work is within the constraint, so the trace must not use Crash.
// Columns: the section of the configuration, and the constraint.
test.each([
  ["CONSTRAINT", "faults = 0"],
  ["ACTION_CONSTRAINT", "faults' = faults"],
  ["CONSTRAINT", r`TLCSet(1, TLCGet(1) + 1) /\ faults = 0`],
  ["CONSTRAINT", r`TLCGet("distinct") <= 40 /\ faults = 0`],
])("a trace under a VIEW stays within %s %s", async (section, body) => {
  const lines = [
    "VARIABLES n, faults",
    "ASSUME TLCSet(1, 0)",
    r`Init == n = 0 /\ faults = 0`,
    r`Crash == n' = n + 1 /\ faults' = faults + 1`,
    r`Work == n' = n + 1 /\ UNCHANGED faults`,
    r`Next == Crash \/ Work`,
    "View == n",
    `Within == ${body}`,
    "Deep == faults = 0 => n < 40",
    r`Shallow == n < 3 \/ faults = 1`,
  ];
  const config = `INIT Init NEXT Next VIEW View ${section} Within INVARIANT`;
  expect(actionsOf(await explore(modelOfLines(lines, `${config} Deep`)))).toEqual(Array(40).fill("Work"));
  expect(actionsOf(await explore(modelOfLines(lines, `${config} Shallow`)))).toEqual(Array(3).fill("Work"));
});

test.each([explore, dfs])('TLCSet("exit", TRUE) ends an endless search without a success (%#)', async (run) => {
  const lines = ["VARIABLE x", "Init == x = 0", r`Next == x' = x + 1 /\ TLCSet("exit", x = 5)`, "Inv == x < 50"];
  const answer = await run(modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv"));
  expect(answer).toMatchObject({ verdict: { kind: "unknown", cause: "exit" }, stats: { distinct: 7 } });
});
