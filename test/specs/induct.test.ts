import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { falseLemmas } from "../../src/answer/lemma-test.ts";
import { induct } from "../../src/api/induct.ts";
import { diskHost } from "../../src/frontend/model/disk-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { isNightly } from "../nightly.ts";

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
const quickSeconds = 5;

test.each(rows.filter(({ seconds }) => isNightly || seconds <= quickSeconds))("$config", async (row) => {
  const model = readModel({ spec: join(folder, row.spec), config: join(folder, row.config) }, diskHost());
  const { verdict, details } = await induct(model, { candidate: ["Inv"], workers: 1 });
  expect(verdict.kind).toBe(row.verdict);
  expect(falseLemmas(details.induction?.lemmaTests).map(({ lemma }) => lemma.name)).toEqual(row.falseLemmas);
});

test.each(["Synod.tla", "SynodProof.tla", "SynodProof_Small.cfg"])("the guide shows %s as it is shipped", (file) => {
  const page = readFileSync(join(folder, "../../docs/guide/find-an-invariant.md"), "utf8");
  expect(page).toContain(readFileSync(join(folder, file), "utf8"));
});
