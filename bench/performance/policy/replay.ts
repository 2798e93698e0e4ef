// Runs the real scheduler and policy of `check` on a recording, with a model of a machine in place of the workers.
import { engineNames } from "../../../src/commands/answer/index.ts";
import { verdictOf } from "../../../src/semantics/verdict/conclude.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import { hasResult } from "../../../src/commands/portfolio/attempt.ts";
import { runCheckPortfolio } from "../../../src/commands/portfolio/check-portfolio.ts";
import type { StrategyExecutor } from "../../../src/commands/portfolio/executors.ts";
import { ranked } from "../../../src/commands/portfolio/join-attempts.ts";
import { outlookOfBounded } from "../../../src/commands/portfolio/outlook.ts";
import { required } from "../../../src/commands/task/list-obligations.ts";
import { requestOf } from "../../../src/commands/portfolio/plan-check.ts";
import { strengthOf } from "../../../src/commands/portfolio/rank.ts";
import { isEngine } from "../../../src/commands/portfolio/strategies.ts";
import { isLast } from "../../../src/commands/portfolio/strategy.ts";
import type { StrategyEvent } from "../../../src/commands/task/strategy-events.ts";
import type { Listener } from "../../../src/runtime/executor.ts";
import { Budget, linkedSignal, tuning } from "../../../src/runtime/index.ts";
import { replayTrial } from "../../../src/runtime/trial.ts";
import { geometricMean } from "../../geometric-mean.ts";
import { eventOf, eventsOf, type Recording, type Stream } from "./recording.ts";

/** The model of a machine. Its figures are from `bench scaling` and `bench speed` on two cores. */
const machine = {
  /** Seconds to start the command and read a model. */
  start: 0.8,
  /** Seconds that an abandoned trial of the explicit search costs. */
  trial: 0.15,
  /** The processors that one thread occupies with V8's compiler and collector: for its first processor seconds, in which
   *  its code is cold, and later. Each further thread of a strategy occupies `further`. */
  cold: { seconds: 5, processors: 1.6 },
  warm: 1.15,
  further: 0.7,
  /** A parallel search is faster by this power of its threads. */
  scaling: 0.42,
  /** The most processor seconds that a work second costs after the warm-up. */
  warmCost: 2.5,
  /** The step of the simulated clock. */
  tick: 0.04,
};

export interface Replayed {
  readonly seconds: number;
  /** The engine that gave a complete answer or the best counterexample, if any did. */
  readonly winner: string | undefined;
  /** When a run that went on got its first result, such as "no error up to the bound". */
  readonly firstResult?: number | undefined;
}

interface Worker {
  readonly name: string;
  readonly stream: Stream;
  readonly listener: Listener<StrategyEvent>;
  /** The index of its next event. */
  next: number;
  processorSeconds: number;
  threads: number;
}

/** Converts work to processor seconds (`from` is 0) or back. Beyond its recording, a strategy counts as warm. */
function along(costs: Stream["costs"], from: 0 | 1, x: number): number {
  const [work, seconds] = costs[costs.length - 1];
  const points = [[0, 0], ...costs, [work + 1e6, seconds + 1e6 * Math.min(machine.warmCost, seconds / work)]];
  const i = Math.max(
    1,
    points.findIndex((point) => point[from] >= x),
  );
  const [a, b] = [points[i - 1], points[i]];
  return a[1 - from] + ((x - a[from]) * (b[1 - from] - a[1 - from])) / Math.max(1e-9, b[from] - a[from]);
}

const processorsOf = ({ processorSeconds }: Worker): number =>
  processorSeconds < machine.cold.seconds ? machine.cold.processors : machine.warm;

/** Returns the wall time of the first processor seconds of a strategy, on one thread of an idle machine. */
function wallTimeOf(processorSeconds: number): number {
  const cold = Math.min(processorSeconds, machine.cold.seconds);
  return cold / machine.cold.processors + (processorSeconds - cold) / machine.warm;
}

const decides = (event: StrategyEvent): boolean =>
  "answer" in event && ["violated", "complete"].includes(strengthOf(verdictOf(event.answer)));

/** Returns the engine that decides the model soonest alone on so many cores, and its wall time. */
export function bestAlone({ streams }: Recording, cores: number): Replayed {
  const times = engineNames.map((name) => {
    const stream = streams[name];
    const [events, costs] = stream === undefined ? [[], []] : [eventsOf(stream), stream.costs];
    const last = events.findLast((entry) => decides(eventOf(entry, cores)));
    if (last === undefined) return Infinity;
    // a search gets further threads once its outlook asks for them
    const isWide = (event: StrategyEvent): boolean => event.kind === "outlook" && (event.outlook.threads ?? 1) > 1;
    const [wide] = events.find((entry) => isWide(eventOf(entry, cores))) ?? last;
    const [serial, all] = [wide, last[0]].map((work) => wallTimeOf(along(costs, 0, work)));
    return machine.start + serial + (all - serial) / cores ** machine.scaling;
  });
  const seconds = Math.min(...times);
  return { seconds, winner: seconds < Infinity ? engineNames[times.indexOf(seconds)] : undefined };
}

