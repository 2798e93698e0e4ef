// corpus: how Talus does on checkouts of public repositories. Input: their folders, and a folder of tables with what
// peers answer on them. Output: a table a corpus, with failures grouped by cause, as text, JSON and Markdown; one line
// of JSON a case, so that a run can be resumed.
import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { apalacheCases } from "./apalache-cases.ts";
import type { Case, Result } from "./case.ts";
import { examplesCases } from "./examples-cases.ts";
import { exploreCases } from "./explore-cases.ts";
import { toExploreTable } from "./explore-table.ts";
import { forDiagrams } from "./for-diagrams.ts";
import { excludedResult, judgeCase } from "./judge-case.ts";
import { parity } from "./parity/parity.ts";
import { summarize, toMarkdown } from "./report.ts";
import { type Limits, runCase } from "./run-case.ts";
import { tlcCases } from "./tlc-cases.ts";
import { withFiles } from "./with-files.ts";
import { compiled, withWorkers } from "./with-workers.ts";

const usage = `usage: npm run corpus -- [--examples DIR] [--apalache DIR] [--tlc DIR] [options]
  --facts DIR     tables of expected results (default bench/compatibility/tables)
  --manifests     with check: judge all models of the Examples, by their manifests
  --engine NAME   check, or explore: the search through all states of the Examples, with counts as TLC's, and of TLC's test models;
                  or diagrams: the same cases, with and without their properties (default check)
  --out DIR       results (default bench/results/corpus); cases that are in there already are not run again
  --fresh         run every case again
  --only REGEX    only cases whose name matches
  --bound K       steps to look at where nothing is expected (default 4)
  --timeout S     seconds a case (default 20)
  --memory MB     resident memory a case (default 3000)
  --jobs N        processes at a time, 1 or 2 (default 1)
  --workers LIST  with explore: run each case with these numbers of threads, such as 1,2,8, all used from the first level on
  --compiled      with explore: compile from the first state on, and compare every state with the explicit evaluator
  --talus FILE    the command (default bin/talus.js)
       npm run corpus -- parse FOLDER...: accepts and rejects what SANY does? (parse --help)`;

const text = { type: "string" } as const;
const flag = { type: "boolean" } as const;
const options = {
  examples: text,
  apalache: text,
  tlc: text,
  facts: text,
  engine: text,
  out: text,
  only: text,
  bound: text,
  timeout: text,
  memory: text,
  jobs: text,
  workers: text,
  compiled: { type: "boolean" },
  talus: text,
  manifests: flag,
  fresh: flag,
  help: flag,
} as const;

