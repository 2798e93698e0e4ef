// Answers the usual question about a liveness counterexample: why does fairness not force the missing step?
// A `Scene` is a state or a step in which formulas are evaluated, and a `Part` is a subexpression with its scope.
import { junction } from "../../core/ir/build.ts";
import { close, type Part, unfold, unfoldFully } from "../../frontend/config/part.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/index.ts";
import { printValue } from "../../core/value/index.ts";
import { abandonAfter, tuning } from "../../runtime/index.ts";
import { applied, type DisabledAction, disabledActions } from "./disabled.ts";
import { readsOf } from "./reads.ts";
import { evaluate, instancesOf, type Scene } from "./scene.ts";
import { fairnessText, isQuint } from "./fairness-text.ts";
import type { MissedGoal } from "./starvation.ts";
import {
  changing,
  isEnabled,
  type Loop,
  loopOf,
  type Remedy,
  remediesOf,
  type UnfairAction,
} from "./unfair-actions.ts";
import { sourceText } from "../../semantics/problem/source-text.ts";

/** A fairness condition that allows a loop although its action is not taken there. */
export interface IdleAction {
  /** `WF_vars(Receive(p1))`. */
  readonly condition: string;
  readonly action: string;
  readonly isStrong?: true;
  /** "no change": the action is enabled, but none of its steps changes the subscript. */
  readonly because: "disabled" | "no change";
  /** The index of a state of the loop in which that reason holds. Under strong fairness, "disabled" holds in all. */
  readonly state: number;
  /** `SF_vars(Receive(p1))`, if that would exclude the loop because the action is enabled in another of its states. */
  readonly stronger: string | null;
  /** The reasons why the action is disabled in that state; empty unless they were requested. */
  readonly parts: readonly DisabledAction[];
  /** Whether it is an action of the process that starves; absent if no such process is known. */
  readonly starves?: boolean;
}

/** Explains why the spec's fairness conditions allow a lasso. `unfair` has the actions that lack one. */
export type WhyFair = {
  readonly unfair?: readonly UnfairAction[];
  /** The missed goal, if no steps lead there from the loop. */
  readonly unreachableGoal?: string;
} & WhyAllowed;

type WhyAllowed =
  | { readonly kind: "idle"; readonly actions: readonly IdleAction[] }
  /** Each action with a fairness condition is taken in the loop. */
  | { readonly kind: "taken" }
  /** The spec has no fairness condition. `stops` says that the loop is a single stuttering state, and `remedy` is a
   *  condition to suggest. */
  | { readonly kind: "no fairness"; readonly stops: boolean; readonly remedy: string; readonly isQuint?: true }
  /** The behaviour ends in a state with only stuttering steps, so no fairness condition could exclude it. */
  | { readonly kind: "no step"; readonly state: number }
  /** The fairness formula is not a conjunction of WF and SF, or it or Next cannot be evaluated. */
  | { readonly kind: "unknown" };

/**
 * Explains why a lasso is fair, by evaluating the fairness conditions in each state and step of its loop. Actions of
 * the starving process come first, then those that are enabled somewhere in the loop. `withParts` also computes
 * `parts`, which can be costly for an action with many choices.
 */
export function whyFair(
  problem: Problem,
  trace: Trace,
  property: string,
  sources: Sources,
  withParts: boolean,
  missed: MissedGoal | null,
): WhyFair {
  const loop = loopOf(problem.program, trace, sources);
  const [first] = loop.states;
  const starving = missed?.starvation.process ?? null;
  const conditions = [
    ...problem.fairness.flatMap((expr) => conditionsIn(first, { expr, frames: [] })),
    ...assumedConditions(problem, property, first),
  ];
  const { why, forced } =
    conditions.length === 0
      ? { why: withoutFairness(problem, loop.states, trace.states.length - 1), forced: [] }
      : whyIdle(conditions, loop, withParts, starving);
  if (why.kind === "no step" || (why.kind === "unknown" && conditions.length === 0)) return why;
  const { remedies, outlook } = remediesOf(problem, loop, missed?.goal ?? null);
  if (outlook === "unreachable" && missed !== null) return { ...why, unreachableGoal: missed.starvation.goal };
  const unfair = remedies
    .filter((remedy) => !forced.some((action) => sharesStep(loop, remedy, action)))
    .map(({ unfair, call }) =>
      starving === null ? unfair : { ...unfair, starves: isOfProcess(first, call, starving) },
    );
  return unfair.length === 0 ? why : { ...why, unfair };
}

