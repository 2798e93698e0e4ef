import { noSpan as span } from "../../base/span.ts";
import { bind, call, chain, field, literal, local, select } from "../../core/ir/build.ts";
import type { BoundVariable, Expr } from "../../core/ir/ir.ts";
import { booleanSet, equalValues, makeSet, type SetValue } from "../../core/value/index.ts";
import type { Glossary } from "./glossary.ts";
import type { StateType, Variant } from "./state-type.ts";

/** Returns the conjuncts of the type invariant. */
export function typeInvariant(types: readonly StateType[], glossary: Glossary): readonly Expr[] {
  return types.flatMap((type, v) => {
    const [variable, [first]] = [glossary.variables[v], type];
    const membership =
      type.length === 1 && first.kind === "set"
        ? call("\\subseteq", variable, typeSet(first.element, glossary, []))
        : call("\\in", variable, typeSet(type, glossary, []));
    return [membership, ...lengthBounds(variable, type, glossary, [])];
  });
}

export const finiteSet = (set: SetValue): Expr => (equalValues(set, booleanSet) ? call("BOOLEAN") : literal(set));

function typeSet(type: StateType, glossary: Glossary, scope: readonly BoundVariable[]): Expr {
  const sets = type.map((variant) => variantSet(variant, glossary, scope));
  return sets.length === 0 ? { kind: "set", elements: [], span } : chain("\\union", sets);
}

function variantSet(variant: Variant, glossary: Glossary, scope: readonly BoundVariable[]): Expr {
  const set = (type: StateType): Expr => typeSet(type, glossary, scope);
  switch (variant.kind) {
    case "finite":
      return finiteSet(variant.values);
    case "integers":
      return glossary.standard(variant.isNatural ? "Nat" : "Int");
    case "set":
      return call("SUBSET", set(variant.element));
    case "sequence":
      return glossary.standard("Seq", set(variant.item));
    case "record": {
      const fields = variant.fields.map((type, i) => ({ name: String(variant.keys[i]), value: set(type) }));
      if (variant.keys[0] !== 1) return { kind: "record-set", fields, span };
      return { kind: "product", factors: fields.map(({ value }) => value), span };
    }
    case "function": {
      const keys = finiteSet(variant.keys);
      if (!variant.isPartial) return call("->", keys, set(variant.range));
      const variable = glossary.bound("d", scope);
      const functions = call("->", local(variable), typeSet(variant.range, glossary, [...scope, variable]));
      return call("UNION", bind("map", [{ variable, set: call("SUBSET", keys) }], functions));
    }
  }
}

function lengthBounds(e: Expr, type: StateType, glossary: Glossary, scope: readonly BoundVariable[]): readonly Expr[] {
  if (type.length !== 1) return [];
  const [only] = type;
  if (only.kind === "sequence")
    return only.maxLength === null ? [] : [call("\\leq", call("Len", e), literal(only.maxLength))];
  if (only.kind === "record")
    return only.fields.flatMap((f, i) => lengthBounds(field(e, only.keys[i]), f, glossary, scope));
  if (only.kind !== "function" || only.isPartial) return [];
  const set = finiteSet(only.keys);
  const variable = glossary.bound(set, scope);
  const bounds = lengthBounds(select(e, local(variable)), only.range, glossary, [...scope, variable]);
  return bounds.map((bound) => bind("forall", [{ variable, set }], bound));
}

/** Returns the conjuncts under which `e`, a value of `type`, belongs to one of its variants. */
export function variantTest(e: Expr, variant: Variant, type: StateType): readonly Expr[] {
  if (type.length === 1) return [];
  if (variant.kind === "finite") return [call("\\in", e, finiteSet(variant.values))];
  const excluded = type.flatMap((v) => (v.kind === "finite" ? [call("\\notin", e, finiteSet(v.values))] : []));
  const others = type.filter((v) => v !== variant).filter((v) => v.kind === "record");
  if (variant.kind !== "record" || others.length === 0) return excluded;
  for (const key of variant.keys) {
    const [own, ...rest] = [variant, ...others].map(({ keys, fields }) => {
      const [tag, more] = fields[keys.indexOf(key)] ?? [];
      return tag?.kind === "finite" && more === undefined ? tag.values.elements : null;
    });
    if (own?.length === 1 && rest.every((tags) => tags?.includes(own[0]) === false))
      return [...excluded, call("=", field(e, key), literal(own[0]))];
  }
  return [...excluded, call("=", call("DOMAIN", e), literal(makeSet(variant.keys)))];
}
