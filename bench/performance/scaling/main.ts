// scaling: the explicit search on 1 to 16 cores, beside TLC. On a machine with fewer cores, it predicts the times from
// the processor clocks of the threads. Output: Markdown, or JSON.
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { processors } from "../../../src/base/platform.node.ts";
import { tlcOption } from "../../tlc-jar.ts";
import { comparisons, type Figures, figuresOf, startOfLastLevels, tableHead, tableRow } from "./figures.ts";
import { coresFor, type Extent, type Measurement, measureTalus, type Search } from "./measure-talus.ts";
import { measureTlc } from "./measure-tlc.ts";
import { models, type ScalingModel } from "./models.ts";

const usage = `usage: npm run bench -- scaling (--checkouts DIR [--only REGEX] [--held-out] | SPEC.tla) [--workers 1,2,8,16]
         [--seconds 60 | --depth N] [--tlc CLASSPATH] [--build OTHER/bin/talus.js] [--json]
  Repositories are cloned as OWNER+NAME. SPEC.tla needs SPEC.cfg. It runs only on Linux.`;

interface Settings {
  readonly talus: string;
  readonly recorder: string;
  readonly workers: readonly number[];
  /** The extent of the first run of a model. The others search to the same depth. */
  readonly extent: Extent;
  readonly tlc: string | undefined;
  /** The folder that keeps TLC's measurements; without it, each is made anew. */
  readonly results: string | undefined;
}

/** The command line. Returns the exit code: 0, or 1 if a count of states depends on the threads; 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const [text, flag] = [{ type: "string" }, { type: "boolean" }] as const;
  const texts = { checkouts: text, only: text, workers: text, seconds: text, depth: text, tlc: tlcOption, build: text };
  const options = { ...texts, "held-out": flag, json: flag };
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  const { checkouts, only = "", depth, seconds = "60", tlc, build = join(root, "bin/talus.js") } = values;
  const workers = (values.workers ?? "1,2,8,16").split(",").map(Number);
  const isChosen = ({ name, isHeldOut }: ScalingModel): boolean =>
    new RegExp(only).test(name) && isHeldOut === values["held-out"];
  const chosen =
    checkouts === undefined
      ? positionals.map(ownModel)
      : models.filter(isChosen).map((model) => ({ ...model, spec: resolve(checkouts, model.spec) }));
  const files = chosen.flatMap(({ spec, config }) => [spec, join(dirname(spec), config)]);
  const missing = [build, ...files].find((path) => !existsSync(path));
  const areCounts = [...workers, Number(depth ?? seconds)].every((count) => Number.isInteger(count) && count > 0);
  const isMixed = checkouts !== undefined && positionals.length > 0;
  if (missing !== undefined || chosen.length === 0 || !areCounts || isMixed || process.platform !== "linux") {
    console.error(missing === undefined ? usage : `${missing} does not exist`);
    return 64;
  }
  const settings: Settings = {
    talus: resolve(build),
    recorder: new URL("./recorder.js", import.meta.url).href,
    workers: workers.toSorted((a, b) => a - b),
    extent: depth === undefined ? { seconds: Number(seconds) } : { depth: Number(depth) },
    tlc,
    results: checkouts === undefined ? undefined : join(root, "bench/results/scaling"),
  };
  const print = (line: string): void => (values.json === true ? undefined : console.log(line));
  const runs: Figures[] = [];
  print(tableHead);
  for (const model of chosen)
    for await (const run of measureModel(model, settings)) {
      runs.push(run);
      print(tableRow(run));
    }
  for (const line of comparisons(runs)) print(`\n${line}`);
  if (values.json === true) console.log(JSON.stringify({ runs }));
  const odd = runs.find((run) =>
    runs.some(({ model, generated }) => model === run.model && generated !== run.generated),
  );
  if (odd !== undefined) console.error(`${odd.model}: the number of generated states depends on the threads`);
  return odd === undefined ? 0 : 1;
}

function ownModel(path: string): ScalingModel {
  const name = basename(path, ".tla");
  return { name, spec: resolve(path), config: `${name}.cfg` };
}

/** Runs both tools with each number of workers. */
async function* measureModel(model: ScalingModel, settings: Settings): AsyncGenerator<Figures> {
  const folder = mkdtempSync(join(tmpdir(), "talus-bench-"));
  try {
    const search = { spec: model.spec, config: join(dirname(model.spec), model.config), folder };
    const single = new Map<Figures["tool"], Figures>();
    let { extent } = settings;
    for (const workers of settings.workers) {
      const { points, megabytes, dropsSymmetry } = await measureTalus(settings, search, workers, extent);
      const depth = points.length - 1;
      extent = { depth };
      const figures = (tool: Figures["tool"], measurement: Measurement): Figures => {
        const run = { model: model.name, tool, workers, depth };
        const found = figuresOf(run, measurement, coresFor(workers) <= processors(), single.get(tool));
        if (workers === 1) single.set(tool, found);
        return found;
      };
      const ends = [points[startOfLastLevels(points)], points[depth]];
      yield figures("Talus", { points: ends, megabytes });
      const counts = ends.map(({ generated }) => generated);
      const peer = await tlcOnce(
        model.name,
        dropsSymmetry ? withoutSymmetry(search) : search,
        workers,
        counts,
        settings,
      );
      if (peer !== null) yield figures("TLC", peer);
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** TLC would keep a SYMMETRY that Talus has found to be unsound, and so visit other states. */
function withoutSymmetry(search: Search): Search {
  const config = join(search.folder, basename(search.config));
  writeFileSync(config, readFileSync(search.config, "utf8").replace(/^\s*SYMMETRY\s+\w+/m, ""));
  return { ...search, config };
}

/** Returns the stored measurement of TLC, or makes one. Null without TLC. */
async function tlcOnce(
  name: string,
  search: Search,
  workers: number,
  counts: readonly number[],
  { tlc, results }: Settings,
): Promise<Measurement | null> {
  if (tlc === undefined) return null;
  const file = join(results ?? search.folder, `${[name, workers, ...counts].join("-")}.json`);
  if (existsSync(file)) return JSON.parse(readFileSync(file, "utf8"));
  const measurement = await measureTlc(tlc, search, workers, counts);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, JSON.stringify(measurement));
  return measurement;
}
