// Optional work may evaluate a state that no search reaches, so it must survive one that takes forever.
import { expect, test } from "vitest";
import { ConcreteSteps } from "../../src/engines/shared/states/concrete-steps.ts";
import { Domains } from "../../encodings/finite-domains/domains.ts";
import { minimizeVerdict } from "../../src/engines/simulation/minimize-verdict.ts";
import { abandonAfter, Budget, workwatch } from "../../src/runtime/index.ts";
import type { Verdict } from "../../src/semantics/verdict/verdict.ts";
import { problemOf } from "../fuzz/problem-of.ts";

/** Only a state with x = 0 and y = 2 takes forever. */
const withSlow = (count: string) =>
  problemOf(
    String.raw`---- MODULE Spec ----
EXTENDS Integers
VARIABLES x, y
Init == x = 0 /\ y = 0
Slow == x = 0 /\ y = 2 => \A i \in 1..10000 : \A j \in 1..10000 : \A k \in 1..10000 : i + j + k > x
Next == \/ x = 0 /\ y = 0 /\ x' = 1 /\ y' = y
        \/ ${count}
Inv == y < 4
====`,
    "INIT Init NEXT Next INVARIANT Inv",
  );

const count = String.raw`y < 4 /\ y' = y + 1 /\ x' = x`;
const problem = withSlow(String.raw`Slow /\ ${count}`);

test("the walks that widen domains end at such a state", () => {
  const domains = new Domains(problem.program.variables, { maxLabels: 100, maxSlots: 100 });
  const steps = new ConcreteSteps(problem, 1);
  domains.add([0, 1]);
  expect(abandonAfter(1, () => steps.widen(domains, [[0, 1]], { min: 0.01, max: 0.01 }))).toBeNull();
  expect(domains.roots[1].labels).toEqual([1, 2]);
});

test.each([
  ["in its own action", problem],
  ["in another action", withSlow(`${count}\n        \\/ Slow /\\ FALSE /\\ UNCHANGED <<x, y>>`)],
])("minimizing keeps the counterexample if a shorter candidate takes forever %s", async (_, model) => {
  const states = [[0, 0], ...[0, 1, 2, 3, 4].map((y) => [1, y])].map((values) => ({ values, action: null }));
  const trace = { variables: ["x", "y"], states };
  const verdict: Verdict = { kind: "violated", of: "invariant", property: "Inv", conjunct: null, trace };
  const worked = workwatch();
  const minimized = abandonAfter({ taskSeconds: 3 }, () =>
    minimizeVerdict(model, verdict, new Budget(), { mode: "bfs", seed: 1 }, "quick"),
  );
  expect(await minimized).toBe(verdict);
  // the minimizer survives the outer limit too, so that one must not have been reached
  expect(worked()).toBeLessThan(2.5);
});
