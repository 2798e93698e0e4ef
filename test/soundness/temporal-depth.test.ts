// A bounded success for a temporal property reaches only as deep as the search for lassos.
import { expect, test } from "vitest";
import { check, memoryHost, readModel } from "../../src/index.ts";
import { withTuning } from "../override-tuning.ts";

/** The states are infinitely many, and the explicit search soon gets far beyond the default bound of 10. */
const spec = String.raw`---- MODULE Spec ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == x' = x + 1
Spec == Init /\ [][Next]_x /\ WF_x(Next)
Natural == x >= 0
Leaves == <>(x > 0)
====`;

async function depthOf(checks: string): Promise<number> {
  const files = { "Spec.tla": spec, "Spec.cfg": `SPECIFICATION Spec ${checks}` };
  const model = await readModel({ spec: "Spec.tla" }, memoryHost(files));
  const soonOver = { "policy.grace.long.min": 1, "policy.grace.long.max": 1 };
  const { verdict } = await withTuning(soonOver, () => check(model, { engines: ["bounded", "explore"], workers: 1 }));
  if (verdict.kind !== "holds" || verdict.complete) return expect.unreachable(`${verdict.kind} is no bounded success`);
  return verdict.depth;
}

test("the explicit search raises the depth of an invariant, but not that of a temporal property", async () => {
  expect(await depthOf("INVARIANT Natural")).toBeGreaterThan(10);
  expect(await depthOf("INVARIANT Natural PROPERTY Leaves")).toBe(10);
});
