// How every portfolio shares its threads. The policy is pure, and knows no strategy by name. All times are seconds of
// the schedule, which count work and not wall time. `termination.ts` says when a run ends.
import { tuning } from "../../runtime/index.ts";
import type { Outlook } from "../task/strategy-events.ts";

/** The factor by which the trend of its outlook scales a strategy's weight. */
const factors = { stalled: 0.25, promising: 5, finishing: 24 } as const;

/** If guided search has to guess integers, chained layers get this share of its weight and of the explicit search's.
 *  They find most of their errors early, so after the second `until` it falls in inverse proportion to the time. */
const exactData = { share: 0.6, until: 3 } as const;

/** If the explicit search is too wide, only the bounded search can cover the bound, and it has this factor until that second.
 *  Z3 counts several work seconds in one of wall time, so the factor is higher than that of a finishing strategy. */
const wideChoice = { factor: 60, until: 30 } as const;

/** The place of a strategy in the schedule of one run. */
export interface Allotment {
  /** Its share of the threads, relative to the others. */
  readonly weight: number;
  /** The second before which it does not start, unless nothing else runs; default 0. */
  readonly delay?: number;
  /** The second until which its weight is raised, since it has decided an earlier version of the model. */
  readonly headStart?: number;
  /** On few threads, the others do not start while its end is in sight; see `endOfSolo`. */
  readonly startsAlone?: boolean;
  /** The second from which it may run ahead of its delay, in a worker on an idle thread. That changes no result. */
  readonly runsAheadFrom?: number;
  /** Whether it tries the values of a choice one by one, solves for them in some behaviours, in all up to the bound, or in
   *  a proof; see `favouringSolver` and `beyondWideChoice`. */
  readonly data?: "tries" | "solves" | "solves all" | "proves" | undefined;
  /** It counts as stalled while this strategy is running, whose answer is preferred. */
  readonly yieldsTo?: string;
  /** Its weight is relative to all others of its thread together. */
  readonly isRelative?: boolean;
  /** It runs in a worker with this heap. Otherwise it takes turns in the thread of its portfolio. */
  readonly heap?: number | undefined;
  /** It does not start before its share of the threads amounts to this much work, which its warm-up is worth. */
  readonly warmUp?: number;
}

/** A strategy that has not ended. It has reported its outlook in the second `outlookAt`. */
export interface Runner extends Allotment {
  readonly id: number;
  readonly name: string;
  readonly hasStarted: boolean;
  readonly outlook: Outlook;
  readonly outlookAt: number;
  /** It counts as finishing, since the run is waiting for it. */
  readonly isFavoured?: boolean | undefined;
}

export interface Decision {
  /** The weight of each runner in the next round, by its id. With 0 it does not start, or pauses. */
  readonly weights: ReadonlyMap<number, number>;
  /** The runner with the greatest weight. */
  readonly leader: string | undefined;
  /** The processors whose work the round waits for. The others may run ahead on the rest. */
  readonly processors: number;
}

