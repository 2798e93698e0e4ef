import { type Checked, headline, isAboutUndefined } from "../answer/index.ts";
import { noSpan } from "../base/span.ts";
import type { Model } from "../frontend/model/index.ts";
import type { Options } from "./options.ts";
import { runDiagnostic } from "../task/catalogue.ts";
import { defaultLength } from "../task/options.ts";
import { begin } from "../task/run.ts";
import { errorsOf, withFailures } from "../portfolio/further-errors.ts";
import { answerOf } from "../run/answer/answer-of.ts";
import { strategies } from "../portfolio/strategies.ts";

/** Returns the length, in states, of the trace to an undefined value; null if no verdict has one. */
function statesToUndefined(answer: Checked): number | null {
  const errors = answer.details.hasKeptGoing === true ? errorsOf(answer) : [answer.verdict, ...answer.others];
  return errors.find(isAboutUndefined)?.trace.states.length ?? null;
}

/**
 * Implements `undefinedValues: "skip"`. `runWithTlcSemantics` runs first, and any of its results but an undefined
 * value is correct under both semantics. After an undefined value, the bounded search runs again, since no other engine
 * can skip it. If that search does not support the spec, the first answer stands, with W735.
 */
export async function pastUndefined(
  model: Model,
  options: Options,
  runWithTlcSemantics: (options: Options) => Promise<Checked>,
): Promise<Checked> {
  const canSkip = options.engines?.some((name) => strategies[name].honours?.includes("undefinedValues")) ?? true;
  if (options.undefinedValues !== "skip" || !canSkip) return runWithTlcSemantics(options);
  const { budget } = begin(options);
  const first = await runWithTlcSemantics({
    ...options,
    undefinedValues: undefined,
    onDraft: (partial, left) => (statesToUndefined(partial) === null ? options.onDraft?.(partial, left) : undefined),
  });
  const traceStates = statesToUndefined(first);
  if (traceStates === null) return first;
  const isLengthFixed = options.length !== undefined && options.beyondLength !== true;
  const length = Math.max(options.length ?? defaultLength, isLengthFixed ? 0 : traceStates);
  const timeoutSeconds = budget.deadline.left() ?? undefined;
  const second = await (await import("./bounded.ts")).bounded(model, { ...options, length, timeoutSeconds });
  const { verdict } = second;
  if (verdict.kind !== "unknown" || verdict.reason !== "incomplete" || verdict.depth >= traceStates)
    return withEarlierErrors(second, first);
  const reason = headline(verdict, { brief: true }).replace(/\.$/, "");
  return { ...first, warnings: [...first.warnings, runDiagnostic("W735", { reason }, verdict.span ?? noSpan)] };
}

/** A run that has kept going may have found errors that the bounded search does not reach. */
function withEarlierErrors(second: Checked, first: Checked): Checked {
  const errors = errorsOf(first).filter((error) => !isAboutUndefined(error));
  if (first.details.hasKeptGoing !== true || second.problem === null || errors.length === 0) return second;
  const details = { ...first.details, furtherErrors: [] };
  const failures = errors.map((error) => ({ ...first, covered: [], refuted: undefined, findings: [error], details }));
  return answerOf(withFailures(second, failures, second.problem));
}
