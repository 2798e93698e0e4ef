// A row says "preserved" only if that has been shown.
import { expect, test } from "vitest";
import { induct, type InductOptions } from "../../../src/commands/api/induct.ts";
import { toText } from "../../../src/commands/report/index.ts";
import { hashOf } from "../../../src/commands/suite/inputs.ts";
import { withTuning } from "../../override-tuning.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

/** Checks `TypeOK /\ First /\ L` for the spec in `text`, whose lines are separated by semicolons. */
async function run(text: string, config = "", more: Partial<InductOptions> = {}) {
  const model = modelOfLines(text.split("; "), `INIT Init NEXT Next ${config}`);
  const answer = await induct(model, { candidate: ["TypeOK", "First", "L"], workers: 1, ...more });
  return { text: toText(answer, { color: false, width: 200, ascii: true }), induction: answer.details.induction };
}

test.each<[name: string, spec: string, config: string, options: Partial<InductOptions>, row: RegExp]>([
  [
    "no action is enabled at the sizes that were tried",
    "VARIABLES q, n; Init == q = <<1, 1, 1, 1, 1, 1, 1, 1>> /\\ n = 0; Next == Len(q) >= 8 /\\ n' = 1 /\\ q' = q; " +
      "TypeOK == q \\in Seq({1, 2}) /\\ n \\in 0..1; First == TRUE; L == n < 1; Safe == Len(q) # 1",
    "INVARIANT Safe",
    {},
    /\? L +open for Next\n/,
  ],
  [
    "an inner action is never enabled at those sizes",
    "VARIABLES q, n, b; Init == q = <<>> /\\ n = 8 /\\ b = 0; A == b' = 1 /\\ UNCHANGED <<q, n>>; " +
      "B == b' = 0 /\\ UNCHANGED <<q, n>>; Outer == Len(q) > n /\\ (A \\/ B); Next == Outer; " +
      "TypeOK == q \\in Seq({1, 2}) /\\ n \\in 0..9 /\\ b \\in 0..1; First == n >= 8; L == b < 1; Safe == Len(q) # 1",
    "INVARIANT Safe",
    {},
    /\? L +open for A, B\n/,
  ],
  [
    "a safety property is checked after a step outside an ACTION_CONSTRAINT",
    "VARIABLE x; Init == x = 0; Next == (x < 3 /\\ x' = x + 1) \\/ x' = 0; C == x' >= x; TypeOK == x \\in 0..3; " +
      "First == TRUE; L == x <= 1; Safe == x < 2",
    "ACTION_CONSTRAINT C INVARIANT Safe",
    {},
    /- Safe +implied by the candidate\n/,
  ],
  [
    "an earlier lemma gets the blame for an error",
    "VARIABLE x; Init == x = 1; Inc == x < 3 /\\ x' = x + 1; Next == Inc; TypeOK == x \\in 1..3; First == x < 3; " +
      "L == <<1, 1>>[x] > 0",
    "",
    {},
    /\? L +undefined where Inc breaks an earlier lemma\n/,
  ],
  [
    "the induction is over two states",
    "VARIABLES x, a, b; Init == x = 0 /\\ a = 0 /\\ b = 0; Next == x' = 1 /\\ a' = b /\\ b' = a; " +
      "TypeOK == x \\in 0..1 /\\ a \\in 0..1 /\\ b \\in 0..1; First == x < 1; L == a < 1",
    "",
    { length: 2 },
    /x First +false in a reachable state; broken by step 1 after Init.*\n.* L +preserved by every action after 2 states\n/,
  ],
])("the row if %s", async (_, spec, config, options, row) => {
  expect((await run(spec, config, options)).text).toMatch(row);
});

const stock = "VARIABLES x, y; Init == x = 0 /\\ y = 0; Next == x' = x + 1 /\\ y' = y; Low == x \\in 0..3; L == TRUE";

