// The shipped consensus invariants are inductive, and the guide's edits lead to them.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { falseLemmas } from "../../src/commands/answer/lemma-test.ts";
import { induct } from "../../src/commands/api/induct.ts";
import { diskHost } from "../../src/frontend/model/disk-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { renewPage } from "../apps/cli/guide-page.ts";
import { isLong } from "../long-checks.ts";
import { temporaryFolder } from "../temporary-folder.ts";
import { expectConfirmed, hasCvc5 } from "../with-cvc5.ts";

/** The answer of `induct --inv Inv` for one model, and about how many seconds of processor time it takes. */
interface Expectation {
  readonly spec: string;
  readonly config: string;
  readonly verdict: string;
  readonly falseLemmas: readonly string[];
  readonly seconds: number;
}

const folder = join(import.meta.dirname, "../../specs/consensus");
const rows: readonly Expectation[] = JSON.parse(readFileSync(join(folder, "induct.json"), "utf8"));

test.each(rows)("$config", async (row) => {
  const unsat = temporaryFolder();
  vi.stubEnv("TALUS_UNSAT_FOLDER", unsat);
  onTestFinished(() => void vi.unstubAllEnvs());
  const model = readModel({ spec: join(folder, row.spec), config: join(folder, row.config) }, diskHost());
  const { verdict, details } = await induct(model, { candidate: ["Inv"], workers: 1 });
  expect(verdict.kind).toBe(row.verdict);
  expect(falseLemmas(details.induction?.lemmaTests).map(({ lemma }) => lemma.name)).toEqual(row.falseLemmas);
  if (hasCvc5 && row.config.endsWith("Proof.cfg")) expectConfirmed(unsat, isLong ? 5 : 0.25);
});

const page = readFileSync(join(folder, "../../docs/guide/find-an-invariant.md"), "utf8");

/** Returns a directory with the files that a reader has after this part of the page. It runs no command. */
async function filesAfter(text: string): Promise<string> {
  const directory = mkdtempSync(join(tmpdir(), "talus-rounds-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  await renewPage(text, directory, () => Promise.resolve({ stdout: "", stderr: "" }));
  return directory;
}

test("the edits of the guide lead to the files that are shipped", async () => {
  const directory = await filesAfter(page);
  for (const file of ["Synod.tla", "SynodProof.tla", "SynodProof.cfg"])
    expect(readFileSync(join(directory, file), "utf8")).toBe(readFileSync(join(folder, file), "utf8"));
});

const rounds = [...page.matchAll(/^### (Round \d+)\n([^]*?)(?=^##)/gm)];

test.each(rounds.map(({ 1: name, 2: text, index }) => ({ name, text, index })))(
  "$name of the guide names the failing steps, and quotes real conjectures",
  async ({ text, index }) => {
    const spec = join(await filesAfter(page.slice(0, index)), "SynodProof.tla");
    const answer = await induct(readModel({ spec }, diskHost()), { candidate: ["Inv"], workers: 1 });
    const { obligations = [], suggestions } = answer.details.induction ?? {};
    const failed = obligations.filter((o) => o.answer === "fails").map((o) => [o.action, o.conjunct.name]);
    const named = [...text.matchAll(/`(\w+)` breaks `(\w+)`/g)].map(([, action, lemma]) => [action, lemma]);
    expect(failed.toSorted()).toEqual(named.toSorted());
    expect(answer.verdict.kind).toBe(named.length === 0 ? "proved" : "violated");
    for (const [, quoted] of text.matchAll(/conjecture `(.*?)`/g))
      expect(suggestions?.lemmas.map((lemma) => lemma.text)).toContain(quoted);
  },
);
