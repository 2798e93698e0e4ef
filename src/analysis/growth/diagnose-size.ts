import type { Problem, Program } from "../../core/ir/ir.ts";
import { mentionedVariables } from "../../core/ir/mentioned-variables.ts";
import type { ActionLabel } from "../../core/trace/index.ts";
import type { QuintSpec } from "../../core/trace/quint-notation.ts";
import { createLevelled, type Levelled } from "../../semantics/evaluator/index.ts";
import { type Part, unfoldFully } from "../../frontend/config/part.ts";
import { abandonAfter, type Budget, tuning } from "../../runtime/index.ts";
import { assignmentOf } from "../explain/assignment.ts";
import { nameSteps, withActions } from "../explain/index.ts";
import { stepScene } from "../explain/scene.ts";
import { takenPart } from "../explain/taken-part.ts";
import { problemOfGoals } from "../goals/index.ts";
import { coneOfInfluence } from "../../semantics/actions/cone/cone-of-influence.ts";
import { ValueCounter, type ValueCounts } from "../../engines/shared/states/value-counter.ts";
import { growingMeasures } from "./growing-measures.ts";
import { type MeasureText, measureText } from "./measure-text.ts";
import type { Measure, MeasureKind } from "./measures.ts";
import { inQuint } from "./quint-text.ts";
import { canSample } from "./sampling.ts";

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
  /** A bound that leaves room for a few of the increments that were seen, also after every action that was taken. */
  readonly bound: number;
  /** An action that has raised it, with the span of its assignment; null if it is not known. */
  readonly action: Pick<ActionLabel, "name" | "span"> | null;
  /** A VIEW can omit the variable: no guard, check or constraint depends on it, and there is no temporal property. */
  readonly isUnread: boolean;
  /** The VIEW omits the variable, but the temporal properties are checked without it. */
  readonly isOutsideView?: true;
}

interface Context {
  /** The witnesses of the run, which may read any variable. */
  readonly witnesses?: readonly string[] | undefined;
  readonly quint?: QuintSpec | undefined;
}

/** Samples the behaviours for a fixed amount of work. Returns null unless `canSample`, or if it reaches no
 *  state. Without a time limit, the result is always the same. */
export function diagnoseSize(
  problem: Problem,
  budget: Budget,
  { witnesses = [], quint }: Context = {},
): Diagnosis | null {
  if (!canSample(problem)) return null;
  const { program, view } = problem;
  const behaviours = problemOfGoals(problem, []);
  const viewed = view && listedIn(program, { expr: view.expr, frames: [] });
  const variables: readonly number[] =
    viewed !== null && problem.liveness.length === 0 ? viewed : program.variables.map(({ id }) => id);
  const counter = new ValueCounter(variables);
  // a counter outside the VIEW may still limit the others
  const all = growingMeasures(behaviours, counter, budget);
  const found = all.filter(({ location }) => variables.includes(location.variable));
  if (counter.states === 0 || variables.length === 0) return null;
  // temporal properties are checked without the VIEW, and a Quint spec has none
  const mayHaveView = problem.liveness.length === 0 && quint === undefined;
  const cone = found.length > 0 && witnesses.length === 0 && mayHaveView ? coneOfInfluence(problem) : null;
  const levelled = createLevelled(program);
  const growing = found.slice(0, tuning.diagnosis.maxListed).map((measure): Growth => {
    const { location, kind, start, max } = measure;
    const bound = boundOf(measure);
    const variable = program.variables[location.variable].name;
    const action = raisingAction(behaviours, measure, levelled);
    const isUnread = cone?.has(location.variable) === false;
    const tla = measureText(program, measure);
    const text = quint === undefined ? tla : inQuint(quint, variable, measure, tla);
    const isOutsideView =
      view !== null && !mentionedVariables(program, view.expr).has(program.variables[location.variable].id);
    return { ...text, variable, kind, start, max, bound, action, isUnread, ...(isOutsideView && { isOutsideView }) };
  });
  return { growing, sample: counter.counts(program, false) };
}

/** Allows as many of the largest increment as were recorded. Reaching the value that the actions need counts as one. */
function boundOf({ start, firstMaxima, needed }: Measure): number {
  // the jump from a negative placeholder is no increment
  const values = [start, ...firstMaxima].map((value) => Math.max(0, value));
  const increment = Math.max(1, ...values.slice(1).map((value, i) => value - values[i]));
  return Math.max(values[0] + increment, needed) + (firstMaxima.length - 1) * increment;
}

/** Returns the variables that a VIEW keeps whole. It may hide the growth of any other. */
function listedIn(program: Program, view: Part): readonly number[] {
  const { expr, frames } = unfoldFully(program, view);
  if (expr.kind === "variable") return [expr.variable];
  const fields = expr.kind === "record" ? expr.fields.map(({ value }) => value) : [];
  const parts = expr.kind === "tuple" ? expr.elements : fields;
  return [...new Set(parts.flatMap((part) => listedIn(program, { expr: part, frames })))];
}

function raisingAction(problem: Problem, { example, location }: Measure, levelled: Levelled): Growth["action"] {
  const variables = problem.program.variables.map(({ name }) => name);
  const states = [example.prefix ?? example, example].map(({ state }) => ({ values: state, action: null }));
  const briefly = <T>(work: () => T): T | undefined => abandonAfter(tuning.diagnosis.naming, work);
  const trace = briefly(() => withActions(problem, { variables, states }, levelled));
  if (trace === undefined) return null;
  const { action } = (briefly(() => nameSteps(problem, trace)) ?? trace).states[1];
  const { program, next } = problem;
  if (action === null || next === null) return null;
  const scene = stepScene(program, trace, 1);
  const { id } = program.variables[location.variable];
  const assignment = briefly(() => assignmentOf(scene, takenPart(scene, next, trace.states[1].action), id));
  return { name: action.name, span: assignment?.span ?? action.span };
}
