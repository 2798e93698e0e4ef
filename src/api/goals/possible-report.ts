import { type GoalTable, hidingConstraints, predicateGoal, withinConstraints } from "../../analysis/goals/index.ts";
import type { Checked, Witness } from "../../answer/index.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Check } from "../../core/ir/ir.ts";
import { evaluationDiagnostic } from "../../eval/explicit/catalogue.ts";
import { narrowed, reachedGoals } from "../../eval/verdict/coverage.ts";
import { refutedIn } from "../../eval/verdict/evidence.ts";
import type { ObligationId } from "../../eval/verdict/obligation.ts";
import { notChecked } from "../../eval/verdict/omission.ts";
import { constraintsOf, restrictionText } from "../../eval/verdict/restriction.ts";
import { type Finding, unknownVerdict } from "../../eval/verdict/verdict.ts";
import type { Budget } from "../../runtime/index.ts";
import { answerOf } from "../../run/answer/answer-of.ts";
import type { GoalReport, GoalSubject } from "./goal-report.ts";
import { orBugReport } from "./or-bug-report.ts";

/** Gives each _POSSIBLE the answer of a witness. The searches only count its states, and a VIEW or a SYMMETRY may hide
 *  them all. `draft` is the answer if the run ends before the goals are decided. */
export function possibleReport(
  { answer, problem }: GoalSubject,
  budget: Budget,
): GoalReport & { readonly draft: () => Checked } {
  const checks = checksOf(problem, "possible");
  const statusOf = ({ name }: Check): string | undefined =>
    answer.obligations?.find((one) => one.kind === "possible" && one.name === name)?.result.status;
  const isExcluded = (check: Check): boolean =>
    statusOf(check) === "violated" && (problem.view ?? problem.symmetry) === null;
  const goals = new Map(
    checks
      .filter((check) => !isExcluded(check))
      .map((check) => [check, withinConstraints(problem, predicateGoal(check))]),
  );
  const within = constraintsOf(problem).map((one) => restrictionText([one]));
  const witnessOf = (check: Check, table?: GoalTable): Witness => {
    const common = { name: check.name, about: check.about === "step" ? "step" : "state" } as const;
    const goal = goals.get(check);
    const [result, trace] = goal === undefined ? [] : [table?.resultOf(goal), table?.traceOf(goal)];
    // a trace of one PlusCal text says nothing about the other
    const isConclusive = answer.model.request.inDoubt === undefined || statusOf(check) === "proved";
    if (trace != null && isConclusive) return { ...common, status: "reached", trace };
    if (goal === undefined || result?.status === "unreachable") return { ...common, status: "unreachable", within };
    return { ...common, status: "not reached", depth: result?.status === "not reached" ? result.depth : -1, within };
  };
  const revised = (given: Checked, table?: GoalTable): Checked =>
    checks.reduce((whole, check) => {
      const [witness, before] = [witnessOf(check, table), statusOf(check)];
      // like TLC, the search also counts a state after a step that an ACTION_CONSTRAINT cuts off
      const isCertain = check.about === "step" || checksOf(problem, "restriction", "step").length === 0;
      if (before === "proved" && witness.status !== "reached" && isCertain) return whole;
      const listed = {
        ...whole,
        details: { ...whole.details, witnesses: [...(whole.details.witnesses ?? []), witness] },
      };
      const status = { reached: "proved", unreachable: "violated", "not reached": "unchecked" }[witness.status];
      return status === before ? listed : withResult(listed, check, witness);
    }, given);
  const addTo = async (given: Checked, table: GoalTable): Promise<Checked> => {
    const whole = revised(given, table);
    const missed = checks.filter(({ name }) =>
      whole.details.witnesses?.some((w) => w.name === name && w.status !== "reached"),
    );
    const hiding = await orBugReport(() => hidingConstraints(problem, missed.map(predicateGoal), budget));
    return { ...whole, warnings: [...whole.warnings, ...hiding] };
  };
  return { goals: [...goals.values()], addTo, draft: () => revised(answer) };
}

/** Replaces what the engines have said about one _POSSIBLE. */
function withResult(answer: Checked, { name, span }: Check, { status, about: what }: Witness): Checked {
  const isOwn = (finding: Finding): boolean =>
    finding.kind === "unknown"
      ? finding.cause === "bound" && finding.span?.file === span.file && finding.span.start === span.start
      : finding.kind === "assumption" && finding.diagnostic.code === "E538" && finding.name === name;
  const findings: Record<Witness["status"], readonly Finding[]> = {
    reached: [],
    unreachable: [{ kind: "assumption", name, diagnostic: evaluationDiagnostic("E538", { name, what }, span) }],
    "not reached": [
      unknownVerdict(`${name} was neither reached within the constraints, nor excluded without VIEW and SYMMETRY`),
    ],
  };
  const entry = answer.model.config?.possible.find(({ text }) => text === name)?.span;
  const isOther = (id: ObligationId): boolean => id.kind !== "possible" || id.name !== name;
  const refuted = refutedIn(answer).filter(isOther);
  return answerOf({
    ...answer,
    findings: [...answer.findings.filter((finding) => !isOwn(finding)), ...findings[status]],
    refuted: status === "unreachable" ? [...refuted, { kind: "possible", name }] : refuted,
    covered: [...narrowed(answer.covered, isOther), ...reachedGoals(status === "reached" ? [{ name }] : [])],
    omissions: answer.omissions.flatMap((one) =>
      one.reason === "unchecked" && one.checks?.includes(name)
        ? notChecked(one.checks.filter((n) => n !== name))
        : [one],
    ),
    // W304 says that the engine skips it
    warnings: answer.warnings.filter(({ code, span: at }) => code !== "W304" || at.start !== entry?.start),
  });
}
