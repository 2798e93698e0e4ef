import { Budget, epochSeconds, repeatEvery, stopwatch, workwatch } from "../../runtime/index.ts";
import { type Profile, summarize } from "../../analysis/profile/index.ts";
import type { Reporter, StepProgress } from "../../semantics/verdict/report.ts";
import type { Program } from "../../core/ir/ir.ts";
import { Profiler } from "../../core/profile/index.ts";
import type { AdviceLevel } from "../../proofs/task.ts";
import type { Options } from "./options.ts";

/** The options of a small search whose only purpose is to find some error. */
export const inlineOptions: Options = { diskMegabytes: 0, minimize: "quick", findVacuous: false };

/** The options that all engines take. The profiler is absent without the option `profile`. */
export type EngineOptions = Pick<Run, "budget" | "now"> & { readonly profiler?: Profiler };

/** The context of a running command: its budget, reporter, clock and profiler. */
export interface Run {
  readonly advice: AdviceLevel;
  readonly crossCheck: boolean;
  /** Other engines work on the same problem, so this one may leave obligations undecided. */
  readonly isPartial: boolean;
  readonly reporter: Reporter;
  readonly budget: Budget;
  /** Returns the seconds since 1970. */
  readonly now: () => number;
  /** Runs an engine on the program and returns its result. `onProfile` is called periodically until the engine returns
   *  or throws. */
  engine<T>(program: Program, work: (options: EngineOptions) => Promise<T>): Promise<T>;
  /** Returns the measured cost of each expression, or undefined without the option `profile`. */
  profile(program: Program): Profile | undefined;
  /** Returns the seconds since the start. */
  elapsed(): number;
  /** Returns an engine's statistics, rounded, together with the time and memory that the run took. */
  measured(stats: Readonly<Record<string, number>>): Readonly<Record<string, number>>;
}

/** Creates the context of a command, and starts its clock. */
export function begin(options: Options): Run {
  const elapsed = stopwatch();
  const workSpent = workwatch();
  const budget = new Budget(options);
  let profiler: Profiler | undefined;
  return {
    advice: options.advice ?? "full",
    crossCheck: options.crossCheck ?? true,
    isPartial: options.besideOthers === true,
    reporter: reporterOf(options),
    budget,
    now: epochSeconds,
    engine: async (program, work) => {
      const interim = options.profile === true ? interimProfiler(program, options.onProfile) : null;
      profiler = interim?.profiler;
      try {
        return await work({ budget, now: epochSeconds, profiler });
      } finally {
        interim?.end();
      }
    },
    profile: (program) => (options.profile ? profileOf(profiler ?? new Profiler(() => 0), program) : undefined),
    elapsed,
    measured: (stats) => {
      // a browser does not report the peak memory of its process
      const kilobytes: number | undefined = globalThis.process?.resourceUsage?.().maxRSS;
      const memory = kilobytes !== undefined && { peakMegabytes: Math.round(kilobytes / 1024) };
      const all = Object.entries({ wallSeconds: elapsed(), workSeconds: workSpent(), ...stats, ...memory });
      return Object.fromEntries(all.map(([name, x]) => [name, Number.isInteger(x) ? x : Math.round(x * 1000) / 1000]));
    },
  };
}

/** Returns a reporter that calls the listeners of the options. They see a veto as a repetition of the last report. */
function reporterOf({ onProgress, onNote }: Options): Reporter {
  let latest: StepProgress = { depth: 0, seconds: 0, terms: 0 };
  return {
    step: (progress) => {
      latest = progress;
      onProgress?.(progress);
    },
    note: (text) => onNote?.(text),
    veto: (isErrorReachable) => onProgress?.({ ...latest, done: false, isErrorReachable }),
  };
}

const profileOf = ({ root, asked }: Profiler, program: Program): Profile => summarize(root, program, asked);

/** The pauses between interim profiles grow to this length. They start shorter, since a single evaluation can fill the
 *  heap within a second. */
const interimMilliseconds = 1000;
const firstPauseMilliseconds = 50;
/** The pause after an interim profile is at least this many times as long as it took. */
const minPauseFactor = 20;

/** Returns a profiler that periodically reports an interim profile until `end` is called. The time spent on these
 *  reports is excluded from the measurements. */
function interimProfiler(program: Program, onProfile: Options["onProfile"]): { profiler: Profiler; end(): void } {
  const elapsed = stopwatch();
  const milliseconds = (): number => elapsed() * 1000;
  if (onProfile === undefined) return { profiler: new Profiler(milliseconds), end: () => {} };
  let interim = 0; // total milliseconds spent on interim profiles
  let due = milliseconds() + firstPauseMilliseconds;
  const now = (): number => {
    const time = milliseconds();
    const measured = time - interim;
    if (time < due) return measured;
    due = Infinity;
    onProfile(profileOf(profiler, program));
    const took = milliseconds() - time;
    interim += took;
    due = time + took + Math.max(Math.min(measured, interimMilliseconds), minPauseFactor * took);
    return measured;
  };
  const profiler = new Profiler(now);
  // a timer is needed too: while the solver works, nothing is evaluated, so nothing calls `now`
  return { profiler, end: repeatEvery(interimMilliseconds / 1000, now) };
}
