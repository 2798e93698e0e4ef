// The support of an obligation: the lemmas that its proof needs.
import { expect, test } from "vitest";
import type { Checked } from "../../../src/commands/answer/index.ts";
import { induct, type InductOptions } from "../../../src/commands/api/induct.ts";
import { toJson, toText } from "../../../src/commands/report/index.ts";
import { describe, statusOf } from "../../../src/proofs/induction/obligation.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

/**
 * A spec with the given types for its numbers and its queue. Get preserves Safe only given Issued, and Take can be
 * evaluated only given Queued. Nothing needs Idle or Got.
 */
const specWith = (numbers: string, queue: string): readonly string[] => [
  "VARIABLES issued, sent, got, queue, idle",
  "Init == issued = 0 /\\ sent = {} /\\ got = {} /\\ queue = <<0>> /\\ idle = 0",
  `Send == issued + 1 \\in ${numbers} /\\ issued' = issued + 1 /\\ sent' = sent \\cup {issued} /\\ UNCHANGED <<got, queue, idle>>`,
  "Get == \\E n \\in sent : got' = got \\cup {n} /\\ UNCHANGED <<issued, sent, queue, idle>>",
  "Take == queue' = <<Head(queue)>> /\\ UNCHANGED <<issued, sent, got, idle>>",
  "Next == Send \\/ Get \\/ Take",
  `TypeOK == issued \\in ${numbers} /\\ sent \\subseteq ${numbers} /\\ got \\subseteq ${numbers} /\\ queue \\in ${queue} /\\ idle \\in 0..1`,
  "Issued == \\A n \\in sent : n < issued",
  "Got == got \\subseteq sent",
  "Queued == queue # <<>>",
  "Idle == idle < 1",
  "Safe == \\A n \\in got : n < issued",
  "Inv == TypeOK /\\ Idle /\\ Issued /\\ Got /\\ Queued /\\ Safe",
];

function check(lines: readonly string[], options: Partial<InductOptions> = {}): Promise<Checked> {
  return induct(modelOfLines(lines, "INIT Init NEXT Next INVARIANT Safe"), { candidate: ["Inv"], ...options });
}

/** Returns the description, the status and the support of each obligation. */
const rows = ({ details }: Checked): readonly (readonly unknown[])[] =>
  (details.induction?.obligations ?? []).map((o) => [describe(o, "Inv"), statusOf(o), o.support]);

const finite = specWith("0..3", "{<<>>, <<0>>}");

test.each([
  { method: "finite", lines: finite },
  { method: "first-order", lines: specWith("Nat", "Seq(Nat)") },
])("a $method obligation has the same status and support for any number of workers", async ({ lines }) => {
  const alone = await check(lines, { workers: 1 });
  const shared = await check(lines, { workers: 2 });
  expect(alone.verdict.kind).toBe("proved");
  expect(rows(shared)).toEqual(rows(alone));
  expect(rows(alone)).toContainEqual(["Inv /\\ Get => Safe'", "proved", ["Issued"]]);
  expect(rows(alone)).toContainEqual(["Inv /\\ Take => Idle'", "proved", []]);
  expect(rows(alone)).toContainEqual(["Inv => Next can be evaluated", "proved", ["Queued"]]);
  expect(toJson(alone)).toMatchObject({ unneeded: ["Idle", "Got"] });
});

test("the candidate is inductive without its unneeded lemmas, and not without another one", async () => {
  const verdictWith = async (...lemmas: string[]): Promise<string> =>
    (await check(finite, { candidate: ["TypeOK", "Safe", ...lemmas] })).verdict.kind;
  expect(await verdictWith("Issued", "Queued")).toBe("proved");
  expect(await verdictWith("Queued")).toBe("violated");
  expect(await verdictWith("Issued")).toBe("evaluation-error");
});

test.each([
  // Columns: the case, a conjunct about the type of x, and the conjunct that completes it.
  ["bounds a sequence", "x \\in Seq({0})", "Len(x) <= 1"],
  ["implies a type", "DOMAIN x = {1}", "\\A k \\in {1} : x[k] \\in 0..1"],
])("a conjunct that %s is needed", async (_, type, lemma) => {
  const { verdict, details } = await check([
    "VARIABLES x, y",
    "Init == x = <<0>> /\\ y = 0",
    "Next == y' = 0 /\\ x' = IF y = 0 THEN x ELSE <<0>>",
    "Safe == y = 0 /\\ (x # <<>> => Head(x) >= y)",
    `Inv == y \\in 0..1 /\\ ${type} /\\ (${lemma}) /\\ y < 2 /\\ Safe`,
  ]);
  // only the fourth conjunct, y < 2, is unneeded
  expect([verdict.kind, details.induction?.unneeded]).toEqual(["proved", ["Inv.4"]]);
});

test("the verbose report lists only the obligations that do not hold, unless it is full", async () => {
  const textOf = async (candidate: readonly string[], full = false): Promise<string> =>
    toText(await check(finite, { candidate }), { color: false, width: 100, full, verbose: true });
  expect(await textOf(["TypeOK", "Idle", "Queued", "Safe"])).toMatch(
    /\n {8}Get\n {2}Safe {2}FAILS\n\n {2}The other \d+ hold\. --full lists/,
  );
  expect(await textOf(["Inv"])).toMatch(/All \d+ obligations hold.*\n\nThe proof does not need Idle, Got\./);
  expect(await textOf(["Inv"], true)).toContain("Inv /\\ Get => Safe'  (by Issued)");
});

test("if an obligation over Nat fails, the others report the size up to which they hold", async () => {
  const answer = await check(specWith("Nat", "Seq(Nat)"), { candidate: ["TypeOK", "Queued", "Safe"] });
  expect(rows(answer).filter(([, status]) => status === "undecided")).toEqual([]);
  expect(toText(answer, { color: false, width: 100, verbose: true })).toMatch(
    /The other \d+ hold, \d+ of them up to size [23]\./,
  );
});

test("no step of an action is proved unless the action can be evaluated", async () => {
  const lines = specWith("Nat", "Seq(Nat)").map((line) =>
    line.replace("Head(queue)", "IF Len(queue) < 9 THEN 0 ELSE queue[10]"),
  );
  const answer = await check(lines, { workers: 1 });
  expect(answer.verdict.kind).toBe("unknown");
  expect(rows(answer).map((row) => row.slice(0, 2))).toContainEqual(["Inv /\\ Take => Idle'", "bounded"]);
});
