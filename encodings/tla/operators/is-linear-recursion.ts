import { children } from "../../../src/core/ir/children.ts";
import { freeLocals } from "../../../src/core/ir/free-locals.ts";
import type { Argument, Expr, LocalId } from "../../../src/core/ir/ir.ts";

/** Whether a recursive function applies itself in just one place, in a branch of an IF or a CASE and under no binder.
 *  Unfolding it then takes one evaluation for each level, and the conditions of the branches end it. */
export function isLinearRecursion({ self, body }: Extract<Expr, { kind: "function" }>): boolean {
  return self !== null && isAppliedOnce(self, body, false);
}

function isAppliedOnce(self: LocalId, e: Argument, isInBranch: boolean): boolean {
  const [part, ...others] = children(e).filter((child) => freeLocals(child).has(self));
  if (part === undefined || others.length > 0) return false;
  switch (e.kind) {
    case "select":
      return part === e.function && part.kind === "local" ? isInBranch : isAppliedOnce(self, part, isInBranch);
    case "if":
      return part !== e.condition && isAppliedOnce(self, part, true);
    case "case":
      return e.arms.every(({ guard }) => guard !== part) && isAppliedOnce(self, part, true);
    case "let": {
      // a definition is evaluated under the path of its LET, and again at each use if it has parameters
      const definition = e.definitions.find(({ body }) => body === part);
      const isOnce = definition === undefined || (isInBranch && definition.parameters.length === 0);
      return isOnce && isAppliedOnce(self, part, isInBranch);
    }
    case "apply":
    case "apply-local":
      return isInBranch && isAppliedOnce(self, part, true);
    case "builtin":
    case "and":
    case "or":
    case "set":
    case "tuple":
    case "record":
      return isAppliedOnce(self, part, isInBranch);
    default:
      return false;
  }
}
