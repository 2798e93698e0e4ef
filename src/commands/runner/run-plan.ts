import { type Checked, headline } from "../answer/index.ts";
import { failedCheck } from "../../semantics/verdict/verdict.ts";
import type { Model } from "../../frontend/model/index.ts";
import { errorsOf } from "../portfolio/further-errors.ts";
import { Budget, stopwatch } from "../../runtime/index.ts";
import type { Options } from "../task/options.ts";
import { begin } from "../task/run.ts";
import { answerOf } from "./answer/answer-of.ts";
import { refused } from "./answer/refused.ts";
import type { Command, Part, Query, Stage, Turn, Work } from "./stage.ts";
import {
  limitsBefore,
  limitsOf,
  limitsOfMain,
  longRunDeadline,
  shareOf,
  type TimeLimits,
  timeOptions,
} from "./time-limits.ts";
import { type Fact, factsIn, isRefutation, withFacts } from "../../semantics/verdict/fact.ts";

/** Runs a command through its stages, within the limits of the options, and returns the concluded answer. Partial
 *  results pass through the same stages, so they claim no more than a final answer would. */
export function runPlan(plan: readonly Stage[], command: Command, model: Model, options: Options): Promise<Checked> {
  const query = { model, options: options.keepGoing === true ? forKeepGoing(options) : options };
  return runStages(plan, command, query, limitsOf(options));
}

type Answerer = (query: Query, limits: TimeLimits) => Promise<Checked>;

async function runStages(plan: readonly Stage[], command: Command, query: Query, limits: TimeLimits): Promise<Checked> {
  const { model, options } = query;
  if (plan.length === 0 || query.search !== undefined)
    return (query.search ?? command.search)(model, { ...options, ...timeOptions(limits) });
  const [stage, ...later] = plan;
  const askLater: Answerer = ({ timeShare, ...next }, itsLimits) =>
    runStages(later, command, next, shareOf(itsLimits, timeShare));
  const part = stage(query, command);
  if (part === null) return askLater(query, limits);
  if ("errors" in part) return refused(command.name, part.model, part.errors, begin(options));
  return runPart(part, query, limits, askLater);
}

async function runPart(part: Part, query: Query, limits: TimeLimits, askLater: Answerer): Promise<Checked> {
  const { options } = query;
  /** A refuted encoding concerns the whole answer, whichever query has met it, and whatever the stage keeps of that. */
  const refutations: Fact[] = [];
  const concluded = (main: Checked): Checked => {
    const joined = withFacts(part.join(main), [...factsIn(main).filter(isRefutation), ...refutations]);
    return joined === main ? main : answerOf(joined, options.besideOthers);
  };
  let latest: Checked | undefined;
  /** Returns a listener for partial results of the main query, which passes them on after the join. */
  const joining = (listener: Options["onDraft"]): Options["onFound"] =>
    listener &&
    ((main) => {
      if (listener === options.onDraft) {
        latest = main;
        part.onDraft?.(main);
      }
      const partial = concluded(main);
      if (part.withholds?.(partial) !== true) listener(partial, 1000 * (limits.deadline.left() ?? Infinity));
    });
  const listeners = {
    onDraft: joining(options.onDraft),
    onFound: joining(options.onFound),
    onBound: joining(options.onBound),
  };
  /** Returns the seconds that the work has taken. */
  const perform = async (work: Work, itsLimits: TimeLimits, report: Turn["report"]): Promise<number> => {
    const elapsed = stopwatch();
    const ask: Turn["ask"] = async (own, onPartial) => {
      const answer = await askLater(withListener(own, onPartial, report), itsLimits);
      refutations.push(...factsIn(answer).filter(isRefutation));
      return answer;
    };
    report();
    await work({ budget: new Budget(options, itsLimits.deadline), ask, report });
    return elapsed();
  };

  const secondsBefore = part.before ? await perform(part.before, limitsBefore(limits), () => {}) : 0;
  const { mainQuery = query } = part;
  const mainLimits = limitsOfMain(limits, part.reserve);
  const early = part.early?.();
  if (early?.isFinal === false) listeners.onDraft?.(early.answer);
  const listening = { ...mainQuery, options: { ...mainQuery.options, ...listeners } };
  const answering = early?.isFinal === true ? Promise.resolve(early.answer) : askLater(listening, mainLimits);
  if (part.during !== undefined && (await takesLong(answering, mainLimits))) {
    await perform(part.during, mainLimits, () => {});
    if (latest !== undefined) listeners.onDraft?.(latest);
  }
  const main = await answering;
  const after = part.after?.(main);
  const secondsAfter = after ? await perform(after, limits, () => listeners.onDraft?.(main)) : 0;
  return withSeconds(concluded(main), main, secondsBefore + secondsAfter, part.statistic);
}

/** Resolves to true once a query counts as long, or to false if it ends before. */
function takesLong(answering: Promise<Checked>, limits: TimeLimits): Promise<boolean> {
  return new Promise((resolve) => {
    const cancel = longRunDeadline(limits).onExpiry(() => resolve(true));
    const end = (): void => {
      cancel();
      resolve(false);
    };
    answering.then(end, end);
  });
}

/** Sends the partial results of a stage's own query to that stage, and not to the user. */
function withListener(query: Query, onPartial: Options["onFound"], report: Turn["report"]): Query {
  const onDraft = (partial: Checked): void => {
    onPartial?.(partial);
    report();
  };
  const listeners = { onDraft: onPartial && onDraft, onFound: undefined, onBound: undefined };
  return { ...query, options: { ...query.options, ...listeners } };
}

/** Adds the seconds of a stage's work to those of its main query. */
function withSeconds(answer: Checked, main: Checked, seconds: number, statistic: string | undefined): Checked {
  if (seconds === 0) return answer;
  const stats = { ...answer.stats };
  for (const name of statistic === undefined ? ["wallSeconds"] : ["wallSeconds", statistic])
    stats[name] = Math.round(1000 * ((main.stats[name] ?? 0) + seconds)) / 1000;
  return { ...answer, stats };
}

/** Each check gets one trace, and a note as soon as it fails. Jobs would stop at their first error. */
function forKeepGoing(options: Options): Options {
  const announced = new Set<string | null>();
  const onDraft: Options["onDraft"] = (draft, left) => {
    for (const error of errorsOf(draft)) {
      if (!announced.has(failedCheck(error))) options.onNote?.(`Found: ${headline(error, { brief: true })}`);
      announced.add(failedCheck(error));
    }
    options.onDraft?.(draft, left);
  };
  return { ...options, maxErrors: undefined, elsewhere: undefined, onDraft };
}
