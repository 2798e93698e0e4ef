// warnings: the comparisons that are never true, on the public models of models.tsv; ../README.md has the method.
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { parseArgs } from "node:util";
import { describePlace } from "../../../src/core/diagnostic/index.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { outputOf, runProcess } from "../../run-process.ts";
import { type PublicModel, publicModels, read, warningsOf } from "./models.ts";
import { hashOf, plantTypo } from "./plant-typo.ts";
import { printSanity } from "./sanity.ts";

const usage = `usage: npm run bench -- warnings alarms|typos|cost|sanity --checkouts DIR [--count N]
DIR holds each repository as OWNER+NAME. --count: the number of typos (27), or of timed models (10).`;

/** The command line. Returns the exit code. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const { values, positionals } = parseArgs({
    args: [...args],
    options: { checkouts: text, count: text },
    allowPositionals: true,
  });
  const [part, spec, config] = positionals;
  if (part === "cold") return printColdSeconds({ spec, config });
  if (values.checkouts === undefined || !["alarms", "typos", "cost", "sanity"].includes(part)) {
    console.log(usage);
    return 64;
  }
  if (part === "sanity") {
    printSanity(root, values.checkouts);
    return 0;
  }
  const models = publicModels(root, values.checkouts);
  const shuffled = models
    .filter(({ group }) => group !== "known")
    .sort((a, b) => a.group.localeCompare(b.group) || hashOf(a.name) - hashOf(b.name));
  if (part === "alarms") printAlarms(models);
  else if (part === "typos") printTypos(shuffled, Number(values.count ?? 27));
  else await printCost(shuffled.slice(0, Number(values.count ?? 10)), root);
  return 0;
}

function printAlarms(models: readonly PublicModel[]): void {
  for (const group of new Set(models.map((one) => one.group))) {
    const counts = models
      .filter((one) => one.group === group)
      .map((one) => {
        const model = read(one);
        if (pose(model).problem === null) throw new Error(`${one.name} has errors`);
        const warnings = warningsOf(model);
        for (const { code, span, message } of warnings)
          console.log(`${code} ${describePlace(span, model.sources)}: ${message}`);
        return warnings.length;
      });
    const warned = counts.filter((count) => count > 0);
    console.log(
      `${group}: ${warned.reduce((a, b) => a + b, 0)} warnings in ${warned.length} of ${counts.length} models`,
    );
  }
}

/** One typo a model. It counts as found only if a warning points at it. */
function printTypos(models: readonly PublicModel[], count: number): void {
  let [planted, found] = [0, 0];
  for (const one of models) {
    const original = read(one);
    const typo = plantTypo(original, one.name);
    if (typo === null) continue;
    const { file, start } = typo.span;
    const warnings = warningsOf(read(one, { [file]: typo.text }));
    if (warnings.some(({ span }) => span.file === file && span.start === start)) found++;
    else console.log(`missed "${typo.wrong}" for "${typo.right}" at ${describePlace(typo.span, original.sources)}`);
    if (++planted === count) break;
  }
  console.log(`${found} of ${planted} typos found`);
}

/** Compares the analysis, in a new process, with the processor time of a whole `check --length 2`. */
async function printCost(models: readonly PublicModel[], root: string): Promise<void> {
  console.log("| model | analysis, ms | run, ms | share |\n|---|---|---|---|");
  const launcher = `import(${JSON.stringify(import.meta.url)}).then((m) => m.main(process.argv.slice(1)))`;
  const total = { analysis: 0, run: 0 };
  for (const { name, spec, config } of models) {
    const cold = ["-e", launcher, "cold", spec, config];
    const analysis = Number(outputOf([process.execPath, ...cold]));
    const command = [join(root, "bin/talus.js"), "check", spec, "--config", config, "--length", "2", "--workers", "1"];
    const { cpuSeconds: run, stdout, stderr } = await runProcess([process.execPath, ...command, "--timeout", "5"]);
    if (run === null || stdout === "") throw new Error(`${name} was not measured: ${stderr}`);
    total.analysis += analysis;
    total.run += run;
    console.log(
      `| ${name} | ${(1000 * analysis).toFixed(1)} | ${Math.round(1000 * run)} | ${percent(analysis / run)} |`,
    );
  }
  console.log(`in total: ${percent(total.analysis / total.run)}`);
}

const percent = (share: number): string => `${(100 * share).toFixed(1)} %`;

async function printColdSeconds(files: Pick<PublicModel, "spec" | "config">): Promise<number> {
  const posed = pose(read(files));
  await setTimeout(300); // lets background compilation of the parser end
  const before = process.cpuUsage();
  const { diagnostics } = posed; // a getter, which runs the analysis
  const { user, system } = process.cpuUsage(before);
  console.log((user + system) / 1e6);
  return diagnostics.some(({ severity }) => severity === "error") ? 1 : 0;
}
