import { junction, literal } from "../../core/ir/build.ts";
import type { Expr, LocalDefinition } from "../../core/ir/ir.ts";
import type { ActionNode } from "./action-node.ts";

/** Returns the wanted steps of a node, as a formula in its scope; null if there are none. `throughChildren` returns the
 *  steps that are wanted below it. */
export type Selection = (node: ActionNode, throughChildren: () => Expr | null) => Expr | null;

/** Returns the application of a node's operator with a restricted body; null to inline it. */
export type Reapply = (node: ActionNode, body: Expr) => Expr | null;

/**
 * Restricts a node to the selected steps; null if there are none. All other alternatives become FALSE, and the guards,
 * quantifiers and conjuncts around a selected node stay, so the result implies the node's formula if each selection
 * does. By default, the operators on the way are inlined as LETs, so the program does not change.
 */
export function restrict(node: ActionNode, select: Selection, reapply?: Reapply): Expr | null {
  return select(node, () => {
    const parts = node.children.map((child) => restrict(child, select, reapply));
    return parts.every((part) => part === null) ? null : through(node, parts, reapply);
  });
}

const never = literal(false);

/** Returns the formula "the node holds, by way of one of the restricted `parts` of its children". */
function through(node: ActionNode, parts: readonly (Expr | null)[], reapply?: Reapply): Expr | null {
  const { expr: e } = node;
  const branches = parts.map((part) => part ?? never);
  const [body] = branches;
  switch (e.kind) {
    case "or":
    case "box-action":
      return anyOf(parts);
    case "and":
      return anyOf(parts.map((part, i) => part && { ...e, items: e.items.with(i, part) }));
    case "exists":
    case "let":
      return { ...e, body };
    case "forall":
      return junction("and", [e, { ...e, kind: "exists", body }]);
    case "if":
      return { ...e, then: branches[0], else: branches[1] };
    case "case": {
      const arms = e.arms.map((arm, i) => ({ ...arm, value: branches[i] }));
      return { ...e, arms, other: branches.at(arms.length) ?? never };
    }
    case "angle-action":
      return { ...e, action: body };
    case "builtin": {
      const [left] = e.arguments.filter((argument) => argument.kind !== "lambda");
      if (e.operator === "=>") return junction("and", [left, body]);
      return anyOf(parts.map((part, i) => part && { ...e, arguments: e.arguments.with(i, part) }));
    }
    default:
      return reapply?.(node, body) ?? under(node.parameters, body);
  }
}

/** Returns `LET definitions IN body`; null if there is no body. */
export function under(definitions: readonly LocalDefinition[], body: Expr | null): Expr | null {
  return body === null || definitions.length === 0 ? body : { kind: "let", definitions, body, span: body.span };
}

/** Returns the disjunction of the alternatives that are not null; null if there is none. */
export function anyOf(alternatives: readonly (Expr | null)[]): Expr | null {
  const possible = alternatives.filter((alternative) => alternative !== null);
  return possible.length === 0 ? null : junction("or", possible);
}
