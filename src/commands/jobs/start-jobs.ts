// Lets the portfolio of `check` run an engine as jobs. The merged answer of its jobs is reported as if one engine had
// produced it.
import type { Details } from "../answer/index.ts";
import { setMaxListeners } from "node:events";
import type { Model } from "../../frontend/model/index.ts";
import { strategies } from "../portfolio/strategies.ts";
import type { StartEngine } from "../task/internal-options.ts";
import type { LastEvent } from "../task/strategy-events.ts";
import {
  disagreementIn,
  hasTimedOut,
  joinAnswers,
  liftPartAnswer,
  refusedReplayIn,
  stopsOthers,
  strongerOf,
} from "./join-answers.ts";
import { type Job, newJob, optionsFor } from "./job.ts";
import { withFirstError } from "./replay-answer.ts";
import { splitJob } from "./split-job.ts";
import { tuning } from "../../runtime/tuning.ts";
import { type Evidence, unanswered } from "../../semantics/verdict/evidence.ts";

/** The share of the remaining time for a job's second attempt: its result must still reach the run. */
const lastJobShare = 0.98;

/** Runs jobs, locally or on a queue. */
export interface Runner {
  /** The number of jobs that it can run in parallel. */
  readonly places: number;
  /** Never rejects: without an answer, the verdict is `unknown`. */
  readonly run: (job: Job, signal: AbortSignal) => Promise<Evidence<Details>>;
  /** Resolves with the reason as soon as no answers can be expected for the time being. */
  readonly whenUnavailable?: () => Promise<string>;
}

/** Returns the seconds that remain of the run; null without a limit. */
export type TimeLeft = () => number | null;

/** The time limit of a job's first attempt. It is short, so that every job gets a turn on few workers. */
export const firstAttemptSeconds = 20;

/** Returns a starter that runs each engine as jobs. Walks are repeated with new seeds until the run ends. The first error
 *  cancels all other jobs, of every engine. `bundle` is the hash of the model's bundle. */
export function jobStarter(model: Model, bundle: string, runner: Runner, left: TimeLeft = () => null): StartEngine {
  const errorFound = new AbortController();
  return (engine, options, emit, awaited) => {
    const ended = new AbortController();
    const signal = AbortSignal.any([errorFound.signal, ended.signal]);
    setMaxListeners(0, signal); // every job listens
    let isReported = false;
    // Reports the engine's final event, at most once.
    const end = (event: LastEvent): void => {
      if (isReported || ended.signal.aborted) return;
      isReported = true;
      emit(event);
    };
    const finish = (answer: Evidence<Details>): void => end({ kind: "answer", answer });
    const runPart = async (job: Job): Promise<Evidence<Details>> => {
      const partAnswer = await runner.run(job, signal);
      const message = disagreementIn(partAnswer) ?? refusedReplayIn(partAnswer);
      if (message !== null) end({ kind: "failure", failure: "bug", message });
      const isWholeModel = job.request === model.request;
      const answer = isWholeModel ? partAnswer : liftPartAnswer(withFirstError(model, job, partAnswer));
      if (stopsOthers(job, answer)) {
        finish(answer);
        errorFound.abort();
      }
      return answer;
    };
    const job = newJob({ bundle, request: model.request, engine, options: optionsFor(options, firstAttemptSeconds) });
    const merged =
      strategies[engine].splitsBy === "seed"
        ? runWalks(job, runner.places, runPart, signal)
        : runParts(splitJob(model, job, runner.places), runPart, signal, left);
    void merged.then(finish);
    // An outage matters only once the local engines have finished (`awaited`). Until then, the queue may recover.
    void awaited?.then(() => runner.whenUnavailable?.().then((reason) => finish(unanswered("incomplete", reason))));
    return async () => ended.abort();
  };
}

type RunJob = (job: Job) => Promise<Evidence<Details>>;

/** Runs the parts of a job in parallel, and merges their answers. */
export async function runParts(
  parts: readonly Job[],
  runPart: RunJob,
  signal: AbortSignal,
  left: TimeLeft,
): Promise<Evidence<Details>> {
  const answered = parts.map(async (job) => ({ job, answer: await runUntilDecided(job, runPart, signal, left) }));
  return joinAnswers(await Promise.all(answered));
}

/** Runs a job. If it times out, it runs again with the remaining time. */
async function runUntilDecided(
  job: Job,
  runPart: RunJob,
  signal: AbortSignal,
  left: TimeLeft,
): Promise<Evidence<Details>> {
  const answer = await runPart(job);
  if (signal.aborted || !hasTimedOut(answer)) return answer;
  const timeoutSeconds = (left() ?? tuning.queue.unlimitedSeconds) * lastJobShare;
  if (timeoutSeconds <= job.options.timeoutSeconds) return answer;
  return strongerOf(answer, await runPart({ ...job, options: { ...job.options, timeoutSeconds } }));
}

/** Runs walk jobs in `places` worker slots, each job with a new seed. Returns when the run ends. */
async function runWalks(job: Job, places: number, runPart: RunJob, signal: AbortSignal): Promise<Evidence<Details>> {
  let seed = job.options.seed ?? 1;
  const walkUntilEnd = async (): Promise<Evidence<Details>> => {
    for (;;) {
      const answer = await runPart({ ...job, options: { ...job.options, seed: seed++ } });
      if (signal.aborted || !hasTimedOut(answer)) return answer;
    }
  };
  const [answer] = await Promise.all(Array.from({ length: places }, walkUntilEnd));
  return answer;
}
