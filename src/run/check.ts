import { availableParallelism, totalmem } from "node:os";
import { type Checked, type EngineName, engineNames, headline } from "../answer/index.ts";
import type { Verdict } from "../engines/verdict.ts";
import { copyOf, type Model, pose } from "../model/index.ts";
import type { BoundedOptions } from "./bounded.ts";
import { engines } from "./engines.ts";
import { begin } from "./options.ts";
import { checkAbilities, conclude, hidesStates } from "./race/conclude.ts";
import type { PlainOptions } from "./race/engine-messages.ts";
import { type EngineState, strengthOf } from "./race/engine-state.ts";
import { race } from "./race/race.ts";
import { engineStarter, type StartEngine } from "./race/start-engine.ts";
import { startTwice } from "./race/start-twice.ts";
import { whenReady } from "./race/when-ready.ts";
import { refused } from "./refused.ts";
import { reportBound } from "./length-bound.ts";

export interface CheckOptions extends BoundedOptions {
  /** Engines to run side by side. Default: all; only "bounded" where an option is given that the others do not have
   *  (`maxErrors`, `view`, `solver`, `profile`). One alone answers as its own command does. */
  readonly engines?: readonly EngineName[];
  /** A `length` bounds every engine: a longer violation is a warning (W731) with its trace in `details.beyond`. True: it
   *  is the verdict, as it is without a `length`. Default false. */
  readonly beyondLength?: boolean;
  /** Threads to use. Default: one for each processor. */
  readonly workers?: number;
  /** Memory for states and formulas, shared by the engines. Default: most of the machine's. */
  readonly memoryMegabytes?: number;
  /** Starts each engine in another place, too, such as on other machines; the stronger answer counts. */
  readonly elsewhere?: StartEngine;
  /** When this machine has time for the engines; absent: at once. */
  readonly turn?: Promise<void>;
}

/** Runs several engines on the model and gives the strongest answer that any of them finds: a violation with a shortest
 *  trace, else that there is no error in any reachable state, else that there is none up to `length` steps.
 *  `details.engines` has what each of them found out. See `endOfRun` for when it ends. */
export async function check(model: Model, options: CheckOptions = {}): Promise<Checked> {
  const names = options.engines ?? (isForBounded(options) ? ["bounded"] : engineNames);
  const run = begin(options);
  const posed = pose(model, checkAbilities);
  const { problem } = posed;
  if (problem === null) return refused("check", model, posed.diagnostics, run);
  const copy = copyOf(model);
  const { elsewhere, turn } = options;
  const bound = boundOf(options);
  if ((names.length === 1 && elsewhere === undefined) || problem.init === null || copy === null)
    return reportBound({ ...(await engines[names[0]](model, { ...options, bound })), command: "check" }, bound);
  const began = performance.now();
  const starter = engineStarter(copy, Math.max(512, megabytesOf(options) / names.length));
  const here = turn === undefined ? starter : whenReady(turn.then(() => starter));
  const states = await race({
    engines: names,
    hasView: hidesStates(problem),
    orders: ordersFor(options),
    delays: options.workers === undefined && availableParallelism() >= names.length ? atOnce : oneByOne,
    start: elsewhere === undefined ? here : startTwice(here, elsewhere),
    limit: run.left(),
    signal: run.signal,
    reporter: run.reporter,
    onLonger: ({ answer }, seconds) => {
      if (answer !== null)
        run.reporter.note(
          `${headline(answer.verdict)} Looking for a shorter trace, for up to ${Math.ceil(seconds)} s.`,
        );
    },
  });
  const concluded = reportBound(conclude(model, posed, states, run), bound);
  const laterSeconds = Math.max(0, (performance.now() - began) / 1000 - knownAfter(concluded.verdict, states));
  const answer: Checked = { ...concluded, stats: run.measured({ ...concluded.stats, laterSeconds }) };
  if (options.explain !== true) return answer;
  const { withExplanation } = await import("./bounded.ts");
  return withExplanation(answer, problem, options, run);
}

/** Whether an option is given that other engines do not have, nor do jobs. */
export function isForBounded({
  maxErrors = 1,
  view,
  solver = "auto",
  profile = false,
}: Pick<CheckOptions, "maxErrors" | "view" | "solver" | "profile">): boolean {
  return maxErrors > 1 || view !== undefined || solver !== "auto" || profile;
}

const atOnce: Readonly<Record<EngineName, number>> = { explore: 0, bounded: 0, walks: 0, proof: 0 };

/** Where there are fewer processors than engines, each begins after the one before it had time for a small model. */
const oneByOne: typeof atOnce = { explore: 0, walks: 0, bounded: 0.8, proof: 1 };

/** What each engine is told. Walks go on for as long as the run. */
export function ordersFor(options: CheckOptions): Readonly<Record<EngineName, PlainOptions>> {
  const { length, view, solver, encoding, seed, findVacuous, workers = availableParallelism() } = options;
  const bound = boundOf(options);
  // without the bounded search, nothing else would end the run at the bound
  const limit = bound === undefined ? {} : { bound, looksBeyond: options.engines?.includes("bounded") ?? true };
  const common = { ...limit, seed, encoding, crossCheck: options.crossCheck, besideOthers: true };
  const free = Math.max(0, workers - engineNames.length); // for the two engines that can use more than one thread
  return {
    bounded: { ...common, length, view, solver, findVacuous },
    explore: {
      ...limit,
      besideOthers: true,
      length,
      seed,
      workers: 1 + Math.ceil(free / 2),
      memoryMegabytes: megabytesOf(options) / 4,
    },
    walks: { ...limit, seed, walks: Infinity, besideSearch: true },
    proof: { ...common, workers: 1 + Math.floor(free / 2) },
  };
}

function boundOf({ length, beyondLength = false }: CheckOptions): number | undefined {
  return beyondLength ? undefined : length;
}

function megabytesOf({ memoryMegabytes = (totalmem() / 2 ** 20) * 0.6 }: CheckOptions): number {
  return memoryMegabytes;
}

/** Seconds until an engine had an answer as strong as this one: the rest of the run looked for a shorter trace, or for a
 *  stronger answer. */
function knownAfter(verdict: Verdict, states: readonly EngineState[]): number {
  const equal = states.filter(({ answer }) => answer !== null && strengthOf(answer.verdict) === strengthOf(verdict));
  return Math.min(...equal.map((s) => s.seconds), Infinity);
}
