// Converts the types that Quint's compiler has inferred, given as unvalidated JSON, to our `Type`. Anything unknown or
// polymorphic becomes the type variable `a`.
import { isJsonObject } from "../../core/trace/from-tlc-json.ts";
import type { Type } from "../../core/trace/type.ts";
import type { QuintOutput } from "./quint-ir.ts";

/** Returns the number of parameters of the node with this id; 0 unless it is an operator. */
export function arityOf(output: QuintOutput, id: number): number {
  return parametersOf(output.types?.[id]?.type, output).length;
}

/** Returns the parameter types of an operator type; none for any other type. */
function parametersOf(written: unknown, output: QuintOutput): readonly unknown[] {
  const type = withoutAlias(written, output);
  return isJsonObject(type) && type.kind === "oper" && Array.isArray(type.args) ? type.args : [];
}

export function withoutAlias(type: unknown, output: QuintOutput): unknown {
  const isAlias = isJsonObject(type) && type.kind === "const";
  return isAlias ? withoutAlias(output.table?.[Number(type.id)]?.type, output) : type;
}

/** The values of type variables. That of a row variable is a record or a variant with the remaining fields. */
export type TypeBindings = ReadonlyMap<string, Type>;

/** Returns the type of the node with this id. The parts that Quint and `bindings` leave open are type variables. */
export function typeOf(output: QuintOutput, id: number, bindings: TypeBindings = new Map()): Type {
  return convertType(output.types?.[id]?.type, output, bindings);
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

export function convertType(written: unknown, output: QuintOutput, bindings: TypeBindings): Type {
  const type = withoutAlias(written, output);
  if (!isJsonObject(type)) return { kind: "name", name: "a" };
  switch (type.kind) {
    case "var":
      return bindings.get(`${type.name}`) ?? { kind: "name", name: "a" };
    case "set":
    case "list":
      return { kind: type.kind === "set" ? "Set" : "Seq", element: convertType(type.elem, output, bindings) };
    case "fun":
      return {
        kind: "function",
        key: convertType(type.arg, output, bindings),
        value: convertType(type.res, output, bindings),
      };
    case "tup":
      return {
        kind: "tuple",
        elements: fieldsOf(type.fields, output, bindings)
          .sort(([a], [b]) => Number(a) - Number(b))
          .map(([, field]) => field),
      };
    case "rec":
    case "sum":
      return {
        kind: type.kind === "rec" ? "record" : "variant",
        fields: new Map(fieldsOf(type.fields, output, bindings)),
      };
    default:
      return { kind: "name", name: scalars.get(`${type.kind}`) ?? "a" };
  }
}

/** Reads a row: Quint's list of the fields of a record, tuple or sum type, which may continue in `other`. */
function fieldsOf(row: unknown, output: QuintOutput, bindings: TypeBindings): [string, Type][] {
  const bound = isJsonObject(row) && row.kind === "var" ? bindings.get(`${row.name}`) : undefined;
  if (bound !== undefined && "fields" in bound) return [...bound.fields];
  if (!isJsonObject(row) || !Array.isArray(row.fields)) return [];
  const fields = row.fields
    .filter(isJsonObject)
    .map((field): [string, Type] => [`${field.fieldName}`, convertType(field.fieldType, output, bindings)]);
  return [...fields, ...fieldsOf(row.other, output, bindings)];
}

/** Whether the node with this id is an operator that takes an operator. TLA+ cannot pass one as an argument. */
export function takesOperator(output: QuintOutput, id: number): boolean {
  return parametersOf(output.types?.[id]?.type, output).some((type) => parametersOf(type, output).length > 0);
}
