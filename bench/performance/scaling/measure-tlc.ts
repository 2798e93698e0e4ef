// TLC has no limit on the depth of its search, and a CONSTRAINT would make it check invariants in more states. So it is
// stopped once it has generated as many states as Talus, and its clocks are interpolated between its progress lines.
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { processors } from "../../../src/base/platform.node.ts";
import { runProcess, type Usage } from "../../run-process.ts";
import { coresFor, type Measurement, type Search } from "./measure-talus.ts";
import type { Point } from "./replay.ts";
import { tlcCommand } from "../../tlc-jar.ts";

/** The name and the processor seconds of a thread. */
export type ThreadClock = readonly [name: string, seconds: number];

/** Runs TLC, and returns a point for each of these ascending counts of generated states. Throws if it ends earlier. */
export async function measureTlc(
  classPath: string,
  { spec, config, folder }: Search,
  workers: number,
  counts: readonly number[],
): Promise<Measurement> {
  const threads = new Map<string, ThreadClock>();
  const samples: Point[] = [{ generated: 0, processor: 0, measured: 0, predicted: 0, serial: 0 }];
  const sample = ({ seconds }: Usage, stdout: string): number => {
    const lines = [...stdout.matchAll(/^(?:Progress\(.*?: )?([\d,]+) states generated/gm)];
    const generated = Number(lines.at(-1)?.[1].replaceAll(",", "") ?? 0);
    if (generated > samples[samples.length - 1].generated)
      samples.push({ generated, measured: seconds, ...predictTlc([...threads.values()], workers) });
    return generated;
  };
  const total = Math.max(...counts);
  // with the one optimizing compiler of a small machine, many workers would stay in cold code
  const compilers = coresFor(workers) > processors() ? [`-XX:CICompilerCount=${workers < 16 ? 4 : 12}`] : [];
  const javaOptions = ["-Duser.language=en", "-Dtlc2.TLC.progressInterval=1", ...compilers];
  const options = ["-workers", String(workers), "-metadir", join(folder, `states-${workers}`)];
  const run = await runProcess(
    [...tlcCommand(classPath, "several workers", javaOptions), ...options, "-config", config, spec],
    {
      cwd: dirname(spec),
      isOver: (usage, stdout, pid) => {
        readThreads(`/proc/${pid}/task`, threads);
        return sample(usage, stdout) >= total;
      },
    },
  );
  if (!run.isStopped && sample(run, run.stdout) < total)
    throw run.error ?? new Error(`TLC ended before it had generated ${total} states:\n${run.stdout}${run.stderr}`);
  return { points: counts.map((count) => interpolate(samples, count)), megabytes: run.megabytes };
}

/** TLC's main thread is serial. Its workers share the rest evenly, and compete with the JVM's other threads. */
export function predictTlc(threads: readonly ThreadClock[], workers: number): Omit<Point, "generated" | "measured"> {
  const total = (prefix: string): number =>
    threads.reduce((sum, [name, seconds]) => sum + (name.startsWith(prefix) ? seconds : 0), 0);
  const [processor, serial] = [total(""), total("java")];
  const parallel = Math.max(total("TLCWorker") / workers, (processor - serial) / coresFor(workers));
  return { processor, serial, predicted: serial + parallel };
}

/** Precondition: the samples ascend, from fewer states than `generated` to at least as many. */
export function interpolate(samples: readonly Point[], generated: number): Point {
  const index = samples.findIndex((point, i) => i > 0 && point.generated >= generated);
  const [a, b] = [samples[index - 1], samples[index]];
  const at = (clock: keyof Point): number =>
    a[clock] + ((b[clock] - a[clock]) * (generated - a.generated)) / (b.generated - a.generated);
  const clocks = { processor: at("processor"), measured: at("measured") };
  return { generated, ...clocks, predicted: at("predicted"), serial: at("serial") };
}

/** Updates the clocks by thread id. Those of ended threads stay. */
function readThreads(folder: string, threads: Map<string, ThreadClock>): void {
  try {
    for (const id of readdirSync(folder)) {
      const [name, statistics] = ["comm", "schedstat"].map((file) => readFileSync(join(folder, id, file), "latin1"));
      threads.set(id, [name, Number.parseInt(statistics, 10) / 1e9]);
    }
  } catch {
    // a thread has just ended; the next sample reads the others
  }
}
