import { remember } from "../../base/remember.ts";
import { hasEffect } from "../../core/ir/effects.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, Problem } from "../../core/ir/ir.ts";
import { reaches } from "../../core/ir/reaches.ts";
import type { Value } from "../../core/value/index.ts";
import { abandonAfter, tuning } from "../../runtime/index.ts";
import { type ActionNode, actionTree, definitionKey, keyOf } from "../../semantics/actions/index.ts";
import { createEvaluator, EvaluationError, type Evaluator } from "../../semantics/evaluator/index.ts";
import type { Untaken } from "../../semantics/verdict/untaken.ts";

const mentionsName = reaches((e) => e.kind === "apply");
const mentionsState = reaches((e) => e.kind === "variable" || e.kind === "replaced");

/** Returns those of the untaken actions that constants rule out wherever Next calls them: by a false guard, an empty
 *  set or a limit of 0, as in `crashes < MaxCrashes`. A limit of 0 excludes no negative number, so the result only
 *  explains actions that a search has excluded. */
export function switchedOff({ program, next }: Problem, untaken: readonly Untaken[]): readonly Untaken[] {
  if (next === null || untaken.length === 0) return [];
  const { calls, hidden } = actionTree(program, next);
  const isCutOff = cutOffBy(createEvaluator(program));
  const isSwitchedOff = (action: Untaken): boolean => {
    const key = keyOf(action);
    const own = calls.filter(({ definition }) => definitionKey(definition) === key);
    if (own.length === 0 || hidden.some((definition) => definitionKey(definition) === key)) return false;
    return own.every(({ path }) => path.some(isCutOff));
  };
  return abandonAfter(tuning.goals.switches.all, () => untaken.filter(isSwitchedOff)) ?? [];
}

/** Returns a test of whether constants keep every step from going through a node. */
function cutOffBy(evaluator: Evaluator): (node: ActionNode) => boolean {
  const conditionOf = (node: ActionNode | null): Value | null =>
    node?.expr.kind === "if" ? constantIn(node, node.expr.condition, evaluator) : null;
  const isCutOff = remember((node: ActionNode): boolean => {
    const { expr, parent, bindings } = node;
    const condition = conditionOf(parent);
    if (typeof condition === "boolean" && node === parent?.children[condition ? 1 : 0]) return true;
    const valueOf = (e: Argument): Value | null => constantIn(node, e, evaluator);
    const value = valueOf(expr);
    if (value !== null) return value === false;
    if (expr.kind === "builtin") {
      const [left, right] = expr.arguments;
      if (expr.operator === "\\in") return isEmptySet(valueOf(right));
      return (expr.operator === "<" && valueOf(right) === 0) || (expr.operator === ">" && valueOf(left) === 0);
    }
    if (expr.kind === "and") return node.children.some(isCutOff);
    if (expr.kind === "exists" && bindings.some(({ set }) => isEmptySet(valueOf(set)))) return true;
    const mayHoldAnyway = expr.kind === "forall" || expr.kind === "box-action";
    return !mayHoldAnyway && node.children.length > 0 && node.children.every(isCutOff);
  }, new WeakMap<ActionNode, boolean>());
  return isCutOff;
}

const isEmptySet = (value: Value | null): boolean =>
  typeof value === "object" && value?.kind === "set" && value.elements.length === 0;

/** Returns the value of a constant expression in the scope of a node; null for any other, and for a mere literal. */
function constantIn(node: ActionNode, e: Argument, evaluator: Evaluator): Value | null {
  const { program } = node;
  if (e.kind === "lambda" || mentionsState(program, e)) return null;
  const closed = node.close(e);
  const isConstant = freeLocals(closed).size === 0 && !mentionsState(program, closed) && !hasEffect(program, closed);
  if (!isConstant || !mentionsName(program, closed)) return null;
  try {
    return abandonAfter(tuning.goals.switches.each, () => evaluator.constant(closed)) ?? null;
  } catch (error) {
    if (error instanceof EvaluationError) return null;
    throw error;
  }
}
