// TLA+ does not define when TLCGet and TLCSet are evaluated. The expected values are those of TLC.
import { expect, test } from "vitest";
import { check } from "../../src/commands/api/check.ts";
import type { Model } from "../../src/frontend/model/index.ts";
import { modelOfLines } from "./model-of-lines.ts";

async function verdictOf(definitions: string, step: string, invariant: string) {
  const model = modelOfLines(
    [
      "INSTANCE TLC",
      "VARIABLES x, y",
      definitions,
      "Init == x = 9 /\\ y = 9",
      `Next == x = 9 /\\ TLCSet(1, 0) /\\ (${step})`,
      `Inv == ${invariant}`,
    ],
    "INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE",
  );
  return (await check(model, { engines: ["explore"], workers: 1 })).verdict.kind;
}

const level = 'TLCGet("level")';
const increment = "TLCSet(1, TLCGet(1) + 1)";
const twice = "O(w) == x' = w /\\ TLCSet(1, 2) /\\ y' = w";
const retest = "O(A) == A = TRUE /\\ TLCSet(1, 2) /\\ A /\\ x' = 0 /\\ y' = 0";
const setsY = (value: string) => `x' = 0 /\\ y' = ${value}`;

test.each([
  ["", setsY(`${level}'`), 2],
  [`ASSUME ${level} = 0`, setsY(`${level}'`), 2],
  [`L == ${level}`, setsY("10 * L + L'"), 12],
  ["O(w) == 10 * w + w'", setsY(`O(${level})`), 12],
  ["", `LET w == ${level} IN ${setsY("10 * w + w'")}`, 12],
  ["", setsY(`IF UNCHANGED ${level} THEN 1 ELSE 2`), 2],
  ["", setsY(`IF (ENABLED (${level} = 2))' THEN 2 ELSE 1`), 2],
  ["O(w) == w = 1 /\\ (ENABLED (w = 2))'", setsY(`IF O(${level}) THEN 2 ELSE 1`), 2],
  [twice, "O(TLCGet(1) + x - 9)", 0],
  [`${twice} Q(k) == O(TLCGet(1) + k) Unused == Q(x)`, "Q(0)", 0],
  [twice, 'O(TLCGet(1) + 0 * TLCGet("distinct"))', 0],
  ["O(w) == x' = w /\\ y' = w", `O(IF ${increment} THEN TLCGet(1) + x ELSE 0)`, 10],
  [retest, "O(TLCGet(1) = 0)", 0],
  [retest, "O(TLCGet(1) = 0 \\/ TLCGet(1) = 1)", 0],
  [`RECURSIVE R(_, _) R(n, A) == IF n = 0 THEN ${setsY("TLCGet(1)")} ELSE A /\\ R(n - 1, A)`, `R(3, ${increment})`, 3],
  ["O(w) == IF TLCSet(1, 2) THEN w ELSE w", setsY("O(TLCGet(1))"), 2],
  ["", setsY("LET w == TLCGet(1) IN IF TLCSet(1, 2) THEN w ELSE w"), 2],
  ["E(w) == ENABLED (\\E i \\in 0..2 : x' = i /\\ TLCSet(1, i) /\\ w = 2)", setsY("IF E(TLCGet(1)) THEN 1 ELSE 2"), 1],
  ["O(w) == x' = w /\\ (ENABLED (w = 0)) /\\ TLCSet(1, 2) /\\ y' = w", "O(TLCGet(1))", 2],
  ["O(f) == x' = f[0] /\\ TLCSet(1, 2) /\\ y' = f[0]", "O([i \\in 0..1 |-> TLCGet(1)])", 2],
  [
    "",
    setsY("LET f[i \\in 0..1] == IF i = 0 THEN TLCGet(1) ELSE f[0] IN IF f[1] = 0 /\\ TLCSet(1, 2) THEN f[1] ELSE 7"),
    2,
  ],
  ["O(g) == g[0] /\\ y' = 1 f[i \\in 0..1] == IF i = 0 THEN x' \\in 0..2 ELSE O(f)", "f[1]", 1],
])("%s: the step %s sets y to %i", async (definitions, step, y) => {
  expect(await verdictOf(definitions, step, `y # ${y}`)).toBe("violated");
  expect(await verdictOf(definitions, step, `y \\in {9, ${y}}`)).toBe("holds");
});

