import { equalValues } from "../value/compare.ts";
import type { Argument, LocalId } from "./ir.ts";

/** Whether two expressions over one program say the same, apart from where they stand: the same operators, definitions,
 *  variables and values in the same order. `locals`: those of the second for those of the first that are free; bound ones
 *  are added. */
export function sameExpression(a: Argument, b: Argument, locals: Map<LocalId, LocalId>): boolean {
  return samePart(a, b, locals);
}

/** Fields of binders that hold the number of a local. */
const localFields = ["id", "self", "at"] as const;

function samePart(a: unknown, b: unknown, locals: Map<LocalId, LocalId>): boolean {
  if (typeof a !== "object" || typeof b !== "object" || a === null || b === null) return a === b;
  if (Array.isArray(a) || Array.isArray(b))
    return (
      Array.isArray(a) && Array.isArray(b) && a.length === b.length && a.every((x, i) => samePart(x, b[i], locals))
    );
  const [one, other] = [fieldsOf(a), fieldsOf(b)];
  if (one.kind === "literal" && other.kind === "literal") return equalLiterals(a, b);
  const isReference = one.kind === "local" || one.kind === "apply-local";
  for (const field of localFields) {
    const [x, y] = [one[field], other[field]];
    if (typeof x !== "number" || typeof y !== "number") {
      if (x !== y) return false;
    } else if (!isReference) locals.set(x as LocalId, y as LocalId);
    else if (locals.get(x as LocalId) !== y) return false;
  }
  const names = comparedNames(one);
  return (
    names.length === comparedNames(other).length && names.every((name) => samePart(one[name], other[name], locals))
  );
}

const comparedNames = (fields: Readonly<Record<string, unknown>>): readonly string[] =>
  Object.keys(fields).filter((name) => name !== "span" && !localFields.some((field) => field === name));

/** The fields of a node, with a conjunction of conjunctions as one. */
function fieldsOf(node: object): Readonly<Record<string, unknown>> {
  const fields: Readonly<Record<string, unknown>> = { ...node };
  const { kind, items } = fields;
  if ((kind !== "and" && kind !== "or") || !Array.isArray(items)) return fields;
  return { ...fields, items: items.flatMap((item: Argument) => (item.kind === kind ? itemsOf(item) : [item])) };
}

function itemsOf(e: Argument): readonly Argument[] {
  return e.kind === "and" || e.kind === "or" ? e.items.flatMap((x) => (x.kind === e.kind ? itemsOf(x) : [x])) : [e];
}

function equalLiterals(a: object, b: object): boolean {
  return "value" in a && "value" in b && equalValues(a.value as never, b.value as never);
}
