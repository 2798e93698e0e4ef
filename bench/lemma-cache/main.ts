// lemma-cache: the cost of adding one lemma to an unfinished proof of 20 under `induct --watch`, relative to a full run.
// The lemmas are the first of a published invariant. Input: the checkouts of `invariants`. Output: Markdown.
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { parseArgs } from "node:util";
import { prepare } from "../invariants/prepare.ts";
import { groups } from "../invariants/rows.ts";
import { processUsage } from "../process-usage.js";
import { startProcess } from "../run-process.ts";

const lemmas = 20;

/** The rows whose invariant has more lemmas than that. The second one spends more of its time in the solver. */
const rows = groups.protocols.flatMap((row) => {
  const larger = { ...row, name: "GermanCache, 10 nodes", constants: "NODE_NUM = 10 DATA_NUM = 2" };
  return row.name === "GermanCache" ? [row, larger] : row.name === "AsyncRaft" ? [row] : [];
});

/** The fields of the report that are read here, and the processor time of the run. */
interface Measured {
  readonly verdict: string;
  readonly obligations: readonly { readonly status: string; readonly cached?: true }[];
  readonly cpuSeconds: number;
}

/** The command line. Returns 1 if the cache changes a status, and 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const { values } = parseArgs({ args: [...args], options: { checkouts: text, only: text, rounds: text } });
  const { checkouts, only = "", rounds = "3" } = values;
  if (checkouts === undefined) {
    console.log("usage: node bench/run.js lemma-cache --checkouts DIR [--only REGEX] [--rounds N (3)]");
    return 64;
  }
  let isRight = true;
  console.log("| spec | failed | cached | full run | one more lemma | ratio |\n|---|---:|---:|---:|---:|---:|");
  for (const row of rows.filter(({ name }) => new RegExp(only).test(name))) {
    const out = join(root, "bench/results/lemma-cache", row.name.replaceAll(/\W+/g, "-"));
    prepare(row, join(checkouts, row.folder), out, row.edit === undefined ? [] : [row.edit]);
    const invariant = /^IndGlobal ==((?:\s*\/\\ \w+)+)/m.exec(readFileSync(join(out, `${row.module}.tla`), "utf8"));
    const conjuncts = invariant?.[1].match(/\w+/g) ?? [];
    // the first conjunct is the type invariant
    const moduleOf = (count: number): string =>
      `---- MODULE Unfinished ----\nEXTENDS ${row.module}\nFirstLemmas == ${conjuncts.slice(0, count + 1).join(" /\\ ")}\n====\n`;
    const pairs: (readonly [Measured, Measured])[] = [];
    for (let round = 0; round < Number(rounds); round++) {
      const [full] = await watch(root, out, [moduleOf(lemmas + 1)]);
      const [, added] = await watch(root, out, [moduleOf(lemmas), moduleOf(lemmas + 1)]);
      isRight &&= full.obligations.every(({ status }, i) => status === added.obligations[i]?.status);
      pairs.push([full, added]);
    }
    const [{ obligations }] = pairs.map(([, added]) => added);
    const median = (of: (full: number, added: number) => number): number =>
      pairs.map(([a, b]) => of(a.cpuSeconds, b.cpuSeconds)).sort((a, b) => a - b)[pairs.length >> 1];
    const cells = [
      row.name,
      obligations.filter(({ status }) => status === "failed").length,
      `${obligations.filter(({ cached }) => cached).length} of ${obligations.length}`,
      `${median((full) => full).toFixed(1)} s`,
      `${median((_, added) => added).toFixed(1)} s`,
      median((full, added) => added / full).toFixed(2),
    ];
    console.log(`| ${cells.join(" | ")} |`);
  }
  return isRight ? 0 : 1;
}

/** Returns the results of one watching process for these versions of the module. */
async function watch(root: string, folder: string, versions: readonly string[]): Promise<readonly Measured[]> {
  const spec = join(folder, "Unfinished.tla");
  writeFileSync(spec, versions[0]);
  const input = [spec, "--config", join(folder, "Induct.cfg"), "--inv", "FirstLemmas"];
  const child = startProcess([process.execPath, join(root, "bin/talus.js"), "induct", ...input, "--watch", "--json"]);
  const results: Measured[] = [];
  let before = 0;
  for await (const line of createInterface({ input: child.stdout })) {
    const now = processUsage(child.pid)?.cpuSeconds ?? NaN;
    results.push({ ...JSON.parse(line), cpuSeconds: now - before });
    console.error(`${(now - before).toFixed(1)} processor seconds`);
    before = now;
    if (results.length === versions.length) break;
    writeFileSync(spec, versions[results.length]);
  }
  if (results.length < versions.length) throw new Error(`induct --watch ended early in ${folder}`);
  child.kill("SIGINT");
  await once(child, "exit");
  return results;
}