test("TLCEval of a register is undecided only if the register changes", async () => {
  const step = (value: number) => `LET w == TLCEval(TLCGet(1)) IN x' = w /\\ TLCSet(1, ${value}) /\\ y' = w`;
  expect(await verdictOf("", step(0), "y # 0")).toBe("violated");
  expect(await verdictOf("", step(2), "y # 0")).toBe("unknown");
});

test("a primed level under ENABLED is undecided", async () => {
  expect(await verdictOf("", setsY(`IF ENABLED (${level}' = 1) THEN 1 ELSE 2`), "y # 1")).toBe("unknown");
});

test("TLCEval of a changed register is undecided in a definition that is inlined twice", async () => {
  const step = `A /\\ TLCSet(1, 2) /\\ A /\\ ${setsY("0")}`;
  expect(await verdictOf("A == TLCEval(TLCGet(1)) = 0", step, "y # 0")).toBe("unknown");
});

/** A counter from 2 down to -2, whose steps also evaluate `effect`. */
const countdown = (effect: string, ...more: readonly string[]): Model =>
  modelOfLines(
    ["VARIABLE x", ...more, "Init == x = 2", `Next == x > -2 /\\ x' = x - 1 /\\ ${effect}`],
    `INIT Init NEXT Next CHECK_DEADLOCK FALSE ${more.some((line) => line.includes("Inv ==")) ? "INVARIANT Inv" : ""}`,
    { "Lib.tla": "---- MODULE Lib ----\nEXTENDS TLCExt\nLOCAL Own == TLCGetOrDefault(1, 0)\nSeen == Own\n====" },
  );

test.each<[key: string, verdict: string]>([
  ["x'", "evaluation-error"],
  ['"level"', "evaluation-error"],
  ["TRUE", "evaluation-error"],
  ["<<x>>", "evaluation-error"],
  ['IF x = 0 THEN "count" ELSE 1', "evaluation-error"],
  ["x' + 2", "holds"],
  ['IF x = 0 THEN "s:count" ELSE 1', "holds"],
  ['"pause"', "holds"],
  ['"-Dname"', "holds"],
])("TLCSet with the key %s: %s", async (key, verdict) => {
  for (const engine of ["explore", "bounded"] as const) {
    const answer = await check(countdown(`TLCSet(${key}, FALSE)`), { engines: [engine], workers: 1 });
    expect([engine, answer.verdict.kind]).toEqual([engine, verdict]);
  }
});

test.each<[invariant: string, verdict: string]>([
  ["Inv == TLCGetOrDefault(1, 0) < 2", "unknown"],
  ["Get(k) == TLCGetOrDefault(k, 0) Count == Get(1) Inv == x + Count < 4 /\\ Count < 2", "unknown"],
  ["I == INSTANCE Lib Inv == x = x /\\ I!Seen < 2", "unknown"],
  ["Inv == TLCGetOrDefault(1, 0) < 100", "holds"],
  ["Inv == x = x /\\ TLCGetOrDefault(1, 0) < 2", "violated"],
  ["Inv == (IF TRUE THEN TLCGetOrDefault(1, 0) ELSE TLCGet(1)) < 2", "violated"],
  ["Inv == TLCSet(2, 0) /\\ TLCGetOrDefault(1, 0) < 2", "violated"],
  ["Inv == x = x /\\ TLCGetOrDefault(-1, TRUE)", "evaluation-error"],
])("a register that grows, and %s: %s", async (invariant, verdict) => {
  const answer = await check(countdown("TLCSet(1, 2 - x')", invariant), { engines: ["explore"], workers: 1 });
  expect(answer.verdict.kind).toBe(verdict);
});