/** Explains why each condition allows the loop. `forced`: the actions that strong fairness would force. */
function whyIdle(
  conditions: readonly (Condition | null)[],
  { start, states, steps }: Loop,
  withParts: boolean,
  starving: string | null,
): { readonly why: WhyAllowed; readonly forced: readonly Part[] } {
  const actions: IdleAction[] = [];
  const forced: Part[] = [];
  for (const condition of conditions) {
    if (condition !== null && isTaken(condition, steps)) continue;
    const idle = condition && idleAction(condition, states, start, withParts);
    if (condition === null || idle === null) return { why: { kind: "unknown" }, forced: [] };
    if (idle.stronger !== null) forced.push(condition.action);
    actions.push(starving === null ? idle : { ...idle, starves: isOfProcess(states[0], condition.action, starving) });
  }
  actions.sort((a, b) => rank(a) - rank(b));
  return { why: actions.length === 0 ? { kind: "taken" } : { kind: "idle", actions }, forced };
}

function sharesStep({ start, states }: Loop, { unfair, action }: Remedy, other: Part): boolean {
  const scene = states[unfair.state - start];
  return isEnabled(scene, junction("and", [changing(scene.program, action), close(other)]));
}

/** Returns the conditions that a property assumes, as in `WF_vars(A) => <>P`. If only a part of it assumes some, they
 *  need not hold in the lasso, and null stands for them. */
function assumedConditions({ liveness }: Problem, property: string, scene: Scene): readonly (Condition | null)[] {
  const inAll = (parts: readonly Part[]): readonly (Condition | null)[] =>
    parts.flatMap(assumedBy).map((condition) => (parts.length === 1 ? condition : null));
  const assumedBy = (part: Part): readonly (Condition | null)[] => {
    const { expr, frames } = unfoldFully(scene.program, part);
    const at = (e: Expr): Part => ({ expr: e, frames });
    if (expr.kind === "and") return inAll(expr.items.map(at));
    if (expr.kind === "forall") return assumedBy(at(expr.body)).map(() => null);
    if (expr.kind !== "builtin" || expr.operator !== "=>") return [];
    const [premise, conclusion] = expr.arguments.filter((operand) => operand.kind !== "lambda").map(at);
    const conditions = conditionsIn(scene, premise);
    return [...(conditions.some((condition) => condition !== null) ? conditions : []), ...assumedBy(conclusion)];
  };
  return inAll(liveness.filter(({ name }) => name === property).map(({ expr }) => ({ expr, frames: [] })));
}

/** The sort key: actions of the starving process come first, and then those that strong fairness would force. */
const rank = ({ starves, stronger }: IdleAction): number => (starves === true ? 0 : 2) + (stronger === null ? 1 : 0);

/** Whether an action belongs to a process. The first of these that exists decides: the action's first argument, its
 *  outermost bound variable, or the keys at which it reads `pc`. */
function isOfProcess(scene: Scene, action: Part, process: string): boolean {
  const { expr, frames } = action;
  const [first] = expr.kind === "apply" ? applied(scene, expr, frames).arguments : [];
  if (first !== undefined) return first === process;
  const bound = frames.flatMap((frame) => (frame.kind === "definitions" && !frame.isLet ? frame.definitions : []));
  const [outermost] = bound.flatMap(({ body }) => (body.kind === "literal" ? [body.value] : []));
  if (outermost !== undefined) return printValue(outermost) === process;
  const isCounter = (variable: number): boolean => scene.program.variables[variable].name === "pc";
  const keys = readsOf(scene, action).flatMap(({ variable, path }) => (isCounter(variable) ? path.slice(0, 1) : []));
  return keys.length > 0 && keys.every((key) => printValue(key) === process);
}

