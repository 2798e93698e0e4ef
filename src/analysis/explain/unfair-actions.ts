// Finds the actions whose fairness would exclude a lasso: those that are enabled in its loop, and never taken there.
import type { Sources } from "../../core/diagnostic/index.ts";
import { bind } from "../../core/ir/build.ts";
import type { Expr, Problem, Program } from "../../core/ir/ir.ts";
import { mentionedVariables } from "../../core/ir/mentioned-variables.ts";
import { reachable } from "../../core/ir/reachable.ts";
import { inReadingOrder, shorten, type Trace } from "../../core/trace/index.ts";
import { printValue } from "../../core/value/index.ts";
import { close, type Part, unfold } from "../../frontend/config/part.ts";
import { readAlgorithm } from "../../frontend/pluscal/translate.ts";
import { allStatements } from "../../frontend/pluscal/tree.ts";
import { inlineText } from "../../frontend/print/inline-text.ts";
import { abandonAfter, tuning } from "../../runtime/index.ts";
import { exitToGoal } from "./exit-to-goal.ts";
import { allVariables, fairnessText, isQuint } from "./fairness-text.ts";
import { algorithmAt, quote } from "./quote.ts";
import { evaluate, instancesOf, makeScene, type Scene, valueOrNull } from "./scene.ts";
import { maxInstances, type SubAction, subActions } from "./sub-actions.ts";

/** An action that a lasso neglects. */
export interface UnfairAction {
  /** `Deliver(p1)`. */
  readonly action: string;
  /** `\A p \in Proc : WF_vars(Deliver(p))` if the action is enabled in every state of the loop, and otherwise SF. */
  readonly condition: string;
  readonly isStrong: boolean;
  /** The index of the first state of the loop in which it is enabled. */
  readonly state: number;
  /** For a step of a PlusCal algorithm, the declaration that implies the condition: `fair process client`. */
  readonly declaration?: string;
  /** The label of that step, if its `:-` exempts it from the declaration. */
  readonly exemptLabel?: string;
  /** Whether it is an action of the process that starves; absent if no such process is known. */
  readonly starves?: boolean;
}

/** The loop of a lasso, whose first state has the index `start`. */
export interface Loop {
  readonly start: number;
  readonly states: readonly Scene[];
  readonly steps: readonly Scene[];
}

/** Returns the states and steps of a lasso's loop. */
export function loopOf(program: Program, trace: Trace, sources: Sources): Loop {
  const start = trace.loop ?? trace.states.length - 1;
  const cycle = trace.states.slice(start).map(({ values }) => values);
  return {
    start,
    states: cycle.map((values, i) => makeScene(program, sources, values, null, start + i + 1)),
    steps: cycle.map((values, i) => makeScene(program, sources, values, cycle[(i + 1) % cycle.length], start + i + 1)),
  };
}

/** A fairness condition that excludes a lasso. */
export interface Remedy {
  readonly unfair: UnfairAction;
  /** The formula that `unfair.condition` spells. */
  readonly formula: Expr;
  /** The neglected instance of the action, and the call in it that `unfair.action` spells. */
  readonly action: Expr;
  readonly call: Part;
}

/**
 * Returns the conditions that exclude a loop, as many as are found within `tuning.budgets.starvation`. If a search from
 * the loop decides which action leads to `goal` soonest, only that one is left. `outlook` says whether any steps do.
 */
export function remediesOf(
  { next }: Problem,
  loop: Loop,
  goal: Expr | null,
): { readonly remedies: readonly Remedy[]; readonly outlook: "reachable" | "unreachable" | "unknown" } {
  const remedies: Remedy[] = [];
  if (next === null) return { remedies, outlook: "unknown" };
  const [first] = loop.states;
  abandonAfter(tuning.budgets.starvation, () => {
    for (const action of subActions(first, next))
      for (const { frames } of instancesOf(first, action.parameters, [], maxInstances) ?? []) {
        const remedy = remedyOf(loop, action, { expr: action.body, frames });
        if (remedy !== null) remedies.push(remedy);
      }
  });
  const exits = remedies.map(({ action }) => action);
  const exit = goal === null ? "unknown" : exitToGoal(loop.states, exits, next, goal);
  if (goal === null || exit === "unknown") return { remedies, outlook: "unknown" };
  if (exit !== "none") return { remedies: [remedies[exit]], outlook: "reachable" };
  const isTrap = exitToGoal(loop.states, [next], next, goal) === "none";
  return { remedies: [], outlook: isTrap ? "unreachable" : "unknown" };
}

/** Returns the condition for one instance of an action; null unless the loop neglects it. */
export function remedyOf(loop: Loop, { parameters, body, core }: SubAction, instance: Part): Remedy | null {
  const [{ program }] = loop.states;
  const action = close(instance);
  const step = changing(program, action);
  const enabled = loop.states.map((scene) => isEnabled(scene, step));
  const at = enabled.indexOf(true);
  if (at < 0 || mayTake(loop, action)) return null;
  const scene = loop.states[at];
  const call = enabledCall(scene, instance, core);
  // without its guards, the call may describe a step of the loop
  const name = mayTake(loop, close(call)) ? (inlineText(program, action) ?? "An action") : textOf(scene, call);
  const isStrong = enabled.includes(false);
  // TLA+ has no names for model values, so its condition is about all instances
  const formula = isQuint(program)
    ? fairnessOf(program, action, isStrong)
    : bind("forall", parameters, fairnessOf(program, body, isStrong));
  const condition = isQuint(program) ? fairnessText(program, name, isStrong) : inlineText(program, formula);
  if (condition === null) return null;
  const declaration = declarationOf(scene, call, isStrong);
  const unfair = { action: name, condition, isStrong, state: loop.start + at };
  return { unfair: { ...unfair, ...declaration }, formula, action, call };
}

