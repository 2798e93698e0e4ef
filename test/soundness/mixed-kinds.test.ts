// Variables that hold values of kinds that TLC cannot compare, such as 1 and "k". A certificate states the type of each
// variable as a set, which TLC must be able to evaluate.
import { expect, test } from "vitest";
import { check, explore, induct, prove } from "../../src/index.ts";
import { modelOfLines } from "./model-of-lines.ts";

const r = String.raw;

// Columns: the two values that x alternates between, and how the reason for `unknown` describes them.
test.each([
  ["{1}", '{"k"}', 'a set with 1 and a set with "k"'],
  ["{[arg |-> 1]}", '{[arg |-> "k"]}', 'a set with [arg |-> 1] and a set with [arg |-> "k"]'],
  ["<<{{1}}>>", '<<{{"k"}}>>', 'a set with {1} and a set with {"k"}'],
  ["(<<1>> :> 0)", '(<<"k">> :> 0)', 'a function of <<1>> and a function of <<"k">>'],
  ["(3 :> {1}) @@ (5 :> {})", '(3 :> {}) @@ (5 :> {"k"})', 'a set with 1 and a set with "k"'],
])("no certificate has a type for %s and %s in turn", async (first, second, kinds) => {
  const { verdict } = await prove(alternating(first, second));
  expect(verdict).toMatchObject({ kind: "unknown", detail: expect.stringContaining(kinds) });
});

test.each([
  ['{[kind |-> "a", val |-> 1]}', '{[kind |-> "b", val |-> "k"]}'],
  ['<<{1}, {"k"}>>', "<<{}, {}>>"],
  ['[a |-> {1}, b |-> {"k"}]', "[a |-> {}, b |-> {}]"],
])("kinds that are never compared do not prevent a proof: %s and %s", async (first, second) => {
  expect((await prove(alternating(first, second))).verdict.kind).toBe("proved");
});

/** A model in which x alternates between two values, with an invariant that holds. */
function alternating(first: string, second: string) {
  const lines = [
    "VARIABLES x, n",
    r`Init == x = ${first} /\ n = 0`,
    r`Next == n' = 1 - n /\ x' = IF n = 0 THEN ${second} ELSE ${first}`,
    "Inv == n < 2",
  ];
  return modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv");
}

test("comparing a sequence with a bag is an evaluation error in the bounded search", async () => {
  const lines = [
    "VARIABLE items",
    "Init == items = <<>>",
    "Next == items' = Append(items, [id |-> 1])",
    "Grows == [][items' = items @@ ([id |-> 1] :> 1)]_items",
  ];
  const model = modelOfLines(lines, "INIT Init NEXT Next PROPERTY Grows");
  const { verdict } = await check(model, { engines: ["bounded"], length: 3 });
  expect(verdict).toMatchObject({ kind: "evaluation-error", diagnostic: { code: "E508" } });
});

test.each(['[{"f"} -> {n}], {[f |-> "a"]}', '{[f |-> "a"]}, [{"f"} -> {n}]'])(
  "the bounded search finds that the elements of {%s} cannot be compared",
  async (elements) => {
    const lines = ["VARIABLE n", "Init == n = 0", "Next == n' = 1 - n", `Inv == n = 1 => {${elements}} # {}`];
    const model = modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv");
    const { verdict } = await check(model, { engines: ["bounded"], length: 2, workers: 1 });
    expect(verdict).toMatchObject({ kind: "evaluation-error", diagnostic: { code: "E508" } });
  },
);

// Columns: the first value of x, which contains a wide integer, and the second one.
test.each([
  ['{[kind |-> "offer", price |-> p]}', r`x \union {[kind |-> "offer", price |-> "none"]}`],
  ["{<<p>>}", r`x \union {<<"none">>}`],
  ["(<<p>> :> 0)", '(<<"none">> :> 0) @@ x'],
  [r`[k \in {"a", "b"} \X {1} |-> p]`, "[x EXCEPT ![<<last, 1>>] = 1]"],
  ["(p :> 0)", '[x EXCEPT !["none"] = 1]'],
  ["(p :> 0)", r`x \in Seq(Nat)`],
  ["<<p>>", r`x \in [price : Nat]`],
  ["[price |-> p]", r`x \in Nat \X Nat`],
])("a type error for one value of a wide integer is found: %s, then %s", async (first, second) => {
  const lines = [
    "VARIABLES x, last",
    r`Init == \E p \in 1..5000 : x = ${first} /\ last = p`,
    r`Next == last = 4321 /\ last' = 0 /\ x' = (${second})`,
  ];
  const model = modelOfLines(lines, "INIT Init NEXT Next CHECK_DEADLOCK FALSE");
  expect((await check(model, { engines: ["bounded"], workers: 1 })).verdict.kind).toBe("evaluation-error");
  expect((await explore(model, { workers: 1 })).verdict.kind).toBe("evaluation-error");
});

test("a function of integers that is not a tuple is in no product, as in TLC", async () => {
  const lines = [
    "VARIABLE n",
    "Init == n = 0",
    "Next == n' = 1 - n",
    r`Inv == n \in 0..1 /\ (0 :> n) \notin Nat \X Nat`,
  ];
  const model = modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv");
  expect((await explore(model, { workers: 1 })).verdict.kind).toBe("holds");
  expect((await induct(model, { candidate: ["Inv"], workers: 1 })).verdict.kind).toBe("proved");
});

function checkBesideNat(value: string) {
  const lines = [
    "VARIABLES x, y",
    r`Init == x = 0 /\ y = 0`,
    r`Up == y' = 0 /\ (\E n \in Nat : n > x) /\ x' = (x + 1) % 3`,
    r`Clear == y' = "none" /\ x' = ${value}`,
    r`Next == Up \/ Clear`,
    "Inv == x < 9",
  ];
  const model = modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE");
  return check(model, { engines: ["bounded"], length: 3, workers: 1 });
}

test.each([
  ["x", { kind: "holds", depth: 3 }],
  ["9", { kind: "unknown" }],
])("a step that can be neither tested nor enumerated refutes no encoding: x' = %s", async (value, expected) => {
  const { verdict, warnings } = await checkBesideNat(value);
  expect(verdict).toMatchObject(expected);
  expect(warnings.map(({ code }) => code)).not.toContain("W717");
});

test("a step that cannot be confirmed names the limit of its enumeration", async () => {
  const { verdict } = await checkBesideNat("9");
  expect(verdict).toMatchObject({ detail: expect.stringContaining("Nat") });
});
