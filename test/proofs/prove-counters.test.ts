// `prove` abstracts from unbounded counters.
import { expect, test } from "vitest";
import { type Checked, prove, readModel as readFiles } from "../../src/index.ts";

/** Runs `prove` on a spec in which switching a light also updates the counter `n` by `step`. */
async function proofOf(step: string, invariant: string, init = "n = 0"): Promise<Checked> {
  const texts: Readonly<Record<string, string>> = {
    "Spec.tla": `---- MODULE Spec ----
EXTENDS Integers
VARIABLES light, n
vars == <<light, n>>
Init == light = "off" /\\ ${init}
Switch == light = "off" /\\ light' = "on" /\\ ${step}
Break == light = "on" /\\ light' = "broken" /\\ UNCHANGED n
Next == Switch \\/ Break \\/ UNCHANGED vars
Inv == ${invariant}
====`,
    "Spec.cfg": "INIT Init\nNEXT Next\nINVARIANT Inv",
  };
  return prove(await readFiles({ spec: "Spec.tla" }, { read: (path) => texts[path] ?? null }), { timeoutSeconds: 60 });
}

test.each([
  // Columns: the update of the counter, the invariant, and the counter's type.
  ["n' = n + 1", 'light # "green"', "Nat"],
  ["n' = n - 1", 'light # "green"', "Int"],
  ["n' = n + 1", 'light # "green" /\\ n \\in Nat', "Nat"],
])("with the step %s and the invariant %s, the certificate has n in %s", async (step, invariant, set) => {
  const { verdict, details } = await proofOf(step, invariant);
  expect(verdict.kind).toBe("proved");
  expect(details.certificate?.text).toContain(`n \\in ${set}`);
});

test("a counterexample has the counter's real values", async () => {
  const { verdict } = await proofOf("n' = n + 3", 'light # "broken"');
  expect("trace" in verdict ? verdict.trace.states.at(-1)?.values : verdict.kind).toEqual(["broken", 3]);
});

test("a step that gives a counter two values is never taken", async () => {
  const { verdict } = await proofOf("n' = n + 1 /\\ n' = n + 2", 'light # "on"');
  expect(["proved", "unknown"]).toContain(verdict.kind);
});

test("a step with a guard on the counter's next value can be taken", async () => {
  const { verdict, warnings } = await proofOf("n' = n + 1 /\\ ~(n' = n + 2)", 'light = "off" => light # "on"');
  expect([verdict.kind, warnings.map(({ code }) => code)]).toEqual(["proved", []]);
});
