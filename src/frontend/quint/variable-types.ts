// A variable of a generic module has a type with variables, such as the open record `{ id: p | rest }`. Quint fills them
// in only as far as the main module reads the variable. The rest follows from the arguments of the generic actions.
import { isJsonObject } from "../../core/trace/from-tlc-json.ts";
import { printType, type Type } from "../../core/trace/type.ts";
import { lambdaOf } from "./calls.ts";
import { childrenOf, type Declaration, type QuintExpr, type QuintOutput } from "./quint-ir.ts";
import { convertType, type TypeBindings, typeOf, withoutAlias } from "./quint-types.ts";
import { definedAs, type Reached } from "./reach.ts";

/** Returns the type of each variable that `roots` use: its declared type, completed by its type at every use. */
export function variableTypes(
  roots: readonly QuintExpr[],
  { binders, declarations }: Reached,
  output: QuintOutput,
): ReadonlyMap<Declaration, Type> {
  const types = new Map<Declaration, Type>();
  /** The bindings with which each body was visited. */
  const visited = new Map<QuintExpr, Set<string>>();
  const visit = (e: QuintExpr, bindings: TypeBindings): void => {
    for (const child of childrenOf(e)) visit(child, bindings);
    const binder = binders.get(e);
    if (binder === undefined || !("kind" in binder)) return;
    if (binder.kind === "var")
      types.set(binder, completed(types.get(binder) ?? typeOf(output, binder.id), typeOf(output, e.id, bindings)));
    const body = (e.kind === "app" && lambdaOf(e, binders)) || definedAs(binder);
    if (body === null) return;
    const inner = new Map(declarations.has(binder) ? [] : bindings);
    if (e.kind === "app" && body.kind === "lambda")
      for (const [i, { id }] of body.params.entries())
        for (const [pattern, actual] of valueTypes(
          output.types?.[id]?.type,
          output.types?.[e.args[i]?.id]?.type,
          output,
        ))
          match(pattern, convertType(actual, output, bindings), inner, output);
    const key = [...inner].map(([name, type]) => `${name} ${printType(type)}`).join();
    const keys = visited.get(body) ?? new Set();
    if (keys.has(key)) return;
    visited.set(body, keys.add(key));
    visit(body, inner);
  };
  for (const root of roots) visit(root, new Map());
  return types;
}

/** Pairs the type of a parameter with that of its argument; for operators, those of their parameters and results. */
function valueTypes(parameter: unknown, argument: unknown, output: QuintOutput): readonly [unknown, unknown][] {
  const [left, right] = [parameter, argument].map((written) => {
    const type = withoutAlias(written, output);
    return isJsonObject(type) && type.kind === "oper" ? [type.res, type.args].flat() : null;
  });
  return left && right ? left.flatMap((part, i) => valueTypes(part, right[i], output)) : [[parameter, argument]];
}

/** Binds the variables in one of Quint's types or rows to the corresponding parts of `type`. */
function match(written: unknown, type: Type | undefined, bindings: Map<string, Type>, output: QuintOutput): void {
  const pattern = withoutAlias(written, output);
  if (!isJsonObject(pattern) || type === undefined) return;
  const part = (inner: unknown, actual: Type | undefined): void => match(inner, actual, bindings, output);
  if (pattern.kind === "var") {
    bindings.set(`${pattern.name}`, completed(type, bindings.get(`${pattern.name}`)));
  } else if ("element" in type) {
    part(pattern.elem, type.element);
  } else if (type.kind === "function") {
    part(pattern.arg, type.key);
    part(pattern.res, type.value);
  } else if (!Array.isArray(pattern.fields)) {
    part(pattern.fields, type); // the row of a record, tuple or sum type
  } else if (type.kind === "tuple") {
    for (const { fieldName, fieldType } of pattern.fields.filter(isJsonObject))
      part(fieldType, type.elements[Number(fieldName)]);
  } else if ("fields" in type) {
    const rest = new Map(type.fields);
    for (const { fieldName, fieldType } of pattern.fields.filter(isJsonObject)) {
      part(fieldType, rest.get(`${fieldName}`));
      rest.delete(`${fieldName}`);
    }
    part(pattern.other, { ...type, fields: rest });
  }
}

/** Returns `type` with its type variables and missing fields taken from `other`. */
function completed(type: Type, other: Type | undefined): Type {
  if (other === undefined) return type;
  if (type.kind === "name") return type.name === "a" ? other : type;
  if (type.kind !== other.kind) return type;
  if ("element" in type && "element" in other) return { ...type, element: completed(type.element, other.element) };
  if ("elements" in type && "elements" in other)
    return { ...type, elements: type.elements.map((element, i) => completed(element, other.elements[i])) };
  if ("key" in type && "key" in other)
    return { ...type, key: completed(type.key, other.key), value: completed(type.value, other.value) };
  if (!("fields" in type && "fields" in other)) return type;
  const fields = new Map(type.fields);
  for (const [name, field] of other.fields) fields.set(name, completed(fields.get(name) ?? field, field));
  return { ...type, fields };
}
