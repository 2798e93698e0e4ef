// The cache of `induct` reuses exactly the results that an edit leaves valid.
import { expect, test } from "vitest";
import type { Checked, LemmaTest } from "../../../src/commands/answer/index.ts";
import { induct, type InductOptions } from "../../../src/commands/api/induct.ts";
import { ResultStore } from "../../../src/apps/cli/induction-session.ts";
import { hashOf } from "../../../src/commands/suite/inputs.ts";
import { statusOf } from "../../../src/proofs/induction/obligation.ts";
import { spendSeconds } from "../../../src/runtime/index.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

// The proof that Copy preserves Below needs Lower, which is thus in its support. Stray breaks Weak, so the induction
// always fails, and each run can use the cache.
const files = {
  spec: [
    "CONSTANT Max",
    "VARIABLES x, y, z",
    "ASSUME Max > 0",
    "I == INSTANCE Inner WITH v <- x, Limit <- Max",
    "Gap == 0",
    "Other == 1",
    "Init == x = 0 /\\ y = 0 /\\ z = 0",
    "Copy == y' = x + Gap /\\ UNCHANGED <<x, z>>",
    "Count == I!Step /\\ UNCHANGED <<y, z>>",
    "Stray == z = 1 /\\ z' = 2 /\\ UNCHANGED <<x, y>>",
    "Next == Copy \\/ Count \\/ Stray",
    "TypeOK == x \\in 0..9 /\\ y \\in 0..10 /\\ z \\in 0..2",
    "Lower == x <= 3",
    "Below == y <= 3",
    "Weak == z # 2",
    "Inv == TypeOK /\\ Lower /\\ Below /\\ Weak",
  ].join("\n"),
  config: "INIT Init NEXT Next CONSTANT Max = 3",
  inner:
    "---- MODULE Inner ----\nEXTENDS Naturals\nCONSTANT Limit\nVARIABLE v\nLOCAL By == 1\nStep == v < Limit /\\ v' = v + By\n====",
};

type Edit = readonly [from: string, to: string];

/** Runs `induct` on the edited files, with the results in `store` as its cache. */
function check(
  store: ResultStore | null,
  edits: readonly Edit[],
  options: Partial<InductOptions> = {},
): Promise<Checked> {
  const edited = (text: string): string => edits.reduce((known, [from, to]) => known.replace(from, to), text);
  const model = modelOfLines([edited(files.spec)], edited(files.config), { "Inner.tla": edited(files.inner) });
  const keptResults =
    store === null ? undefined : { entries: new Map(store.entries), digest: hashOf, onResult: store.add.bind(store) };
  return induct(model, { candidate: ["Inv"], workers: 1, crossCheck: false, keptResults, ...options });
}

/**
 * Returns the status of each consecution obligation, under a key such as "Copy Below". A cached one is "cached" if it
 * holds, and "still fails" otherwise.
 */
function stepStatuses({ details }: Checked): Record<string, string> {
  const steps = details.induction?.obligations.filter(({ kind }) => kind === "consecution") ?? [];
  return Object.fromEntries(
    steps.map((o) => [
      `${o.action} ${o.conjunct.name}`,
      o.isCached ? (o.answer === "fails" ? "still fails" : "cached") : statusOf(o),
    ]),
  );
}

test.each<[string, Edit, string, string]>([
  // Columns: the case, the edit, and the statuses of "Copy Below" and "Count Lower" after it.
  ["a comment", ["Gap ==", "\\* note\nGap =="], "cached", "cached"],
  ["a new lemma", ["/\\ Below", "/\\ (\\A k \\in {7} : x # k) /\\ Below"], "cached", "cached"],
  ["a lemma outside the support", ["z # 2", "z < 2"], "cached", "cached"],
  ["a lemma of the support", ["x <= 3", "x <= 4"], "failed", "proved"],
  ["a dropped lemma", ["Lower /\\ Below", "Below"], "failed", "absent"],
  ["a definition in an action", ["Gap == 0", "Gap == 1"], "failed", "cached"],
  ["a LOCAL definition behind an INSTANCE", ["By == 1", "By == 2"], "cached", "failed"],
  ["an override", ["Max = 3", "Max = 3 Gap <- Other"], "failed", "cached"],
  ["a constant", ["Max = 3", "Max = 4"], "proved", "failed"],
  ["a type", ["x \\in 0..9", "x \\in 0..8"], "proved", "proved"],
  ["an ASSUME", ["Max > 0", "Max > 1"], "proved", "proved"],
  ["a CONSTRAINT", ["NEXT Next", "NEXT Next CONSTRAINT Lower"], "proved", "proved"],
])("%s changes only the obligations that read it", async (_, edit, below, lower) => {
  const store = new ResultStore();
  expect(Object.values(stepStatuses(await check(store, [])))).not.toContain("cached");
  const found = stepStatuses(await check(store, [edit]));
  expect([found["Copy Below"], found["Count Lower"] ?? "absent"]).toEqual([below, lower]);
});

