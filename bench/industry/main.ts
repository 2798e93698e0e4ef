// industry: the depth that the bounded search, or another engine, reaches on the models of `models.ts`. Input: a folder
// with their repositories, and the builds of Talus to compare. Output: a Markdown row per model, with the depth that
// each build completes within the processor time limit, and the terms and processor seconds at the greatest common
// depth.
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { parseArgs } from "node:util";
import { type IndustryModel, models } from "./models.ts";
import { startProcess } from "../run-process.ts";

/** One line of output from `steps-of.js`: a completed step. */
interface Step {
  readonly depth: number;
  readonly terms: number;
  readonly seconds: number;
}

interface Run {
  readonly steps: readonly Step[];
  readonly verdict: string | null; // null if the time limit was reached
}

/** The command line. Returns the exit code: 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const { values } = parseArgs({
    args: [...args],
    options: {
      checkouts: text,
      talus: { type: "string", multiple: true },
      only: text,
      seconds: text,
      length: text,
      engine: text,
    },
  });
  if (values.checkouts === undefined) {
    console.log(
      "usage: node bench/run.js industry --checkouts DIR [--talus DIR]... [--only REGEX] [--seconds S (25)] [--length N (10)] [--engine NAME (bounded)]",
    );
    return 64;
  }
  const checkouts = resolve(values.checkouts);
  const builds = values.talus ?? [root];
  const limits = {
    seconds: Number(values.seconds ?? "25"),
    length: Number(values.length ?? "10"),
    engine: values.engine ?? "bounded",
  };
  const columns = builds.map((build) => (builds.length === 1 ? "" : ` (${build})`));
  const titles = ["steps", "terms", "seconds"].flatMap((title) => columns.map((column) => `${title}${column}`));
  console.log(`| model | ${titles.join(" | ")} |\n|---|${titles.map(() => "---:|").join("")}`);
  for (const model of models.filter(({ repository, spec }) =>
    new RegExp(values.only ?? "").test(`${repository}/${spec}`),
  )) {
    const runs: Run[] = [];
    for (const build of builds) {
      const command = [join(root, "bench/industry/steps-of.js"), join(resolve(build), "dist/index.js")];
      runs.push(await stepsOf(command, checkouts, model, limits));
    }
    console.log(rowOf(model, runs));
  }
  return 0;
}

function rowOf({ repository, spec }: IndustryModel, runs: readonly Run[]): string {
  const common = Math.min(...runs.map(({ steps }) => steps.at(-1)?.depth ?? -1));
  const atCommonDepth = runs.map(({ steps }) => steps.find(({ depth }) => depth === common));
  const reached = runs.map(({ steps, verdict }) => `${steps.at(-1)?.depth ?? "-"}${verdictSuffix(verdict)}`);
  const terms = atCommonDepth.map((step) => step?.terms ?? "-");
  const seconds = atCommonDepth.map((step) => step?.seconds.toFixed(1) ?? "-");
  return `| ${[`${repository}/${spec}`, ...reached, ...terms, ...seconds].join(" | ")} |`;
}

/** Returns the verdict as a suffix for the depth, unless it is "holds". */
const verdictSuffix = (verdict: string | null): string =>
  verdict === null || verdict === "holds" ? "" : ` ${verdict}`;

/** Runs one model in its own process, with its processor time limited by `ulimit`. */
async function stepsOf(
  command: readonly string[],
  checkouts: string,
  { repository, spec, config }: IndustryModel,
  limits: { readonly seconds: number; readonly length: number; readonly engine: string },
): Promise<Run> {
  const path = join(checkouts, repository.replace("/", "+"), spec);
  const modelArguments = [path, join(path, "..", config), String(limits.length), limits.engine];
  const limited = [
    "-c",
    `ulimit -t ${limits.seconds}; exec "$0" "$@"`,
    process.execPath,
    ...command,
    ...modelArguments,
  ];
  const child = startProcess(["sh", ...limited]);
  const steps: Step[] = [];
  let verdict: string | null = null;
  for await (const line of createInterface({ input: child.stdout })) {
    const message = JSON.parse(line) as Step | { readonly verdict: string }; // written by steps-of.js
    if ("verdict" in message) verdict = message.verdict;
    else steps.push(message);
  }
  return { steps, verdict };
}
