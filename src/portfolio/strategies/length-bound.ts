// Applies `--length` to engines that have no bound of their own.
import { type Checked, headline } from "../../answer/index.ts";
import { noSpan } from "../../base/span.ts";
import { isCounterexample } from "../../eval/verdict/verdict.ts";
import { isUnlistable } from "../../eval/explicit/index.ts";
import { runDiagnostic } from "../run/catalogue.ts";
import { begin } from "../run/options.ts";
import type { Options } from "../options.ts";
import { boundFor } from "../rank.ts";
import { withdrawn } from "../../eval/verdict/evidence.ts";
import { answerOf, type Unconcluded } from "../obligations/answer-of.ts";

type RunEngine = (options: Options) => Promise<Checked>;

/**
 * Runs an engine so that its verdict is about behaviours of up to `options.bound` steps.
 *
 * `limited` runs the engine up to the bound. With `looksBeyond`, `unlimited` runs first, since it may find a complete
 * answer. If that finds a violation beyond the bound, the violation goes to `details.beyond`, and `limited` decides the
 * verdict.
 */
export async function withinBound(options: Options, unlimited: RunEngine, limited: RunEngine): Promise<Checked> {
  const { bound, looksBeyond = false } = options;
  if (bound === undefined) return unlimited(options);
  // a graph of limited depth can still have a longer lasso
  const withoutLongLasso = (answer: Checked): Checked =>
    answer.verdict.kind === "violated" ? deferIfBeyondBound(answer, bound) : answer;
  if (!looksBeyond) return withoutLongLasso(await limited(options));
  const run = begin(options);
  const answersAtBound: Checked[] = [];
  const onBound = (answer: Checked): void => {
    answersAtBound.push(run.isPartial ? answer : answerOf(answer));
    options.onBound?.(answer);
  };
  const onDraft: Options["onDraft"] = (partial, left) => options.onDraft?.(deferIfBeyondBound(partial, bound), left);
  const found = await unlimited({ ...options, onBound, onDraft });
  const deferred = deferIfBeyondBound(found, bound);
  if (deferred === found) return found.verdict.kind === "unknown" ? (answersAtBound.at(0) ?? found) : found;
  options.onBound?.(deferred);
  const remaining = { ...options, timeoutSeconds: run.budget.deadline.left() ?? undefined, onNote: undefined };
  const decided = answersAtBound.at(0) ?? withoutLongLasso(await limited(remaining));
  return { ...decided, details: { ...decided.details, ...deferred.details } };
}

/** Turns an error that may lie beyond the bound into `unknown`; returns any other answer itself. */
function deferIfBeyondBound(answer: Checked, bound: number): Checked {
  const { verdict } = answer;
  if (!isCounterexample(verdict) || boundFor(verdict) <= bound) return answer;
  const detail = "the search stopped at an error beyond the bound";
  // a set that cannot be enumerated is a limit of Talus, not an error of the spec
  const isEnumerationLimit = verdict.kind === "evaluation-error" && isUnlistable(verdict.diagnostic);
  return answerOf({ ...withdrawn(answer, detail), details: isEnumerationLimit ? {} : { beyond: verdict } });
}

/** Records the user's bound for the conclusion. A longer violation becomes W731, unless there is one within the bound. */
export function withBound(evidence: Unconcluded, bound: number | undefined): Unconcluded {
  if (bound === undefined) return evidence;
  const { beyond, ...details } = evidence.details;
  if (beyond === undefined || evidence.findings.some(isCounterexample)) return { ...evidence, bound, details };
  const warning = runDiagnostic("W731", { bound, error: headline(beyond).replace(/\.$/, "") }, noSpan);
  return { ...evidence, bound, warnings: [...evidence.warnings, warning] };
}
