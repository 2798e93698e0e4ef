// A step such as `\E n \in 2^50..2^60 : x' = n \div 1024` cannot be replayed by enumerating n. So a trace records the
// chosen values as "witnesses", and replay tries those.
import { expect, test } from "vitest";
import { reviveTrace, toItf } from "../../../src/core/trace/index.ts";
import { check, memoryHost, type Model, readModel, replay, simulate } from "../../../src/index.ts";

function modelOf(next: string, config: string, trace: unknown = null): Promise<Model> {
  const files = {
    "Spec.tla": `---- MODULE Spec ----
EXTENDS Integers
VARIABLE x
Init == x = 7
Big == 2^50..2^60
Next == ${next}
Small == x < 1000
Settles == <>[](x = 7) \\/ <>[](x # 7)
====`,
    "Spec.cfg": `INIT Init NEXT Next CHECK_DEADLOCK FALSE ${config}`,
    "trace.json": JSON.stringify(trace),
  };
  return readModel({ spec: "Spec.tla", config: "Spec.cfg" }, memoryHost(files));
}

/** Replays the trace against the model, and returns "accepted", "rejected" or the kind of another outcome. */
async function replayed(...input: Parameters<typeof modelOf>): Promise<string> {
  const answer = await replay(await modelOf(...input), { trace: "trace.json" });
  return answer.kind === "replayed" ? answer.replay.kind : answer.verdict.kind;
}

test.each<[engine: string, next: string, config: string]>([
  ["bounded", "\\E n \\in Big : n > 2^59 /\\ x' = n \\div 1024", "INVARIANT Small"],
  ["guided", "\\E n \\in Big : n > 2^59 /\\ x' = n \\div 1024", "INVARIANT Small"],
  ["bounded", "\\E n \\in Big : n = 2^59 + 8 * x /\\ x' = 7 - x", "PROPERTY Settles"],
])("a trace of the %s search replays although no state shows the choice: %s", async (engine, next, config) => {
  const model = await modelOf(next, config);
  const { verdict } = await (engine === "guided"
    ? simulate(model, { workers: 1 })
    : check(model, { workers: 1, engines: ["bounded"], length: 2 }));
  if (verdict.kind !== "violated") expect.unreachable(verdict.kind);
  // the witnesses must survive being sent between threads, and being written to a file
  const itf = toItf(reviveTrace(structuredClone(verdict.trace)), { source: "Spec.tla" });
  expect(await replayed(next, config, itf)).toBe("accepted");
});

/** Returns an ITF trace with one step, from the initial state to `state`. */
const stepTo = (state: object): unknown => ({ vars: ["x"], states: [{ x: 7 }, state] });

test("without witnesses, the difference between two states is tried", async () => {
  expect(await replayed("\\E n \\in Big : x' = x - n", "", stepTo({ x: -(2 ** 52) }))).toBe("accepted");
});

test("a witness outside its set does not make a step legal", async () => {
  const trace = stepTo({ "#meta": { witnesses: [5000] }, x: 5000 });
  expect(await replayed("\\E k \\in 1..100 : x' = k", "", trace)).toBe("rejected");
});
