import type { Problem, Program } from "../../core/ir/ir.ts";
import type { ActionLabel } from "../../core/trace/index.ts";
import { readsLevel } from "../../engines/simulation/is-resumable.ts";
import type { Path } from "../../engines/simulation/path.ts";
import { Stepper } from "../../engines/simulation/stepper.ts";
import { createLevelled, type Evaluator, type Levelled } from "../../eval/explicit/index.ts";
import { type Part, unfoldFully } from "../../frontend/config/part.ts";
import { abandonAfter, type Budget, tuning } from "../../runtime/index.ts";
import { searchedExpressions } from "../../search/aspect.ts";
import { searchTools } from "../../search/search-tools.ts";
import { SharedSearch } from "../../search/shared-search.ts";
import { nameSteps, withActions } from "../explain/index.ts";
import { problemOfGoals } from "../goals/index.ts";
import { climb, isRising } from "./climb.ts";
import { coneOfInfluence } from "./cone-of-influence.ts";
import { ValueCounter, type ValueCounts } from "./count-values.ts";
import { type MeasureText, measureText } from "./measure-text.ts";
import { type Measure, type MeasureKind, Measures, stepsTo } from "./measures.ts";
import { canSample, sampleWithin } from "./sampling.ts";
import { statedLimits } from "./stated-limits.ts";

/** The likely reasons why a search does not finish. */
export interface Diagnosis {
  /** The most likely cause comes first. */
  readonly growing: readonly Growth[];
  readonly sample: ValueCounts;
}

/** A part of the state that has kept growing in walks within the constraints. That does not prove it unbounded. */
export interface Growth extends MeasureText {
  readonly variable: string;
  readonly kind: MeasureKind;
  /** The first and the largest value of the measure. */
  readonly start: number;
  readonly max: number;
  /** The action that has raised it last; null if it is not known. */
  readonly action: Pick<ActionLabel, "name" | "span"> | null;
  /** No guard, check, constraint or fairness condition depends on the variable. */
  readonly isUnread: boolean;
}

/** Samples the behaviours for `tuning.diagnosis.seconds` of work. Returns null unless `canSample`, or if it reaches no
 *  state. Without a time limit, the result is always the same. */
export function diagnoseSize(problem: Problem, budget: Budget): Diagnosis | null {
  if (!canSample(problem)) return null;
  const { program, view } = problem;
  const behaviours = problemOfGoals(problem, []);
  const variables = view ? listedIn(program, { expr: view.expr, frames: [] }) : program.variables.map(({ id }) => id);
  const tools = searchTools(behaviours, { mode: "bfs", seed: 1, shared: new SharedSearch(1) });
  const measures = new Measures(variables);
  const counter = new ValueCounter(variables);
  sampleWithin(budget, tuning.diagnosis.seconds, () =>
    climb(new Stepper(tools, 1), measures, ({ state }) => counter.add(state)),
  );
  if (counter.states === 0 || variables.length === 0) return null;
  const found = growingMeasures(behaviours, tools.evaluator, measures.all);
  const cone = found.length === 0 ? null : coneOfInfluence(problem);
  const levelled = createLevelled(program);
  const growing = found.slice(0, tuning.diagnosis.maxListed).map((measure): Growth => {
    const { location, kind, start, max, path } = measure;
    const variable = program.variables[location.variable].name;
    const action = abandonAfter(tuning.diagnosis.naming, () => lastAction(behaviours, path, levelled)) ?? null;
    const isUnread = cone?.has(location.variable) === false;
    return { ...measureText(program, measure), variable, kind, start, max, action, isUnread };
  });
  return { growing, sample: counter.counts(program, false) };
}

/** Returns the variables that a VIEW keeps whole. It may hide the growth of any other. */
function listedIn(program: Program, view: Part): readonly number[] {
  const { expr, frames } = unfoldFully(program, view);
  if (expr.kind === "variable") return [expr.variable];
  const fields = expr.kind === "record" ? expr.fields.map(({ value }) => value) : [];
  const parts = expr.kind === "tuple" ? expr.elements : fields;
  return [...new Set(parts.flatMap((part) => listedIn(program, { expr: part, frames })))];
}

/** Returns the measures that have kept rising. It returns none while one of them is still short of a limit, since the
 *  others may stop with it. */
function growingMeasures(problem: Problem, evaluator: Evaluator, all: readonly Measure[]): readonly Measure[] {
  const rising = all.filter((one) => one.raises >= tuning.diagnosis.minRaises && isRising(one));
  if (rising.length === 0 || searchedExpressions(problem).some((e) => readsLevel(problem.program, e))) return [];
  const limits = statedLimits(problem, evaluator, all);
  const amounts = rising.filter((one) => !isSize(one));
  if (amounts.some(({ location, max }) => max <= limits[location.variable] + 1)) return [];
  // a set over finitely many values is bounded, however large it gets
  const hasGrowingMembers = ({ location }: Measure): boolean =>
    amounts.some((one) =>
      stepsTo(one.location).some((step) => step.location === location && step.selector !== "entry"),
    );
  // a counter precedes the messages and logs that hold copies of it
  const containers = new Set(rising.map(({ location }) => location));
  const rank = (one: Measure): number =>
    stepsTo(one.location).some(({ location, selector }) => containers.has(location) || selector === "member")
      ? 2
      : Number(isSize(one));
  return rising
    .filter((one) => !isSize(one) || hasGrowingMembers(one))
    .sort((a, b) => rank(a) - rank(b) || b.raises - a.raises);
}

const isSize = ({ kind }: Measure): boolean => kind === "size" || kind === "domain";

function lastAction(problem: Problem, path: Path, levelled: Levelled): Growth["action"] {
  const variables = problem.program.variables.map(({ name }) => name);
  const states = [path.prefix ?? path, path].map(({ state }) => ({ values: state, action: null }));
  const { action } = nameSteps(problem, withActions(problem, { variables, states }, levelled)).states[1];
  return action && { name: action.name, span: action.span };
}
