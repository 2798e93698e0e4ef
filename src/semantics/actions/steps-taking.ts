import { call, junction, literal, local } from "../../core/ir/build.ts";
import type { Definition, Expr, Problem } from "../../core/ir/ir.ts";
import { type ActionNode, nodesTo } from "./action-node.ts";
import { actionTree } from "./action-tree.ts";
import { anyOf, restrict, under } from "./restrict.ts";

export interface TakenAction {
  /** A closed step formula. It is true where Next takes the action, even if another one has the same successor. */
  readonly expr: Expr;
  /** A recursive operator or a function applies the action too. `expr` misses those steps, so it cannot show that the
   *  action is unreachable. */
  readonly isPartial: boolean;
}

/**
 * Returns the steps on which Next takes the action `name`, at any depth; null if it has no such action, or none with so
 * many arguments. `Vote` also stands for `I!Vote`, unless an action has exactly that name. `args` are closed
 * expressions, as a trace shows them: one for each value parameter, and then for the action's leading \E variables.
 */
export function takenAction(
  problem: Pick<Problem, "program" | "next">,
  name: string,
  args: readonly Expr[] = [],
): TakenAction | null {
  const isNamed = (definition: Definition): boolean => definition.name === name;
  const isInstantiated = (definition: Definition): boolean => definition.name.endsWith(`!${name}`);
  return takenDefinition(problem, takenDefinition(problem, isNamed) === null ? isInstantiated : isNamed, args);
}

/** Like `takenAction`, for the definitions that `isWanted` selects. */
export function takenDefinition(
  { program, next }: Pick<Problem, "program" | "next">,
  isWanted: (definition: Definition) => boolean,
  args: readonly Expr[] = [],
): TakenAction | null {
  if (next === null) return null;
  const tree = actionTree(program, next);
  const wanted = new Set<ActionNode>(tree.calls.filter((node) => isWanted(node.definition) && node.isAction()));
  const onPath = nodesTo(wanted);
  const expr = restrict(tree.root, (node, throughChildren) => {
    if (!wanted.has(node)) return onPath.has(node) ? throughChildren() : null;
    return args.length === 0 ? node.expr : anyOf([withArguments(node, args), throughChildren()]);
  });
  // a recursive action may call itself with the wanted arguments
  const recurs = args.length > 0 && [...wanted].some(({ definition }) => definition?.recursive);
  const isPartial = recurs || tree.hidden.some(isWanted);
  return expr === null && !isPartial ? null : { expr: expr ?? literal(false), isPartial };
}

/** Compares the arguments after the action, whose guards may be what gives them a value. */
function withArguments(node: ActionNode, args: readonly Expr[]): Expr | null {
  const withValues = (values: readonly Expr[]): Expr | null => {
    if (values.length > args.length) return null;
    const choices = args.slice(values.length);
    const bodies = node.children.map((body) => withChoices(body, choices));
    const action = choices.length === 0 ? node.expr : under(node.parameters, anyOf(bodies));
    return action && junction("and", [action, ...values.map((value, i) => call("=", value, args[i]))]);
  };
  const all = node.expr.kind === "apply" ? node.expr.arguments.filter((x) => x.kind !== "lambda") : [];
  // a primed argument is usually an action, which a trace omits, but may be a value such as x'
  return withValues(all.filter((x) => !node.isAction(x))) ?? withValues(all);
}

/** Fixes the leading \E variables of an action; null if it has too few. */
function withChoices({ expr: e, children }: ActionNode, choices: readonly Expr[]): Expr | null {
  if (choices.length === 0) return e;
  if (e.kind === "or") return anyOf(children.map((child) => withChoices(child, choices)));
  if (e.kind === "let") return under(e.definitions, withChoices(children[0], choices));
  if (e.kind !== "exists") return null;
  const tests = e.bindings.slice(0, choices.length).map(({ variable }, i) => call("=", local(variable), choices[i]));
  const body = withChoices(children[0], choices.slice(tests.length));
  return body && { ...e, body: junction("and", [...tests, body]) };
}