test("other options, and obligations that read the environment, do not use the cache", async () => {
  const store = new ResultStore();
  await check(store, []);
  expect(Object.values(stepStatuses(await check(store, [], { solver: "sat" })))).not.toContain("cached");
  const reading: Edit = ["Gap == 0", 'U == INSTANCE IOUtils\nGap == IF "GAP" \\in DOMAIN U!IOEnv THEN 1 ELSE 0'];
  await check(store, [reading]);
  expect(stepStatuses(await check(store, [reading]))).toMatchObject({
    "Copy Below": "proved",
    "Count Lower": "cached",
  });
});

test("a wrong entry never becomes a proof", async () => {
  const store = new ResultStore();
  await check(store, []);
  // claim that no cached proof needs any lemma
  const forged = new ResultStore();
  for (const [key, text] of store.entries) forged.add(key, text.replaceAll(/"needs":\[.*?\]/g, '"needs":[]'));
  const unsupported: Edit = ["Lower /\\ Below /\\ Weak", "Below"];
  const notes: string[] = [];
  const answer = await check(forged, [unsupported], { onNote: (note) => notes.push(note) });
  expect(notes).toEqual([expect.stringContaining("without the cache")]);
  expect([answer.verdict.kind, stepStatuses(answer)["Copy Below"]]).toEqual(["violated", "failed"]);
});

test("a proof up to a size is not reused for any size, and a first-order one is", async () => {
  const sets: readonly Edit[] = [
    ["z = 0", "z = {}"],
    ["z = 1 /\\ z' = 2", "Cardinality(z) = 1 /\\ z' = {2}"],
    ["z \\in 0..2", "z \\subseteq Nat"],
    ["z # 2", "2 \\notin z"],
  ];
  const store = new ResultStore();
  // the status of "Copy Below", and whether it comes from the cache
  const statusAfter = async (edits: readonly Edit[]): Promise<readonly unknown[]> => {
    const obligations = (await check(store, edits)).details.induction?.obligations ?? [];
    const cell = obligations.find((o) => o.action === "Copy" && o.conjunct.name === "Below");
    return cell === undefined ? [] : [statusOf(cell), cell.isCached ?? false];
  };
  expect(await statusAfter(sets)).toEqual(["bounded", false]);
  expect(await statusAfter(sets)).toEqual(["bounded", true]);
  // no counterexample has up to six elements
  const open: readonly Edit[] = [...sets, ["Cardinality(z) = 1", "{3, 4, 5, 6, 7, 8, 9} \\subseteq z"]];
  expect(await statusAfter(open)).toEqual(["proved", false]);
  expect(await statusAfter(open)).toEqual(["proved", true]);
});

test("an obligation whose error is blamed on an earlier lemma is reused only after that lemma", async () => {
  const store = new ResultStore();
  const after = async (lemmas: string): Promise<string> => {
    const edit: Edit = [
      "Inv == TypeOK /\\ Lower /\\ Below /\\ Weak",
      `Part == 6 \\div (2 - z) > 0\nInv == TypeOK /\\ ${lemmas}`,
    ];
    return stepStatuses(await check(store, [edit]))["Stray Part"];
  };
  expect(await after("Weak /\\ Part")).toBe("proved");
  expect(await after("Weak /\\ Part /\\ Lower")).toBe("cached");
  expect(await after("Part /\\ Weak")).toBe("failed");
});

test.each<[string, Edit, string]>([
  // Columns: the case, the edit, and the status of "Stray Weak" after it.
  ["a lemma that admits it", ["/\\ Weak", "/\\ Weak /\\ y # 9"], "still fails"],
  ["a lemma that admits only another one", ["/\\ Weak", "/\\ Weak /\\ x + y + 1 # z"], "failed"],
  ["a lemma that excludes all", ["/\\ Weak", "/\\ Weak /\\ z # 1"], "proved"],
  ["a repaired action", ["z' = 2", "z' = 0"], "proved"],
  ["a changed action", ["z = 1 /\\", "z = 1 /\\ x = 2 /\\"], "failed"],
])("a kept counterexample is checked again after %s", async (_, edit, expected) => {
  const store = new ResultStore();
  await check(store, []);
  expect(stepStatuses(await check(store, [edit]))["Stray Weak"]).toBe(expected);
});

