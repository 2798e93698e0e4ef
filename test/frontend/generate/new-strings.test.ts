// Apalache's `Gen` makes any string and any key, however often it is evaluated.
import { expect, test } from "vitest";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { bounded } from "../../commands/portfolio/alone.ts";

/** Checks four steps of the definitions, directly and behind an INSTANCE. Expects the same verdict, and returns it. */
async function verdictOf(definitions: string, config: string) {
  const head = "EXTENDS Integers, Sequences, FiniteSets, Apalache\nVARIABLES x, seen";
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
/** An action that needs another new string in every step. */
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
  expect(verdict).toMatchObject({ trace: { states: [{ values: [expect.stringMatching(/^v\d_OF_NODE$/), 0] }] } });
});

test.each<[title: string, next: string, verdict: string]>([
  ["a step needs a new string", "x' = Gen(1) /\\ x' \\notin seen /\\ UNCHANGED seen", "holds"],
  ["each step needs another one", "Take", "holds"],
  ["a guard is false", "Cardinality(seen) < 3 /\\ Take", "deadlock"],
])("a deadlock is reported only if no value of Gen could end it: %s", async (_, next, expected) => {
  expect((await verdictOf(`${start}\n${take}\nNext == ${next}`, steps)).kind).toBe(expected);
});

test.each<[invariant: string, verdict: string]>([
  ["ENABLED Take", "holds"],
  ["LET Can(A) == ENABLED A IN Can(Take)", "unknown"],
  ["\\A n \\in {4} : ENABLED Stay(n)", "violated"],
  ["Cardinality(seen) < 4", "violated"],
])("an action does not count as disabled for lack of a string: %s", async (inv, expected) => {
  const stay = "Stay(n) == Cardinality(seen) < n /\\ UNCHANGED <<x, seen>>";
  const spec = `${start}\n${take}\n${stay}\nNext == Take\nInv == ${inv}`;
  expect((await verdictOf(spec, `${steps}INVARIANT Inv\nCHECK_DEADLOCK FALSE`)).kind).toBe(expected);
});

test("a behaviour does not count as fair for lack of a string", async () => {
  const spec = `${start}\n${take}
Spec == Init /\\ [][Take]_<<x, seen>> /\\ WF_<<x, seen>>(Take)\nGrows == <>(Cardinality(seen) > 5)`;
  expect((await verdictOf(spec, "SPECIFICATION Spec\nPROPERTY Grows\nCHECK_DEADLOCK FALSE")).kind).toBe("unknown");
});

test("a step that needs another integer key is not a deadlock", async () => {
  const spec = `Init == x = [k \\in {0} |-> TRUE] /\\ seen = 0
Next == x' = Gen(1) /\\ DOMAIN x' = {seen + seen} /\\ seen' = seen + 1`;
  expect(await verdictOf(spec, steps)).toMatchObject({ kind: "holds" });
});

const r = String.raw;

test.each<[init: string, next: string, check: string]>([
  // a new string in each step
  ["x = {}", r`x' = x \cup {Gen(1)} /\ x' \subseteq STRING`, "Cardinality(x) <= 3"],
  [r`x = Gen(4 + 4) /\ x \subseteq STRING`, "UNCHANGED x", "Cardinality(x) < 8"],
  // keys that the spec computes, also inside other values
  [
    r`x = Gen(4) /\ DOMAIN x = 1..(3 * 1 + 1) /\ \A p \in DOMAIN x : x[p] = 0`,
    "x' = [x EXCEPT ![2 * 2] = 1]",
    "x[2 * 2] = 0",
  ],
  [r`x = Gen(2) /\ \A f \in x : \A k \in DOMAIN f : f[k]`, "UNCHANGED x", r`\A f \in x : 30 * 30 \notin DOMAIN f`],
  [r`x = Gen(2) /\ \A k \in DOMAIN x : x[k] > 0`, "UNCHANGED x", r`<<7 * 7, "z">> \notin DOMAIN x`],
  // a string that only a recursive operator mentions
  [
    'x = "a"',
    "x' = Gen(1)",
    'LET RECURSIVE Is(_, _) Is(s, n) == IF n = 0 THEN s = "root" ELSE Is(s, n - 1) IN ~Is(x, 1)',
  ],
])("Gen makes every string and key: %s, then %s", async (init, next, inv) => {
  const spec = `Init == seen = 0 /\\ ${init}\nNext == ${next} /\\ UNCHANGED seen\nInv == ${inv}`;
  expect((await verdictOf(spec, `${steps}INVARIANT Inv`)).kind).toBe("violated");
});

test("Gen makes a string that only a temporal property mentions", async () => {
  const spec = `${start}\nNext == x' = Gen(1) /\\ UNCHANGED seen\nLeaves == []<>(x # "root")`;
  expect(await verdictOf(spec, `${steps}PROPERTY Leaves`)).toMatchObject({ kind: "violated", of: "liveness" });
});

test.each<[invariant: string, verdict: string]>([
  [r`x \in STRING`, "holds"],
  // the representatives of STRING do not have every length
  ["Len(x) < 40", "unknown"],
])("a success covers all strings: %s", async (inv, expected) => {
  const spec = `${start}\nNext == x' = Gen(1) /\\ UNCHANGED seen\nInv == ${inv}`;
  const verdict = await verdictOf(spec, `${steps}INVARIANT Inv`);
  expect(verdict.kind).toBe(expected);
  expect(verdict).not.toHaveProperty("except");
});

test("the cross-check draws no string for two uninterpreted types", async () => {
  const spec = String.raw`Init == x = Gen(2) /\ seen = Gen(2) /\ "ann_OF_CLERK" \notin x /\ "d1_OF_DESK" \notin seen
Next == UNCHANGED <<x, seen>>
Inv == Cardinality(x) + Cardinality(seen) <= 4`;
  expect((await verdictOf(spec, `${steps}INVARIANT Inv`)).kind).toBe("holds");
});
