// Splits Next into the smallest actions that a fairness condition in the root module can name.
import { bind } from "../../core/ir/build.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Binding, Expr, LocalId } from "../../core/ir/ir.ts";
import { mentionedVariables } from "../../core/ir/mentioned-variables.ts";
import { mentionsPrime } from "../../core/ir/mentions-prime.ts";
import { substitute } from "../../core/ir/substitute.ts";
import { inlineText } from "../../frontend/print/inline-text.ts";
import { isOfLibrary } from "./because.ts";
import { isQuint } from "./fairness-text.ts";
import { type Scene, valueOrNull } from "./scene.ts";

/** `\E parameters : body` implies Next, so fairness of each instance of `body` adds no safety property to the spec. */
export interface SubAction {
  /** The choices from small constant sets, outermost first. */
  readonly parameters: readonly Binding[];
  /** The action, under its guards and its other choices: `\E m \in msgs : up /\ Receive(p, m)`. */
  readonly body: Expr;
  /** The part of `body` that names it: `Receive(p, m)`. */
  readonly core: Expr;
}

/** A choice from a larger set stays inside the action. */
export const maxInstances = 200;
/** An action is split only if the text of each part is this short. */
const maxTextLength = 100;

/** Returns sub-actions of `next`, in the order of the text. `scene` serves to evaluate constant sets. */
export function subActions(scene: Scene, next: Expr): readonly SubAction[] {
  return split(scene, next, true).filter((action) => isWritable(scene, action));
}

/** Returns an action as its own only sub-action. */
export const whole = (e: Expr): SubAction => ({ parameters: [], body: e, core: e });
const isBare = ({ body, core }: SubAction): boolean => body === core;

/** An operator with a disjunct that has no name stays whole, unless it is Next (`isRoot`). */
function split(scene: Scene, e: Expr, isRoot: boolean): readonly SubAction[] {
  if (e.kind === "or" || (e.kind === "and" && e.items.length === 1))
    return e.items.flatMap((item) => split(scene, item, false));
  if (e.kind === "and") return splitConjunction(scene, e);
  if (e.kind === "exists") return split(scene, e.body, false).map((action) => underChoice(scene, e.bindings, action));
  if (e.kind === "let") return split(scene, e.body, false).map((action) => underLet(e, action));
  const body = bodyOf(scene, e);
  if (body === null) return [whole(e)];
  const parts = split(scene, body, isRoot);
  const named = parts.filter((part) => isNamed(scene, part) && isWritable(scene, part));
  const isFiner = parts.length > 1 || parts.some((part) => isBare(part) || (isRoot && part.parameters.length > 0));
  return isFiner && named.length >= (isRoot ? 1 : parts.length) ? parts : [whole(e)];
}

/** Splits the first conjunct that chooses between named actions; each of them keeps the other conjuncts. */
function splitConjunction(scene: Scene, e: Extract<Expr, { kind: "and" | "or" }>): readonly SubAction[] {
  for (const [i, item] of e.items.entries()) {
    const parts = split(scene, item, false);
    if (parts.length > 1 && parts.every((part) => isNamed(scene, part)))
      return parts.map((part) => ({ ...part, body: { ...e, items: e.items.with(i, part.body) } }));
  }
  const effects = e.items.filter((item) => item.kind !== "unchanged" && mentionsPrime(scene.program, item));
  const isGuardedCall = effects.length === 1 && isNamed(scene, whole(effects[0]));
  return [{ ...whole(e), core: isGuardedCall ? effects[0] : e }];
}

function underChoice(scene: Scene, bindings: readonly Binding[], action: SubAction): SubAction {
  const constant = bindings.filter(({ set }) => isSmallConstant(scene, set));
  const others = bindings.filter((binding) => !constant.includes(binding));
  const used = constant.filter(({ variable }) => variable.tuple !== null || freeLocals(action.body).has(variable.id));
  return { ...action, parameters: [...used, ...action.parameters], body: bind("exists", others, action.body) };
}

/** Keeps the definitions that the action needs. Each gets a LET of its own, since only that prints on one line. */
function underLet(e: Extract<Expr, { kind: "let" }>, action: SubAction): SubAction {
  const groups = e.definitions.some(({ recursive }) => recursive) ? [e.definitions] : e.definitions.map((one) => [one]);
  let { body } = action;
  for (const definitions of groups.toReversed())
    if (definitions.some(({ id }) => freeLocals(body).has(id))) body = { ...e, definitions, body };
  return { ...action, body };
}

/** Whether a set is constant, small and not empty. A choice from it can move out of any guard or other choice. */
function isSmallConstant(scene: Scene, set: Expr): boolean {
  if (mentionedVariables(scene.program, set).size > 0) return false;
  const value = valueOrNull(scene, { expr: set, frames: [] });
  if (typeof value !== "object" || value?.kind !== "set") return false;
  return value.elements.length > 0 && value.elements.length <= maxInstances;
}

/** Returns the body of an applied action, with the arguments in place; null for any other expression. */
function bodyOf(scene: Scene, e: Expr): Expr | null {
  if (e.kind !== "apply" || !isNamed(scene, whole(e))) return null;
  const { body, parameters, recursive } = scene.program.definitions[e.definition];
  const values = new Map<LocalId, Expr>();
  for (const [i, argument] of e.arguments.entries()) {
    if (argument.kind === "lambda") return null;
    values.set(parameters[i].id, argument);
  }
  return recursive ? null : substitute(body, values);
}

function isNamed(scene: Scene, { core }: SubAction): boolean {
  return core.kind === "apply" && scene.program.definitions[core.definition].level >= 2 && !isOfLibrary(scene, core);
}

/** There is no printer for Quint, so its actions must be plain calls. */
function isWritable(scene: Scene, action: SubAction): boolean {
  if (isQuint(scene.program)) return isBare(action) && isNamed(scene, action);
  const locals = new Map([...freeLocals(action.body)].map(([id, { name }]) => [id, name]));
  const text = inlineText(scene.program, action.body, Infinity, locals);
  return text !== null && text.length <= maxTextLength;
}
