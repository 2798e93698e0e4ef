// Apalache's `Gen` can make any string, but ours chooses from the strings of the spec and a few new ones. These tests
// check that the new strings are used, and that running out of them gives `unknown`, never a false counterexample.
import { expect, test } from "vitest";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { bounded } from "../../../src/portfolio/commands/bounded.ts";

/** Checks four steps of the definitions, directly and behind an INSTANCE. Expects the same verdict, and returns it. */
async function verdictOf(definitions: string, config: string) {
  const head = "EXTENDS Integers, FiniteSets, Apalache\nVARIABLES x, seen";
  const files = {
    "Inner.tla": `---- MODULE Inner ----\n${head}\n${definitions}\n====`,
    "Outer.tla": "---- MODULE Outer ----\nVARIABLES a, b\nINSTANCE Inner WITH x <- a, seen <- b\n====",
    "Inner.cfg": config,
    "Outer.cfg": config,
  };
  const run = async (spec: string) => (await bounded(readModel({ spec }, memoryHost(files)), { length: 4 })).verdict;
  const verdict = await run("Inner.tla");
  expect((await run("Outer.tla")).kind).toBe(verdict.kind);
  return verdict;
}

const steps = "INIT Init\nNEXT Next\n";
const start = 'Init == x = "a" /\\ seen = {"a", "b"}';
/** An action that needs another new string in every step, and so eventually runs out of them. */
const take = "Take == x' = Gen(1) /\\ x' \\notin seen /\\ seen' = seen \\cup {x'}";

test.each<[init: string, invariant: string]>([
  ["x = Gen(1)", 'x \\in {"a", "b"}'],
  ["x = Gen(4)", 'Cardinality(x \\ {"a"}) < 4'],
  ["x = Gen(2)", '\\A m \\in x : m.kind = "ask" \\/ m.kind = "answer"'],
  ["x = Gen(2)", 'DOMAIN x \\subseteq {"a"} /\\ \\A k \\in DOMAIN x : x[k] + 0 = x[k]'],
  ["x = Gen(1)", 'x \\in {"s1", "s2", "s3"}'],
])("a violation may need a new string: %s, where %s", async (init, inv) => {
  const spec = `Init == ${init} /\\ seen = 0\nNext == UNCHANGED <<x, seen>>\nInv == ${inv}`;
  expect((await verdictOf(spec, `${steps}INVARIANT Inv`)).kind).toBe("violated");
});

test("a new string has the uninterpreted type of the others", async () => {
  const spec = 'Init == x = Gen(1) /\\ seen = 0\nNext == UNCHANGED <<x, seen>>\nInv == x = "n1_OF_NODE"';
  const verdict = await verdictOf(spec, `${steps}INVARIANT Inv`);
  expect(verdict).toMatchObject({ trace: { states: [{ values: [expect.stringMatching(/^s\d_OF_NODE$/), 0] }] } });
});

test.each<[title: string, next: string, verdict: string]>([
  ["a step needs a new string", "x' = Gen(1) /\\ x' \\notin seen /\\ UNCHANGED seen", "holds"],
  ["each step needs another one", "Take", "unknown"],
  ["a guard is false", "Cardinality(seen) < 3 /\\ Take", "deadlock"],
])("a deadlock is reported only if no value of Gen could end it: %s", async (_, next, expected) => {
  expect((await verdictOf(`${start}\n${take}\nNext == ${next}`, steps)).kind).toBe(expected);
});

test.each<[invariant: string, verdict: string]>([
  ["ENABLED Take", "unknown"],
  ["LET Can(A) == ENABLED A IN Can(Take)", "unknown"],
  ["\\A n \\in {4} : ENABLED Stay(n)", "violated"],
  ["Cardinality(seen) < 4", "violated"],
])("an action does not count as disabled when Gen runs out of strings: %s", async (inv, expected) => {
  const stay = "Stay(n) == Cardinality(seen) < n /\\ UNCHANGED <<x, seen>>";
  const spec = `${start}\n${take}\n${stay}\nNext == Take\nInv == ${inv}`;
  expect((await verdictOf(spec, `${steps}INVARIANT Inv\nCHECK_DEADLOCK FALSE`)).kind).toBe(expected);
});

test("a behaviour does not count as fair when Gen runs out of strings", async () => {
  const spec = `${start}\n${take}
Spec == Init /\\ [][Take]_<<x, seen>> /\\ WF_<<x, seen>>(Take)\nGrows == <>(Cardinality(seen) > 5)`;
  expect((await verdictOf(spec, "SPECIFICATION Spec\nPROPERTY Grows\nCHECK_DEADLOCK FALSE")).kind).toBe("unknown");
});

test("a step that needs another integer key is not a deadlock", async () => {
  const spec = `Init == x = [k \\in {0} |-> TRUE] /\\ seen = 0
Next == x' = Gen(1) /\\ DOMAIN x' = {seen + seen} /\\ seen' = seen + 1`;
  expect(await verdictOf(spec, steps)).toMatchObject({ detail: expect.stringContaining("a deadlock, unless Gen") });
});