test.each([
  ["TypeOK == Low /\\ y \\in 0..1 /\\ y >= 0; First == TRUE", "TypeOK.2, TypeOK.3"],
  ["TypeOK == y \\in 0..1 /\\ y >= 0 /\\ Low; First == TRUE", "TypeOK.1, TypeOK.2"],
  ["Both == Low /\\ y < 5; TypeOK == y \\in 0..1 /\\ Both; First == TRUE", "TypeOK.1"],
  ["First == Low; Some == y >= 0; TypeOK == y \\in 0..1 /\\ Some /\\ y < 5", "TypeOK"],
])("a definition has a row only if all its conjuncts are preserved: %s", async (definitions, names) => {
  const { text } = await run(`${stock}; ${definitions}`);
  expect(text.match(/(?<=- )TypeOK.*?(?= +preserved)/g)).toEqual([names]);
});

test("a long row of preserved lemmas counts them", async () => {
  const names = Array.from({ length: 40 }, (_, i) => `Lemma${i}`);
  const lemmas = names.map((name, i) => `${name} == y # ${i + 5}`).join("; ");
  const { text } = await run(`${stock}; ${lemmas}; TypeOK == Low /\\ y \\in 0..1; First == ${names.join(" /\\ ")}`);
  expect(text).toMatch(/\n {2}- 42 other conjuncts +preserved by every action\n/);
});

test("an edit of an action that assigns nothing checks the column of its caller again", async () => {
  const entries = new Map<string, string>();
  const onResult = (key: string, text: string): void => void entries.set(key, text);
  const after = (move: string): ReturnType<typeof run> =>
    run(
      `VARIABLES x, y; Init == x = 0 /\\ y = 0; Move == ${move}; ` +
        "Step == x' \\in 0..3 /\\ y' \\in 0..3 /\\ (Move \\/ (x' = x /\\ y' = 0)); Other == x' = x /\\ y' = 3; " +
        "Next == Step \\/ Other; TypeOK == x \\in 0..3 /\\ y \\in 0..3; First == y < 3; L == x < 1",
      "",
      { keptResults: { entries: new Map(entries), digest: hashOf, onResult } },
    );
  expect((await after("x' = x /\\ y' = (y + 1) % 3")).text).toMatch(/- L +preserved/);
  expect((await after("x' = (x + 1) % 4 /\\ y' = y")).text).toMatch(/x L .*broken by Step/);
});

test("an undecided safety property does not keep a postponed obligation open", async () => {
  const spec =
    "VARIABLES x, p; Init == x = 0 /\\ p = [i \\in 1..6 |-> i]; Bad == x' = 1 /\\ p' = p; " +
    "Swap == \\E i, j \\in 1..6 : p' = [p EXCEPT ![i] = p[j], ![j] = p[i]] /\\ x' = x; Next == Bad \\/ Swap; " +
    "TypeOK == x \\in 0..1 /\\ p \\in [1..6 -> 1..6]; First == x < 1; L == \\A i, j \\in 1..6 : p[i] = p[j] => i = j; " +
    "Safe == \\E k \\in Nat : k * k = p[1] * p[1]";
  const { text } = await withTuning({ "induction.afterFailure.query": 0.001 }, () => run(spec, "INVARIANT Safe"));
  expect(text).toMatch(/\? L +open for .*Swap\n[\s\S]*postponed obligations give:\n {2}- L +preserved/);
});

test("the ranking gives up on a step that is too costly at its size", async () => {
  const names = [..."abcdefghijklmn"];
  const spec =
    `VARIABLES x, y, s; Init == x = 0 /\\ y = 0 /\\ s = {}; ` +
    `Fine == \\A ${names.join(", ")} \\in s : ${names.map((name, i) => `${i + 1} * ${name}`).join(" + ")} # 1; ` +
    "Next == Fine /\\ y < 5 /\\ x' = x + 1 /\\ y' = y + 1 /\\ s' = s; " +
    "TypeOK == x \\in 0..9 /\\ y \\in 0..9 /\\ s \\in SUBSET Nat; First == TRUE; L == x <= 5";
  const { induction } = await withTuning({ "lemmas.suggest.encoding": 1 }, () => run(spec, "", { maxSize: 1 }));
  expect(induction?.suggestions?.isUnranked).toBe(true);
});

