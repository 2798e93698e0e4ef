// Finds the actions whose fairness would exclude a lasso: those that are enabled in its loop, and never taken there.
import { close, type Part, unfold } from "../../frontend/config/part.ts";
import type { Expr, Program } from "../../core/ir/ir.ts";
import { levelOf } from "../../frontend/lower/levels.ts";
import { readAlgorithm } from "../../frontend/pluscal/translate.ts";
import { isOfLibrary } from "./because.ts";
import { algorithmAt, quote } from "./quote.ts";
import { evaluate, instancesOf, type Scene } from "./scene.ts";

/** An action that a lasso neglects. */
export interface UnfairAction {
  /** `Deliver(p1)`. */
  readonly action: string;
  /** `WF_vars(Deliver(p1))` if the action is enabled in every state of the loop, and otherwise `SF_vars(...)`. */
  readonly condition: string;
  readonly isStrong: boolean;
  /** The index of the first state of the loop in which it is enabled. */
  readonly state: number;
  /** For a step of a PlusCal algorithm, the declaration that implies the condition: `fair process client`. */
  readonly declaration?: string;
  /** Whether it is an action of the process that starves; absent if no such process is known. */
  readonly starves?: boolean;
}

/** The loop of a lasso, whose first state has the index `start`. */
export interface Loop {
  readonly start: number;
  readonly states: readonly Scene[];
  readonly steps: readonly Scene[];
}

const maxInstances = 200;
/** An action without a name is quoted only if it is this short. */
const maxTextLength = 60;

/** Yields each action of `next` that the loop neglects, in the order of the text. `subscript` is a name for all
 *  variables. Actions that share a step with one of `forced` are left out. */
export function* unfairActions(
  next: Expr,
  loop: Loop,
  subscript: string,
  forced: readonly Part[],
): Generator<{ readonly part: Part; readonly unfair: UnfairAction }> {
  const [first] = loop.states;
  const root: Part = { expr: next, frames: [] };
  for (const part of actionsIn(first, root, true)) {
    const step = changing(first.program, close(part));
    const enabled = loop.states.map((scene) => isEnabled(scene, step));
    const at = enabled.indexOf(true);
    if (at < 0 || loop.steps.some((scene) => evaluate(scene, { expr: step, frames: [] }) !== false)) continue;
    const sharesStep = (other: Part): boolean =>
      isEnabled(loop.states[at], { kind: "and", items: [step, close(other)], span: step.span });
    const action = textOf(first, part);
    if (action === "" || forced.some(sharesStep)) continue;
    const isStrong = enabled.includes(false);
    const condition = `${isStrong ? "SF" : "WF"}_${subscript}(${action})`;
    const declaration = declarationOf(first, part, isStrong);
    const unfair = { action, condition, isStrong, state: loop.start + at };
    yield { part, unfair: declaration === null ? unfair : { ...unfair, declaration } };
  }
}

/** Returns `<<action>>_vars` for the tuple of all variables. */
export function changing({ variables }: Program, action: Expr): Expr {
  const { span } = action;
  const elements = variables.map(({ id }): Expr => ({ kind: "variable", variable: id, span }));
  return { kind: "angle-action", action, subscript: { kind: "tuple", elements, span }, span };
}

function isEnabled(scene: Scene, body: Expr): boolean {
  return evaluate(scene, { expr: { kind: "enabled", body, span: body.span }, frames: [] }) === true;
}

/** Splits an action into the smallest ones that a fairness condition can name. So it stops at a choice from a set that
 *  depends on the state, and at an operator that has a disjunct without a name, unless that is Next (`isRoot`). */
function actionsIn(scene: Scene, part: Part, isRoot: boolean): readonly Part[] {
  const { expr, frames } = part;
  const at = (e: Expr): readonly Part[] => actionsIn(scene, { expr: e, frames }, false);
  if (expr.kind === "or" || (expr.kind === "and" && expr.items.length === 1)) return expr.items.flatMap(at);
  if (expr.kind === "exists") {
    const isConstant = expr.bindings.every(({ set }) => levelOf(scene.program, close({ expr: set, frames })) === 0);
    const instances = isConstant ? instancesOf(scene, expr.bindings, frames, maxInstances) : null;
    return instances?.flatMap((one) => actionsIn(scene, { expr: expr.body, frames: one.frames }, false)) ?? [part];
  }
  const body = expr.kind === "apply" && !isOfLibrary(scene, expr) ? unfold(scene.program, part) : null;
  if (body === null) return [part];
  const parts = actionsIn(scene, body, isRoot);
  const areNamed = parts.every((one) => one.expr.kind === "apply");
  return areNamed || (isRoot && parts.some((one) => one.expr.kind === "apply")) ? parts : [part];
}

/** Returns an action as the root module writes it; "" if it is too long. */
function textOf(scene: Scene, part: Part): string {
  const { expr, frames } = part;
  if (expr.kind !== "apply") {
    const text = quote(scene, part);
    return text.length <= maxTextLength ? text : "";
  }
  const { name, captured } = scene.program.definitions[expr.definition];
  const given = expr.arguments.map((e) => (e.kind === "lambda" ? "_" : quote(scene, { expr: e, frames })));
  const list = (items: readonly string[]): string => (items.length === 0 ? "" : `(${items.join(", ")})`);
  const instance = name.lastIndexOf("!");
  if (instance < 0) return name + list(given);
  return name.slice(0, instance) + list(given.slice(0, captured)) + name.slice(instance) + list(given.slice(captured));
}

/** Returns the PlusCal declaration that makes a step fair. Null if the action is not a step of a process or of an
 *  algorithm without processes, or if that is declared fair already. */
function declarationOf(scene: Scene, { expr }: Part, isStrong: boolean): string | null {
  if (expr.kind !== "apply") return null;
  const { file, start } = scene.program.definitions[expr.definition].body.span;
  const found = algorithmAt(scene, file, start);
  const algorithm = found && readAlgorithm(scene.sources.get(file) ?? "", file, found);
  if (algorithm === null) return null;
  if (algorithm.processes === null) return algorithm.fair || isStrong ? null : "fair algorithm";
  const { span } = scene.program.definitions[expr.definition];
  const process = algorithm.processes.findLast(({ name }) => name.span.start <= span.start);
  return process?.fairness === "none" ? `${isStrong ? "fair+" : "fair"} process ${process.name.text}` : null;
}
