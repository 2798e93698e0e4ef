import type { Expr, Program } from "../../core/ir/ir.ts";
import { reachableDefinitions } from "../lower/missing-constants.ts";
import { splitSpecification } from "./split-specification.ts";

/**
 * Whether a formula looks like a refinement property: the specification of a named INSTANCE, such as `I!Spec` or
 * `I!Init /\ [][I!Next]_v`. `behaviour` is the spec being checked. This is a heuristic for suggesting a configuration.
 */
export function isRefinement(program: Program, formula: Expr, behaviour: readonly Expr[]): boolean {
  const instanceCalls: Expr[] = [];
  /** Whether `e` only combines definitions of named instances. Collects their calls in `instanceCalls`. */
  const isOfInstance = (e: Expr): boolean => {
    switch (e.kind) {
      case "and":
        return e.items.every(isOfInstance);
      case "forall":
      case "let":
        return isOfInstance(e.body);
      case "box-action":
        return isOfInstance(e.action);
      case "temporal":
        // WF and SF have their action second, after the subscript
        return isOfInstance(e.arguments[e.operator.endsWith("fairness") ? 1 : 0]);
      case "apply": {
        const { name, instance, recursive, body } = program.definitions[e.definition];
        if (instance === undefined || !name.includes("!")) return !recursive && isOfInstance(body);
        instanceCalls.push(e);
        return true;
      }
      default:
        return false;
    }
  };
  if (!isOfInstance(formula)) return false;
  /** Returns the ids of the action-level definitions that the formulas use. */
  const actionsOf = (formulas: readonly Expr[]): readonly number[] =>
    [...reachableDefinitions(program.definitions, formulas)].filter((id) => program.definitions[id].level === 2);
  const concrete = actionsOf(behaviour);
  const abstract = actionsOf(instanceCalls);
  // if the behaviour is itself built from these actions, the formula is a variant of it, not an abstraction
  if (abstract.length > 0 && abstract.every((id) => concrete.includes(id))) return false;
  const { next } = splitSpecification(program, "", formula, formula.span).specification;
  return next !== null || formula.kind === "forall";
}
