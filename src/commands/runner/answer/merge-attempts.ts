import type { Checked } from "../../answer/index.ts";
import { InternalError } from "../../../base/invariant.ts";
import type { Abilities, Model, Posed } from "../../../frontend/model/index.ts";
import type { Run } from "../../task/run.ts";
import { checked } from "./checked.ts";
import { needingAllStates } from "./needing-all-states.ts";
import { refused } from "./refused.ts";
import {
  afterEvent,
  type Attempt,
  bestOf,
  bugFacts,
  checkErrorsIn,
  contradictions,
  hasResult,
  isExplicitSearch,
  joinedCoverage,
} from "../../portfolio/index.ts";
import { hiddenInput } from "../../../engines/shared/states/hidden-input.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import { listObligations } from "../../task/list-obligations.ts";
import { verdictOf } from "../../../semantics/verdict/conclude.ts";
import { evidenceOf, refutedIn } from "../../../semantics/verdict/evidence.ts";
import { abandonAfter, tuning } from "../../../runtime/index.ts";
import { symmetryError } from "../../../engines/shared/symmetry/symmetry.ts";
import { withoutNamed } from "../../../core/ir/checks-of.ts";
import { failedChecks } from "../../portfolio/further-errors.ts";
import type { Options } from "../../task/options.ts";
import { type Fact, factsIn } from "../../../semantics/verdict/fact.ts";
import type { ObligationId } from "../../../semantics/verdict/obligation.ts";

/** The features that `check` supports when it runs all engines. */
export const checkAbilities: Abilities = {
  traceInvariants: true,
  generators: true,
  checks: ["_POSSIBLE", "POSTCONDITION"],
};

/** Builds the final answer of `check`: the findings of the strongest engine, with the coverage and warnings of all.
 *  `needsAllStates`: the user has asked for no bound. */
export function mergeAttempts(
  model: Model,
  posed: Posed,
  given: readonly Attempt[],
  run: Run,
  { bound, keepGoing, needsAllStates }: Pick<Options, "bound" | "keepGoing"> & { needsAllStates?: boolean } = {},
): Checked {
  const { problem } = posed;
  if (problem === null) return refused("check", model, posed.diagnostics, run);
  const attempts = given.map((attempt) => withSymmetryError(attempt, problem));
  const checkErrors = checkErrorsIn(attempts);
  const failed = failedChecks(checkErrors);
  const obligations = listObligations("check", model, problem).filter(({ name }) => !failed.includes(name));
  const best = bestOf(attempts, run.budget.spent() ?? "budget", obligations);
  const bug = attempts.find(({ failure }) => failure?.failure === "bug")?.failure;
  if (best.engine === null && bug !== undefined && checkErrors.length === 0) throw new InternalError(bug.message);
  const covered = joinedCoverage(best, attempts, withoutNamed(problem, failed));
  // W340 reports an unused replacement, but an engine that ignores --view cannot tell that it is unused
  const own = best.warnings.filter(({ code }) => code !== "W340");
  const bugs = bugFacts(attempts, verdictOf({ ...best, covered }));
  const facts = factsIn(
    best,
    { facts: lentFacts(attempts, [best, ...checkErrors].flatMap(refutedIn)) },
    { facts: bugs },
  );
  const evidence = { ...best, covered, facts, warnings: [...own, ...contradictions(attempts)] };
  const whole = { ...run, isPartial: false, profile: () => undefined };
  const question = { bound, checkErrors: keepGoing === true ? checkErrors : undefined };
  const concluded = checked("check", model, problem, evidence, posed.diagnostics, whole, best.details, question);
  const coveredByAny = attempts.flatMap(({ answer }) => answer?.covered ?? []);
  const answer = needsAllStates === true ? needingAllStates(concluded, coveredByAny) : concluded;
  // all engines read the same model, so they repeat each other
  return { ...answer, warnings: [...new Map(answer.warnings.map((one) => [JSON.stringify(one), one])).values()] };
}

/** Returns the facts of all attempts. A violation says more than those about its property, which depend on timing. */
function lentFacts(attempts: readonly Attempt[], violated: readonly ObligationId[]): readonly Fact[] {
  const isOpen = (name: string): boolean => !violated.some((id) => id.kind === "temporal" && id.name === name);
  return factsIn(...attempts.map(({ answer }) => answer)).filter((fact) =>
    fact.kind === "bad prefix" ? violated.length === 0 : !("names" in fact) || fact.names.some(isOpen),
  );
}

/** The explicit search begins by evaluating SYMMETRY, which most engines ignore. If one of them has answered before the
 *  search got that far, this gives the search the error that it would have reported. */
function withSymmetryError(attempt: Attempt, problem: Problem): Attempt {
  if (!isExplicitSearch(attempt) || attempt.lastStep !== undefined || hasResult(attempt)) return attempt;
  const error = abandonAfter(tuning.symmetry.validation, () => symmetryError(problem));
  if (error?.kind !== "error") return attempt;
  const answer = { ...evidenceOf([error]), engine: "explicit" };
  return afterEvent({ ...attempt, answer: null }, { kind: "answer", answer }, attempt.seconds);
}

/** Whether the explicit search may skip states of this problem. Without the options of the run, a VIEW counts. */
export const hidesStates = (problem: Problem, { trustView }: Options = { trustView: true }): boolean =>
  (problem.view !== null && trustView === true) || hiddenInput(problem) !== null;
