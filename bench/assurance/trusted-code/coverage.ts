import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { relatedTests, slowTests } from "./areas.ts";
import { runTests } from "./run-tests.ts";
import { hashOf, stored } from "./stored.ts";

interface Cost {
  readonly seconds: number;
  /** See `switch.js`. */
  readonly hits: readonly number[];
}

/** The passing tests of a file. Its own cost and hits are those outside any test. */
export interface FileCoverage extends Cost {
  readonly hash: string;
  readonly tests: readonly (Cost & { readonly id: string })[];
}

export interface Coverage {
  readonly files: Readonly<Record<string, FileCoverage>>;
  /** The hits during the initialization of modules. */
  readonly loading: readonly number[];
}

/** Hashes a test file with the shared tables that it imports, whose rows are tests too. */
function hashWithTables(path: string): string {
  const text = readFileSync(path, "utf8");
  const tables = text.match(/(?<=from ")[./]+tables\/[\w-]+\.ts/g) ?? [];
  return hashOf([text, ...tables.map((table) => readFileSync(join(path, "..", table), "utf8"))].join(""));
}

/** Returns the coverage of the related tests. It runs those files that are new or have changed, without a mutant. */
export async function coverageIn(folder: string): Promise<Coverage> {
  const path = join(folder, "coverage.json");
  const known = stored<Coverage>(path) ?? { files: {}, loading: [] };
  const hashOfFile = (file: string): string => hashWithTables(join(folder, file));
  const plan = readdirSync(join(folder, "test"), { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".test.ts") && relatedTests.some((start) => name.startsWith(start)))
    .filter((name) => !slowTests.test(name))
    .map((name) => ({ file: `test/${name}` }))
    .filter(({ file }) => known.files[file]?.hash !== hashOfFile(file));
  if (plan.length === 0) return known;
  console.log(`measuring the coverage of ${plan.length} test files`);
  const { events, status, errors } = await runTests(folder, plan, "coverage");
  if (status !== "passed") console.warn(`these tests fail without a mutant, and are not used:\n${errors}`);
  const [files, loading, pending] = [{ ...known.files }, new Set(known.loading), new Set<number>()];
  let before = 0;
  for (const event of events) {
    for (const code of event.hits) (event.kind === "loading" ? loading : pending).add(code);
    if (event.kind === "loading" || event.kind === "hits") continue;
    const { file } = event;
    const [old, seconds, hits] = [files[file], event.seconds - before, [...pending]];
    if (event.kind === "file") files[file] = { hash: hashOfFile(file), seconds: 0, hits: [], tests: [] };
    if (event.kind === "start") files[file] = { ...old, seconds: old.seconds + seconds, hits: [...old.hits, ...hits] };
    if (event.kind === "pass") files[file] = { ...old, tests: [...old.tests, { id: event.id, seconds, hits }] };
    before = event.seconds;
    pending.clear();
  }
  const coverage = { files, loading: [...loading] };
  writeFileSync(path, JSON.stringify(coverage));
  return coverage;
}
