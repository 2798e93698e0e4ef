// An unfinished induction lists all its obligations, and says how many are decided.
import { expect, test } from "vitest";
import type { Checked } from "../../../src/commands/answer/index.ts";
import { induct, type InductOptions } from "../../../src/commands/api/induct.ts";
import { toJson, toText } from "../../../src/commands/report/index.ts";
import { decidedCount } from "../../../src/proofs/induction/obligation.ts";
import { withTuning } from "../../override-tuning.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const inner = `---- MODULE Inner ----
EXTENDS Naturals
VARIABLES x, y
Up == x < 5 /\\ x' = x + 1 /\\ y' = y
Copy == y' = x /\\ x' = x
Reset == x' = 0 /\\ y' = 0
Next == Up \\/ (y < 9 /\\ (Copy \\/ Reset))
====`;
const lemmas = Array.from({ length: 8 }, (_, i) => `y # x + ${i + 1}`).join(" /\\ ");
const lines = [
  "VARIABLES x, y",
  "I == INSTANCE Inner",
  "Init == x = 0 /\\ y = 0",
  "Next == I!Next",
  `Inv == x \\in 0..5 /\\ y \\in 0..5 /\\ y <= x /\\ ${lemmas}`,
  "Safe == y < x + 2",
];

const run = (options: Partial<InductOptions>): Promise<Checked> =>
  induct(modelOfLines(lines, "INIT Init NEXT Next INVARIANT Safe", { "Inner.tla": inner }), {
    candidate: ["Inv"],
    workers: 1,
    ...options,
  });
const textOf = (answer: Checked, full = false): string => toText(answer, { color: false, width: 200, full });
const countOf = ({ details }: Checked): string => decidedCount(details.induction?.obligations ?? []);
const namesOf = (answer: Checked): unknown =>
  (toJson(answer)["obligations"] as { obligation: string }[]).map(({ obligation }) => obligation).sort();

test("each partial result has all obligations, and the count of the progress line", async () => {
  const drafts: Checked[] = [];
  const counts = new Set<string>();
  const last = await run({
    onDraft: (draft) => void (draft.details.induction?.awaits === undefined && drafts.push(draft)),
    onProgress: ({ phase = "" }) => void (phase !== "finding the supports" && counts.add(phase.split(" decided")[0])),
  });
  expect(countOf(last)).toBe("45 of 45 obligations");
  expect([...new Set(drafts.map(countOf))]).toEqual([...counts]);
  // before Init, after it, within the step, after the step, and at the end
  expect(counts.size).toBeGreaterThan(5);
  for (const draft of drafts) {
    expect(namesOf(draft)).toEqual(namesOf(last));
    expect(textOf(draft)).toContain(`Decided ${countOf(draft)}`);
    expect(textOf(draft)).not.toContain("All ");
  }
});

test("an interrupted run keeps what it has decided", async () => {
  const stop = new AbortController();
  const onProgress: InductOptions["onProgress"] = ({ phase = "" }) => {
    if (phase.includes("=> Inv.6'")) stop.abort();
  };
  const answer = await run({ signal: stop.signal, onProgress });
  expect(answer.verdict).toMatchObject({ kind: "unknown", reason: "interrupted" });
  expect(textOf(answer)).toMatch(/\n {2}Inv\.8 .*unknown[^]*Decided [23]\d of 45 obligations\./);
});

test("a search for supports that is cut short or skipped says so", async () => {
  const finished = await run({});
  expect(textOf(finished, true)).not.toContain("unknown");
  expect(toJson(finished)["unknownSupports"]).toBeUndefined();
  const [cut, skipped] = [await withTuning({ "support.total": 0.001 }, () => run({})), await run({ advice: "none" })];
  expect(textOf(cut)).toMatch(/The search for unneeded lemmas is incomplete: the support of \d+ obligations is/);
  expect(textOf(skipped)).toContain('The search for unneeded lemmas was skipped, since the advice is "none".');
  for (const answer of [cut, skipped]) {
    expect(answer.verdict.kind).toBe("proved");
    expect(textOf(answer, true)).toContain("Inv /\\ Copy => Inv.8'  (support unknown)");
    expect(toJson(answer)["unknownSupports"]).toBeGreaterThan(0);
  }
});

test("a large induction sends few partial results, but counts on, and announces a failure", async () => {
  const observe = async (candidate: readonly string[]) => {
    const drafts: Checked[] = [];
    const phases: string[] = [];
    const onProgress = ({ phase = "" }): void => void phases.push(phase);
    await withTuning({ "induction.partialResults.manyObligations": 1 }, () =>
      run({ candidate, onDraft: (draft) => void drafts.push(draft), onProgress }),
    );
    return { drafts, phases };
  };
  const proof = await observe(["Inv"]);
  expect(proof.drafts.map(countOf)).toEqual(["0 of 45 obligations", "45 of 45 obligations"]);
  expect(proof.phases).toContain("45 of 45 obligations decided");
  const { drafts } = await observe(["Inv", "x < 5"]);
  const refuted = drafts.find(({ verdict }) => verdict.kind === "violated");
  expect(refuted?.details.induction?.obligations.some(({ answer }) => answer === "unknown")).toBe(true);
});
