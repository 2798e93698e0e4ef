import type { Expr, Program } from "../../core/ir/ir.ts";
import { reachableDefinitions } from "../lower/missing-constants.ts";
import { splitSpecification } from "./split-specification.ts";

/** Whether a formula is the specification of a named INSTANCE, such as `I!Spec` or `I!Init /\ [][I!Next]_v`, and not a
 *  variant of `behaviour`. */
export function isRefinement(program: Program, formula: Expr, behaviour: readonly Expr[]): boolean {
  const instanced: Expr[] = [];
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
        return isOfInstance(e.arguments[e.operator.endsWith("fairness") ? 1 : 0]);
      case "apply": {
        const { name, instance, recursive, body } = program.definitions[e.definition];
        if (instance === undefined || !name.includes("!")) return !recursive && isOfInstance(body);
        instanced.push(e);
        return true;
      }
      default:
        return false;
    }
  };
  if (!isOfInstance(formula)) return false;
  const actionsOf = (formulas: readonly Expr[]): readonly number[] =>
    [...reachableDefinitions(program.definitions, formulas)].filter((id) => program.definitions[id].level === 2);
  const [concrete, abstract] = [actionsOf(behaviour), actionsOf(instanced)];
  if (abstract.length > 0 && abstract.every((id) => concrete.includes(id))) return false;
  return (
    splitSpecification(program, "", formula, formula.span).specification.next !== null || formula.kind === "forall"
  );
}
