// `induct` publishes each part of its answer when it is known, and withdraws none.
import { expect, onTestFinished, test, vi } from "vitest";
import { induct, type InductOptions } from "../../../src/commands/api/induct.ts";
import { type Checked, exitCodeOf } from "../../../src/commands/answer/index.ts";
import { sectionsOf, textOf } from "../../../src/commands/report/index.ts";
import { hashOf } from "../../../src/commands/suite/inputs.ts";
import { Walker } from "../../../src/engines/shared/cross-check/walker.ts";
import type { KeptResults } from "../../../src/proofs/induction/result-cache.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";
import { withTuning } from "../../override-tuning.ts";

const gate = [
  'Car == {"a", "b"}',
  "VARIABLES ticket, inside, paid",
  "Init == ticket = {} /\\ inside = {} /\\ paid = {}",
  "Take(c) == ticket' = ticket \\union {c} /\\ UNCHANGED <<inside, paid>>",
  "Enter(c) == c \\in ticket /\\ inside' = inside \\union {c} /\\ UNCHANGED <<ticket, paid>>",
  "Pay(c) == c \\in inside /\\ paid' = paid \\union {c} /\\ UNCHANGED <<ticket, inside>>",
  "Next == \\E c \\in Car : Take(c) \\/ Enter(c) \\/ Pay(c)",
  "TypeOK == ticket \\subseteq Car /\\ inside \\subseteq Car /\\ paid \\subseteq Car",
  "HasTicket == paid \\subseteq ticket",
  "IsInside == paid \\subseteq inside",
];
const entered = "Entered == inside \\subseteq ticket";

const style = { color: false, width: 100 };

/** Returns the answer with its text, and the partial results that have a final verdict. */
async function run(lines: readonly string[], candidate: string, more: Partial<InductOptions> = {}, config = "") {
  const drafts: Checked[] = [];
  const answer = await induct(modelOfLines(lines, `INIT Init NEXT Next ${config}`), {
    candidate: candidate.split(","),
    workers: 1,
    showsOneCounterexample: true,
    onDraft: (draft) => void (draft.details.induction?.awaits !== undefined && drafts.push(draft)),
    ...more,
  });
  const text = textOf(sectionsOf(answer, style));
  for (const draft of drafts) {
    expect(text.slice(0, settled(draft).length)).toBe(settled(draft));
    expect(exitCodeOf(draft)).toBe(exitCodeOf(answer));
  }
  return { answer, drafts, text, obligations: answer.details.induction?.obligations ?? [] };
}

function settled(draft: Checked): string {
  const sections = sectionsOf(draft, style);
  const late = sections.findIndex(({ isLate }) => isLate);
  return textOf(late < 0 ? sections : sections.slice(0, late));
}

/** Returns what a client keeps, as a warm child does. Each call stands for one run. */
function session(): () => { keptResults: KeptResults } {
  const [entries, memory] = [new Map<string, string>(), {}];
  const onResult = (key: string, text: string): void => void entries.set(key, text);
  return () => ({ keptResults: { entries: new Map(entries), digest: hashOf, onResult, memory } });
}