/** Decides the next round of a run on `threads` threads, at this second of its schedule. */
export function decide(runners: readonly Runner[], seconds: number, threads: number): Decision {
  const solo = threads <= tuning.policy.solo.maxThreads ? runners.find(({ startsAlone }) => startsAlone) : undefined;
  const isCatchingUp = solo !== undefined && seconds >= endOfSolo(solo) && seconds < tuning.policy.solo.catchUp;
  const own = runners.map((runner) =>
    runner === solo && isCatchingUp ? runner.weight : weightOf(runner, runners, seconds),
  );
  const wanted = beyondWideChoice(runners, favouringSolver(runners, own, seconds), seconds);
  const starts = runners.map((runner, i) => {
    const { hasStarted, delay = 0, warmUp = 0, isFavoured, headStart } = runner;
    const waitsForSolo = solo !== undefined && runner !== solo && isFavoured !== true && headStart === undefined;
    const earned = (warmUp * sum(wanted)) / (wanted[i] * threads);
    return hasStarted ? 0 : Math.max(delay, earned, waitsForSolo ? endOfSolo(solo) : 0);
  });
  const now = Math.max(seconds, Math.min(...starts)); // if none is due, the earliest go ahead
  const concluding = runners.find((runner) => seconds < endOfPause(runner));
  const isPaused = (runner: Runner): boolean => (concluding ?? runner) !== runner && runner.heap === undefined;
  const weights = runners.map((runner, i) => (starts[i] > now || isPaused(runner) ? 0 : wanted[i]));
  const greatest = Math.max(...weights);
  const leader = runners[weights.indexOf(greatest)];
  // the result of a hopeful leader must not wait for the work that the others do on the threads that it cannot use
  const isHopeful = leader?.heap !== undefined && greatest > leader.weight;
  const processors = isHopeful ? ((leader.outlook.threads ?? 1) * sum(weights)) / greatest : Infinity;
  return { weights: new Map(runners.map(({ id }, i) => [id, weights[i]])), leader: leader?.name, processors };
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

/** Returns the weight of a runner's allotment, scaled by its outlook. */
function weightOf(runner: Runner, runners: readonly Runner[], seconds: number): number {
  const { weight, outlook, yieldsTo, isRelative, isFavoured, headStart = 0 } = runner;
  const rivals = runners.filter((other) => other !== runner && other.heap === undefined);
  if (isRelative) return weight * Math.max(1, sum(rivals.map((rival) => weightOf(rival, runners, seconds))));
  if (isFavoured) return weight * factors.finishing;
  if (runners.some((other) => other.name === yieldsTo)) return weight * factors.stalled;
  const { trend, openUntil = 0 } = outlook;
  const raised = seconds < headStart ? weight * factors.finishing : weight;
  return trend === "open" || trend === "concluding" || seconds < openUntil ? raised : raised * factors[trend];
}

/** Once a strategy has to guess integers, those that try values give a part of their weights to the one that solves for
 *  them, unless they are finishing. The sum stays the same, so the others keep their shares. */
function favouringSolver(runners: readonly Runner[], weights: readonly number[], seconds: number): readonly number[] {
  const solver = runners.findIndex(({ data }) => data === "solves");
  if (solver < 0 || !runners.some(({ outlook }) => outlook.guessesIntegers)) return weights;
  const { share, until } = exactData;
  const part = seconds > until ? (share * until) / seconds : share;
  const given = runners.map(({ data, outlook }, i) =>
    data === "tries" && outlook.trend !== "finishing" ? part * weights[i] : 0,
  );
  return weights.map((weight, i) => (i === solver ? weight + sum(given) : weight - given[i]));
}

/** Raises the weights of the strategies that solve for data, if the explicit search is too wide. */
function beyondWideChoice(runners: readonly Runner[], weights: readonly number[], seconds: number): readonly number[] {
  if (seconds >= wideChoice.until || !runners.some(({ outlook }) => outlook.isTooWide)) return weights;
  return runners.map(({ data, weight }, i) => {
    if (data === "solves all") return weight * wideChoice.factor;
    if (data === "proves") return Math.max(weights[i], weight * factors.promising);
    return data === "solves" ? weights[i] * factors.promising : weights[i];
  });
}

/** Returns the second up to which a strategy runs alone. V8 needs most of a further processor for each strategy whose code
 *  is cold, so the others would delay one that is about to finish. */
function endOfSolo({ outlook: { secondsLeft }, outlookAt }: Runner): number {
  const { first, setUp, speedUp, inSight, max } = tuning.policy.solo;
  if (secondsLeft === undefined) return first;
  if (secondsLeft <= inSight) return Math.min(max, outlookAt + inSight);
  return secondsLeft <= speedUp * inSight ? setUp : 0;
}

/** While a prover certifies its invariant, the others pause. They resume at this second, since Z3 may never finish. */
function endOfPause({ outlook, outlookAt }: Runner): number {
  const { min, factor } = tuning.policy.pause;
  return outlook.trend === "concluding" ? outlookAt + Math.max(min, factor * outlookAt) : 0;
}
