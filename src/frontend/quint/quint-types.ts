// Converts the types that Quint's compiler has inferred, given as unvalidated JSON, to our `Type`. Anything unknown or
// polymorphic becomes the type variable `a`.
import { isJsonObject } from "../../core/trace/from-tlc-json.ts";
import type { Type } from "../../core/trace/type.ts";
import type { QuintOutput } from "./quint-ir.ts";

/** Returns the number of parameters of the node with this id; 0 unless it is an operator. */
export function arityOf({ types }: QuintOutput, id: number): number {
  const type = types?.[id]?.type;
  return isJsonObject(type) && type.kind === "oper" && Array.isArray(type.args) ? type.args.length : 0;
}

/** Returns the type of the node with this id. The parts that Quint leaves open are type variables. */
export function typeOf({ types }: QuintOutput, id: number): Type {
  return convertType(types?.[id]?.type);
}

/** Returns a type and all types within it. */
export function partsOfType(type: Type): readonly Type[] {
  return [type, ...componentsOf(type).flatMap(partsOfType)];
}

function componentsOf(type: Type): readonly Type[] {
  if ("element" in type) return [type.element];
  if ("elements" in type) return type.elements;
  if ("fields" in type) return [...type.fields.values()];
  return "key" in type ? [type.key, type.value] : [];
}

const scalars = new Map([
  ["int", "Int"],
  ["bool", "Bool"],
  ["str", "Str"],
]);

function convertType(type: unknown): Type {
  if (!isJsonObject(type)) return { kind: "name", name: "a" };
  switch (type.kind) {
    case "set":
    case "list":
      return { kind: type.kind === "set" ? "Set" : "Seq", element: convertType(type.elem) };
    case "fun":
      return { kind: "function", key: convertType(type.arg), value: convertType(type.res) };
    case "tup":
      return {
        kind: "tuple",
        elements: fieldsOf(type.fields)
          .sort(([a], [b]) => Number(a) - Number(b))
          .map(([, field]) => field),
      };
    case "rec":
    case "sum":
      return { kind: type.kind === "rec" ? "record" : "variant", fields: new Map(fieldsOf(type.fields)) };
    default:
      return { kind: "name", name: scalars.get(`${type.kind}`) ?? "a" };
  }
}

/** Reads a row: Quint's list of the fields of a record, tuple or sum type, which may continue in `other`. */
function fieldsOf(row: unknown): [string, Type][] {
  if (!isJsonObject(row) || !Array.isArray(row.fields)) return [];
  const fields = row.fields
    .filter(isJsonObject)
    .map((field): [string, Type] => [`${field.fieldName}`, convertType(field.fieldType)]);
  return [...fields, ...fieldsOf(row.other)];
}