/** Explains a lasso of a spec without fairness. `scenes` are the states of the loop, and `last` is its last index. */
function withoutFairness({ program, next }: Problem, scenes: readonly Scene[], last: number): WhyAllowed {
  const stops = scenes.length === 1;
  if (next === null) return { kind: "unknown" };
  const moves = !stops || canChange(scenes[0], next);
  if (moves === null) return { kind: "unknown" };
  if (!moves) return { kind: "no step", state: last };
  const name = sourceText({ expr: next, frames: [] }, scenes[0].sources);
  const nextName = /^[\w!]+$/.test(name) ? name : "Next";
  const action = stops ? nextName : "A"; // "A" is a placeholder: fairness of Next would not exclude a real loop
  if (!isQuint(program)) return { kind: "no fairness", stops, remedy: fairnessText(program, action, false) };
  const step = next.kind === "apply" ? program.definitions[next.definition].name : "step";
  return { kind: "no fairness", stops, remedy: fairnessText(program, stops ? step : action, false), isQuint: true };
}

/** Whether some step leads to a different state; true if Next cannot be evaluated, and null if the budget ends
 *  first. */
function canChange(scene: Scene, next: Expr): boolean | null {
  const { span } = next;
  const body = changing(scene.program, next);
  const search = (): boolean => evaluate(scene, { expr: { kind: "enabled", body, span }, frames: [] }) !== false;
  return abandonAfter(tuning.budgets.lastSuccessors, search) ?? null;
}

/** One conjunct `WF_subscript(action)` or `SF_subscript(action)`. */
export interface Condition {
  readonly strong: boolean;
  readonly subscript: Part;
  readonly action: Part;
  /** ENABLED <<action>>_subscript */
  readonly possible: Part;
  /** <<action>>_subscript */
  readonly step: Part;
}

/** The maximum number of instances that are examined for one quantifier. */
const maxInstances = 1000;

/** Returns the WF and SF conjuncts of a formula, with null for each conjunct of another form. */
export function conditionsIn(scene: Scene, part: Part): readonly (Condition | null)[] {
  const { expr, frames } = part;
  if (expr.kind === "and") return expr.items.flatMap((item) => conditionsIn(scene, { expr: item, frames }));
  if (expr.kind === "forall") {
    const instances = instancesOf(scene, expr.bindings, frames, maxInstances);
    return (
      instances?.flatMap((instance) => conditionsIn(scene, { expr: expr.body, frames: instance.frames })) ?? [null]
    );
  }
  if (expr.kind === "temporal" && (expr.operator === "weak-fairness" || expr.operator === "strong-fairness")) {
    const [subscript, action, possible] = expr.arguments;
    const step: Expr = { kind: "angle-action", action, subscript, span: expr.span };
    const at = (e: Expr): Part => ({ expr: e, frames });
    const strong = expr.operator === "strong-fairness";
    return [{ strong, subscript: at(subscript), action: at(action), possible: at(possible), step: at(step) }];
  }
  const inner = unfold(scene.program, part);
  return inner === null ? [null] : conditionsIn(scene, inner);
}

function isTaken({ step }: Condition, steps: readonly Scene[]): boolean {
  return steps.some((scene) => evaluate(scene, step) === true);
}

/**
 * Explains why a condition does not force its action; null if it cannot be evaluated to false in any state of the loop.
 */
function idleAction(
  condition: Condition,
  scenes: readonly Scene[],
  loop: number,
  withParts: boolean,
): IdleAction | null {
  const { strong, subscript, action, possible } = condition;
  const { expr, frames } = action;
  const enabled: Part = { expr: { kind: "enabled", body: expr, span: expr.span }, frames };
  const firstIdle = scenes.findIndex((scene) => evaluate(scene, possible) === false);
  if (firstIdle < 0) return null;
  const stuttersAt = strong ? scenes.findIndex((scene) => evaluate(scene, enabled) === true) : -1;
  const disabledAt = stuttersAt < 0 ? firstIdle : stuttersAt;
  const scene = scenes[disabledAt];
  const text = sourceText(action, scene.sources);
  const written = (isStrong: boolean): string =>
    isQuint(scene.program)
      ? sourceText(condition.step, scene.sources).replace("weakFair", isStrong ? "strongFair" : "weakFair")
      : `${isStrong ? "SF" : "WF"}_${sourceText(subscript, scene.sources)}(${text})`;
  const strongWouldForce = !strong && scenes.some((other) => evaluate(other, possible) === true);
  const hasStep = evaluate(scene, enabled) === true;
  return {
    condition: written(strong),
    action: text,
    ...(strong && { isStrong: true }),
    because: hasStep ? "no change" : "disabled",
    state: loop + disabledAt,
    stronger: strongWouldForce ? written(true) : null,
    parts: hasStep || !withParts ? [] : disabledActions(scene, action),
  };
}
