// deep: models with a deep violation, searched by guided and uniform walks, `check`, chained layers and TLC's simulation.
// Output: Markdown. Each run is kept in bench/results/deep and is not repeated; delete that folder to measure again.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { median } from "../../median.ts";
import { checkClaims } from "./check-claims.ts";
import { type DeepModel, prepareModel, readModels } from "./models.ts";
import { runTool } from "./run-tool.ts";
import { tlcCommand, tlcOption } from "../../tlc-jar.ts";

const usage = `usage: node bench/run.js deep --checkouts DIR [--only REGEX] [--seeds 5] [--seconds 30] [--tlc CLASSPATH] PART...
  guided   simulate in one thread, for --seconds of processor time on each seed
  uniform  the same with --uniform, on one seed
  tlc      the same with TLC's -simulate, on one seed
  check    check without options, for 60 s on the clock
  chained  the same with --engine chained; for its models, add --only 'data|raft-no-fsync|autobahn-da23'
  claims   explain one counterexample of each model outside the hard sets, and check each "needed for state n" by evaluation
  memory   ten minutes of guided search on the first model, without its invariants`;

const searches = ["guided", "uniform", "tlc", "check", "chained"];

interface Settings {
  readonly talus: readonly string[];
  readonly tlc: readonly string[];
  readonly out: string;
  readonly seconds: number;
}

interface Outcome {
  /** The violated property, or else the verdict. */
  readonly found: string;
  readonly steps: number;
  /** On the clock for `check` and `chained`, otherwise processor time; with start-up and minimization. */
  readonly seconds: number;
  readonly generated: number | null;
}

/** The command line. Returns the exit code: 0, 1 for a false claim, or 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const options = { checkouts: text, only: text, seeds: text, seconds: text, tlc: tlcOption };
  const { values, positionals: parts } = parseArgs({ args: [...args], options, allowPositionals: true });
  const sets = parts.join() === "claims" ? "development|held-out|unreachable|data" : "development|held-out";
  const only = new RegExp(values.only ?? sets);
  const models = readModels(join(root, "bench/bugs/deep/models.tsv")).filter(
    (m) => only.test(m.name) || only.test(m.set),
  );
  const isKnown = (part: string): boolean =>
    part === "tlc" ? values.tlc !== undefined : part === "memory" || part === "claims" || searches.includes(part);
  if (values.checkouts === undefined || parts.length === 0 || !parts.every(isKnown) || models.length === 0) {
    console.log(usage);
    return 64;
  }
  const settings: Settings = {
    talus: [process.execPath, join(root, "bin/talus.js")],
    tlc: values.tlc === undefined ? [] : tlcCommand(values.tlc, "one worker"),
    out: join(root, "bench/results/deep"),
    seconds: Number(values.seconds ?? 30),
  };
  for (const model of models)
    prepareModel(model, model.isOwn ? root : resolve(values.checkouts), join(settings.out, model.name));
  const seeds = Number(values.seeds ?? 5);
  const columns = parts.filter((part) => searches.includes(part));
  if (columns.length > 0) await printTable(models, columns, seeds, settings);
  if (parts.includes("memory")) await printMemory(models[0], settings);
  const scenarios = join(root, "bench/bugs/deep/scenarios");
  return !parts.includes("claims") || (await checkClaims(models, { ...settings, seeds, scenarios })) ? 0 : 1;
}

async function printTable(
  models: readonly DeepModel[],
  columns: readonly string[],
  seeds: number,
  settings: Settings,
): Promise<void> {
  console.log(`| model | published depth | ${columns.join(" | ")} |\n|---|---:|${"---|".repeat(columns.length)}`);
  const solved: { model: DeepModel; part: string; steps: number }[] = [];
  for (const model of models) {
    const cells: string[] = [];
    for (const part of columns) {
      const all: Outcome[] = [];
      for (let seed = 1; seed <= (part === "guided" ? seeds : 1); seed++)
        all.push(await remembered(model, part, seed, settings));
      const hits = all.filter(({ found }) => model.properties.includes(found));
      if (hits.length >= 0.8 * all.length) solved.push({ model, part, steps: median(hits.map((hit) => hit.steps)) });
      cells.push(cellOf(hits, all));
    }
    console.log(`| ${model.name} | ${model.publishedDepth ?? ""} | ${cells.join(" | ")} |`);
  }
  for (const set of new Set(models.map((model) => model.set)))
    for (const part of columns) {
      const own = solved.filter((one) => one.part === part && one.model.set === set);
      const ratios = own.flatMap(({ model, steps }) =>
        model.publishedDepth === null ? [] : steps / model.publishedDepth,
      );
      const length = ratios.length === 0 ? "" : `; median trace ${median(ratios).toFixed(2)} times the published depth`;
      console.log(`\n${set}, ${part}: ${own.length} of ${models.filter((model) => model.set === set).length}${length}`);
    }
}

/** Medians over the seeds that found the violation, and the results of the others. */
function cellOf(hits: readonly Outcome[], all: readonly Outcome[]): string {
  const others = [...new Set(all.filter((one) => !hits.includes(one)).map(({ found }) => found))].join(", ");
  if (hits.length === 0) return `missed (${others})`;
  const generated = hits.flatMap((hit) => hit.generated ?? []);
  return [
    ...(all.length > 1 ? [`${hits.length} of ${all.length}${others === "" ? "" : ` (else ${others})`}`] : []),
    `${median(hits.map((hit) => hit.seconds)).toFixed(1)} s`,
    ...(generated.length > 0 ? [`${Math.round(median(generated)).toLocaleString("en")} successors`] : []),
    `${median(hits.map((hit) => hit.steps))} steps`,
  ].join(", ");
}