test("a kept counterexample has the locations of the edited spec", async () => {
  const store = new ResultStore();
  await check(store, []);
  const moved: Edit = ["Gap ==", "\\* note\nGap =="];
  const kept = await check(store, [moved]);
  const fresh = await check(null, [moved]);
  expect(stepStatuses(kept)["Stray Weak"]).toBe("still fails");
  expect(kept.verdict).toEqual(fresh.verdict);
});

const lemmaStatuses = ({ details }: Checked): readonly string[] =>
  details.induction?.lemmaTests?.map(({ lemma, status }) => `${lemma.name} ${status}`) ?? [];

test.each<[string, Edit]>([
  ["Init", ["z = 0", "z = 1"]],
  ["an action", ["y' = x + Gap /\\ UNCHANGED <<x, z>>", "y' = x /\\ z' = 1 /\\ x' = x"]],
  ["the lemma", ["z # 2", "z # 2 /\\ TRUE => x < 2"]],
])("a lemma is tested again after a change to %s", async (_, edit) => {
  const store = new ResultStore();
  expect(lemmaStatuses(await check(store, []))).toEqual(["Weak true"]);
  expect(lemmaStatuses(await check(store, [edit]))).toEqual(["Weak false"]);
});

test("a cached round tests a further lemma as far as a cold one, and a false one is still found", async () => {
  const store = new ResultStore();
  const walksFor = async (lemma: string, spent: number, kept = store): Promise<number | string | undefined> => {
    const edits: readonly Edit[] = [
      ["Max = 3", "Max = 1000000"],
      ["x \\in 0..9 /\\ y \\in 0..10", "x \\in 0..Max /\\ y \\in 0..Max"],
      ["Lower /\\ Below /\\ Weak", `Weak /\\ ${lemma}`],
    ];
    // the test gets a fifth of the work of the induction
    const work = [spent];
    const onProgress = (): void => spendSeconds(work.pop() ?? 0);
    const test: LemmaTest | undefined = (await check(kept, edits, { onProgress })).details.induction?.lemmaTests?.at(
      -1,
    );
    return test?.status === "unrefuted" ? test.walks : test?.status;
  };
  const lemma = "y <= x + z * (1 - x)";
  const cold = Number(await walksFor(lemma, 5, new ResultStore()));
  await walksFor("TRUE", 5);
  expect(await walksFor(lemma, 0)).toBeGreaterThan(0.9 * cold);
  expect(await walksFor("x # 20", 0)).toBe("false");
});

test("an ASSUME that the solver has decided is decided again before a proof", async () => {
  const store = new ResultStore();
  const assume: Edit = ["ASSUME Max > 0", "ASSUME \\E n \\in Nat : n > Max"];
  await check(store, [assume]);
  const assumptions = new ResultStore();
  for (const [key, text] of store.entries) if (text.endsWith("\ntrue")) assumptions.add(key, text);
  const notes: string[] = [];
  const answer = await check(assumptions, [assume, ["z # 2", "z = 0"]], { onNote: (note) => notes.push(note) });
  expect([answer.verdict.kind, notes]).toEqual(["proved", [expect.stringContaining("without the cache")]]);
});

test("the store drops the oldest results, and never takes one that would displace most others", () => {
  const store = new ResultStore(20); // characters: room for three of these entries
  for (const key of ["a", "b", "c", "a", "d"]) store.add(key, "12345");
  store.add("e", "1234567890");
  expect([...store.entries.keys()]).toEqual(["c", "a", "d"]);
});

test("once all obligations have held, the next run starts without the cache, also if the recheck was interrupted", async () => {
  const store = new ResultStore();
  const inductive: Edit = [" /\\ Weak", ""];
  await check(store, []);
  const stop = new AbortController();
  const first = await check(store, [inductive], { signal: stop.signal, onNote: () => stop.abort() });
  const notes: string[] = [];
  const second = await check(store, [inductive], { onNote: (note) => notes.push(note) });
  expect([first.verdict.kind, second.verdict.kind]).toEqual(["unknown", "proved"]);
  expect(notes).toEqual([expect.stringContaining("held in an earlier run")]);
});