/** The command line. Returns the exit code: 0, or 1 if a verdict is wrong or missing; 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  if (args[0] === "parse") return parity(args.slice(1), root);
  const { values } = parseArgs({ args: [...args], options });
  if (values.help === true || (values.examples ?? values.apalache ?? values.tlc) === undefined) {
    console.log(usage);
    return values.help === true ? 0 : 64;
  }
  if (values.compiled === true) process.env.TALUS_TUNING = "compiled.crossCheck.oneIn=1,compiled.trapDelay=0.01";
  const workers = values.workers?.split(",");
  if (workers !== undefined && (values.engine !== "explore" || !workers.every((n) => /^[1-9]\d*$/.test(n)))) {
    console.error("--workers takes numbers such as 1,2,8, and needs --engine explore");
    return 64;
  }
  const isComplete = values.engine === "explore" || values.engine === "diagrams";
  const out = resolve(values.out ?? join(root, "bench/results", isComplete ? `corpus-${values.engine}` : "corpus"));
  mkdirSync(join(out, "scratch"), { recursive: true });
  const bound = Number(values.bound ?? "4");
  const facts = resolve(values.facts ?? join(root, "bench/compatibility/tables"));
  const cases: readonly Case[] = [
    ...(values.examples === undefined || isComplete
      ? []
      : examplesCases(resolve(values.examples), values.manifests === true ? null : facts, bound)),
    ...(values.examples === undefined || !isComplete ? [] : exploreCases(resolve(values.examples), facts)),
    ...(values.tlc === undefined
      ? []
      : tlcCases(resolve(values.tlc), facts, isComplete ? "explore" : "check", bound, join(out, "configs"))),
    ...(values.apalache === undefined ? [] : apalacheCases(resolve(values.apalache), facts)),
  ]
    .map(withFiles)
    .flatMap((one) => (values.engine === "diagrams" && one.command === "explore" ? forDiagrams(one) : one));
  for (const { id, excluded } of cases)
    if (excluded?.startsWith("there is no file") === true) console.error(`     skipped      ${id}: ${excluded}`);
  const only = new RegExp(values.only ?? "");
  const limits: Limits = {
    directory: join(out, "scratch"),
    talus: resolve(values.talus ?? join(root, "bin/talus.js")),
    seconds: Number(values.timeout ?? "20"),
    megabytes: Number(values.memory ?? "3000"),
  };
  const results = await runAll(
    cases
      .filter((one) => only.test(one.id))
      .flatMap((one) => (one.command === "explore" ? workers?.map((n) => withWorkers(one, n)) : undefined) ?? one)
      .map((one) => (values.compiled === true && one.command === "explore" ? compiled(one) : one)),
    limits,
    out,
    Math.min(2, Number(values.jobs ?? "1")),
    values.fresh === true,
  );
  const summaries = summarize(results);
  writeFileSync(
    join(out, "corpus.json"),
    JSON.stringify(
      { limits: { seconds: limits.seconds, megabytes: limits.megabytes, bound }, summaries, results },
      null,
      1,
    ),
  );
  writeFileSync(join(out, "corpus.md"), toMarkdown(summaries));
  if (values.engine === "explore") writeFileSync(join(out, "explore.md"), toExploreTable(results));
  console.log(toMarkdown(summaries));
  return summaries.some(
    (s) => s.classes.wrong + s.classes["wrong length"] + s.classes["wrong counts"] + s.classes.crash > 0,
  )
    ? 1
    : 0;
}

/** Runs what has no result yet, a few at a time, and keeps each result as soon as it is there. In the order of the
 *  cases. */
async function runAll(
  cases: readonly Case[],
  limits: Limits,
  out: string,
  jobs: number,
  fresh: boolean,
): Promise<readonly Result[]> {
  const file = join(out, "results.jsonl");
  if (fresh) rmSync(file, { force: true });
  const known = new Map(
    (existsSync(file) ? readFileSync(file, "utf8").split("\n") : [])
      .filter((line) => line !== "")
      .map((line) => {
        const result = JSON.parse(line) as Result; // written below
        return [result.id, result] as const;
      }),
  );
  const waiting = cases.filter((one) => one.excluded === null && !known.has(one.id));
  const worker = async (): Promise<void> => {
    for (let one = waiting.shift(); one !== undefined; one = waiting.shift()) {
      // the engine that the tables are about; all together would use all of the time
      const asked =
        one.command === "check" && one.options[0] !== "--engine"
          ? { ...one, options: ["--engine", "bounded", ...one.options] }
          : one;
      const result = judgeCase(one, await runCase(asked, limits));
      known.set(one.id, result);
      appendFileSync(file, `${JSON.stringify(result)}\n`);
      console.error(
        `${String(waiting.length).padStart(4)} ${result.class.padEnd(12)} ${result.seconds.toFixed(1).padStart(5)} s ${String(result.megabytes).padStart(5)} MB  ${result.id}  ${result.cause}`,
      );
    }
  };
  await Promise.all(Array.from({ length: Math.max(1, jobs) }, worker));
  return cases.map((one) => (one.excluded === null ? known.get(one.id) : undefined) ?? excludedResult(one));
}
