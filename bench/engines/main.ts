// engines: whether `talus check` gives the strongest answer that one of its engines gives alone, and how much later.
// Input: checkouts of public repositories, see `models.ts`. Output: a row a model as Markdown, a line of JSON a model,
// and the median and the greatest ratio.
import { appendFileSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { runCase } from "../corpus/run-case.ts";
import { models, ownFiles, type PublicModel } from "./models.ts";

const engines = ["bounded", "explore", "walks", "proof"] as const;

/** The keys of the command's JSON that are read here. */
interface Answer {
  readonly verdict: string;
  readonly complete: boolean;
  readonly depth: number;
  readonly stats: { readonly laterSeconds?: number };
}

interface Known {
  /** 0: unknown, 1: no error up to a bound, 2: none in any reachable state, 3: an error. */
  readonly strength: number;
  readonly text: string;
  readonly seconds: number;
}

/** The command line. Returns the exit code: 0, or 1 if an answer is weaker than that of one engine; 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const { values } = parseArgs({
    args: [...args],
    options: { examples: text, cases: text, out: text, only: text, timeout: text, talus: text },
  });
  if (values.examples === undefined) {
    console.log(
      "usage: node bench/run.js engines --examples DIR [--cases DIR] [--out DIR] [--only REGEX] [--timeout S (30)] [--talus FILE]",
    );
    return 64;
  }
  const out = resolve(values.out ?? join(root, "bench/results/engines"));
  const own = join(out, "own");
  mkdirSync(own, { recursive: true });
  for (const [name, content] of Object.entries(ownFiles)) writeFileSync(join(own, name), content);
  const folders = { own, examples: values.examples, cases: values.cases ?? null, specs: join(root, "specs") };
  const file = join(out, "rows.jsonl");
  rmSync(file, { force: true });
  const seconds = Number(values.timeout ?? "30");
  const ask = async (folder: string, { spec, config }: PublicModel, options: readonly string[], limit: number) => {
    const ran = await runCase(
      {
        id: spec,
        corpus: "examples",
        command: "check",
        directory: join(resolve(folder), dirname(spec)),
        spec: basename(spec),
        options: [...options, ...(config === undefined ? [] : ["--config", config])],
        expected: { codes: [], depth: null, why: "" },
        excluded: null,
      },
      { directory: out, talus: resolve(values.talus ?? join(root, "bin/talus.js")), seconds: limit, megabytes: 12_000 },
    );
    return knownOf(ran.stdout, ran.seconds);
  };
  const ratios: number[] = [];
  let isWeaker = false;
  console.log("| model | alone | together | ratio |\n|---|---|---|---|");
  for (const model of models.filter((m) => new RegExp(values.only ?? "").test(`${m.spec} ${m.config ?? ""}`))) {
    const folder = folders[model.from];
    if (folder === null) continue;
    const alone: (Known & { readonly engine: string })[] = [];
    for (const engine of engines) alone.push({ engine, ...(await ask(folder, model, ["--engine", engine], seconds)) });
    const together = await ask(folder, model, [], seconds);
    const [best] = [...alone].sort((a, b) => b.strength - a.strength || a.seconds - b.seconds);
    const ratio = Math.max(0, together.seconds - allowance) / best.seconds;
    ratios.push(ratio);
    isWeaker ||= together.strength < best.strength;
    const show = ({ text: what, seconds: s }: Known): string => `${what}, ${s.toFixed(1)} s`;
    const name = `${basename(model.spec, ".tla")}${model.config === undefined ? "" : ` (${model.config})`}`;
    console.log(
      `| ${name} | ${best.engine}: ${show(best)} | ${show(together)}${together.strength < best.strength ? " WEAKER" : ""} | ${ratio.toFixed(2)} |`,
    );
    appendFileSync(file, `${JSON.stringify({ name, alone, together, ratio })}\n`);
  }
  const sorted = ratios.sort((a, b) => a - b);
  console.log(
    `\nmedian ${sorted[sorted.length >> 1]?.toFixed(2)}, worst ${sorted.at(-1)?.toFixed(2)} (after ${allowance} s for starting the threads)`,
  );
  return isWeaker ? 1 : 0;
}

/** Seconds that starting several threads may take. */
const allowance = 0.3;

/** What the JSON says, and when it was known: a run of several engines may continue and look for a stronger answer. */
function knownOf(stdout: string, wall: number): Known {
  if (!stdout.startsWith("{")) return { strength: 0, text: "nothing", seconds: wall };
  const { verdict, complete, depth, stats } = JSON.parse(stdout) as Answer;
  const seconds = wall - (stats.laterSeconds ?? 0);
  if (verdict === "unknown" || verdict === "error") return { strength: 0, text: verdict, seconds: wall };
  if (verdict !== "holds" && verdict !== "proved")
    return { strength: 3, text: `${verdict} after ${depth} steps`, seconds };
  return complete
    ? { strength: 2, text: "no error at all", seconds }
    : { strength: 1, text: `no error up to ${depth} steps`, seconds };
}
