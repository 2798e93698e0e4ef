// industry: how deep the bounded search, or another engine, gets on the models of `models.ts`. Input: a folder with their repositories, and
// the built states of Talus to compare. Output: a row a model as Markdown: the steps that each state completes within
// the given processor seconds; and at the greatest depth that all of them reach, the terms and the processor seconds.
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { parseArgs } from "node:util";
import { type IndustryModel, models } from "./models.ts";
import { startProcess } from "../run-process.ts";

/** A line of `steps-of.js`: a step that was completed. */
interface Step {
  readonly depth: number;
  readonly terms: number;
  readonly seconds: number;
}

interface Ran {
  readonly steps: readonly Step[];
  readonly verdict: string | null; // null: the limit came first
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
  const states = values.talus ?? [root];
  const limits = {
    seconds: Number(values.seconds ?? "25"),
    length: Number(values.length ?? "10"),
    engine: values.engine ?? "bounded",
  };
  const columns = states.map((state) => (states.length === 1 ? "" : ` (${state})`));
  const titles = ["steps", "terms", "seconds"].flatMap((title) => columns.map((column) => `${title}${column}`));
  console.log(`| model | ${titles.join(" | ")} |\n|---|${titles.map(() => "---:|").join("")}`);
  for (const model of models.filter(({ repository, spec }) =>
    new RegExp(values.only ?? "").test(`${repository}/${spec}`),
  )) {
    const runs: Ran[] = [];
    for (const state of states) {
      const command = [join(root, "bench/industry/steps-of.js"), join(resolve(state), "dist/index.js")];
      runs.push(await stepsOf(command, checkouts, model, limits));
    }
    console.log(rowOf(model, runs));
  }
  return 0;
}

function rowOf({ repository, spec }: IndustryModel, runs: readonly Ran[]): string {
  const common = Math.min(...runs.map(({ steps }) => steps.at(-1)?.depth ?? -1));
  const there = runs.map(({ steps }) => steps.find(({ depth }) => depth === common));
  const reached = runs.map(({ steps, verdict }) => `${steps.at(-1)?.depth ?? "-"}${note(verdict)}`);
  const terms = there.map((step) => step?.terms ?? "-");
  const seconds = there.map((step) => step?.seconds.toFixed(1) ?? "-");
  return `| ${[`${repository}/${spec}`, ...reached, ...terms, ...seconds].join(" | ")} |`;
}

/** An answer other than that nothing is wrong. */
const note = (verdict: string | null): string => (verdict === null || verdict === "holds" ? "" : ` ${verdict}`);

/** Runs one model in a process of its own, which the system ends after so many processor seconds. */
async function stepsOf(
  command: readonly string[],
  checkouts: string,
  { repository, spec, config }: IndustryModel,
  limits: { readonly seconds: number; readonly length: number; readonly engine: string },
): Promise<Ran> {
  const path = join(checkouts, repository.replace("/", "+"), spec);
  const question = [path, join(path, "..", config), String(limits.length), limits.engine];
  const limited = ["-c", `ulimit -t ${limits.seconds}; exec "$0" "$@"`, process.execPath, ...command, ...question];
  const child = startProcess(["sh", ...limited]);
  const steps: Step[] = [];
  let verdict: string | null = null;
  for await (const line of createInterface({ input: child.stdout })) {
    const said = JSON.parse(line) as Step | { readonly verdict: string }; // written by steps-of.js
    if ("verdict" in said) verdict = said.verdict;
    else steps.push(said);
  }
  return { steps, verdict };
}