async function remembered(model: DeepModel, part: string, seed: number, settings: Settings): Promise<Outcome> {
  const file = join(settings.out, model.name, `${part}-${settings.seconds}s-seed${seed}.json`);
  if (!existsSync(file)) {
    const outcome = await (part === "tlc" ? runTlc(model, seed, settings) : runTalus(model, part, seed, settings));
    writeFileSync(file, JSON.stringify(outcome));
  }
  return JSON.parse(readFileSync(file, "utf8"));
}

const modelArguments = ({ module, config }: DeepModel): string[] => [
  module,
  "--config",
  config,
  "--no-deadlock",
  "--json",
];
const endless = ["simulate", "--workers", "1", "--walks", "1000000000"];

async function runTalus(model: DeepModel, part: string, seed: number, settings: Settings): Promise<Outcome> {
  const isCheck = part === "check" || part === "chained";
  const engine = part === "chained" ? ["--engine", "chained"] : [];
  const words = isCheck
    ? ["check", ...engine]
    : [...endless, "--seed", `${seed}`, ...(part === "uniform" ? ["--uniform"] : [])];
  const limits = isCheck ? { wallSeconds: 60 } : { cpuSeconds: settings.seconds };
  const run = await runTool(
    [...settings.talus, ...words, ...modelArguments(model)],
    join(settings.out, model.name),
    limits,
  );
  const report = run.stdout.startsWith("{") ? JSON.parse(run.stdout) : { verdict: "no report", depth: 0 };
  return {
    found: report.verdict === "violated" ? report.property : report.verdict,
    steps: report.depth,
    seconds: isCheck ? run.wallSeconds : run.cpuSeconds,
    generated: isCheck ? null : (report.coverage?.generated ?? null),
  };
}

async function runTlc({ name, module, config }: DeepModel, seed: number, settings: Settings): Promise<Outcome> {
  const words = ["-simulate", "-workers", "1", "-seed", `${seed}`, "-deadlock", "-config", config];
  const run = await runTool([...settings.tlc, ...words, module], join(settings.out, name), {
    cpuSeconds: settings.seconds,
  });
  const property = /(?:Invariant|Action property) (\S+) is violated/.exec(run.stdout)?.[1];
  const generated = /The number of states generated: (\d+)/.exec(run.stdout)?.[1];
  return {
    found: property ?? (run.cpuSeconds >= settings.seconds ? "unknown" : "error"),
    steps: (run.stdout.match(/^State \d+:/gm)?.length ?? 1) - 1,
    seconds: run.cpuSeconds,
    generated: generated === undefined ? null : Number(generated),
  };
}

async function printMemory(model: DeepModel, { talus, out }: Settings): Promise<void> {
  const command = [...talus, ...endless, ...modelArguments(model), "--inv", "TRUE"];
  const { megabytes } = await runTool(command, join(out, model.name), { wallSeconds: 600 });
  console.log(`\n${model.name}, peak megabytes after each minute: ${megabytes.join(", ")}`);
}