test("a step with a function over an infinite set is not kept", async () => {
  const memory: NonNullable<NonNullable<InductOptions["keptResults"]>["memory"]> = {};
  const spec =
    "VARIABLES s, x; P(n) == n > 0; Init == s = [n \\in 0..1 |-> FALSE] /\\ x = 0; " +
    "Next == (x = 2 /\\ s' = [n \\in Nat |-> P(n)] /\\ x' = x) \\/ (x = 0 /\\ x' = 1 /\\ s' = s); " +
    "TypeOK == s \\in [0..1 -> BOOLEAN] /\\ x \\in 0..2; First == x < 1; L == ~s[0]";
  const keptResults = { entries: new Map(), digest: hashOf, onResult: () => {}, memory };
  await run(spec, "", { keptResults });
  await run(`Q(a, b) == a > b; ${spec}`, "", { keptResults });
  expect(memory.steps?.hasLentOld).toBe(false);
});

const guarded = "VARIABLE x; Next == x' = x; TypeOK == x \\in 0..3; Positive == x > 0; Divides == 8 \\div x > 0";

test("a lemma that is undefined in an initial state is not preserved", async () => {
  const { text } = await run(`${guarded}; Init == x \\in 0..1; First == Positive; L == Divides`);
  expect(text).toMatch(/\? (L|Divides) +undefined where Init breaks an earlier lemma\n/);
});

test("a property that is undefined in a state of the candidate is not implied", async () => {
  const spec = `${guarded}; Init == x = 1; First == TRUE; L == TRUE; Safe == Positive /\\ Divides`;
  expect((await run(spec, "INVARIANT Safe")).text).toMatch(
    /\? Divides +undefined where an earlier conjunct is false\n/,
  );
});

test.each([
  ["IF y > 0 THEN Framed(Reset) ELSE Framed(Share)", " in Share"],
  ["Framed(Reset) \\/ Framed(Share)", " in Share"],
  ["8 \\div x > 0 /\\ x' = x /\\ (Reset \\/ Fill)", ""],
  ["Framed(Reset) \\/ Guarded", " in Guarded"],
])("the action with the undefined expression of %s", async (next, place) => {
  const spec =
    "VARIABLES x, y; Init == x = 1 /\\ y = 0; TypeOK == x \\in 0..3 /\\ y \\in 0..8; First == TRUE; L == TRUE; " +
    "Reset == y' = 0; Fill == y' = 8; Share == y' = 8 \\div x; Framed(A) == A /\\ UNCHANGED x; " +
    `Guarded == 8 \\div x > 0 /\\ x' = x /\\ (Reset \\/ Fill); Next == ${next}`;
  expect((await run(spec)).text).toContain(`cannot be evaluated${place}: 8 \\div x`);
});

test("conjectures follow their counterexample, also beside a false lemma", async () => {
  const spec =
    "VARIABLES x, y; Init == x = 0 /\\ y = 0; Next == y < 3 /\\ x' = x + 1 /\\ y' = y + 1; " +
    "TypeOK == x \\in 0..9 /\\ y \\in 0..3; First == y # 2; L == x <= 3";
  expect((await run(spec)).text).toMatch(/Behaviour that violates First.*to induction for .*=> L'.*Conjectures/s);
});

test("a repair is marked although the edit has added a variable", async () => {
  const entries = new Map<string, string>();
  const onResult = (key: string, text: string): void => void entries.set(key, text);
  const after = (variables: string, limit: number) =>
    run(
      `VARIABLES x, ${variables}; rest == <<${variables}>>; Init == x = 0 /\\ ${variables.replace(",", " = 0 /\\")} = 0; ` +
        `Next == x < ${limit} /\\ x' = x + 1 /\\ UNCHANGED rest; ` +
        `TypeOK == x \\in 0..3 /\\ ${variables.replace(",", " \\in {0} /\\")} \\in {0}; First == x # 1 \\/ y = 1; L == x < 3`,
      "",
      { keptResults: { entries: new Map(entries), digest: hashOf, onResult } },
    );
  await after("y", 3);
  expect((await after("y, z", 2)).text).toMatch(/- L +preserved by every action \(repaired\)/);
});
