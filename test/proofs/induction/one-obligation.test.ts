// `induct` with `only` decides the obligations in the focus, and never proves the candidate.
import { expect, test } from "vitest";
import { type Checked, exitCodeOf } from "../../../src/commands/answer/index.ts";
import { induct, type InductOptions } from "../../../src/commands/api/induct.ts";
import { toJson, toText } from "../../../src/commands/report/index.ts";
import { describe, statusOf } from "../../../src/proofs/induction/obligation.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const r = String.raw;

/** `Take` preserves `Mutex` only together with `Owned`. `Few` fails with a fourth node, and `Idle` at once. */
const lock = (count: string): readonly string[] => [
  "CONSTANTS Node, Key",
  "VARIABLES owner, working, seen, key, count",
  r`Init == owner = {} /\ working = {} /\ seen = {} /\ key \in Key /\ count = {}`,
  r`Take(n) == owner = {} /\ owner' = {n} /\ working' = working \union {n} /\ UNCHANGED <<seen, key, count>>`,
  r`Leave == owner' = {} /\ working' = {} /\ seen' = seen \union working /\ count' = count \union {1} /\ UNCHANGED key`,
  r`Never == FALSE /\ UNCHANGED <<owner, working, seen, key, count>>`,
  r`Next == Leave \/ Never \/ \E n \in Node : Take(n)`,
  r`TypeOK == owner \subseteq Node /\ working \subseteq Node /\ seen \subseteq Node /\ key \in Key /\ count \subseteq ${count}`,
  r`Mutex == \A m, n \in working : m = n`,
  r`Owned == working \subseteq owner`,
  "Few == Cardinality(seen) < 4",
  "Idle == seen = {}",
];

const run = (count: string, lemmas: string, options: Partial<InductOptions>): Promise<Checked> =>
  induct(modelOfLines(lock(count), "INIT Init NEXT Next CONSTANTS Node = {a, b, c} Key = {k, l}"), {
    ...{ candidate: ["TypeOK", ...lemmas.split(",")], only: true, workers: 1, advice: "none" },
    ...options,
  });

const statusesOf = ({ details }: Checked): readonly string[] =>
  details.induction?.obligations.map((o) => `${statusOf(o)} ${describe(o, "Inv")}`) ?? [];

const textOf = (answer: Checked): string => toText(answer, { color: false, width: 120 });

// Columns: the lemmas, the focus, its action, the exit code, and the obligations.
const rows = [
  ["Mutex,Owned,Idle", "Mutex", "Take", 20, [r`proved Inv /\ Take => Mutex'`]],
  ["Mutex,Idle", "Mutex", "Take", 12, [r`failed Inv /\ Take => Mutex'`]],
  ["Mutex,Idle", "Idle", "Init", 20, ["proved Init => Idle"]],
] as const;

test.each(["0..1", "Nat"].flatMap((type) => rows.map((row) => [type, ...row] as const)))(
  "with subsets of %s and the hypotheses %s, %s under %s exits with %i",
  async (type, lemmas, focus, focusAction, code, statuses) => {
    const answer = await run(type, lemmas, { focus, focusAction, timeoutSeconds: 300 });
    expect([exitCodeOf(answer), statusesOf(answer)]).toEqual([code, statuses]);
  },
);

test("a focus on all obligations of an inductive candidate is not a proof", async () => {
  const answer = await run("0..1", "Owned", { candidate: ["TypeOK"], focus: "TypeOK" });
  expect([answer.verdict.kind, exitCodeOf(answer)]).toEqual(["unknown", 20]);
  expect(answer.obligations?.filter(({ result }) => result.status === "proved")).toEqual([]);
  expect(textOf(answer)).toMatch(/^The \d+ chosen obligations hold\. That is not a proof of TypeOK\./);
});

test("an action without a step is not said to preserve a lemma", async () => {
  const answer = await run("0..1", "Idle", { focus: "Idle", focusAction: "Never" });
  expect(textOf(answer)).toMatch(/^Unknown: Talus found no step of Never\./);
});

test("other sizes are tried for the chosen obligation and constants, whatever the other lemmas do there", async () => {
  const options = { focus: "Mutex", focusAction: "Take", advice: "full", generalize: ["Node"] } as const;
  const general = await run("0..1", "Mutex,Owned,Idle", options);
  expect(textOf(general)).toContain("It also holds for any number of elements in Node, as long as");
  expect(toJson(general)).toMatchObject({ only: { holds: true, sizeClaim: { fixed: ["Key"] } } });
  expect(toJson(general)).not.toHaveProperty("sizeClaim");
  const bounded = await run("0..1", "Idle,Few", { ...options, focus: "Few", focusAction: "Leave" });
  expect(textOf(bounded)).toMatch(/other sizes of Node: with 4 elements, Leave does not preserve Few/);
});

test("a whole proof is generalized to the named constants only", async () => {
  const { verdict } = await run("0..1", "Owned", { only: false, advice: "full", generalize: ["Key"] });
  expect(verdict).toMatchObject({ kind: "proved", anySize: { claim: { sets: [{ name: "Key" }], fixed: ["Node"] } } });
});

test.each([
  [{}, "--only needs --focus or --focus-action"],
  [{ focus: "Few" }, "--focus 'Few' is not a conjunct of --inv or of a safety property; choose from TypeOK.1"],
  [{ focus: "Mutex", focusAction: "Grab" }, "'Grab' has no such obligation; choose from Init, Leave, Never, Take"],
  [{ only: false, generalize: ["Nodes"] }, "'Nodes' is not a constant whose size can change; choose from Node, Key"],
])("%j is rejected", async (options, message) => {
  const answer = await run("0..1", "Mutex", options);
  expect([answer.verdict.kind, JSON.stringify(answer.verdict)]).toEqual(["error", expect.stringContaining(message)]);
});

test("the progress names the first-order goal and the part of the advice", async () => {
  const phases: string[] = [];
  const onProgress: InductOptions["onProgress"] = ({ phase = "" }) => void phases.push(phase);
  await run("Nat", "Mutex,Owned", { focus: "Mutex", focusAction: "Take", onProgress });
  await run("0..1", "Mutex", { focus: "Mutex", advice: "basic", onProgress });
  expect(phases).toContain(r`0 of 1 obligation decided · Candidate /\ Take => Mutex', attempt 1`);
  expect(phases).toContain("searching for conjectures");
});

test("a search without a conjecture says so", async () => {
  // Next is undefined in a reachable state, which no invariant excludes
  const lines = ["VARIABLE x", "Init == x = 0", r`Next == x' = 1 \div (1 - x)`, r`Inv == x \in 0..1`];
  const answer = await induct(modelOfLines(lines, "INIT Init NEXT Next"), { candidate: ["Inv"], workers: 1 });
  expect(textOf(answer)).toContain("No conjecture was found.");
});