test("a constant guard whose value changes with a register is undecided", async () => {
  const model = countdown("Open /\\ TLCSet(1, 1)", "Open == TLCGetOrDefault(1, 0) = 0 \\/ FALSE");
  expect((await check(model, { engines: ["explore"], workers: 1 })).verdict.kind).toBe("unknown");
});

test.each<[effect: string, invariant: string]>([
  ["TLCSet(1, TLCGet(1) + 1)", "Inv == TLCGet(1) = 2 - x"],
  ["TRUE", 'Inv == x = x /\\ TLCGet("generated") <= 5'],
])("the walks of check find no violation that a search would not: %s, %s", async (effect, invariant) => {
  const model = countdown(effect, "ASSUME TLCSet(1, 0)", invariant);
  expect((await check(model, { engines: ["walks"], workers: 1 })).verdict.kind).toBe("unknown");
  expect((await check(model, { engines: ["walks", "explore"], workers: 1 })).verdict.kind).toBe("holds");
});

const counts = "TLCSet(1, TLCGet(1) + 1)";

test.each<[effect: string, constraint: string]>([
  [`${counts} /\\ TLCSet(2, <<1, 2, 3, 4>>[TLCGet(1)])`, "TRUE"],
  [`${counts} /\\ PrintT(Assert(TLCGet(1) < 5, "many"))`, "TRUE"],
  [counts, 'Assert(TLCGet(1) < 5, "many")'],
  ["TRUE", 'Assert(TLCGet("generated") < 9, "many")'],
])("the walks of check find no failure that a search would not: %s, %s", async (effect, constraint) => {
  const lines = ["VARIABLE x", "ASSUME TLCSet(1, 0)", "Init == x = 2", `Next == x > -2 /\\ x' = x - 1 /\\ ${effect}`];
  const config = "INIT Init NEXT Next CONSTRAINT Within CHECK_DEADLOCK FALSE";
  const model = modelOfLines([...lines, `Within == ${constraint}`], config);
  expect((await check(model, { engines: ["walks"], workers: 1 })).verdict.kind).toBe("unknown");
  expect((await check(model, { engines: ["walks", "explore"], workers: 1 })).verdict.kind).toBe("holds");
});

test("the walks of check still apply to a spec that only counts in a register", async () => {
  const model = countdown("TLCSet(1, TLCGet(1) + 1)", "ASSUME TLCSet(1, 0)", "Inv == x > -2");
  expect((await check(model, { engines: ["walks"], workers: 1 })).verdict.kind).toBe("violated");
});

test.each([
  ['TLCGet("stats").initial = 6 /\\ TLCGet("stats").worker = 0', { kind: "holds" }],
  ['TLCGet("stats").initial = 5', { kind: "assumption" }],
  ['LET all == TLCGet("stats") IN all["retries"] < 0', { kind: "unknown", detail: expect.stringContaining("retries") }],
  ['TLCGet("stats").behavior.id > 0', { kind: "unknown", detail: expect.stringContaining('("stats").behavior') }],
  ['TLCGet("config").install # ""', { kind: "unknown", detail: expect.stringContaining('("config").install') }],
  ['TLCGet("stats").initials = 6', { diagnostics: [{ code: "E503" }] }],
])("a field of TLC's records has its value, or is a limit of Talus: %s", async (condition, verdict) => {
  const lines = ["VARIABLE face", "Init == face \\in 1..6", "Next == face' = 7 - face", `Post == ${condition}`];
  const model = modelOfLines(lines, "INIT Init NEXT Next POSTCONDITION Post");
  expect((await check(model, { engines: ["explore"], workers: 1 })).verdict).toMatchObject(verdict);
});

test("check names the field that an invariant lacks, and not the limit of the symbolic engines", async () => {
  const lines = ["VARIABLE x", "Init == x = 0", "Next == x' = 1 - x", 'Inv == TLCGet("stats").retries >= x'];
  const { verdict } = await check(modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv"), { workers: 1 });
  expect(verdict).toMatchObject({ kind: "unknown", detail: expect.stringContaining('("stats").retries') });
});
