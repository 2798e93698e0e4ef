// drop-in: whether public TLC and Apalache command lines, and the CI script of tlaplus/Examples, pass with only the
// program replaced. Output: Markdown. Logs go to bench/results/drop-in; a row that has passed there is not run again.
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { basename, delimiter, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { type Line, type Source, sources } from "./lines.ts";
import { runProcessSync } from "../../run-process.ts";

const usage =
  "usage: node bench/run.js drop-in --checkouts DIR [--only REGEX] [--timeout SECONDS] [--fresh] lines|examples ...";

interface Setup {
  readonly checkouts: string;
  /** Scratch space; its `bin` has `java` and `apalache-mc`, which are links to Talus. */
  readonly work: string;
  readonly timeoutSeconds: number;
}

interface Row {
  readonly name: string;
  readonly run: () => { readonly failures: readonly string[]; readonly log: string };
}

/** The command line. Returns the exit code: 0, or 1 if a row has failed; 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const options = { checkouts: text, only: text, timeout: text, fresh: { type: "boolean" } } as const;
  const { values, positionals: parts } = parseArgs({ args: [...args], options, allowPositionals: true });
  if (values.checkouts === undefined || parts.length === 0 || parts.some((part) => !/^(lines|examples)$/.test(part))) {
    console.log(usage);
    return 64;
  }
  const out = join(root, "bench/results/drop-in");
  const work = join(out, "work");
  rmSync(values.fresh === true ? out : work, { recursive: true, force: true });
  mkdirSync(join(work, "bin"), { recursive: true });
  symlinkSync(join(root, "bin/talus-tlc.js"), join(work, "bin/java"));
  symlinkSync(join(root, "bin/talus-apalache.js"), join(work, "bin/apalache-mc"));
  const setup = { checkouts: resolve(values.checkouts), work, timeoutSeconds: Number(values.timeout ?? 600) };
  const results = parts.flatMap((part) => {
    console.log(`| ${part} | result |\n|---|---|`);
    const rows = part === "lines" ? lineRows(setup) : exampleRows(setup);
    const passed = rows.filter(({ name }) => new RegExp(values.only ?? "").test(name)).map((row) => runRow(row, out));
    console.log(`\n${passed.filter(Boolean).length} of ${passed.length} pass\n`);
    return passed;
  });
  rmSync(work, { recursive: true });
  return results.includes(false) ? 1 : 0;
}

function runRow({ name, run }: Row, out: string): boolean {
  const path = join(out, `${name.replace(/\W+/g, "-")}.log`);
  let result = existsSync(path) ? readFileSync(path, "utf8").split("\n", 1)[0] : "";
  if (result !== "pass") {
    const { failures, log } = run();
    result = failures.length === 0 ? "pass" : `FAIL: ${failures.join("; ")}`;
    writeFileSync(path, `${result}\n${log}`);
  }
  console.log(`| ${name} | ${result} |`);
  return result === "pass";
}

const checkoutOf = ({ repository }: Source): string => basename(repository).replace(/@.*/, "");

function lineRows(setup: Setup): readonly Row[] {
  return sources.flatMap((source) =>
    source.lines.map((line, i) => ({
      name: `${checkoutOf(source)} ${i + 1}`,
      run: () => runLine(source, line, setup),
    })),
  );
}

/** Specs may write files, so they run in a copy. */
function copy(from: string, to: string): void {
  rmSync(to, { recursive: true, force: true });
  cpSync(from, to, { recursive: true, dereference: true, filter: (path) => !/\.(git|pdf|png|gif|jar)$/.test(path) });
}

function runLine(source: Source, line: Line, { checkouts, work, timeoutSeconds }: Setup): ReturnType<Row["run"]> {
  copy(join(checkouts, checkoutOf(source), source.folder), join(work, "line"));
  const cwd = join(work, "line", line.cwd ?? ".");
  const files = Object.entries(line.files ?? {}).map(([name, pattern]) => ({ path: join(cwd, name), pattern }));
  for (const { path } of files) rmSync(path, { force: true });
  const [program, ...args] = line.command.split(" ");
  const path = join(work, "bin", program === "apalache-mc" ? program : "java");
  const run = runProcessSync([path, ...args], { cwd, seconds: timeoutSeconds });
  const failures = [
    ...(run.error === undefined ? [] : [run.error.message.replace(/.* /, "")]),
    ...(run.exit === line.code ? [] : [`exit code ${run.exit}, not ${line.code}`]),
    ...(line.output ?? []).filter((pattern) => !pattern.test(run.stdout)).map((pattern) => `no ${pattern}`),
    ...files
      .filter(({ path, pattern }) => !existsSync(path) || !pattern.test(readFileSync(path, "utf8")))
      .map(({ path }) => `${basename(path)} is missing or differs`),
  ];
  return { failures, log: `${line.command}\n${run.stdout}${run.stderr}` };
}

interface Manifest {
  readonly modules: readonly { readonly models: readonly { path: string; runtime: string; mode: unknown }[] }[];
}

/** Calls the script once for each model that it would select. It needs Python 3.10 and the locale en_US.UTF-8. */
function exampleRows({ checkouts, work }: Setup): readonly Row[] {
  const specifications = join(work, "specifications");
  copy(join(checkouts, "Examples/specifications"), specifications);
  const script = join(checkouts, "Examples/.github/scripts/check_small_models.py");
  const env = { ...process.env, PATH: `${join(work, "bin")}${delimiter}${process.env.PATH}` };
  return readdirSync(specifications)
    .map((folder) => join(specifications, folder, "manifest.json"))
    .filter(existsSync)
    .map((path): Manifest => JSON.parse(readFileSync(path, "utf8")))
    .flatMap(({ modules }) => modules.flatMap(({ models }) => models))
    .filter(({ runtime }) => runtime <= "00:00:30")
    .sort((a, b) => a.runtime.localeCompare(b.runtime))
    .map(({ path, mode }) => ({
      name: `${mode === "symbolic" ? "Apalache" : "TLC"} ${path.replace("specifications/", "")}`,
      run: () => {
        const args = ["-B", script, "--verbose", "--apalache_path", work, "--only", path];
        const run = runProcessSync(["python3", ...args], { cwd: work, env });
        const log = run.error?.message ?? run.stderr;
        const isPassed = run.exit === 0 && log.includes(`${path} in `);
        return { failures: isPassed ? [] : [/^ERROR:root:(.*)/m.exec(log)?.[1] ?? "see the log"], log };
      },
    }));
}
