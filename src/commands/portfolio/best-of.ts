import type { EngineName, EngineSummary } from "../answer/index.ts";
import { noSpan } from "../../base/span.ts";
import { engineDiagnostic } from "../../semantics/verdict/catalogue.ts";
import { unknownIn } from "../../semantics/verdict/conclude.ts";
import { evidenceOf } from "../../semantics/verdict/evidence.ts";
import type { Obligation } from "../../semantics/verdict/obligation.ts";
import { untakenByAll, untakenFindings } from "../../semantics/verdict/untaken.ts";
import { type Unknown, unknownVerdict } from "../../semantics/verdict/verdict.ts";
import { type Attempt, hasSeenAll, ownVerdict } from "./attempt.ts";
import { withFurtherErrors } from "./further-errors.ts";
import { completed, depthOf, isShortest, ranked, refusalIn, violationsIn } from "./join-attempts.ts";
import { isEngine } from "./strategies.ts";
import type { Result } from "../task/strategy-events.ts";
import { isBoundedSearch, isExplicitSearch, isSampler } from "./roles.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";

/** Why a run ended while strategies were still running: the time limit, Ctrl-C, or its work budget. */
type Cut = "timeout" | "interrupted" | "budget";

/** Whether the warning is about a property that is always true. It holds whichever engine gives the answer. */
export const isTautology = ({ code }: Diagnostic): boolean => code === "W605";

/** Returns the evidence of the strongest engine, with a summary of each in `details.engines`.
 *  Precondition: all engines checked the same model, which has these obligations. */
export function bestOf(given: readonly Attempt[], cut: Cut, obligations?: readonly Obligation[]): Result {
  const attempts = completed(given, obligations);
  const refusal = refusalIn(attempts);
  if (refusal !== undefined) return refusal;
  const violated = violationsIn(attempts).at(0);
  // the shortest counterexample that is longer than the user's `--length`; it refutes a complete answer
  const [beyond] = attempts
    .flatMap((a) => a.beyond ?? [])
    .sort((a, b) => a.trace.states.length - b.trace.states.length);
  const complete = beyond === undefined ? ranked(attempts, "complete").at(0) : undefined;
  const own = (violated ?? complete ?? ranked(attempts, "bounded").at(0))?.answer ?? undecided(attempts, cut);
  const engines = given.flatMap((attempt) => (isEngine(attempt.engine) ? summaryOf(attempt.engine, attempt, cut) : []));
  const details = { ...own.details, ...(beyond && { beyond }), engines };
  // another engine may perform a check that this one skips
  const warnings = own.warnings.filter(({ code }) => code !== "W304" && code !== "E601");
  if (violated !== undefined) {
    // an evaluation may fail in one engine only
    const found = attempts.flatMap((a) => a.found).filter(({ kind }) => kind !== "evaluation-error");
    const shortest = { ...details, isShortest: isShortest(violated, attempts) };
    return withFurtherErrors({ ...own, warnings, details: shortest }, found);
  }
  const walks = attempts.find(isSampler);
  const coverage = complete ? undefined : (walks?.answer?.details.coverage ?? walks?.progress?.coverage);
  // an action is never taken (W603, W608) only if no engine took it
  const lists = attempts.map(({ answer }) => answer?.details.untaken).filter((list) => list !== undefined);
  const untaken = lists.length > 0 ? untakenByAll(lists) : undefined;
  const isUnconfirmed = attempts.some((a) => isExplicitSearch(a) && a.isErrorReachable === true && a.answer !== own);
  return {
    ...own,
    warnings: [
      ...warnings.filter(({ code }) => code !== "W603" && code !== "W608"),
      ...attempts.flatMap(({ answer }) => answer?.warnings.filter(isTautology) ?? []),
      ...untakenFindings(untaken ?? []),
      ...(complete === undefined && own.omissions.length === 0 ? attempts.flatMap(lostStatesOf) : []),
      ...(isUnconfirmed ? [engineDiagnostic("W631", undefined, noSpan)] : []),
    ],
    details: { ...details, ...(untaken && { untaken }), ...(coverage && { coverage }) },
  };
}

