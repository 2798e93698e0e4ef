import { conditional, junction, literal } from "../../core/ir/build.ts";
import type { Expr, Program } from "../../core/ir/ir.ts";
import { type ActionNode, actionTree, anyOf, restrict } from "../../semantics/actions/index.ts";
import { PathCondition, type DefinitionScope, type Site } from "./path-condition.ts";

/** A branch or an outcome, as a solver searches for it. */
export interface Target extends Site {
  /** The test implies that the expression is false, so a step never meets it in a guard. */
  readonly isFalse?: boolean;
  /** If present, only evaluations within this action count, and not those in the actions that it calls. */
  readonly action?: string;
}

/** Restricts Next to the steps that evaluate one expression in a given way. The choices stay, so the values that a solver
 *  finds for them are those of a step of Next. Returns that action, and `program` with the definitions that it needs;
 *  null if no step can meet the target. Precondition: `program` extends that of the scope. */
export function targetSteps(
  scope: DefinitionScope,
  program: Program,
  next: Expr,
  target: Target,
): { readonly program: Program; readonly action: Expr } | null {
  const path = new PathCondition({ ...scope, program }, target);
  /** Returns "the node holds, and one of its `values` meets the target". The IF keeps that test from making choices. */
  const inValues = (node: ActionNode, values: readonly Expr[]): Expr | null => {
    const action = node.parent?.path.findLast(({ definition }) => definition?.level === 2)?.definition?.name;
    if ((target.action ?? action) !== action) return null;
    const test = anyOf(values.map((value) => (path.isBelow(value) ? path.within(value) : null)));
    return test && junction("and", [node.expr, conditional(test, literal(true), literal(false))]);
  };
  const action = restrict(actionTree(scope.program, next).root, (node, throughChildren) => {
    if (!node.withLocals().some((e) => path.isBelow(e))) return null;
    if (node.expr === target.expr) return target.isFalse === true ? null : inValues(node, [node.expr]);
    const values = valuesOf(node);
    return values === null ? inValues(node, [node.expr]) : anyOf([inValues(node, values), throughChildren()]);
  });
  return action && { action, program: { ...program, definitions: [...program.definitions, ...path.definitions] } };
}

/** Returns what a node evaluates apart from its children; null if it is treated as one value. */
function valuesOf({ expr: e, children }: ActionNode): readonly Expr[] | null {
  if (children.length === 0) return null;
  switch (e.kind) {
    case "or":
    case "and":
    case "let":
    case "local":
      return [];
    case "exists":
      return e.bindings.map(({ set }) => set);
    case "if":
      return [e.condition];
    case "case":
      return [{ kind: "or", items: e.arms.map(({ guard }) => guard), span: e.span }];
    case "apply":
    case "apply-local":
      return e.arguments.filter((argument) => argument.kind !== "lambda");
    default:
      return null;
  }
}