/** Returns the outcome of plain `check` on so many cores, within `limit` seconds. A strategy emits nothing after the end of its recording. */
export async function replay(
  { streams, hidesStates, isTemporal }: Recording,
  cores: number,
  limit = 120,
): Promise<Replayed> {
  const search = streams.explore ?? { events: [], costs: [] };
  const events = search.events.filter(([at]) => at < tuning.check.trial).map((entry) => eventOf(entry, 1));
  let seconds = machine.start + (events.some(isLast) ? 0 : machine.trial);
  const workers = new Set<Worker>();
  const stop = new AbortController();
  let isTickDue = false;
  const tick = (): void => {
    isTickDue = false;
    seconds += machine.tick;
    const busy = [...workers].filter(({ threads }) => threads > 0);
    const load = busy.reduce((sum, worker) => sum + processorsOf(worker) + machine.further * (worker.threads - 1), 0);
    for (const worker of busy) {
      const speed = processorsOf(worker) * worker.threads ** machine.scaling * Math.min(1, cores / load);
      if (advance(worker, machine.tick * speed, cores)) workers.delete(worker);
    }
    if (seconds > limit) stop.abort();
  };
  const executor: StrategyExecutor = ({ name, options }, listener) => {
    if (name === "explore" && events.some(isLast)) return replayTrial(events, listener);
    const recorded = (isEngine(name) && streams[name]) || search;
    const stream = { ...recorded, events: options.length === undefined ? eventsOf(recorded) : [] }; // a restart is not recorded
    const worker = { name, stream, listener, next: 0, processorSeconds: 0, threads: 0 };
    workers.add(worker);
    const allow = (work: number, threads = 1): void => {
      worker.threads = work > 0 ? threads : 0;
      if (!isTickDue) queueMicrotask(tick);
      isTickDue = true;
    };
    return { isInline: false, allow, stop: async () => void workers.delete(worker) };
  };
  const objective = { options: {}, obligations: isTemporal === 1 ? [required("temporal", "P")] : [] };
  let firstResult: number | undefined;
  const attempts = await runCheckPortfolio({
    requests: engineNames.filter((name) => streams[name] !== undefined).map((name) => requestOf(name, objective)),
    objective,
    hidesStates: hidesStates === 1,
    executor,
    workers: cores,
    onResult: (all) => {
      if (all.some(hasResult)) firstResult ??= seconds;
    },
    run: {
      budget: new Budget({ signal: linkedSignal(stop.signal, stop.signal, async () => {}) }),
      reporter: silentReporter,
    },
  });
  const best = ranked(attempts).find(hasResult);
  return {
    seconds,
    firstResult,
    winner: best?.answer != null && decides({ kind: "answer", answer: best.answer }) ? best.engine : undefined,
  };
}

/** Gives a worker processor time, and emits the events that it reaches. Returns whether it has ended. */
function advance(worker: Worker, processorSeconds: number, cores: number): boolean {
  const { name, stream, listener } = worker;
  worker.processorSeconds += processorSeconds;
  const work = along(stream.costs, 1, worker.processorSeconds);
  while (worker.next < stream.events.length && stream.events[worker.next][0] < work) {
    const entry = stream.events[worker.next++];
    const event = eventOf(entry, cores);
    listener.emit(event, entry[0]);
    // this outlook follows from the depths, so it is not recorded
    const isBoundedStep = name === "bounded" && event.kind === "progress";
    const outlook = isBoundedStep ? outlookOfBounded(event.progress, entry[0], { trend: "open" }) : undefined;
    if (outlook !== undefined) listener.emit({ kind: "outlook", outlook }, entry[0]);
    if (!isLast(event)) continue;
    listener.ended();
    return true;
  }
  listener.worked(work);
  return false;
}

export interface Score {
  /** Among the models whose best engine needs over 3 s: the geometric mean and the maximum of `check` over that engine. */
  readonly mean: number;
  readonly worst: number;
  /** The geometric mean over all decided models. */
  readonly meanOfAll: number;
  /** The models that some engine decides in its recording, but `check` does not. */
  readonly lost: number;
}

/** Compares replayed runs with the best single engines. */
export function scoreOf(runs: readonly { readonly check: Replayed; readonly best: Replayed }[]): Score {
  const decided = runs.filter(({ best }) => best.winner !== undefined);
  const ratiosOf = (some: typeof runs): readonly number[] =>
    some.map(({ check, best }) => check.seconds / best.seconds);
  const ratios = ratiosOf(decided.filter(({ best }) => best.seconds > 3));
  const lost = decided.filter(({ check }) => check.winner === undefined).length;
  return { mean: geometricMean(ratios), worst: Math.max(...ratios), meanOfAll: geometricMean(ratiosOf(decided)), lost };
}
