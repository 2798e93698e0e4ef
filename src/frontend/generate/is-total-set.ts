import type { Argument, LocalId, Program } from "../../core/ir/ir.ts";
import { throughNames } from "../../core/ir/through-names.ts";
import type { Value } from "../../core/value/value.ts";

/** A type as text, such as `{int}` for a finite set of integers. Null: evaluation may fail, or is not constant. */
type Type = string | null;

/** Whether `e` is surely a finite constant set whose evaluation cannot fail: it is well typed, and has only total
 *  operators. */
export function isTotalSet(program: Program, e: Argument): boolean {
  return elementOf(typeOf(program, e, new Map())) !== null;
}

const setOf = (element: Type): Type => element && `{${element}}`;
const elementOf = (set: Type): Type => (set?.startsWith("{") ? set.slice(1, -1) : null);
const tupleOf = (types: readonly Type[]): Type => (types.includes(null) ? null : `<<${types}>>`);
const common = ([first = "none", ...rest]: readonly Type[]): Type => (rest.every((t) => t === first) ? first : null);

function typeOf(program: Program, written: Argument, locals: ReadonlyMap<LocalId, Type>): Type {
  if (written.kind === "lambda") return null;
  const e = throughNames(program, written);
  const of = (part: Argument): Type => typeOf(program, part, locals);
  if (e.kind === "literal") return typeOfValue(e.value);
  if (e.kind === "local") return locals.get(e.id) ?? null;
  if (e.kind === "builtin") return resultOf(e.operator, common(e.arguments.map(of)));
  if (e.kind === "and" || e.kind === "or") return common(["bool", ...e.items.map(of)]);
  if (e.kind === "set") return setOf(common(e.elements.map(of)));
  if (e.kind === "product") return setOf(tupleOf(e.factors.map(of).map(elementOf)));
  if (e.kind !== "filter" || e.binding.variable.tuple !== null) return null;
  const element = elementOf(of(e.binding.set));
  const inside = new Map(locals).set(e.binding.variable.id, element);
  return typeOf(program, e.body, inside) === "bool" ? setOf(element) : null;
}

/** Returns the type of an operator's result, given the common type of its operands. */
function resultOf(operator: string, operands: Type): Type {
  if (operands === null) return null;
  if (operator === "=" || operator === "#") return "bool";
  if (["\\union", "\\intersect", "\\"].includes(operator)) return setOf(elementOf(operands));
  if (operands !== "int") return null;
  if (["+", "-", "-.", "*"].includes(operator)) return "int";
  if (["<", ">", "\\leq", "\\geq"].includes(operator)) return "bool";
  return operator === ".." ? setOf("int") : null;
}

function typeOfValue(value: Value): Type {
  if (typeof value === "boolean") return "bool";
  if (typeof value === "string") return "string";
  if (typeof value !== "object") return "int";
  // the prefix of a typed model value, as in a_1, restricts its comparisons
  if (value.kind === "model") return value.name[1] === "_" ? `model ${value.name[0]}` : "model";
  return value.kind === "set" ? setOf(common(value.elements.map(typeOfValue))) : null;
}
