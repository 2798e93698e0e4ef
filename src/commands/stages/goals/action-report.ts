import { actionGoal, type Goal, type GoalResult, type GoalTable, switchedOff } from "../../../analysis/goals/index.ts";
import type { Diagnostic } from "../../../core/diagnostic/index.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import type { Checked, ListedGoal } from "../../answer/index.ts";
import { type Action, keyOf, labelActions, listActions, wrapperLabels } from "../../../semantics/actions/index.ts";
import { type Untaken, untakenAmong, untakenByAll, untakenFindings } from "../../../semantics/verdict/untaken.ts";
import { untakenBy } from "../../../engines/shared/states/vacuity-of.ts";
import { premiseDiagnostic } from "./catalogue.ts";
import type { GoalReport, GoalSubject } from "./goal-report.ts";

type Named = Pick<Action, "name" | "span" | "key">;

/** Makes a goal of each action that the engines have neither taken nor excluded, and renews their warnings (W603). The
 *  engines know only labels, so most inner actions are goals. */
export function actionReport({ answer, problem, depth, listsAll }: GoalSubject): GoalReport {
  const { untaken, coverage, search } = answer.details;
  const counted = untakenBy(problem, search?.actions ?? [], 0);
  const missed = untakenByAll([counted, untaken, coverage?.untaken].filter((list) => list !== undefined));
  const actions = listActions(problem);
  const labels = (problem.next === null ? [] : labelActions(problem.program, problem.next)).map(
    (label): Named => ({ ...label, key: keyOf(label) }),
  );
  const inner = actions.filter(({ key }) => !labels.some((label) => label.key === key));
  const shown = withWrappers(actions, new Set(wrapperLabels(problem).map(keyOf)), labels);
  const stepsByKey = new Map(
    [...missed, ...untakenAmong(inner, missed)].map((one) => [keyOf(one), one.steps ?? Infinity]),
  );
  const goals = new Map<Named, Goal>();
  for (const action of [...labels, ...inner]) {
    const steps = stepsByKey.get(keyOf(action));
    const isListed = listsAll && shown.some(({ key }) => key === action.key);
    const isLabel = labels.includes(action);
    if (isListed ? steps !== Infinity : steps !== undefined && steps < depth)
      goals.set(action, { ...actionGoal(problem, action), isMinor: !isLabel, ...(isLabel && { label: action.key }) });
  }
  const resultOf = (action: Named, table: GoalTable): GoalResult => {
    const goal = goals.get(action);
    const own: GoalResult = goal === undefined ? { status: "not reached", depth: -1 } : table.resultOf(goal);
    const steps = stepsByKey.get(keyOf(action));
    if (own.status === "reached") return own;
    if (steps === undefined) return { status: "reached", depth: null };
    if (own.status === "unreachable" || steps === Infinity) return { status: "unreachable" };
    return { ...own, depth: Math.max(own.depth, steps) };
  };
  // a search for goals that has stopped short of the answer's depth is no reason for a warning
  const notable = (left: readonly Untaken[]): readonly Untaken[] =>
    left.map((one) => ((one.steps ?? Infinity) < depth && !stepsByKey.get(keyOf(one)) ? { ...one, steps: 0 } : one));
  const addTo = (given: Checked, table: GoalTable): Checked => {
    const listed = (action: Named): ListedGoal => ({
      kind: "action",
      name: action.name,
      span: action.span,
      ...resultOf(action, table),
    });
    const innerActions = inner.map(listed);
    const details = { ...given.details, ...(inner.length > 0 && { innerActions }) };
    if (labels.length + inner.length === 0 || (!listsAll && stepsByKey.size === 0)) return { ...given, details };
    const left = untakenIn(labels.map(listed));
    // the warning about a label stands for the actions inside it
    const implied = new Set(untakenAmong(inner, notable(left)).flatMap((one) => (one.steps === 0 ? [] : keyOf(one))));
    const own = untakenIn(innerActions).filter((one) => !implied.has(keyOf(one)));
    const findings = findingsOf(problem, notable([...left, ...own]), depth);
    const all = shown.map((action) => listed(labels.find(({ key }) => key === action.key) ?? action));
    return {
      ...given,
      warnings: [...given.warnings.filter(({ code }) => code !== "W603"), ...findings],
      details: { ...details, untaken: left, ...(listsAll && { goals: all }) },
    };
  };
  return { goals: [...goals.values()], addTo };
}

/** Returns a note for the actions that constants switch off, and warnings for the others. */
function findingsOf(problem: Problem, untaken: readonly Untaken[], depth: number): readonly Diagnostic[] {
  const dead = untaken.filter(({ steps }) => steps !== 0);
  const off = switchedOff(problem, dead);
  const others = dead.filter((action) => !off.includes(action));
  const names = off.map(({ name }) => name);
  const notes = off.length === 0 ? [] : [premiseDiagnostic("N620", { names }, off[0].span)];
  return [...untakenFindings(others, depth), ...notes];
}

/** Puts each of the labels that is a wrapper before the first action inside it. */
function withWrappers(
  actions: readonly Action[],
  keys: ReadonlySet<string>,
  labels: readonly Named[],
): readonly Named[] {
  const wrappers = labels.filter(({ key }) => keys.has(key));
  const around = (action: Action): readonly Named[] => wrappers.filter(({ key }) => action.labels?.includes(key));
  return [...new Set([...actions.flatMap((action) => [...around(action), action]), ...wrappers])];
}

function untakenIn(listed: readonly ListedGoal[]): readonly Untaken[] {
  return listed.flatMap(({ name, span, ...result }) =>
    result.status === "reached" ? [] : [{ name, span, steps: result.status === "unreachable" ? null : result.depth }],
  );
}
