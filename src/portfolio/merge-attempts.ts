import type { Checked, Details } from "../answer/index.ts";
import { InternalError } from "../base/invariant.ts";
import type { Diagnostic } from "../core/diagnostic/index.ts";
import type { Abilities, Model, Posed } from "../frontend/model/index.ts";
import { aliasOf } from "./run/apply-alias.ts";
import type { Run } from "./run/options.ts";
import { refused } from "./run/refused.ts";
import { unchecked } from "./run/unchecked.ts";
import { bestOf } from "./best-of.ts";
import { type Attempt, isInexact } from "./attempt.ts";
import { strengthOf } from "./rank.ts";
import { mergeObligations, type Obligation } from "../eval/verdict/obligation.ts";
import { hiddenInput } from "../search/hidden-input.ts";
import { constraintsOf, restricted } from "../eval/verdict/restriction.ts";
import { bareResult, type Result } from "../eval/verdict/result.ts";
import type { Problem } from "../core/ir/ir.ts";
import { decideObligations } from "./obligations/decide-obligations.ts";
import { listObligations } from "./obligations/list-obligations.ts";
import { requireObligations } from "./obligations/require-obligations.ts";
import { failureWarnings } from "./failures.ts";
import { contradictions } from "./contradictions.ts";
import { crossCheckWarnings } from "./run/cross-check-warnings.ts";
import { trivialEventualities } from "./run/trivial-eventualities.ts";
import { withQuintAdvice } from "./run/quint-wording.ts";

/** The features that `check` supports when it runs all engines. */
export const checkAbilities: Abilities = {
  traceInvariants: true,
  generators: true,
  checks: ["_POSSIBLE", "POSTCONDITION"],
};

/** Builds the final answer of `check`: the strongest result of any engine, with the merged obligations and warnings. */
export function mergeAttempts(model: Model, posed: Posed, attempts: readonly Attempt[], run: Run): Checked {
  const { problem } = posed;
  if (problem === null) return refused("check", model, posed.diagnostics, run);
  const best = bestOf(attempts, run.budget.spent() ?? "budget");
  const bug = attempts.find(({ failure }) => failure?.failure === "bug")?.failure;
  if (best.engine === null && bug != null) throw new InternalError(bug.message);
  // a depth may come from an engine's progress, which does not say whether a constraint has applied
  const isQualified = strengthOf(best.verdict) === "complete" || "within" in best.verdict;
  const verdict = isQualified ? best.verdict : restricted(best.verdict, constraintsOf(problem));
  const merged = requireObligations({
    kind: "checked",
    ...best,
    verdict,
    obligations: obligationsOf(listObligations("check", model, problem), { ...best, verdict }, attempts, problem),
    command: "check",
    model,
    problem,
    shown: aliasOf(problem),
    warnings: withoutDuplicates([
      ...posed.diagnostics,
      ...unchecked("check", model, problem, best.verdict),
      // W340 reports an unused replacement, but an engine that ignores --view cannot tell that it is unused
      ...best.warnings.filter(({ code }) => code !== "W340"),
      ...failureWarnings(attempts, best.verdict),
      ...contradictions(attempts),
      ...trivialEventualities(model, problem),
      ...crossCheckWarnings(best, problem),
    ]),
    stats: run.measured(best.stats),
  });
  return withQuintAdvice(merged);
}

/** Whether the explicit search may skip states of this problem. */
export function hidesStates(problem: Problem): boolean {
  return problem.view !== null || hiddenInput(problem) !== null;
}

/**
 * Returns the strongest result for each obligation, such as an invariant or the absence of deadlock. An engine that was
 * stopped contributes the depth that it reached.
 */
function obligationsOf(
  required: readonly Obligation[],
  best: Result<Details>,
  attempts: readonly Attempt[],
  problem: Problem,
): readonly Obligation[] {
  const listOf = (answer: Result<Details>): readonly Obligation[] =>
    answer.obligations ?? decideObligations(required, answer);
  const isViolated = strengthOf(best.verdict) === "violated";
  const hasError = isViolated || best.details.beyond !== undefined;
  const fromAnswers = attempts.flatMap((attempt) => [
    // once an error is known, a search that may have skipped states is not trusted
    ...(attempt.answer === null || (hasError && isInexact(attempt)) ? [] : listOf(attempt.answer)),
    ...(attempt.failure?.failure === "bug" ? [] : attempt.proved),
  ]);
  const fromProgress = attempts.flatMap(({ isThorough, isRunning, failure, answer, depth }) => {
    if (!isThorough) return [];
    const within = constraintsOf(problem);
    const reached = listOf(bareResult({ kind: "unknown", depth, reason: "interrupted", detail: "", within }));
    if (isRunning || failure !== null) return reached;
    // a search that continued beyond its bound before it gave up has checked its obligations to a greater depth
    const held = answer === null ? [] : listOf(answer).filter(({ result }) => result.status === "holds");
    const isDeeper = answer?.verdict.kind === "holds" && answer.verdict.depth < depth;
    return reached.filter(
      ({ kind, name }) => isDeeper && held.some((obligation) => obligation.kind === kind && obligation.name === name),
    );
  });
  // after a violation, the depths of the other engines depend on timing, so they are omitted
  const known = isViolated
    ? fromAnswers.filter(({ result }) => result.status === "proved")
    : [...fromAnswers, ...fromProgress];
  return mergeObligations([listOf(best), known, required], "strongest");
}

/** Removes duplicate diagnostics, which arise because all engines read the same model. */
function withoutDuplicates(all: readonly Diagnostic[]): readonly Diagnostic[] {
  return [...new Map(all.map((found) => [JSON.stringify(found), found])).values()];
}
