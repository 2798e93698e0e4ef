// Answers the usual question about a liveness counterexample: why does fairness not force the missing step?
// A `Scene` is a state or a step in which formulas are evaluated, and a `Part` is a subexpression with its scope.
import { isQuintSpec } from "../../base/path.ts";
import { type Part, unfold } from "../../frontend/config/part.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import type { Expr, Problem, Program } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/index.ts";
import { printValue } from "../../core/value/index.ts";
import { metered, ticksPerSecond, tuning } from "../../runtime/index.ts";
import { applied, type DisabledAction, disabledActions } from "./disabled.ts";
import { readsOf } from "./reads.ts";
import { evaluate, instancesOf, makeScene, type Scene } from "./scene.ts";
import { changing, type Loop, type UnfairAction, unfairActions } from "./unfair-actions.ts";
import { sourceText } from "../../eval/problem/source-text.ts";

/** A fairness condition that allows a loop although its action is not taken there. */
export interface IdleAction {
  /** `WF_vars(Receive(p1))`. */
  readonly condition: string;
  readonly action: string;
  /** "no change": the action is enabled, but none of its steps changes the subscript. */
  readonly because: "disabled" | "no change";
  /** The index of a state of the loop in which that reason holds. For strong fairness it holds in all of them. */
  readonly state: number;
  /** `SF_vars(Receive(p1))`, if that would exclude the loop because the action is enabled in another of its states. */
  readonly stronger: string | null;
  /** The reasons why the action is disabled in that state; empty unless they were requested. */
  readonly parts: readonly DisabledAction[];
  /** Whether it is an action of the process that starves; absent if no such process is known. */
  readonly starves?: boolean;
}

/** Explains why the spec's fairness conditions allow a lasso. `unfair` has the actions that lack one. */
export type WhyFair = { readonly unfair?: readonly UnfairAction[] } & WhyAllowed;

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
 * the `starving` process come first, then those that are enabled somewhere in the loop. `withParts` also computes
 * `parts`, which can be costly for an action with many choices.
 */
export function whyFair(
  problem: Problem,
  trace: Trace,
  sources: Sources,
  withParts: boolean,
  starving: string | null,
): WhyFair {
  const { program, fairness } = problem;
  const { states, loop = states.length - 1 } = trace;
  const scenes = states.map(({ values }, i) => makeScene(program, sources, values, null, i + 1)).slice(loop);
  const steps = scenes.map((scene, i) =>
    makeScene(program, sources, scene.values, scenes[(i + 1) % scenes.length].values, loop + i + 1),
  );
  const forced: Part[] = []; // the actions that already have the advice to make their fairness strong
  const withUnfair = (why: WhyAllowed): WhyFair => {
    const isFinal = why.kind === "no step" || (why.kind === "unknown" && fairness.length === 0);
    const unfair = isFinal ? [] : neglected(problem, { start: loop, states: scenes, steps }, forced, starving);
    return unfair.length === 0 ? why : { ...why, unfair };
  };
  if (fairness.length === 0) return withUnfair(withoutFairness(problem, scenes, states.length - 1));
  const conditions = fairness.flatMap((expr) => conditionsIn(scenes[0], { expr, frames: [] }));
  if (conditions.length === 0 || conditions.includes(null)) return withUnfair({ kind: "unknown" });
  const idle = conditions.flatMap((condition) => {
    if (condition === null || isTaken(condition, steps)) return [];
    const action = idleAction(condition, scenes, loop, withParts);
    if (action?.stronger != null) forced.push(condition.action);
    if (action === null || starving === null) return [action];
    return [{ ...action, starves: isOfProcess(scenes[0], condition.action, starving) }];
  });
  const actions = idle.filter((action) => action !== null).sort((a, b) => rank(a) - rank(b));
  if (actions.length < idle.length) return withUnfair({ kind: "unknown" });
  return withUnfair(actions.length === 0 ? { kind: "taken" } : { kind: "idle", actions });
}

/** Returns the actions whose fairness would exclude a loop, as many as are found within `tuning.budgets.starvation`.
 *  A Quint spec gets none, since its fairness is part of its properties. */
function neglected(
  { program, next }: Problem,
  loop: Loop,
  forced: readonly Part[],
  starving: string | null,
): readonly UnfairAction[] {
  if (next === null || isQuintSpec(program.variables[0]?.span.file ?? "")) return [];
  const found: UnfairAction[] = [];
  metered(tuning.budgets.starvation * ticksPerSecond, () => {
    for (const { part, unfair } of unfairActions(next, loop, allVariables(program), forced))
      found.push(starving === null ? unfair : { ...unfair, starves: isOfProcess(loop.states[0], part, starving) });
  });
  return found;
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
  if (isQuintSpec(program.variables[0]?.span.file ?? "")) {
    const names = program.variables.map((v) => v.name).join(", ");
    const step = next.kind === "apply" ? program.definitions[next.definition].name : "step";
    const subscript = program.variables.length === 1 ? names : `(${names})`;
    return { kind: "no fairness", stops, remedy: `weakFair(${stops ? step : action}, ${subscript})`, isQuint: true };
  }
  return { kind: "no fairness", stops, remedy: `WF_${allVariables(program)}(${action})` };
}

/** Whether some step leads to a different state; true if Next cannot be evaluated, and null if the budget ends
 *  first. */
function canChange(scene: Scene, next: Expr): boolean | null {
  const { span } = next;
  const body = changing(scene.program, next);
  const search = (): boolean => evaluate(scene, { expr: { kind: "enabled", body, span }, frames: [] }) !== false;
  return metered(tuning.budgets.lastSuccessors * ticksPerSecond, search).result ?? null;
}

/** Returns the spec's name for the tuple of all variables, such as `vars`, or else the tuple itself. */
function allVariables({ definitions, variables }: Program): string {
  const named = definitions.find(
    ({ body, parameters }) =>
      parameters.length === 0 &&
      body.kind === "tuple" &&
      body.elements.length === variables.length &&
      variables.every(({ id }) => body.elements.some((e) => e.kind === "variable" && e.variable === id)),
  );
  const names = variables.map((v) => v.name);
  return named?.name ?? (names.length === 1 ? names[0] : `<<${names.join(", ")}>>`);
}

/** One conjunct `WF_subscript(action)` or `SF_subscript(action)`. */
interface Condition {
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
function conditionsIn(scene: Scene, part: Part): readonly (Condition | null)[] {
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
  const disabledAt = scenes.findIndex((scene) => evaluate(scene, possible) === false);
  if (disabledAt < 0) return null;
  const scene = scenes[disabledAt];
  const text = sourceText(action, scene.sources);
  const operands = `_${sourceText(subscript, scene.sources)}(${text})`;
  const strongWouldForce = !strong && scenes.some((other) => evaluate(other, possible) === true);
  const { expr, frames } = action;
  const hasStep = evaluate(scene, { expr: { kind: "enabled", body: expr, span: expr.span }, frames }) === true;
  return {
    condition: `${strong ? "SF" : "WF"}${operands}`,
    action: text,
    because: hasStep ? "no change" : "disabled",
    state: loop + disabledAt,
    stronger: strongWouldForce ? `SF${operands}` : null,
    parts: hasStep || !withParts ? [] : disabledActions(scene, action),
  };
}
