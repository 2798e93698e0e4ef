import { Budget, epochSeconds, repeatEvery, stopwatch, workwatch } from "../../runtime/index.ts";
import { type Profile, summarize } from "../../analysis/profile/index.ts";
import type { Reporter } from "../../eval/verdict/report.ts";
import type { Program } from "../../core/ir/ir.ts";
import { Profiler } from "../../core/profile/index.ts";
import type { Options } from "../options.ts";

/** The default bound of `check`, in steps. */
export const defaultLength = 10;

/** The options that all engines take. */
export interface EngineOptions {
  readonly budget: Budget;
  /** Seconds since 1970. */
  readonly now: () => number;
  /** Measures expressions of the program; absent without `profile`. */
  readonly profiler?: Profiler;
}

/** A command under way. */
export interface Run {
  readonly crossCheck: boolean;
  /** Other engines share the question, so this one may leave obligations to them. */
  readonly isPartial: boolean;
  readonly reporter: Reporter;
  readonly budget: Budget;
  /** Seconds since 1970. */
  readonly now: () => number;
  /** The report of an engine that works on the program. `onProfile` is called until the engine ends, also with an
   *  error. */
  engine<T>(program: Program, work: (options: EngineOptions) => Promise<T>): Promise<T>;
  /** What the engine's expressions cost; absent without `profile`. */
  profile(program: Program): Profile | undefined;
  /** Counts of an engine, rounded, with the time and the memory that the run took. */
  measured(stats: Readonly<Record<string, number>>): Readonly<Record<string, number>>;
}

/** Starts the clock of a command. */
export function begin(options: Options): Run {
  const spent = stopwatch();
  const worked = workwatch();
  const budget = new Budget(options);
  const now = epochSeconds;
  let profiler: Profiler | undefined;
  return {
    crossCheck: options.crossCheck ?? true,
    isPartial: options.besideOthers === true,
    reporter: { step: (progress) => options.onProgress?.(progress), note: (text) => options.onNote?.(text) },
    budget,
    now,
    engine: async (program, work) => {
      const drafting = options.profile === true ? draftingProfiler(program, options.onProfile) : null;
      profiler = drafting?.profiler;
      try {
        return await work({ budget, now, profiler });
      } finally {
        drafting?.end();
      }
    },
    profile: (program) =>
      options.profile === true ? profileOf(profiler ?? new Profiler(() => 0), program) : undefined,
    measured: (stats) => ({
      wallSeconds: round(spent()),
      workSeconds: round(worked()),
      ...roundAll(stats),
      ...memory(),
    }),
  };
}

const profileOf = ({ root, asked }: Profiler, program: Program): Profile => summarize(root, program, asked);

/** A profile is drafted this often at most, and takes up to a twentieth of the time. */
const draftMilliseconds = 1000;
const leastRest = 20;

/** A profiler that tells now and then, until `end`, what it has measured, and does not count the time for that. */
function draftingProfiler(program: Program, tell: Options["onProfile"]): { readonly profiler: Profiler; end(): void } {
  const elapsed = stopwatch();
  const milliseconds = (): number => elapsed() * 1000;
  if (tell === undefined) return { profiler: new Profiler(milliseconds), end: () => {} };
  let drafting = 0; // milliseconds so far, which are not the evaluation's
  let due = milliseconds() + draftMilliseconds;
  const now = (): number => {
    const time = milliseconds();
    const measured = time - drafting;
    if (time < due) return measured;
    due = Infinity;
    tell(profileOf(profiler, program));
    const took = milliseconds() - time;
    drafting += took;
    due = time + took + Math.max(draftMilliseconds, leastRest * took);
    return measured;
  };
  const profiler = new Profiler(now);
  // while the solver works, nothing is evaluated
  return { profiler, end: repeatEvery(draftMilliseconds / 1000, now) };
}

function roundAll(stats: Readonly<Record<string, number>>): Readonly<Record<string, number>> {
  return Object.fromEntries(Object.entries(stats).map(([name, value]) => [name, round(value)]));
}

const round = (value: number): number => Math.round(value * 1000) / 1000;

/** The peak of the whole process, where it can be known. */
function memory(): { readonly peakMegabytes?: number } {
  const process: Partial<NodeJS.Process> | undefined = globalThis.process;
  return process?.resourceUsage === undefined
    ? {}
    : { peakMegabytes: Math.round(process.resourceUsage().maxRSS / 1024) };
}