function mayTake({ steps }: Loop, action: Expr): boolean {
  const step: Part = { expr: changing(steps[0].program, action), frames: [] };
  return steps.some((scene) => evaluate(scene, step) !== false);
}

function fairnessOf(program: Program, action: Expr, isStrong: boolean): Expr {
  const { span } = action;
  const subscript = allVariables(program);
  const enabled: Expr = { kind: "enabled", body: { kind: "angle-action", action, subscript, span }, span };
  const operator = isStrong ? "strong-fairness" : "weak-fairness";
  return { kind: "temporal", operator, arguments: [subscript, action, enabled], span };
}

/** Returns `<<action>>_vars` for the tuple of all variables. */
export function changing({ variables }: Program, action: Expr): Expr {
  const { span } = action;
  const elements = variables.map(({ id }): Expr => ({ kind: "variable", variable: id, span }));
  return { kind: "angle-action", action, subscript: { kind: "tuple", elements, span }, span };
}

/** Whether an action is enabled in a state; false if it cannot be evaluated. */
export function isEnabled(scene: Scene, body: Expr): boolean {
  return evaluate(scene, { expr: { kind: "enabled", body, span: body.span }, frames: [] }) === true;
}

/** Descends from an enabled action to its `core`, and chooses values with which that is enabled. */
function enabledCall(scene: Scene, part: Part, core: Expr): Part {
  const inner = part.expr === core ? null : towardsCore(scene, part, core);
  return inner === null ? { expr: core, frames: part.frames } : enabledCall(scene, inner, core);
}

function towardsCore(scene: Scene, { expr, frames }: Part, core: Expr): Part | null {
  if (expr.kind === "and") {
    const item = expr.items.find((conjunct) => [...reachable(conjunct)].includes(core));
    return item === undefined ? null : { expr: item, frames };
  }
  if (expr.kind !== "exists") return unfold(scene.program, { expr, frames });
  const choices = instancesOf(scene, expr.bindings, frames, maxInstances) ?? [];
  const bodies = choices.map((choice): Part => ({ expr: expr.body, frames: choice.frames }));
  return bodies.find((body) => isEnabled(scene, changing(scene.program, close(body)))) ?? null;
}

const maxArgumentLength = 60;

/** Returns the value of an argument, or its text if that depends on the state. In Quint it is part of a condition, so
 *  it is not abbreviated. */
function argumentText(scene: Scene, part: Part): string {
  const value = mentionedVariables(scene.program, close(part)).size === 0 ? valueOrNull(scene, part) : null;
  if (value === null) return quote(scene, part);
  return isQuint(scene.program) ? printValue(value) : shorten(inReadingOrder(value), maxArgumentLength);
}

/** Returns an action as the root module writes it. */
function textOf(scene: Scene, part: Part): string {
  const { expr, frames } = part;
  if (expr.kind !== "apply") return quote(scene, part);
  const { name, captured } = scene.program.definitions[expr.definition];
  const given = expr.arguments.map((e) => (e.kind === "lambda" ? "_" : argumentText(scene, { expr: e, frames })));
  const list = (items: readonly string[]): string => (items.length === 0 ? "" : `(${items.join(", ")})`);
  const instance = name.lastIndexOf("!");
  if (instance < 0) return name + list(given);
  return name.slice(0, instance) + list(given.slice(0, captured)) + name.slice(instance) + list(given.slice(captured));
}

/** Returns the PlusCal declaration that makes a step fair. Null if the action is not a step of a process or of an
 *  algorithm without processes, or if that is declared fair already. */
function declarationOf(
  scene: Scene,
  { expr }: Part,
  isStrong: boolean,
): Pick<UnfairAction, "declaration" | "exemptLabel"> | null {
  if (expr.kind !== "apply") return null;
  const { file, start } = scene.program.definitions[expr.definition].body.span;
  const found = algorithmAt(scene, file, start);
  const algorithm = found && readAlgorithm(scene.sources.get(file) ?? "", file, found);
  if (algorithm === null) return null;
  if (algorithm.processes === null) return algorithm.fair || isStrong ? null : { declaration: "fair algorithm" };
  const { name: step, span } = scene.program.definitions[expr.definition];
  const process = algorithm.processes.findLast(({ name }) => name.span.start <= span.start);
  if (process?.fairness !== "none") return null;
  const declaration = `${isStrong ? "fair+" : "fair"} process ${process.name.text}`;
  const label = allStatements(process.body).find((one) => one.label?.name === step.replace(/^.*!/, ""))?.label;
  return label?.fairness === "-" ? { declaration, exemptLabel: label.name } : { declaration };
}
