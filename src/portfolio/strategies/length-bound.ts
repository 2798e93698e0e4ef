// Applies `--length` to engines that have no bound of their own, and words the final answer accordingly.
import { type Checked, headline } from "../../answer/index.ts";
import { allUnchecked } from "../../eval/verdict/obligation.ts";
import { noSpan } from "../../base/span.ts";
import { isCounterexample, type Verdict } from "../../eval/verdict/verdict.ts";
import { isUnlistable } from "../../eval/explicit/index.ts";
import { runDiagnostic } from "../run/catalogue.ts";
import { requireObligations } from "../obligations/require-obligations.ts";
import { begin } from "../run/options.ts";
import type { Options } from "../options.ts";
import { conclude } from "../../eval/verdict/conclude.ts";
import { boundFor } from "../rank.ts";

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
    answersAtBound.push(run.isPartial ? answer : requireObligations(answer));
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
  const { verdict, obligations = [] } = answer;
  if (!isCounterexample(verdict) || boundFor(verdict) <= bound) return answer;
  const detail = "the search stopped at an error beyond the bound";
  // a set that cannot be enumerated is a limit of Talus, not an error of the spec
  const isEnumerationLimit = verdict.kind === "evaluation-error" && isUnlistable(verdict.diagnostic);
  return {
    ...answer,
    verdict: { kind: "unknown", depth: -1, reason: "incomplete", detail },
    others: [],
    depth: -1,
    obligations: allUnchecked(obligations, detail),
    details: isEnumerationLimit ? {} : { beyond: verdict },
  };
}

/**
 * Returns the final answer of a run with a bound. A success is `holds`, whichever engine was first: either complete, or
 * at exactly the bound. A longer violation becomes W731.
 */
export function reportBound(answer: Checked, bound: number | undefined): Checked {
  if (bound === undefined) return answer;
  const { verdict } = answer;
  const { beyond, ...details } = answer.details;
  if (isCounterexample(verdict)) return { ...answer, details };
  if (verdict.kind === "proved" && beyond === undefined) {
    const { temporal, within } = verdict;
    const holds = { kind: "holds", depth: bound, complete: true, isProved: true, temporal, within } as const;
    const verdicts = [holds, verdict, ...answer.others];
    return { ...answer, ...conclude({ verdicts, omissions: answer.omissions }), depth: bound };
  }
  const isBounded = verdict.kind === "holds" && !verdict.complete && verdict.sampled === undefined;
  const atBound = isBounded && verdict.depth >= bound ? truncateAt(answer, verdict, bound) : answer;
  if (beyond === undefined) return atBound;
  const warning = runDiagnostic("W731", { bound, error: headline(beyond).replace(/\.$/, "") }, noSpan);
  return { ...atBound, warnings: [...answer.warnings, warning] };
}

/** Lowers the depth of a bounded success, and of its obligations, to `depth`. */
function truncateAt(answer: Checked, verdict: Extract<Verdict, { kind: "holds" }>, depth: number): Checked {
  const obligations = answer.obligations?.map((obligation) =>
    obligation.result.status === "holds" && obligation.result.depth > depth
      ? { ...obligation, result: { ...obligation.result, depth } }
      : obligation,
  );
  return { ...answer, verdict: { ...verdict, depth }, depth, obligations };
}
