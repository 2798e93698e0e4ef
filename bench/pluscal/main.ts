// pluscal: compares our translations of PlusCal algorithms with those of pcal.trans, as syntax trees. Input: folders with
// specs, and the class path of TLA+'s tools. Output: a line for each difference, then the counts.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { parseArgs } from "node:util";
import { findAlgorithm, linesOf, translate } from "../../src/frontend/pluscal/index.ts";
import { translationSum } from "../../test/fuzz/translation-sum.ts";
import { modulesOf } from "../modules-of.ts";
import { runProcessSync } from "../run-process.ts";

/** The command line. Returns the exit code: 0, or 1 if the translators differ; 64 for wrong usage. */
export function main(args: readonly string[]): number {
  const options = { tlc: { type: "string" } } as const;
  const { values, positionals: folders } = parseArgs({ args: [...args], options, allowPositionals: true });
  if (values.tlc === undefined || folders.length === 0) {
    console.log("usage: node bench/run.js pluscal --tlc CLASSPATH FOLDER...");
    return 64;
  }
  const seen = new Set<string>();
  const counts = { "same tree": 0, "both reject": 0, "only Talus accepts": 0, "only pcal.trans accepts": 0, differ: 0 };
  for (const file of folders.flatMap(modulesOf)) {
    const text = readFileSync(file, "utf8").replaceAll("\r\n", "\n");
    const found = findAlgorithm(text);
    if (found === null || seen.has(text)) continue;
    seen.add(text);
    const { translation } = translate(text, basename(file), found);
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

/** Runs pcal.trans on a copy of the spec. Returns the translation, or null if the algorithm is rejected. */
function referenceTranslation(classPath: string, name: string, text: string): string | null {
  const cwd = mkdtempSync(join(tmpdir(), "talus-pluscal-"));
  try {
    writeFileSync(join(cwd, name), text);
    const command = ["java", "-XX:TieredStopAtLevel=1", "-cp", classPath, "pcal.trans", "-nocfg", name];
    const { stdout, stderr, error } = runProcessSync(command, { cwd, seconds: 60 });
    if (!stdout.includes("pcal.trans Version")) throw error ?? new Error(`pcal.trans did not start: ${stderr}`);
    if (!stdout.includes("New file")) return null;
    const written = readFileSync(join(cwd, name), "utf8");
    const body = findAlgorithm(written)?.translation?.body;
    return body == null ? null : written.slice(body.start, body.end);
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}
