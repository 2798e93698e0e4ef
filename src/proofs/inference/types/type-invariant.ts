import { bind, call, field, literal, local, select } from "../../../core/ir/build.ts";
import type { BoundVariable, Expr } from "../../../core/ir/ir.ts";
import { makeSet, type Value } from "../../../core/value/index.ts";
import type { StateType, Variant } from "../../../frontend/types/state-type.ts";
import { finiteSet, typeSet } from "../../../frontend/types/type-set.ts";
import type { Glossary } from "./glossary.ts";

/** Returns the conjuncts of the type invariant. `types` has the type of each variable, which is a union of variants. */
export function typeInvariant(types: readonly StateType[], glossary: Glossary): readonly Expr[] {
  return types.flatMap((type, v) => {
    const variable = glossary.variables[v];
    const [first] = type;
    const membership =
      type.length === 1 && first.kind === "set"
        ? call("\\subseteq", variable, typeSet(first.element, glossary))
        : call("\\in", variable, typeSet(type, glossary));
    return [membership, ...lengthBounds(variable, type, glossary, [])];
  });
}

/** Returns a conjunct `Len(s) <= n` for each bounded sequence `s` that is `e`, or is nested in its fields or total
 *  functions. */
function lengthBounds(e: Expr, type: StateType, glossary: Glossary, scope: readonly BoundVariable[]): readonly Expr[] {
  if (type.length !== 1) return [];
  const [only] = type;
  if (only.kind === "sequence")
    return only.maxLength === undefined ? [] : [call("\\leq", call("Len", e), literal(only.maxLength))];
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
  // prefer a tag, as in `m.type = "ack"`: a field with one value here, which no other variant has
  for (const key of variant.keys) {
    const tags = finiteValuesAt(variant, key);
    if (tags?.length === 1 && others.every((other) => finiteValuesAt(other, key)?.includes(tags[0]) === false))
      return [...excluded, call("=", field(e, key), literal(tags[0]))];
  }
  return [...excluded, call("=", call("DOMAIN", e), literal(makeSet(variant.keys)))];
}

/** Returns the possible values of a record's field; null if the field is missing, or its type is not a finite set. */
function finiteValuesAt({ keys, fields }: Extract<Variant, { kind: "record" }>, key: Value): readonly Value[] | null {
  const [first, second] = fields[keys.indexOf(key)] ?? [];
  return first?.kind === "finite" && second === undefined ? first.values.elements : null;
}
