import { processors } from "../portfolio/run/machine.node.ts";
import { type Checked, type EngineName, engineNames } from "../answer/index.ts";
import { copyOf, type Model, type ModelCopy, pose } from "../frontend/model/index.ts";
import { engines } from "../portfolio/commands/engines.ts";
import { begin } from "../portfolio/run/options.ts";
import { checkAbilities, conclude, hidesStates } from "../portfolio/conclude.ts";
import type { StrategyEvent } from "../portfolio/strategy.ts";
import { type Attempt, violationsIn } from "../portfolio/attempt.ts";
import { type Strength, strengthOf } from "../portfolio/rank.ts";
import { afterTurn, alsoRemote } from "../portfolio/remote-executor.ts";
import { runCheckPortfolio } from "../portfolio/check-portfolio.ts";
import { bodyOf, type Request, type StrategyExecutor, type Subject, workerExecutor } from "../portfolio/executors.ts";
import { checkStrategies } from "../portfolio/strategies.ts";
import { stopwatch, tuning } from "../runtime/index.ts";
import { defaultMegabytes, heapOfWorker } from "../runtime/memory.node.ts";
import { trial } from "../runtime/trial.ts";
import { refused } from "../portfolio/run/refused.ts";
import { reportBound } from "../portfolio/commands/length-bound.ts";
import type { Options, PlainOptions } from "../portfolio/options.ts";
import type { OptionsOf, BoundedOptionName } from "./options.ts";

export type CheckOptions = OptionsOf<
  BoundedOptionName | "engines" | "beyondLength" | "looksBeyond" | "workers" | "memoryMegabytes" | "elsewhere" | "turn"
>;

/** Runs a portfolio of engines and returns the strongest result: a violation with a shortest trace, no error in any
 *  reachable state, or no error up to `length` steps. `details.engines` has the result of each engine. `endOfRun`
 *  decides when the run ends. */
export async function check(model: Model, options: CheckOptions = {}): Promise<Checked> {
  const names = options.engines ?? (isForBounded(options) ? ["bounded"] : engineNames);
  const run = begin(options);
  const posed = pose(model, checkAbilities);
  const { problem } = posed;
  if (problem === null) return refused("check", model, posed.diagnostics, run);
  const copy = copyOf(model);
  const { elsewhere } = options;
  const bound = boundOf(options);
  if ((names.length === 1 && elsewhere === undefined) || problem.init === null || copy === null)
    return reportBound({ ...(await engines[names[0]](model, { ...options, bound })), command: "check" }, bound);
  const orders = ordersFor(options);
  const requests = checkStrategies
    .filter(({ name }) => names.includes(name))
    .map((strategy) => ({ strategy, options: orders[strategy.name] }));
  const answerOf = (attempts: readonly Attempt[]): Checked => reportBound(conclude(model, posed, attempts, run), bound);
  const knownSince = new Map<Strength, () => number>();
  const attempts = await runCheckPortfolio({
    requests,
    hidesStates: hidesStates(problem),
    executor: await executorFor({ model, problem, run }, copy, requests, options),
    workers: options.workers ?? processors(),
    run,
    onResult: (known) => {
      if (known.some(({ failure }) => failure?.failure === "bug") && violationsIn(known).length === 0) return;
      const partial = answerOf(known);
      const strength = strengthOf(partial.verdict);
      if (strength === "unknown") return;
      if (!knownSince.has(strength)) knownSince.set(strength, stopwatch());
      options.onDraft?.(partial, (run.left() ?? Infinity) * 1000);
    },
  });
  const concluded = answerOf(attempts);
  const laterSeconds = knownSince.get(strengthOf(concluded.verdict))?.() ?? 0;
  const answer: Checked = { ...concluded, stats: run.measured({ ...concluded.stats, laterSeconds }) };
  if (options.explain !== true) return answer;
  const { withExplanation } = await import("../portfolio/commands/bounded.ts");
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

/** Workers, and `elsewhere` too. The explicit search needs no worker if a short trial in this thread finishes it. */
async function executorFor(
  subject: Subject,
  copy: ModelCopy,
  requests: readonly Request<EngineName>[],
  { memoryMegabytes, elsewhere, turn }: Options,
): Promise<StrategyExecutor<EngineName>> {
  const workers = workerExecutor(copy, heapOfWorker(memoryMegabytes, requests.length));
  const local = turn === undefined ? workers : afterTurn(workers, turn);
  if (elsewhere !== undefined) return alsoRemote(local, elsewhere);
  const explore = requests.find(({ strategy }) => strategy.name === "explore");
  if (explore === undefined || turn !== undefined) return local;
  const body = bodyOf(subject, { ...explore, options: { ...explore.options, workers: 1 } });
  const replay = await trial<StrategyEvent>(tuning.check.trial, (emit) => body(emit, subject.run.signal));
  return (request, listener) => (request === explore && replay !== null ? replay(listener) : local(request, listener));
}

/** Returns the options of each engine. Walks go on for as long as the run. */
export function ordersFor(options: Options): Readonly<Record<EngineName, PlainOptions>> {
  const { length, view, solver, encoding, seed, findVacuous, workers = processors() } = options;
  const bound = boundOf(options);
  // without the bounded search, nothing else would end the run at the bound
  const { looksBeyond = options.engines?.includes("bounded") ?? true } = options;
  const limit = bound === undefined ? {} : { bound, looksBeyond };
  const common = { ...limit, seed, encoding, crossCheck: options.crossCheck, besideOthers: true };
  const spare = Math.max(0, workers - engineNames.length); // for the engines that can use more than one thread
  const forWalks = bound === undefined ? Math.floor(spare / 4) : 0;
  const free = spare - forWalks;
  return {
    bounded: { ...common, length, view, solver, findVacuous },
    explore: {
      ...limit,
      besideOthers: true,
      length,
      seed,
      workers: 1 + Math.ceil(free / 2),
      memoryMegabytes: (options.memoryMegabytes ?? defaultMegabytes()) / 4,
    },
    walks: { ...limit, seed, walks: Infinity, besideSearch: true, workers: 1 + forWalks },
    proof: { ...common, workers: 1 + Math.floor(free / 2) },
  };
}

function boundOf({ length, beyondLength = false }: Options): number | undefined {
  return beyondLength ? undefined : length;
}
