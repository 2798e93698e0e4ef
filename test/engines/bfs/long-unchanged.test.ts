// A long UNCHANGED tuple becomes a loop. Written as a conjunction, it does not, and must give the same search.
import { expect, test } from "vitest";
import { explore } from "../../../src/engines/bfs/explore.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import { problemOf } from "../../fuzz/problem-of.ts";
import { plainOptions } from "./plain-options.ts";
import { told } from "./told.ts";

const r = String.raw;
const names = Array.from({ length: 70 }, (_, i) => `v${i}`);

async function searched(next: string, keep: string): Promise<string> {
  const spec = r`---- MODULE Spec ----
EXTENDS Integers
VARIABLES x, ${names.join(", ")}
Init == x = 0 /\ ${names.map((name, i) => `${name} = ${i}`).join(r` /\ `)}
Keep == ${keep}
Flip == v69' = 69 - v69 /\ x' = x /\ ${names
    .slice(0, -1)
    .map((name) => `${name}' = ${name}`)
    .join(r` /\ `)}
Step == x' = (x + 1) % 40
RECURSIVE Again(_)
Again(n) == IF n = 0 THEN Keep /\ Step ELSE Again(n - 1)
Next == Flip \/ (${next})
Inv == v0 = 0 /\ v68 = 68
====`;
  return told(await explore(problemOf(spec, "INIT Init NEXT Next INVARIANT Inv"), plainOptions, silentReporter));
}

test.each([
  r`Keep /\ Step`,
  r`Step /\ Keep /\ v69' > 0`,
  r`Keep /\ x' = v69'`,
  r`v30' = 30 /\ v69' = 0 /\ Keep /\ Step`,
  r`(v69' = 0 \/ x > 3) /\ Keep /\ Step`,
  r`Keep /\ Keep /\ Step`,
  r`(Keep /\ x > 99) \/ (Keep /\ Step)`,
  r`(Keep /\ Step) \cdot (Flip \cdot (Keep /\ x' = (x + v69) % 40))`,
  r`ENABLED (Keep /\ v69' = 0) /\ Keep /\ Step`,
  r`(Keep /\ x > 99) \/ \A i \in {1} : Flip`,
  "Again(2)",
  "Keep",
])("%s", async (next) => {
  const expected = await searched(next, names.map((name) => `UNCHANGED ${name}`).join(r` /\ `));
  expect(await searched(next, `UNCHANGED <<${[...names, "v3"].join(", ")}>>`)).toBe(expected);
});
