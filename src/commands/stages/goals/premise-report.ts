import { type GoalTable, type Premise, premisesOf } from "../../../analysis/goals/index.ts";
import type { Checked, ListedGoal } from "../../answer/index.ts";
import type { Diagnostic, Sources } from "../../../core/diagnostic/index.ts";
import { premiseDiagnostic } from "./catalogue.ts";
import type { GoalReport, GoalSubject } from "./goal-report.ts";

/** Makes goals of the premises, and reports the properties that hold only because one is not true (W612, W613, N614). */
export function premiseReport({ answer, problem, depth, listsAll }: GoalSubject): GoalReport {
  const { obligations = [], model } = answer;
  const all = premisesOf(problem);
  const isClaimed = ({ name, guards }: Premise): boolean => {
    const statuses = obligations.filter((one) => one.name === name).map(({ result }) => result.status);
    const isChecked = depth < Infinity || statuses.some((status) => status !== "unchecked");
    return guards !== "subformula" && isChecked && !statuses.includes("violated");
  };
  const hasSearched = depth >= 0 || answer.details.coverage !== undefined;
  const goals = all.filter((premise) => listsAll || (hasSearched && isClaimed(premise)));
  const addTo = (given: Checked, table: GoalTable): Checked => {
    if (goals.length === 0 && !listsAll) return given;
    const isReached = (premise: Premise): boolean => table.resultOf(premise).status === "reached";
    const isOutermost = ({ parent }: Premise): boolean => parent === null || isReached(all[parent]);
    const missed = goals.filter(
      (one) => isClaimed(one) && table.isSearchable(one) && !isReached(one) && isOutermost(one),
    );
    const listed = goals.map((premise): ListedGoal => {
      const { name, span } = premise;
      return { kind: "premise", name, span, text: textOf(premise, model.sources), ...table.resultOf(premise) };
    });
    return {
      ...given,
      warnings: [...given.warnings, ...diagnosticsOf(missed, table, depth)],
      details: { ...given.details, goals: [...listed, ...(given.details.goals ?? [])] },
    };
  };
  return { goals, addTo };
}

/** Returns the source text of a premise, on one line. */
export function textOf({ span: { file, start, end }, isSet }: Premise, sources: Sources): string {
  const text = (sources.get(file) ?? "").slice(start, end).replaceAll(/\s+/g, " ");
  return isSet ? `${text} is not empty` : text;
}

/** Returns a warning for each premise that is never true, one for those that are false up to the depth of the answer,
 *  and a note for the undecided ones. */
function diagnosticsOf(missed: readonly Premise[], table: GoalTable, depth: number): readonly Diagnostic[] {
  const [never, bounded, undecided]: Premise[][] = [[], [], []];
  for (const premise of missed) {
    const result = table.resultOf(premise);
    (result.status !== "not reached" ? never : depth >= 0 && result.depth >= depth ? bounded : undecided).push(premise);
  }
  const subjectOf = ({ name, guards }: Premise): string => (guards === "property" ? name : `a conjunct of ${name}`);
  const grouped = (code: "W613" | "N614", group: readonly Premise[]): readonly Diagnostic[] =>
    group.length === 0
      ? []
      : [premiseDiagnostic(code, { names: [...new Set(group.map(subjectOf))], steps: depth }, group[0].span)];
  const warnings = never.map((one) => {
    const isAboutAllStates = one.negations.some(({ about }) => about !== "initial state");
    return premiseDiagnostic("W612", { name: subjectOf(one), isSet: one.isSet, isAboutAllStates }, one.span);
  });
  const distinct = new Map(warnings.map((warning) => [JSON.stringify(warning), warning]));
  return [...distinct.values(), ...grouped("W613", bounded), ...grouped("N614", undecided)];
}
