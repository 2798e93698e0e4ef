// pluscal: compares our translations of PlusCal algorithms with those of pcal.trans, as syntax trees. Input: folders with
// specs, and the class path of TLA+'s tools. Output: a line for each difference, then the counts. With
// --checkouts, it judges the translations that the files of repositories.tsv already have.
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { parseArgs } from "node:util";
import { findAlgorithm, linesOf, translate } from "../../../src/frontend/pluscal/index.ts";
import { translationSum } from "../../../test/fuzz/translation-sum.ts";
import { modulesOf } from "../../modules-of.ts";
import { judgeTranslations } from "./judge-translations.ts";
import { referenceTranslation } from "./reference-translation.ts";
import { tlcOption } from "../../tlc-jar.ts";

/** The command line. Returns the exit code: 0, or 1 if the translators differ; 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const options = {
    tlc: tlcOption,
    checkouts: { type: "string" },
    older: { type: "string", multiple: true },
  } as const;
  const { values, positionals: folders } = parseArgs({ args: [...args], options, allowPositionals: true });
  if (values.tlc !== undefined && values.checkouts !== undefined)
    return judgeTranslations(root, values.checkouts, [values.tlc, ...(values.older ?? [])]);
  if (values.tlc === undefined || folders.length === 0) {
    console.log(`usage: node bench/run.js pluscal --tlc CLASSPATH FOLDER...
       node bench/run.js pluscal --tlc CLASSPATH [--older CLASSPATH]... --checkouts DIR
DIR holds each repository as OWNER+NAME. --older names the translators of earlier releases, the newest first.`);
    return 64;
  }
  const seen = new Set<string>();
  const counts = { "same tree": 0, "both reject": 0, "only Talus accepts": 0, "only pcal.trans accepts": 0, differ: 0 };
  for (const file of folders.flatMap(modulesOf)) {
    const text = readFileSync(file, "utf8").replaceAll("\r\n", "\n");
    const found = findAlgorithm(text);
    if (found === null || seen.has(text)) continue;
    seen.add(text);
    const { translation } = translate(text, basename(file), found, { standard: true });
    const ours = translation === null ? null : linesOf(translation.definitions).join("\n");
    const outcome = compare(ours, referenceTranslation(values.tlc, basename(file), text));
    counts[outcome]++;
    if (outcome !== "same tree" && outcome !== "both reject") console.log(`${file}: ${outcome}`);
  }
  for (const [outcome, count] of Object.entries(counts)) console.log(`- ${outcome}: ${count}`);
  return counts["same tree"] + counts["both reject"] === seen.size ? 0 : 1;
}

/** A translation that does not parse counts as a rejection. */
function compare(ours: string | null, reference: string | null) {
  const [own, other] = [ours, reference].map((text) => (text === null ? "wrong" : translationSum(text)));
  if (own === "wrong") return other === "wrong" ? "both reject" : "only pcal.trans accepts";
  if (other === "wrong") return "only Talus accepts";
  return own === other ? "same tree" : "differ";
}
