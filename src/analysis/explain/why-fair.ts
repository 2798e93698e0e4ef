import { type Part, unfold } from "../../frontend/config/part.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import { EvaluationError } from "../../eval/explicit/index.ts";
import type { Expr, Problem, Program } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/index.ts";
import { equalValues, printValue } from "../../core/value/index.ts";
import { applied, type DisabledAction, disabledActions } from "./disabled.ts";
import { readsOf } from "./reads.ts";
import { evaluate, instancesOf, makeScene, type Scene } from "./scene.ts";
import { sourceText } from "../../eval/problem/source-text.ts";

/** A fairness condition that allows a loop although its action is not taken there. */
export interface IdleAction {
  /** `WF_vars(Receive(p1))`. */
  readonly condition: string;
  readonly action: string;
  /** "no change": it has steps, but none that changes the subscript. */
  readonly because: "disabled" | "no change";
  /** From 0: a state of the loop where it is so; for strong fairness it is so in all of them. */
  readonly state: number;
  /** `SF_vars(Receive(p1))`, where that would exclude the loop: the action is possible in another state of it. */
  readonly stronger: string | null;
  /** The parts of the action that keep it from having a step there; empty where they were not asked for. */
  readonly parts: readonly DisabledAction[];
  /** Whether it is an action of the process that starves; absent if no such process is known. */
  readonly starves?: boolean;
}

/** Why a behaviour that repeats itself is one that the fairness of the spec allows. */
export type WhyFair =
  | { readonly kind: "idle"; readonly actions: readonly IdleAction[] }
  /** Each action with a fairness condition is taken in the loop. */
  | { readonly kind: "taken" }
  /** The spec has no fairness condition; `remedy` would exclude a behaviour that stops where a step is possible. */
  | { readonly kind: "no fairness"; readonly stops: boolean; readonly remedy: string }
  /** The behaviour ends where no step changes anything, so that no fairness condition could exclude it. */
  | { readonly kind: "no step"; readonly state: number }
  /** The fairness is not made of WF and SF, or a part of it has no value. */
  | { readonly kind: "unknown" };

/** The actions of the `starving` process come first, then those that are possible in some state of the loop. `withParts`: find the
 *  `parts` of each, too, which may cost much for an action with many choices. Asks the explicit evaluator about each state and step of the loop. */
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
  if (fairness.length === 0) return withoutFairness(problem, scenes, states.length - 1);
  const conditions = fairness.flatMap((expr) => conditionsIn(scenes[0], { expr, frames: [] }));
  if (conditions.length === 0 || conditions.includes(null)) return { kind: "unknown" };
  const steps = scenes.map((scene, i) =>
    makeScene(program, sources, scene.values, scenes[(i + 1) % scenes.length].values, loop + i + 1),
  );
  const idle = conditions.flatMap((c) => {
    if (c === null || isTaken(c, steps)) return [];
    const action = idleAction(c, scenes, loop, withParts);
    return [action && starving !== null ? { ...action, starves: isOfProcess(scenes[0], c.action, starving) } : action];
  });
  const known = idle.filter((action) => action !== null);
  const actions = known.toSorted((a, b) => rank(a) - rank(b));
  if (actions.length < idle.length) return { kind: "unknown" };
  return actions.length === 0 ? { kind: "taken" } : { kind: "idle", actions };
}

const rank = ({ starves, stronger }: IdleAction): number => (starves === true ? 0 : 2) + (stronger === null ? 1 : 0);

/** Whether an action has the process as its first argument, or else as its outermost bound variable, or reads only its `pc`. */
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

function withoutFairness({ program, next }: Problem, scenes: readonly Scene[], last: number): WhyFair {
  const stops = scenes.length === 1;
  if (next === null) return { kind: "unknown" };
  if (stops && !canChange(scenes[0], next)) return { kind: "no step", state: last };
  const name = sourceText({ expr: next, frames: [] }, scenes[0].sources);
  const action = stops ? (/^[\w!]+$/.test(name) ? name : "Next") : "A";
  return { kind: "no fairness", stops, remedy: `WF_${allVariables(program)}(${action})` };
}

/** Whether a step leads to another state; true where that is not known. */
function canChange({ evaluator, values, enter }: Scene, next: Expr): boolean {
  enter();
  try {
    return evaluator.successors(next, values).some((s) => s.values.some((value, v) => !equalValues(value, values[v])));
  } catch (error) {
    if (error instanceof EvaluationError) return true;
    throw error;
  }
}

/** `vars`, where the spec has such a name for all variables. */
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

interface Condition {
  readonly strong: boolean;
  readonly subscript: Part;
  readonly action: Part;
  /** ENABLED <<action>>_subscript */
  readonly possible: Part;
  /** <<action>>_subscript */
  readonly step: Part;
}

/** Choices of bound variables that are looked at. */
const most = 1000;

/** The WF and SF that a formula is a conjunction of; null for a conjunct of another form. */
function conditionsIn(scene: Scene, part: Part): readonly (Condition | null)[] {
  const { expr, frames } = part;
  if (expr.kind === "and") return expr.items.flatMap((item) => conditionsIn(scene, { expr: item, frames }));
  if (expr.kind === "forall")
    return (
      instancesOf(scene, expr.bindings, frames, most)?.flatMap((i) =>
        conditionsIn(scene, { expr: expr.body, frames: i.frames }),
      ) ?? [null]
    );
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

/** Null where the condition has no value. */
function idleAction(
  condition: Condition,
  scenes: readonly Scene[],
  loop: number,
  withParts: boolean,
): IdleAction | null {
  const { strong, subscript, action, possible } = condition;
  const at = scenes.findIndex((scene) => evaluate(scene, possible) === false);
  if (at < 0) return null;
  const scene = scenes[at];
  const text = sourceText(action, scene.sources);
  const name = `F_${sourceText(subscript, scene.sources)}(${text})`;
  const isPossible = !strong && scenes.some((s) => evaluate(s, possible) === true);
  const { expr, frames } = action;
  const hasStep = evaluate(scene, { expr: { kind: "enabled", body: expr, span: expr.span }, frames }) === true;
  return {
    condition: `${strong ? "S" : "W"}${name}`,
    action: text,
    because: hasStep ? "no change" : "disabled",
    state: loop + at,
    stronger: isPossible ? `S${name}` : null,
    parts: hasStep || !withParts ? [] : disabledActions(scene, action),
  };
}
