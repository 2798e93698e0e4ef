// large: which large finite models plain `check` completes in time, and by which means. Output: Markdown.
import { existsSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { runProcess } from "../../run-process.ts";
import { development, publicModels, heldOutLiveness } from "./models.ts";

const usage = `usage: npm run bench -- large --checkouts DIR [--public | --liveness] [--only REGEX] [--seconds 120] [--workers N] [COLUMN]...
  A column is "both" (the default), "diagrams" or "symmetry" without the other, or another build's bin/talus.js.
  Repositories are cloned as OWNER+NAME.`;

const tunings: ReadonlyMap<string, string> = new Map([
  ["both", ""],
  ["diagrams", "symmetry.detected.delay=1e9"],
  ["symmetry", "check.weights.diagrams=1e-9,check.temporalWeights.diagrams=1e-9"],
]);

/** The command line. Returns the exit code: 0, 1 if a run gives no answer, 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const options = {
    checkouts: text,
    only: text,
    seconds: text,
    workers: text,
    public: { type: "boolean" },
    liveness: { type: "boolean" },
  } as const;
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  const { checkouts, only = "", seconds = "120", workers = "2" } = values;
  const columns = positionals.length === 0 ? ["both"] : positionals;
  if (checkouts === undefined || !columns.every((column) => tunings.has(column) || existsSync(column))) {
    console.error(usage);
    return 64;
  }
  console.log(`| model | ${columns.join(" | ")} |\n|---|${"---|".repeat(columns.length)}`);
  let exitCode = 0;
  const models = values.liveness === true ? heldOutLiveness : values.public === true ? publicModels : development;
  for (const line of models.filter((one) => new RegExp(only).test(one))) {
    const [spec, ...own] = line.split(" ");
    const cwd = resolve(spec.startsWith("./") ? root : checkouts, dirname(spec));
    const check = ["check", basename(spec), ...own, `--timeout=${seconds}`, `--workers=${workers}`, "--json"];
    const cells: string[] = [];
    for (const column of columns) {
      const talus = tunings.has(column) ? join(root, "bin/talus.js") : resolve(column);
      const env = { ...process.env, TALUS_TUNING: tunings.get(column) ?? "" };
      const run = await runProcess([process.execPath, talus, ...check], { cwd, env });
      const answer = answerOf(run.stdout);
      if (answer === null) exitCode = 1;
      cells.push(`${answer ?? "no answer"}, ${run.seconds.toFixed(1)} s (${run.cpuSeconds?.toFixed(0)} processor s)`);
    }
    console.log(`| ${line} | ${cells.join(" | ")} |`);
  }
  return exitCode;
}

function answerOf(stdout: string): string | null {
  if (!stdout.startsWith("{")) return null;
  const { verdict, complete, engine, stats } = JSON.parse(stdout);
  if (verdict === "error") return null;
  if (complete !== true) return verdict === "holds" || verdict === "unknown" ? "incomplete" : verdict;
  const states = stats.diagramStates ?? stats.distinct;
  return `complete by ${engine}${states === undefined ? "" : `, ${states} states`}`;
}
