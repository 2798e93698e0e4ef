import { setMaxListeners } from "node:events";
import type { Model } from "../../frontend/model/index.ts";
import type { PlainAnswer } from "../../portfolio/result.ts";
import { strengthOf } from "../../portfolio/rank.ts";
import type { StartEngine } from "../../portfolio/remote-executor.ts";
import type { LastEvent } from "../../portfolio/strategy.ts";
import { disagreementIn } from "./disagreement-in.ts";
import { hasReachedItsLimit, joinAnswers, ofPart, strongerOf } from "./join-answers.ts";
import { type Job, newJob, optionsFor } from "./job.ts";
import { smallerJobs, splitterOf, spread } from "./split-job.ts";
import { tuning } from "../../runtime/tuning.ts";
import { unanswered } from "./run-job.ts";
import { leftToOthers } from "../../certificate/induction/obligation.ts";

/** Where jobs are answered. */
export interface Runner {
  /** Jobs that it answers at a time. */
  readonly places: number;
  /** Never rejects: without an answer, the verdict is `unknown`. */
  readonly run: (job: Job, signal: AbortSignal) => Promise<PlainAnswer>;
  /** Resolves with the reason as soon as no answers can be expected for the time being. */
  readonly whenUnavailable?: () => Promise<string>;
}

/** Returns the seconds that remain of the run; null without a limit. */
export type TimeLeft = () => number | null;

/** Seconds that a job has before it is split; its parts have twice as long. */
export const patience = 20;

/** Starts engines as jobs. One that takes too long is split, until its parts have answers or cannot be split. Walks go on
 *  with other seeds for as long as the run. The first error that a job finds ends all others, of every engine. `bundle`: the
 *  hash of the texts of the model. */
export function jobStarter(model: Model, bundle: string, runner: Runner, left: TimeLeft = () => null): StartEngine {
  const split = splitterOf(model);
  const found = new AbortController();
  return (engine, options, tell, awaited) => {
    const ended = new AbortController();
    const signal = AbortSignal.any([found.signal, ended.signal]);
    setMaxListeners(0, signal); // every job listens
    let isTold = false;
    const end = (event: LastEvent): void => {
      if (isTold || ended.signal.aborted) return;
      isTold = true;
      tell(event);
    };
    const finish = (answer: PlainAnswer): void => end({ kind: "answer", answer });
    const ask = async (job: Job): Promise<PlainAnswer> => {
      const given = await runner.run(job, signal);
      const message = disagreementIn(given);
      if (message !== null) end({ kind: "failure", failure: "bug", message });
      const answer = job.request === model.request ? given : ofPart(job, given);
      if (strengthOf(answer.verdict) === "violated") {
        finish(answer);
        found.abort();
      }
      return answer;
    };
    const job = newJob({ bundle, request: model.request, engine, options: optionsFor(options, patience) });
    const whole =
      engine === "walks"
        ? walk(job, runner.places, ask, signal)
        : together(spread(job, split, runner.places), (part) => settle(part, ask, split, signal, left));
    void whole.then(finish);
    // while this machine is still at work, an outage costs nothing and the queue may recover
    void awaited?.then(() => runner.whenUnavailable?.().then((reason) => finish(unanswered("incomplete", reason))));
    return async () => ended.abort();
  };
}

type Ask = (job: Job) => Promise<PlainAnswer>;

/** The answer to a job, or what its parts know together where it was cut short. A job that cannot be split runs
 *  again with the time that is left; its short first attempt lets the other jobs have their turn. */
export async function settle(
  job: Job,
  ask: Ask,
  split: (job: Job) => readonly Job[],
  signal: AbortSignal,
  left: TimeLeft,
): Promise<PlainAnswer> {
  const answer = await ask(job);
  if (signal.aborted || !hasReachedItsLimit(answer)) return answer;
  const obligations = answer.details.induction?.obligations.filter(({ reason }) => reason !== leftToOthers);
  const parts = obligations?.length === 1 ? [] : smallerJobs(job, split);
  if (parts.length > 0)
    return strongerOf(answer, await together(parts, (part) => settle(part, ask, split, signal, left)));
  const timeoutSeconds = (left() ?? tuning.queue.unlimitedSeconds) * tuning.queue.lastJobShare;
  if (timeoutSeconds <= job.options.timeoutSeconds) return answer;
  return strongerOf(answer, await ask({ ...job, options: { ...job.options, timeoutSeconds } }));
}

/** What jobs say together that are a whole. */
export async function together(parts: readonly Job[], ask: Ask): Promise<PlainAnswer> {
  return joinAnswers(await Promise.all(parts.map(async (job) => ({ job, answer: await ask(job) }))));
}

/** Takes walks in so many places, each time from another seed. Comes back when the run is over. */
async function walk(job: Job, places: number, ask: Ask, signal: AbortSignal): Promise<PlainAnswer> {
  let seed = job.options.seed ?? 1;
  const go = async (): Promise<PlainAnswer> => {
    for (;;) {
      const answer = await ask({ ...job, options: { ...job.options, seed: seed++ } });
      if (signal.aborted || !hasReachedItsLimit(answer)) return answer;
    }
  };
  const [answer] = await Promise.all(Array.from({ length: places }, go));
  return answer;
}
