import { Budget, epochSeconds, repeatEvery, stopwatch, workwatch } from "../../runtime/index.ts";
import { type Profile, summarize } from "../../analysis/profile/index.ts";
import type { Reporter } from "../../eval/verdict/report.ts";
import type { Program } from "../../core/ir/ir.ts";
import { Profiler } from "../../core/profile/index.ts";
import type { Options } from "../options.ts";

/** The default bound of `check`, in steps. */
export const defaultLength = 10;

/** The options of a small search whose only purpose is to find some error. */
export const inlineOptions: Options = { diskMegabytes: 0, minimize: "quick", findVacuous: false };

/** The options that all engines take. */
export interface EngineOptions {
  readonly budget: Budget;
  /** Returns the seconds since 1970. */
  readonly now: () => number;
  /** Measures expressions of the program; absent without `profile`. */
  readonly profiler?: Profiler;
}

/** The context of a running command: its budget, reporter, clock and profiler. */
export interface Run {
  readonly crossCheck: boolean;
  /** Other engines work on the same problem, so this one may leave obligations undecided. */
  readonly isPartial: boolean;
  readonly reporter: Reporter;
  readonly budget: Budget;
  /** Returns the seconds since 1970. */
  readonly now: () => number;
  /**
   * Runs an engine on the program and returns its result. `onProfile` is called periodically until the engine returns
   * or throws.
   */
  engine<T>(program: Program, work: (options: EngineOptions) => Promise<T>): Promise<T>;
  /** Returns the measured cost of each expression, or undefined without the option `profile`. */
  profile(program: Program): Profile | undefined;
  /** Returns an engine's statistics, rounded, together with the time and memory that the run took. */
  measured(stats: Readonly<Record<string, number>>): Readonly<Record<string, number>>;
}

/** Creates the context of a command, and starts its clock. */
export function begin(options: Options): Run {
  const elapsed = stopwatch();
  const workSpent = workwatch();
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
      const interim = options.profile === true ? interimProfiler(program, options.onProfile) : null;
      profiler = interim?.profiler;
      try {
        return await work({ budget, now, profiler });
      } finally {
        interim?.end();
      }
    },
    profile: (program) =>
      options.profile === true ? profileOf(profiler ?? new Profiler(() => 0), program) : undefined,
    measured: (stats) => ({
      wallSeconds: round(elapsed()),
      workSeconds: round(workSpent()),
      ...roundAll(stats),
      ...memory(),
    }),
  };
}

const profileOf = ({ root, asked }: Profiler, program: Program): Profile => summarize(root, program, asked);

/** The minimum time between two interim profiles. */
const interimMilliseconds = 1000;
/** The pause after an interim profile is at least this many times as long as it took. */
const minPauseFactor = 20;

/**
 * Returns a profiler that periodically reports an interim profile until `end` is called. The time spent on these
 * reports is excluded from the measurements.
 */
function interimProfiler(
  program: Program,
  onProfile: Options["onProfile"],
): { readonly profiler: Profiler; end(): void } {
  const elapsed = stopwatch();
  const milliseconds = (): number => elapsed() * 1000;
  if (onProfile === undefined) return { profiler: new Profiler(milliseconds), end: () => {} };
  let interim = 0; // total milliseconds spent on interim profiles
  let due = milliseconds() + interimMilliseconds;
  const now = (): number => {
    const time = milliseconds();
    const measured = time - interim;
    if (time < due) return measured;
    due = Infinity;
    onProfile(profileOf(profiler, program));
    const took = milliseconds() - time;
    interim += took;
    due = time + took + Math.max(interimMilliseconds, minPauseFactor * took);
    return measured;
  };
  const profiler = new Profiler(now);
  // a timer is needed too: while the solver works, nothing is evaluated, so nothing calls `now`
  return { profiler, end: repeatEvery(interimMilliseconds / 1000, now) };
}

function roundAll(stats: Readonly<Record<string, number>>): Readonly<Record<string, number>> {
  return Object.fromEntries(Object.entries(stats).map(([name, value]) => [name, round(value)]));
}

const round = (value: number): number => (Number.isInteger(value) ? value : Math.round(value * 1000) / 1000);

/** Returns the peak memory of the whole process, if the platform reports it. */
function memory(): { readonly peakMegabytes?: number } {
  const process: Partial<NodeJS.Process> | undefined = globalThis.process;
  return process?.resourceUsage === undefined
    ? {}
    : { peakMegabytes: Math.round(process.resourceUsage().maxRSS / 1024) };
}
