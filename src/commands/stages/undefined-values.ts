import { type Checked, headline, isAboutUndefined } from "../answer/index.ts";
import { noSpan } from "../../base/span.ts";
import { errorsOf, withCheckErrors } from "../portfolio/further-errors.ts";
import { runDiagnostic } from "../task/catalogue.ts";
import { defaultLength } from "../task/options.ts";
import type { Unconcluded } from "../runner/answer/answer-of.ts";
import { needingAllStates } from "../runner/answer/needing-all-states.ts";
import { runBounded } from "../runner/run-alone.ts";
import type { Stage, Work } from "../runner/stage.ts";

/**
 * Implements `undefinedValues: "skip"`. The main query has TLC's semantics, and any of its results but an undefined
 * value is correct under both. After an undefined value, the bounded search runs again, since no other engine can skip
 * it. If that search does not support the spec, the first answer stands, with W735.
 */
export const undefinedValues: Stage = ({ model, options }) => {
  if (options.undefinedValues !== "skip" || options.engines?.includes("bounded") === false) return null;
  let skipping: Checked | undefined;
  const after = (strict: Checked): Work | null => {
    const traceStates = statesToUndefined(strict);
    if (traceStates === null) return null;
    const isLengthFixed = options.length !== undefined && options.beyondLength !== true;
    const length = Math.max(options.length ?? defaultLength, isLengthFixed ? 0 : traceStates);
    const query = { model, options: { ...options, length }, search: runBounded };
    return async ({ ask }) => {
      skipping = await ask(query, (partial) => (skipping = partial));
    };
  };
  return {
    mainQuery: { model, options: { ...options, undefinedValues: undefined } },
    after,
    join: (strict) => (skipping === undefined ? strict : joined(strict, skipping)),
    withholds: (partial) => skipping === undefined && statesToUndefined(partial) !== null,
  };
};

/** Returns the length, in states, of the trace to an undefined value; null if no verdict has one. */
function statesToUndefined(answer: Checked): number | null {
  const errors = answer.details.hasKeptGoing === true ? errorsOf(answer) : [answer.verdict, ...answer.others];
  return errors.find(isAboutUndefined)?.trace.states.length ?? null;
}

function joined(strict: Checked, skipping: Checked): Unconcluded {
  const { verdict } = skipping;
  if (
    verdict.kind !== "unknown" ||
    verdict.reason !== "incomplete" ||
    verdict.depth >= (statesToUndefined(strict) ?? 0)
  )
    return withEarlierErrors(strict.details.needsAllStates === true ? needingAllStates(skipping) : skipping, strict);
  const reason = headline(verdict, { brief: true }).replace(/\.$/, "");
  return { ...strict, warnings: [...strict.warnings, runDiagnostic("W735", { reason }, verdict.span ?? noSpan)] };
}

/** A run that has kept going may have found errors that the bounded search does not reach. */
function withEarlierErrors(skipping: Checked, strict: Checked): Unconcluded {
  const errors = errorsOf(strict).filter((error) => !isAboutUndefined(error));
  if (strict.details.hasKeptGoing !== true || skipping.problem === null || errors.length === 0) return skipping;
  const details = { ...strict.details, furtherErrors: [] };
  const checkErrors = errors.map((error) => ({
    ...strict,
    covered: [],
    refuted: undefined,
    findings: [error],
    details,
  }));
  return withCheckErrors(skipping, checkErrors, skipping.problem);
}
