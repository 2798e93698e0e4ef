// `whatIf`: changing a step of a counterexample, and completing the behaviour from there.
import { expect, test } from "vitest";
import { check, diskHost, memoryHost, readModel } from "../../src/index.ts";
import { replayTrace } from "../../src/eval/replay/index.ts";
import { isCounterexample } from "../../src/eval/verdict/verdict.ts";
import { whatIf } from "../../src/api/what-if.ts";
import { actionText, type Trace } from "../../src/core/trace/index.ts";
import { printValue } from "../../src/core/value/index.ts";

const spec = "specs/cluster-membership/ClusterMembership.tla";
const config = "specs/cluster-membership/ClusterMembership_Buggy.cfg";

async function example() {
  const model = await readModel({ spec, config });
  const { verdict } = await check(model, { engines: ["bounded"] });
  const what = whatIf(model);
  if (what === null || !isCounterexample(verdict)) throw new Error("the model has a counterexample");
  return { what, trace: verdict.trace };
}

const prefixOf = ({ variables, states }: Trace, count: number): Trace => ({
  variables,
  states: states.slice(0, count),
});

test("a changed prefix is completed to the same violation, and expressions are evaluated in each state", async () => {
  const { what, trace } = await example();
  const path = prefixOf(trace, 3);
  const options = what.next(path.states[2]);
  expect(options.some((s) => s.action !== null && actionText(s.action) === "NodeJoin(n2)")).toBe(true);
  const other = options.find((s) => s.action !== null && actionText(s.action) === "NodeLeaveComplete(n1)");
  if (other === undefined) throw new Error("n1 can have left");
  const changed = { ...path, states: [...path.states, other] };
  const found = await what.complete(changed, trace, 10, 60);
  if (!isCounterexample(found)) throw new Error("the violation is still possible");
  expect(found).toMatchObject({ kind: "violated", property: "NoSplitBrain" });
  expect(found.trace.states.slice(0, 4)).toEqual(changed.states);
  expect(await what.complete(changed, trace, 1, 60)).toMatchObject({ kind: "holds", depth: 1 });

  const states = what.values("nodeState[n1]", trace);
  expect(states.map((v) => (typeof v === "object" && "error" in v ? v.error : printValue(v)))).toEqual(
    trace.states.map((s) => printValue(s.values[0]).replace(/^\(n1 :> (\w+).*$/, "$1")),
  );
  expect(what.values("nodeState[n9]", trace)[0]).toEqual({ error: "unknown name 'n9'" });
  expect(what.values("viewNum'[n1] = viewNum[n1]", trace).at(-1)).toEqual({ error: "there is no next state" });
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
  for (const [cfg, kind] of [
    ["Walk.cfg", "violated"],
    ["Stop.cfg", "deadlock"],
  ]) {
    const model = await readModel({ spec: "Walk.tla", config: cfg }, host);
    const { verdict } = await check(model, { engines: ["bounded"] });
    const what = whatIf(model);
    if (what === null || !isCounterexample(verdict)) throw new Error("the model has a counterexample");
    const found = await what.complete(prefixOf(verdict.trace, 2), verdict.trace, 8, 60);
    expect(found).toMatchObject({ kind, trace: { states: expect.any(Array) } });
    if (isCounterexample(found)) expect(replayTrace(what.problem, found.trace).kind).toBe("accepted");
  }
});
