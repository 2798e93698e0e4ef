// provers: the counted work of plain `prove` beside that of its best strategy, with one thread. Output: Markdown.
// All runs share one process. Each is kept in the output folder, and is not repeated.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { type ProofEngineName, proofEngineNames } from "../../src/answer/engine-names.ts";
import type * as Talus from "../../src/index.ts";
import { models as integerModels } from "../integer-proofs/models.ts";
import { median } from "../median.ts";
import { protocolsIn } from "../protocols/models.ts";

const usage = `usage: node bench/run.js provers --checkout DIR [--only REGEX] [--strategies REGEX] [--build DIR]... [--out DIR]
DIR is a checkout as for "protocols". Plain prove is that of the first build, by default this one.
--strategies matches the index of a build and a name, as in 0:ic3.`;

type Request = Parameters<typeof Talus.readModel>[0];

interface Outcome {
  /** Null without a proof. */
  readonly work: number | null;
  readonly cpuSeconds: number;
  /** The sets that may have any size. */
  readonly sets: readonly string[];
}

/** The processor time of plain `prove`. A strategy gets that of the best run so far. */
const maxSeconds = 60;

/** A proof for the configured sizes alone saves the queries about other sizes. */
const comparisons = ["ratio to a proof for as many sets", "ratio to any proof"];

/** The command line. Returns the exit code: 0, or 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const options = {
    checkout: text,
    only: text,
    strategies: text,
    out: text,
    build: { ...text, multiple: true },
  } as const;
  const { values } = parseArgs({ args: [...args], options });
  const { checkout, only = "", strategies = "", build: builds = [root] } = values;
  if (checkout === undefined) {
    console.log(usage);
    return 64;
  }
  const out = resolve(values.out ?? join(root, "bench/results/provers"));
  mkdirSync(out, { recursive: true });
  const ratios: number[][] = [];
  console.log(`| model | work seconds | any size of | best strategy | ${comparisons.join(" | ")} |`);
  console.log("|---|---:|---|---|---:|---:|");
  for (const [name, request] of requestsOf(root, checkout, out).filter(([name]) => new RegExp(only).test(name))) {
    const measure = async (build: number, seconds: number, strategy?: ProofEngineName): Promise<Outcome> => {
      const file = join(out, `${name}-${build}-${strategy ?? "plain"}.json`);
      if (!existsSync(file)) writeFileSync(file, JSON.stringify(await run(builds[build], request, seconds, strategy)));
      return JSON.parse(readFileSync(file, "utf8"));
    };
    const plain = await measure(0, maxSeconds);
    if (plain.work === null) {
      console.log(`| ${name} | no proof | | | |`);
      continue;
    }
    let best = { work: plain.work, cpuSeconds: plain.cpuSeconds, label: "none is better" };
    let least = plain.work;
    for (const build of builds.keys())
      for (const strategy of proofEngineNames.filter((one) => new RegExp(strategies).test(`${build}:${one}`))) {
        const { work, cpuSeconds, sets } = await measure(build, best.cpuSeconds, strategy);
        if (work === null) continue;
        least = Math.min(least, work);
        if (work < best.work && sets.length >= plain.sets.length)
          best = { work, cpuSeconds, label: `${build}:${strategy}` };
      }
    const pair = [plain.work / best.work, plain.work / least];
    ratios.push(pair);
    const cells = [name, plain.work, plain.sets.join(", "), best.label, ...pair.map((ratio) => ratio.toFixed(2))];
    console.log(`| ${cells.join(" | ")} |`);
  }
  for (const [i, title] of comparisons.entries()) {
    const column = ratios.map((pair) => pair[i]);
    console.log(`- ${title}: median ${median(column).toFixed(2)}, worst ${Math.max(...column).toFixed(2)}`);
  }
  return 0;
}

/** Returns the protocols of the checkout, and our specs over unbounded integers. */
function requestsOf(root: string, checkout: string, out: string): readonly (readonly [string, Request])[] {
  const specs = join(root, "bench/integer-proofs/specs");
  return [
    ...protocolsIn(checkout).map((protocol): readonly [string, Request] => {
      const name = protocol.name.replace("/", "-");
      const config = join(out, `${name}.cfg`);
      writeFileSync(config, protocol.config);
      return [name, { spec: join(protocol.directory, protocol.spec), config }];
    }),
    ...integerModels.map(({ name, constantInit }): readonly [string, Request] => [
      `integers-${name}`,
      { spec: join(specs, `${name}.tla`), config: join(specs, "Safe.cfg"), constantInit },
    ]),
  ];
}

/** A run that is interrupted counts as no proof, since its work is incomplete. */
async function run(build: string, request: Request, seconds: number, strategy?: ProofEngineName): Promise<Outcome> {
  const talus: typeof Talus = await import(pathToFileURL(resolve(build, "dist/index.js")).href);
  const model = await talus.readModel(request);
  const start = process.cpuUsage();
  const used = (): number => process.cpuUsage(start).user / 1e6;
  const limit = new AbortController();
  const timer = setInterval(() => used() > seconds && limit.abort(), 50);
  const chosen = strategy === undefined ? {} : { strategies: [strategy] };
  const { verdict, stats } = await talus.prove(model, { workers: 1, signal: limit.signal, ...chosen });
  clearInterval(timer);
  if (verdict.kind !== "proved" || limit.signal.aborted) return { work: null, cpuSeconds: used(), sets: [] };
  return { work: stats.workSeconds, cpuSeconds: used(), sets: verdict.anySize?.sets ?? [] };
}