/** Says why a search has lacked states, which a bounded answer of another engine does not. */
const lostStatesOf = ({ lostStates }: Attempt): Result["warnings"] =>
  lostStates === undefined ? [] : [engineDiagnostic("N633", { reason: lostStates.detail }, lostStates.span ?? noSpan)];

/** Builds the result when no engine has decided: the first reason that an engine gives. */
function undecided(all: readonly Attempt[], cut: Cut): Result {
  // the bounded search has accepted the model, so another engine's rejection is about a feature that only it lacks
  const attempts = all.some(isBoundedSearch) ? all.filter((a) => ownVerdict(a)?.kind !== "error") : all;
  const causeOf = (attempt: Attempt | undefined): Unknown["cause"] => unknownIn(attempt?.answer)?.cause;
  // why the walks or an auxiliary strategy gave up says little about the model
  const earliest = attempts.find((a) => a.answer !== null && (hasSeenAll(a) || !(isSampler(a) || a.isAuxiliary)));
  // a construct that only the explicit search supports is not the obstacle if that search has given up too
  const needsExplicit = unknownIn(earliest?.answer)?.detail.includes("try talus explore") === true;
  const isObstacle = (a: Attempt): boolean =>
    causeOf(a) === "recursion" || (needsExplicit && unknownIn(a.answer)?.span !== undefined);
  const first = attempts.find((a) => isExplicitSearch(a) && isObstacle(a)) ?? earliest;
  // all engines reject the same temporal formulas, so prefer one that has also covered every reachable state
  const isFormula = causeOf(first) === "formula";
  const reported = attempts.find((a) => isFormula && hasSeenAll(a) && causeOf(a) === "formula") ?? first;
  // if the bounded search was stopped, report that, not another engine's unsupported feature such as Gen
  const isCut = cut !== "budget" && attempts.some((a) => isBoundedSearch(a) && a.isRunning && a.answer === null);
  const evidence = reported?.answer ?? evidenceOf([]);
  const own = unknownIn(reported?.answer);
  const isExplained = own !== undefined && !(isCut && !isFormula && own.reason === "incomplete");
  const findings = isExplained ? evidence.findings : [reasonOf(attempts, cut)];
  return { ...evidence, findings, depth: Math.max(0, depthOf(attempts)) };
}

/** Returns an `unknown` verdict that blames the limit that ended the run, or else the first failure of an engine. */
function reasonOf(attempts: readonly Attempt[], cut: Cut): Unknown {
  if (attempts.some(({ isRunning }) => isRunning) && cut !== "budget") return unknownVerdict("", -1, cut);
  const { failure, message = "no engine decided this model" } = attempts.find((a) => a.failure)?.failure ?? {};
  return failure === "memory" ? unknownVerdict("the checker's memory", -1, "memory") : unknownVerdict(message);
}

function summaryOf(engine: EngineName, attempt: Attempt, cut: Cut): EngineSummary {
  const { answer, failure, depth, seconds } = attempt;
  const progress = cut === "budget" ? (attempt.lastStep ?? attempt.progress) : attempt.progress;
  const { search, walks } = answer?.details ?? {};
  // walks do not count distinct states
  const { generated, distinct } = { generated: 0, distinct: 0, ...(search ?? walks ?? progress?.states) };
  const { detectedPermutations } = search ?? progress?.states ?? {};
  const isCompiled = search === undefined ? progress?.search === "compiled" : search.compiled !== undefined;
  const method = {
    ...(detectedPermutations && { detectedPermutations }),
    ...(isCompiled && { compiled: true as const }),
  };
  const states = generated > 0 ? { generated, distinct, ...method } : null;
  const verdict = ownVerdict(attempt) ?? null;
  const counts = {
    states,
    ...(search?.usesSymmetry === true && { usesSymmetry: true as const }),
    walks: walks?.walks ?? null,
  };
  return { engine, verdict, depth, seconds, ...counts, failure: failure?.failure ?? null };
}
