// Judges what Talus says about the translations in public files, and what `translate` does to a copy of each. A
// translation is current if some release of pcal.trans writes it again. Each run of pcal.trans is kept in
// bench/results/pluscal and is not repeated.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { crc32 } from "node:zlib";
import { writeInto } from "../../../src/apps/cli/write-files.ts";
import { parseFile } from "../../../src/frontend/module/parse-file.ts";
import { findAlgorithm, hasTranslation } from "../../../src/frontend/pluscal/index.ts";
import { filesOf, readModel, translate } from "../../../src/index.ts";
import { translationSum } from "../../../test/fuzz/translation-sum.ts";
import { outputOf, runProcessSync } from "../../run-process.ts";
import { referenceTranslation } from "./reference-translation.ts";
import { readTable } from "../../read-table.ts";

interface Module {
  readonly repository: string;
  readonly path: string;
  readonly text: string;
}

/** Prints a line for each translation that gets a warning, then a table. Returns 1 if a W207 is false, or if
 *  `translate` loses text. */
export async function judgeTranslations(
  root: string,
  checkouts: string,
  translators: readonly string[],
): Promise<number> {
  const modules = publicModules(root, checkouts);
  const counts = new Map<string, number>();
  let faults = 0;
  for (const module of modules) {
    const { repository, path, text } = module;
    const codes = parseFile(text, path).diagnostics.map(({ code }) => code);
    const warning = ["W207", "W208", "W210", "N262", "W216"].find((code) => codes.includes(code)) ?? "none";
    const { kind, isGenerated } = judge(module, warning !== "none", translators, join(root, "bench/results/pluscal"));
    const outcome = await translateCopy(module);
    const isFault =
      (warning === "W207" && kind === "current") ||
      outcome === "loses text" ||
      (outcome === "replaces" && !isGenerated);
    faults += Number(isFault);
    const row = `| ${kind} | ${warning} | ${outcome} |`;
    counts.set(row, (counts.get(row) ?? 0) + 1);
    if (isFault || warning !== "none" || kind === "differs")
      console.log(`${repository}/${path}: ${row}${isFault ? " FAULT" : ""}`);
  }
  console.log("\n| translation, by pcal.trans | warning | `translate` | modules |\n|---|---|---|---|");
  for (const row of [...counts.keys()].sort()) console.log(`${row} ${counts.get(row)} |`);
  const repositories = new Set(modules.map(({ repository }) => repository));
  console.log(`\n${modules.length} modules from ${repositories.size} repositories, ${faults} faults`);
  return faults === 0 ? 0 : 1;
}

/** Returns the different modules with an algorithm, without the Toolbox's copies. */
function publicModules(root: string, checkouts: string): readonly Module[] {
  const all = readTable(join(root, "bench/compatibility/pluscal/repositories.tsv")).flatMap(
    ({ repository, revision }) => {
      const git = ["git", "-C", join(checkouts, repository.replace("/", "+"))];
      const listed = outputOf([...git, "grep", "-lzE", "-e", "--(fair +)?algorithm", revision, "--", "*.tla"]);
      return listed
        .split("\0")
        .filter((blob) => blob.endsWith(".tla") && !blob.includes(".toolbox/"))
        .map((blob) => {
          const { stdout: text } = runProcessSync([...git, "show", blob], { seconds: 60 });
          return { repository, path: blob.slice(revision.length + 1), text };
        });
    },
  );
  return [...new Map(all.filter(({ text }) => findAlgorithm(text) !== null).map((one) => [one.text, one])).values()];
}

/** `isGenerated`: the translation has its own checksum, or a translator writes the same text, apart from layout. */
function judge({ path, text }: Module, hasWarning: boolean, translators: readonly string[], cache: string) {
  const found = findAlgorithm(text);
  if (found?.translation?.body == null) return { kind: "absent", isGenerated: true };
  const { head, body } = found.translation;
  const written = text.slice(body.start, body.end);
  if (!hasTranslation(text, found)) return { kind: "absent", isGenerated: written.trim() === "" };
  const hasChecksum = head.text.includes(`"${crc32(written.replace(/\r?\n/g, "")).toString(16)}"`);
  if (hasChecksum && !hasWarning) return { kind: "not run: its checksum matches", isGenerated: true };
  const withoutPositions = (translation: string): string => translation.replace(/\b(line|col|column) \d+/g, "$1");
  const words = (translation: string): string => withoutPositions(translation).replace(/\s+/g, "");
  const sum = translationSum(withoutPositions(written));
  let kind = "differs";
  // try the likeliest translator first
  for (const classPath of head.text.includes("chksum") ? translators : translators.toReversed()) {
    const again = cached(cache, classPath + text, () =>
      referenceTranslation(classPath, basename(path), text, ["-label"]),
    );
    if (again === null || translationSum(withoutPositions(again)) !== sum) continue;
    kind = "current";
    if (hasChecksum || words(again) === words(written)) return { kind, isGenerated: true };
  }
  return { kind, isGenerated: hasChecksum };
}

function cached(folder: string, key: string, compute: () => string | null): string | null {
  const path = join(folder, `${createHash("sha256").update(key).digest("hex")}.json`);
  mkdirSync(folder, { recursive: true });
  if (!existsSync(path)) writeFileSync(path, JSON.stringify(compute()));
  return JSON.parse(readFileSync(path, "utf8"));
}

/** Translates a copy, with --force if it is refused without. The text around the translation must stay. */
async function translateCopy({ path, text }: Module): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), "talus-pluscal-"));
  try {
    const spec = join(folder, basename(path));
    writeFileSync(spec, text);
    const model = await readModel({ spec });
    const plain = await translate(model);
    const isRefused = plain.warnings.some(({ code }) => code === "E719");
    const answer = isRefused ? await translate(model, { force: true }) : plain;
    if (answer.text === null) return "rejects the algorithm";
    writeInto(folder, filesOf(answer, new Date(), new Date()));
    const now = readFileSync(spec, "utf8");
    if (now === text) return "changes nothing";
    const hasBackup = readdirSync(folder).some((name) => readFileSync(join(folder, name), "utf8") === text);
    if (around(now) !== around(text) || (isRefused && !hasBackup)) return "loses text";
    return isRefused ? "needs `--force`" : "replaces";
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

const around = (text: string): string =>
  text.replace(/^.*BEGIN TRANSLATION[\s\S]*?END TRANSLATION.*\r?\n/m, "").replaceAll("\r\n", "\n");