test("a failure comes as verdict, rows, counterexample, conjectures and closing", async () => {
  const { drafts, text } = await run(gate, "TypeOK,HasTicket,IsInside");
  const parts = [...new Set(drafts.map(settled))].map((one, i, all) => one.slice(all[i - 1]?.length ?? 0));
  expect(parts).toEqual([
    "TypeOK /\\ HasTicket /\\ IsInside is not an inductive invariant.\n",
    expect.stringMatching(/^\n {2}- TypeOK +preserved.*\n {2}✗ HasTicket +broken by Pay\n {2}- IsInside +preserved/),
    expect.stringMatching(/^\nCounterexample to induction for Candidate \/\\ Pay => HasTicket'\n/),
    expect.stringMatching(/^\nConjectures.*\n\n\\\* sufficient: with it, Pay preserves HasTicket\nLemma1 == /),
    expect.stringMatching(/^\n {2}! HasTicket holds.*\n {2}First conjecture: Lemma1 == .*\nTypeOK .* invariant\.\n$/),
  ]);
  expect(parts.join("")).toBe(text);
});

test("a proof is announced after its cross-check, and before its supports", async () => {
  const { drafts, obligations } = await run([...gate, entered], "TypeOK,HasTicket,Entered");
  expect(drafts.map(({ verdict }) => verdict.kind)).toEqual(["proved"]);
  expect(drafts[0].stats.crossCheckedStates).toBeGreaterThan(0);
  expect(drafts[0].details.induction?.obligations.flatMap(({ support }) => support ?? [])).toEqual([]);
  expect(obligations.some(({ support }) => support?.includes("Entered"))).toBe(true);
});

test("a definition of the spec is suggested by its name", async () => {
  const { text } = await run([...gate, entered], "TypeOK,HasTicket");
  expect(text).toContain("\nEntered  \\* already in the spec\n");
  expect(text).not.toContain("== Entered");
});

test("the text says so if the ranking runs out of work", async () => {
  const { text } = await withTuning({ "lemmas.suggest.sufficient": 0 }, () => run(gate, "TypeOK,HasTicket"));
  expect(text).toContain("The ranking ran out of work");
  expect(text).not.toContain("sufficient");
});

test("a lemma that the sample refutes is in the rows", async () => {
  const { drafts } = await run([...gate, "Nobody == paid = {}"], "TypeOK,Nobody");
  const rows = drafts.find(({ details }) => details.induction?.awaits === "counterexample");
  expect(rows && settled(rows)).toMatch(/✗ Nobody +false in a reachable state; broken by Pay/);
});

test("a failure of inferred types alone is never announced", async () => {
  const lines = [
    "VARIABLES x, y",
    "Init == x = 0 /\\ y = 0",
    "Next == x' = x /\\ y' = IF x = 1 THEN 7 ELSE 0",
    "Inv == x \\in 0..1",
  ];
  const { answer, drafts } = await run(lines, "Inv");
  expect([answer.verdict.kind, drafts]).toEqual(["unknown", []]);
});

const pigeons = [
  "VARIABLES x, hole, ok",
  "Init == x = 0 /\\ hole = [p \\in 1..7 |-> 1] /\\ ok = TRUE",
  "Count == x' = 2 * x /\\ UNCHANGED <<hole, ok>>",
  "Look == ok' = (\\E p, q \\in 1..7 : p < q /\\ hole[p] = hole[q]) /\\ UNCHANGED <<x, hole>>",
  "Next == Count \\/ Look",
  "Small == x \\in 0..1",
  "Holes == hole \\in [1..7 -> 1..6] /\\ ok \\in BOOLEAN",
  "Crowded == ok",
];

test("after a failure, a hard obligation is open in the rows, and is decided after the conjectures", async () => {
  const { text, obligations } = await withTuning({ "induction.afterFailure.query": 0.001 }, () =>
    run(pigeons, "Small,Holes,Crowded"),
  );
  expect(text).toMatch(
    /\? Crowded +open for Look\n[^]*Conjectures[^]*postponed obligations give:\n {2}- Crowded +preserved/,
  );
  expect(obligations.filter(({ answer }) => answer === "unknown")).toEqual([]);
});

test("only the counterexample that is shown is minimized, unless the client shows all", async () => {
  const lines = [
    "VARIABLES s, t",
    "Init == s = 1..6 /\\ t = 1..6",
    "Next == (s' = s \\ {1} /\\ 2 \\notin s /\\ t' = t) \\/ (t' = t \\ {1} /\\ 2 \\notin t /\\ s' = s)",
    "Inv == s \\subseteq 1..6 /\\ t \\subseteq 1..6 /\\ 1 \\in s /\\ 1 \\in t",
  ];
  const missing = async (showsOneCounterexample: boolean): Promise<readonly number[]> =>
    (await run(lines, "Inv", { showsOneCounterexample })).obligations
      .flatMap(({ counterexamples }) => counterexamples)
      .flatMap((verdict) => ("trace" in verdict ? [verdict.trace.states[0].values] : []))
      .map(
        (sets) =>
          12 - sets.flatMap((set) => (typeof set === "object" && set.kind === "set" ? set.elements : [])).length,
      );
  expect(await missing(false)).toEqual([1, 1]);
  const [shown, hidden] = await missing(true);
  expect([shown, hidden > 1]).toEqual([1, true]);
});

test("rows mark what the last save has repaired or broken", async () => {
  const kept = session();
  const lines = [...gate, entered, "Few == inside # Car"];
  expect((await run(lines, "TypeOK,HasTicket", kept())).text).not.toMatch(/repaired|new failure/);
  const { text } = await run(lines, "TypeOK,HasTicket,Entered,Few", kept());
  expect(text).toMatch(/- HasTicket +preserved by every action \(repaired\)\n/);
  expect(text).toMatch(/✗ Few +false.*broken by Enter \(new failure\)\n/);
  expect((await run(lines, "TypeOK,HasTicket,Entered,Few", kept())).text).not.toMatch(/repaired|new failure/);
});

test("a kept step has the lines of the edited spec, and gives no proof", async () => {
  const kept = session();
  const line = (text: string): number => Number(/<Pay\(.*:(\d+)/.exec(text)?.[1]);
  const first = await run(gate, "TypeOK,HasTicket", kept());
  const shifted = ["Unused == \\A a, b \\in {1} : a = b", "", ...gate, entered];
  const options = kept();
  const second = await run(shifted, "TypeOK,HasTicket,IsInside", options);
  expect(options.keptResults.memory?.steps?.hasLentOld).toBe(true);
  expect(line(second.text)).toBe(line(first.text) + 2);
  const withoutResults = { keptResults: { ...kept().keptResults, entries: new Map() } };
  const notes: string[] = [];
  const proof = await run(shifted, "TypeOK,HasTicket,Entered", {
    ...withoutResults,
    onNote: (note) => notes.push(note),
  });
  expect([proof.answer.verdict.kind, withoutResults.keptResults.memory?.steps?.hasLentOld]).toEqual(["proved", false]);
  expect(notes).toContain("All obligations hold. Checking them again without the cache.");
});

test.each([
  // Columns: the part that changes, its first and second form, and whether the second run may reuse the step.
  ["a lemma", "LEMMA", "Len(q) < 9", "q # <<2, 2>>", true],
  ["a bound on a length", "BOUND", "1", "2", false],
  ["an action", "ENTRY", "1", "2", false],
  ["a type", "TYPE", "1..2", "1..3", false],
])("a kept step over sequences and integers after an edit of %s", async (_, hole, before, after, isReused) => {
  const usual = { LEMMA: "Len(q) < 9", BOUND: "2", ENTRY: "1", TYPE: "1..2" };
  const spec = (text: string): readonly string[] =>
    [
      "VARIABLES q, n",
      "Init == q = <<>> /\\ n = 0",
      "Next == Len(q) < 2 /\\ q' = Append(q, ENTRY) /\\ n' = n + Len(q)",
      "Inv == q \\in Seq(TYPE) /\\ n \\in Int /\\ Len(q) <= BOUND /\\ n < 1 /\\ LEMMA",
    ].map((line) => Object.entries({ ...usual, [hole]: text }).reduce((l, [k, v]) => l.replace(k, v), line));
  const answers = ({ obligations }: Awaited<ReturnType<typeof run>>): unknown =>
    obligations.map(({ answer }) => answer);
  const kept = session();
  await run(spec(before), "Inv", kept());
  const options = kept();
  const warm = await run(spec(after), "Inv", options);
  expect(options.keptResults.memory?.steps?.hasLentOld).toBe(isReused);
  expect(answers(warm)).toEqual(answers(await run(spec(after), "Inv")));
});

test("an obligation sees no assumption of another part on the shared step", async () => {
  // consecution asserts that a step is taken, which excludes the only state that violates the property
  const lines = ["VARIABLE x", "Init == x = 0", "Next == x < 1 /\\ x' = x", "Inv == x \\in 0..1", "Safe == x = 0"];
  const { text } = await run(lines, "Inv", {}, "INVARIANT Safe");
  expect(text).toMatch(/^Inv does not imply Safe\.\n/);
});

const depot = (type: string, next: string): readonly string[] => [
  "VARIABLES stock, held, audits",
  "Init == stock = 2 /\\ held = 0 /\\ audits = {}",
  "Reserve == held < stock /\\ held' = held + 1 /\\ UNCHANGED stock",
  "Spoil == stock > 0 /\\ stock' = stock - 1 /\\ UNCHANGED held",
  "Audit == audits' = audits \\union {held} /\\ UNCHANGED <<stock, held>>",
  `Next == ${next}`,
  `Inv == stock \\in 0..2 /\\ held \\in 0..2 /\\ audits \\subseteq ${type} /\\ held <= stock`,
];

test.each([
  "Audit \\/ (Reserve /\\ UNCHANGED audits) \\/ (Spoil /\\ UNCHANGED audits)",
  "Audit \\/ (held < 3 /\\ (Reserve \\/ Spoil) /\\ UNCHANGED audits)",
  "Audit \\/ LET most == 3 IN \\E k \\in 1..most : held < k /\\ UNCHANGED audits /\\ (Reserve \\/ Spoil)",
])("the columns of %s are the actions that traces name", async (next) => {
  const columns = ({ obligations }: Awaited<ReturnType<typeof run>>): readonly unknown[] =>
    [...new Set(obligations.flatMap(({ kind, action }) => (kind === "consecution" ? [action] : [])))].sort();
  const finite = await run(depot("0..2", next), "Inv");
  expect(columns(finite)).toEqual(["Audit", "Reserve", "Spoil"]);
  expect(finite.text).toMatch(/✗ Inv\.4 .*broken by Spoil\n/);
  const repaired = depot("Nat", next).map((line) => line.replace("stock > 0", "stock > held"));
  const unbounded = await run(repaired, "Inv");
  expect([unbounded.answer.verdict.kind, columns(unbounded)]).toEqual(["proved", ["Audit", "Reserve", "Spoil"]]);
});

test("an undefined expression in a shared helper comes with its action, text and line", async () => {
  const lines = [
    "VARIABLES q, busy",
    "Init == q = <<1>> /\\ busy = FALSE",
    "IsSmall == Head(q) < 2",
    "Begin == q # <<>> /\\ IsSmall /\\ busy' = TRUE /\\ UNCHANGED q",
    "Finish == busy /\\ IsSmall /\\ busy' = FALSE /\\ q' = Tail(q)",
    "Next == Begin \\/ Finish",
    "Inv == q \\in {<<>>, <<1>>} /\\ busy \\in BOOLEAN",
  ];
  const { text } = await run(lines, "Inv");
  expect(text).toMatch(/✗ Next +cannot be evaluated in Finish: Head\(q\) {2}\w+\.tla:\d+\n/);
  expect(text).toMatch(
    /Finish cannot be evaluated in the first state: .*\n.*at \w+\.tla:\d+:12\n.*\n.*IsSmall == Head\(q\) < 2\n/,
  );
});

test("a refutation does not wait for the walks of the cross-check", async () => {
  const walks = vi.spyOn(Walker.prototype, "walks");
  onTestFinished(() => walks.mockRestore());
  let walksBefore: number | undefined;
  await run(gate, "TypeOK,HasTicket", {
    onDraft: ({ verdict }) => void (verdict.kind === "violated" && (walksBefore ??= walks.mock.calls.length)),
  });
  expect(walksBefore).toBe(0);
  expect(walks).toHaveBeenCalled();
});
