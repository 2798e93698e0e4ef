// integers: processor time on specs with wide or unbounded integers, for `check`, for its bounded search alone, and for
// Apalache. Output: Markdown. Each measurement is kept in bench/results/integers.json; delete that to start over.
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import type { Run } from "../../case.ts";
import { runCommand } from "../../run-case.ts";
import { apalacheOptions, type IntegerModel, models } from "./models.ts";

type Measured = Pick<Run, "exit" | "ended" | "cpuSeconds">;

const usage = "usage: node bench/run.js integers [--checkouts DIR] [--apalache FILE] [--only REGEX] [--limit SECONDS]";

/** The command line. Returns the exit code: 0, or 1 if Talus missed an answer; 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const { values } = parseArgs({
    args: [...args],
    options: { checkouts: text, apalache: text, only: text, limit: text },
  });
  const { checkouts, apalache, only = "" } = values;
  const limit = Number(values.limit ?? 120);
  const folderOf = ({ folder }: IntegerModel): string =>
    folder === null ? join(root, "bench/bugs/integers/specs") : resolve(checkouts ?? "", folder);
  const chosen = models.filter(
    (m) => (m.folder === null || checkouts !== undefined) && new RegExp(only).test(m.args.join(" ")),
  );
  const missing = [...chosen.map(folderOf), apalache ?? root].find((path) => !existsSync(path));
  if (missing !== undefined || !(limit > 0) || chosen.length === 0) {
    console.log(missing === undefined ? usage : `${missing} does not exist`);
    return 64;
  }
  if (checkouts === undefined) console.log("The public specs are skipped without --checkouts.\n");
  const measure = resumable(join(root, "bench/results/integers.json"));
  console.log("| command | answer | Talus | `--engine bounded` | Apalache |\n|---|---|---:|---:|---:|");
  let isRight = true;
  for (const model of chosen) {
    const [name, cwd] = [model.args.join(" "), folderOf(model)];
    const talus = (...more: string[]): Promise<Measured> =>
      measure(`talus ${name} ${more} ${limit}`, () =>
        runCommand([join(root, "bin/talus.js"), ...model.args, ...more], cwd, limit),
      );
    const own = [await talus(), model.args[0] === "check" ? await talus("--engine=bounded") : null];
    const peer =
      apalache === undefined || model.folder === null
        ? null
        : await measure(`apalache ${name} ${limit}`, () => runApalache(resolve(apalache), model, cwd, limit));
    isRight &&= own.every((run) => run === null || run.exit === model.exit);
    const cells = [...own, peer].map((run) => cellOf(run, model));
    console.log(`| \`${name}\` | ${model.exit === 0 ? "no error" : "violated"} | ${cells.join(" | ")} |`);
  }
  return isRight ? 0 : 1;
}

function resumable(file: string): (key: string, run: () => Promise<Run>) => Promise<Measured> {
  const known: Record<string, Measured> = existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
  mkdirSync(dirname(file), { recursive: true });
  return async (key, run) => {
    const { exit, ended, cpuSeconds } = known[key] ?? (await run());
    known[key] = { exit, ended, cpuSeconds };
    writeFileSync(file, JSON.stringify(known, null, 1));
    return known[key];
  };
}

async function runApalache(program: string, model: IntegerModel, cwd: string, limit: number): Promise<Run> {
  const [command, spec, ...options] = [...model.args, ...apalacheOptions(model)];
  const out = mkdtempSync(join(tmpdir(), "talus-bench-"));
  try {
    return await runCommand([command, `--out-dir=${out}`, ...options, spec], cwd, limit, program);
  } finally {
    rmSync(out, { recursive: true, force: true });
  }
}

function cellOf(run: Measured | null, { exit }: IntegerModel): string {
  if (run === null) return "";
  const seconds = `${run.cpuSeconds?.toFixed(1) ?? "?"} s`;
  if (run.ended === "by the limit") return `no answer in ${seconds}`;
  return run.exit === exit ? seconds : `exit ${run.exit} after ${seconds}`;
}
