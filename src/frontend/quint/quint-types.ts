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
  return converted(types?.[id]?.type);
}

/** Returns a type and all types within it. */
export function partsOfType(type: Type): readonly Type[] {
  const inner =
    "element" in type
      ? [type.element]
      : "elements" in type
        ? type.elements
        : "fields" in type
          ? [...type.fields.values()]
          : "key" in type
            ? [type.key, type.value]
            : [];
  return [type, ...inner.flatMap(partsOfType)];
}

const scalars = new Map([
  ["int", "Int"],
  ["bool", "Bool"],
  ["str", "Str"],
]);

function converted(type: unknown): Type {
  if (!isJsonObject(type)) return { kind: "name", name: "a" };
  switch (type.kind) {
    case "set":
    case "list":
      return { kind: type.kind === "set" ? "Set" : "Seq", element: converted(type.elem) };
    case "fun":
      return { kind: "function", key: converted(type.arg), value: converted(type.res) };
    case "tup":
      return {
        kind: "tuple",
        elements: fieldsOf(type.fields)
          .sort(([a], [b]) => Number(a) - Number(b))
          .map(([, one]) => one),
      };
    case "rec":
    case "sum":
      return { kind: type.kind === "rec" ? "record" : "variant", fields: new Map(fieldsOf(type.fields)) };
    default:
      return { kind: "name", name: scalars.get(`${type.kind}`) ?? "a" };
  }
}

function fieldsOf(row: unknown): [string, Type][] {
  if (!isJsonObject(row) || !Array.isArray(row.fields)) return [];
  const own = row.fields
    .filter(isJsonObject)
    .map((one): [string, Type] => [`${one.fieldName}`, converted(one.fieldType)]);
  return [...own, ...fieldsOf(row.other)];
}
