import {
  elementsOf,
  type Flow,
  flowOfValue,
  isModelValue,
  isString,
  joinAll,
  valuesOf,
} from "../../../frontend/value-flow/flow.ts";
import type { Closure } from "../../../frontend/value-flow/scope.ts";
import { type AbstractState, type Form, hasDomain, partOf } from "./abstract-state.ts";
import { hasOnlyAtoms, isBoolean, isComparable, isInteger, isSet } from "./flow-kinds.ts";

/** Returns the conjuncts of a check, except those like `n \in Nat` that the abstract state shows to be TRUE. */
export function openConjuncts(check: Closure, state: AbstractState): readonly Closure[] {
  const closure = state.closures.resolve(check);
  const { expr, scope } = closure;
  if (expr.kind === "and") return expr.items.flatMap((item) => openConjuncts({ expr: item, scope }, state));
  if (expr.kind !== "builtin" || (expr.operator !== "\\in" && expr.operator !== "\\subseteq")) return [closure];
  const [left, set] = state.closures.operandsOf(closure);
  if (state.closures.resolve(left).expr.kind !== "variable") return [closure];
  const test = expr.operator === "\\in" ? isWithin : isSubset;
  return test(state.flowOf(left), state.formOf(left), set, state) ? [] : [closure];
}

const isSubset: typeof isWithin = (flow, form, set, state) =>
  isSet(flow) && isWithin(elementsOf(flow), partOf(form), set, state);

/** Whether the set has every value with this flow and form. */
function isWithin(flow: Flow, form: Form, set: Closure, state: AbstractState): boolean {
  const closure = state.closures.resolve(set);
  const { expr, scope } = closure;
  if (expr.kind === "literal" || expr.kind === "set") {
    const parts = expr.kind === "set" ? expr.elements.map((e) => state.closures.resolve({ expr: e, scope }).expr) : [];
    if (!parts.every((part) => part.kind === "literal")) return false;
    const listed =
      expr.kind === "set" ? joinAll(parts.map(({ value }) => flowOfValue(value))) : elementsOf(flowOfValue(expr.value));
    const isListed = (atom: string): boolean => (isString(atom) || isModelValue(atom)) && listed.atoms.has(atom);
    return isComparable(listed) && hasOnlyAtoms(flow, isListed);
  }
  const [first, second] = state.closures.operandsOf(closure);
  switch (expr.kind === "builtin" ? expr.operator : null) {
    case "Nat":
      return form === "natural";
    case "Int":
      return isInteger(flow);
    case "BOOLEAN":
      return isBoolean(flow);
    case "STRING":
      return hasOnlyAtoms(flow, isString);
    case "SUBSET":
      return isSubset(flow, form, first, state);
    case "Seq":
      return hasDomain(form, "sequence") && isWithin(valuesOf(flow), partOf(form), first, state);
    case "->":
      return hasDomain(form, state.domainOf(first)) && isWithin(valuesOf(flow), partOf(form), second, state);
    default:
      return false;
  }
}
