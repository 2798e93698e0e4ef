// `whatIf`: changing a step of a counterexample, and completing the behaviour from there.
import { expect, test } from "vitest";
import { check, diskHost, memoryHost, readModel } from "../../../src/index.ts";
import { replayTrace } from "../../../src/semantics/replay/index.ts";
import { isCounterexample } from "../../../src/semantics/verdict/verdict.ts";
import { whatIf } from "../../../src/commands/api/what-if.ts";
import { actionText, type Trace } from "../../../src/core/trace/index.ts";
import { printValue } from "../../../src/core/value/index.ts";

const spec = "specs/cluster-membership/ClusterMembership.tla";
const config = "specs/cluster-membership/ClusterMembership_Buggy.cfg";

/** Returns the queries for the buggy membership protocol, and its counterexample to NoSplitBrain. */
async function example() {
  const model = await readModel({ spec, config });
  const { verdict } = await check(model, { engines: ["bounded"] });
  const queries = whatIf(model);
  if (queries === null || !isCounterexample(verdict)) throw new Error("expected a counterexample");
  return { queries, trace: verdict.trace };
}

const prefixOf = ({ variables, states }: Trace, count: number): Trace => ({
  variables,
  states: states.slice(0, count),
});

const timeLimit = 60;

test("a changed prefix is completed to the same violation, and expressions are evaluated in each state", async () => {
  const { queries, trace } = await example();

  // After three states, take another step than the counterexample does.
  const path = prefixOf(trace, 3);
  const successors = queries.next(path.states[2]);
  const stepBy = (label: string) => successors.find(({ action }) => action !== null && actionText(action) === label);
  expect(stepBy("NodeJoin(n2)")).toBeDefined();
  const other = stepBy("NodeLeaveComplete(n1)");
  if (other === undefined) throw new Error("expected that n1 can leave");
  const changed = { ...path, states: [...path.states, other] };

  // The violation is still reachable within ten more steps, but not within one.
  const found = await queries.complete(changed, trace, 10, timeLimit);
  if (!isCounterexample(found)) throw new Error("expected that the violation is still possible");
  expect(found).toMatchObject({ kind: "violated", property: "NoSplitBrain" });
  expect(found.trace.states.slice(0, 4)).toEqual(changed.states);
  expect(await queries.complete(changed, trace, 1, timeLimit)).toMatchObject({ kind: "holds", depth: 1 });

  // `nodeState` is the first variable, and n1 its first key.
  const states = queries.values("nodeState[n1]", trace);
  expect(states.map((v) => (typeof v === "object" && "error" in v ? v.error : printValue(v)))).toEqual(
    trace.states.map((s) => printValue(s.values[0]).replace(/^\(n1 :> (\w+).*$/, "$1")),
  );
  expect(queries.values("nodeState[n9]", trace)[0]).toEqual({ error: "unknown name 'n9'" });
  expect(queries.values("viewNum'[n1] = viewNum[n1]", trace).at(-1)).toEqual({ error: "there is no next state" });
});

test("a deadlock and a loop are found again", async () => {
  const host = memoryHost(
    {
      "Walk.tla": `---- MODULE Walk ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Up == x < 4 /\\ x' = x + 1
Down == x = 2 /\\ x' = 0
Next == Up \\/ Down
Spec == Init /\\ [][Next]_x /\\ WF_x(Next)
Arrives == <>(x = 4)
====`,
      "Walk.cfg": "SPECIFICATION Spec\nPROPERTY Arrives\nCHECK_DEADLOCK FALSE",
      "Stop.cfg": "INIT Init\nNEXT Next",
    },
    diskHost(),
  );
  for (const { cfg, kind } of [
    { cfg: "Walk.cfg", kind: "violated" },
    { cfg: "Stop.cfg", kind: "deadlock" },
  ]) {
    const model = await readModel({ spec: "Walk.tla", config: cfg }, host);
    const { verdict } = await check(model, { engines: ["bounded"] });
    const queries = whatIf(model);
    if (queries === null || !isCounterexample(verdict)) throw new Error("expected a counterexample");
    const found = await queries.complete(prefixOf(verdict.trace, 2), verdict.trace, 8, timeLimit);
    expect(found).toMatchObject({ kind, trace: { states: expect.any(Array) } });
    if (isCounterexample(found)) expect(replayTrace(queries.problem, found.trace).kind).toBe("accepted");
  }
});
