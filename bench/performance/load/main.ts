// load: whether `check` and `prove` answer the same on an idle machine and beside eight busy processes; their time
// beside another build; and the cost of the cross-check. Output: Markdown. Differing outputs go to bench/results/load.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { renewPage } from "../../../test/apps/cli/guide-page.ts";
import { inductions, type LoadModel, membership, models } from "./models.ts";
import { type Measured, runModel } from "./run-model.ts";
import { outputOf, startProcess } from "../../run-process.ts";

type Run = (model: LoadModel, more: readonly string[], talus?: string) => Promise<Measured>;

const usage =
  "usage: node bench/run.js load --checkouts DIR [--only REGEX] [--baseline FILE] load|shortest|time|cross-check ...";
const busyProcesses = 8;
const repetitions = 20;

/** The command line. Returns the exit code: 0, or 1 if the load changed an answer; 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const options = { checkouts: text, only: text, baseline: text };
  const { values, positionals: parts } = parseArgs({ args: [...args], options, allowPositionals: true });
  if (
    values.checkouts === undefined ||
    parts.length === 0 ||
    (parts.includes("time") && values.baseline === undefined)
  ) {
    console.log(usage);
    return 64;
  }
  const out = join(root, "bench/results/load");
  rmSync(out, { recursive: true, force: true });
  const folders = { specs: join(root, "specs"), guide: out, checkouts: resolve(values.checkouts) };
  const run: Run = (model, more, talus = join(root, "bin/talus.js")) =>
    runModel(resolve(talus), join(folders[model.from], model.folder), [...model.args, ...more]);
  for (const folder of new Set(models.filter(({ from }) => from === "guide").map((model) => model.folder))) {
    const [page, directory] = [readFileSync(join(root, `docs/guide/${folder}.md`), "utf8"), join(out, folder)];
    mkdirSync(directory, { recursive: true });
    await renewPage(page, directory, async ([command, spec]) => {
      if (command === "init")
        outputOf([process.execPath, join(root, "bin/talus.js"), command, spec], { cwd: directory });
      return { stdout: "", stderr: "" };
    });
  }
  const isChosen = (model: LoadModel): boolean => new RegExp(values.only ?? "").test(nameOf(model));
  const chosen = models.filter(isChosen);
  if (parts.includes("time")) await compareTimes(chosen, run, values.baseline);
  if (parts.includes("cross-check")) await crossCheckCost([...chosen, ...inductions.filter(isChosen)], run);
  const isSame = !parts.includes("load") || (await compareLoads(chosen, run, out));
  const isShortest = !parts.includes("shortest") || (await shortestTraces(run));
  return isSame && isShortest ? 0 : 1;
}

const nameOf = ({ args }: LoadModel): string => args.join(" ");

function median(numbers: readonly number[]): string {
  const sorted = numbers.toSorted((a, b) => a - b);
  return `${((sorted[(sorted.length - 1) >> 1] + sorted[sorted.length >> 1]) / 2).toFixed(2)} over ${sorted.length} models`;
}

/** Returns the results of the runs one at a time, and then beside busy processes, where they also load one another. */
async function idleAndLoaded(runs: readonly (() => Promise<Measured>)[]): Promise<readonly (readonly Measured[])[]> {
  const results: Measured[][] = [];
  for (const run of runs) results.push([await run()]);
  const spin = "const parent = process.ppid; for (;;) { for (let i = 0; i < 1e9; i++); process.kill(parent, 0); }";
  const busy = Array.from({ length: busyProcesses }, () => startProcess([process.execPath, "-e", spin]));
  const queue = runs.entries();
  const lane = async (): Promise<void> => {
    for (const [i, run] of queue) results[i].push(await run());
  };
  await Promise.all(busy.map(lane)).finally(() => busy.forEach((child) => child.kill()));
  return results;
}

async function compareLoads(chosen: readonly LoadModel[], run: Run, out: string): Promise<boolean> {
  const cases = chosen.flatMap((model) => ["2", "1"].map((workers) => ({ model, workers })));
  const results = await idleAndLoaded(
    cases.map((one) => () => run(one.model, ["--workers", one.workers, "--memory", "4096"])),
  );
  console.log("| model | workers | outcome | loaded | whole output | slowdown |\n|---|---:|---|---|---|---:|");
  const verdicts = results.map(([idle, loaded], i) => {
    const { model, workers } = cases[i];
    const [outcome, output] = (["outcome", "output"] as const).map((key) =>
      idle[key] === loaded[key] ? "same" : "DIFFERS",
    );
    if (output !== "same")
      for (const [name, one] of Object.entries({ idle, loaded }))
        writeFileSync(join(out, `${i}-${name}.txt`), one.output);
    console.log(
      `| ${[nameOf(model), workers, idle.outcome, outcome, output, (loaded.seconds / idle.seconds).toFixed(0)].join(" | ")} |`,
    );
    return workers === "1" ? output : outcome;
  });
  return verdicts.every((verdict) => verdict === "same");
}

async function shortestTraces(run: Run): Promise<boolean> {
  const results = await idleAndLoaded(
    membership.flatMap((model) => Array.from({ length: repetitions }, () => () => run(model, []))),
  );
  const all = results.flat();
  const shortest = all.filter(({ report }) => report.verdict === "violated" && report.depth === 7);
  console.log(`7-step trace of the membership specs: ${shortest.length} of ${all.length} runs, half of them loaded`);
  return shortest.length === all.length;
}

async function compareTimes(chosen: readonly LoadModel[], run: Run, baseline: string | undefined): Promise<void> {
  const ratios: Record<string, number[]> = { check: [], prove: [] };
  console.log("| model | baseline | this build, without the cross-check |\n|---|---|---|");
  for (const model of chosen) {
    const both = [await run(model, [], baseline), await run(model, ["--no-cross-check"])];
    console.log(
      `| ${nameOf(model)} | ${both.map((one) => `${one.outcome}, ${one.seconds.toFixed(2)} s`).join(" | ")} |`,
    );
    if (both.every((one) => one.isDecided)) ratios[model.args[0]].push(both[1].seconds / both[0].seconds);
  }
  for (const [command, list] of Object.entries(ratios)) console.log(`${command}: median ratio ${median(list)}`);
}

/** Only symbolic successes are cross-checked, so `check` runs its bounded search alone here. */
async function crossCheckCost(chosen: readonly LoadModel[], run: Run): Promise<void> {
  const ratios: number[] = [];
  const workRatios: number[] = [];
  for (const model of chosen) {
    const symbolic = model.args[0] === "check" ? ["--engine", "bounded"] : [];
    const checked = await run(model, [...symbolic, "--timeout", "10"]);
    if (checked.report.stats.crossCheckedStates === undefined) continue;
    const plain = await run(model, [...symbolic, "--timeout", "10", "--no-cross-check"]);
    console.log(`- ${nameOf(model)}: ${plain.seconds.toFixed(2)} s, cross-checked ${checked.seconds.toFixed(2)} s`);
    ratios.push(checked.seconds / plain.seconds);
    if (plain.report.stats.workSeconds > 0)
      workRatios.push(checked.report.stats.workSeconds / plain.report.stats.workSeconds);
  }
  console.log(`cross-check: median ratio ${median(ratios)}; of counted work ${median(workRatios)}`);
}
