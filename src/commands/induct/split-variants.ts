import { exactText, isFunction, rangeList, type SetValue, type Value } from "../../core/value/index.ts";
import type { StateType, Variant } from "../../frontend/types/state-type.ts";
import { isOfVariant, typeOf } from "../../proofs/inference/types/type-of.ts";

/**
 * Splits each record type in which a field has values of different kinds by its tag: a field of strings, Booleans or model
 * values that determines those kinds. `[kind : {"a", "b"}, to : Nat \union SUBSET Node]` becomes
 * `[kind : {"a"}, to : Nat] \union [kind : {"b"}, to : SUBSET Node]`. `values` are the sampled ones of the type, and `named`
 * is as for `typeOf`.
 */
export function splitVariants(type: StateType, values: readonly Value[], named: readonly SetValue[]): StateType {
  return type.flatMap((variant): StateType => {
    const own = values.filter((v) => isOfVariant(v, variant));
    const inner = (part: StateType): StateType => splitVariants(part, own.flatMap(partsOf), named);
    if (variant.kind === "set" || variant.kind === "sequence") return [{ ...variant, element: inner(variant.element) }];
    if (variant.kind === "function") return [{ ...variant, range: inner(variant.range) }];
    if (variant.kind !== "record") return [variant];
    const withSplitFields = (record: Variant, records: readonly Value[]): Variant =>
      record.kind === "record"
        ? {
            ...record,
            fields: record.fields.map((field, i) =>
              splitVariants(
                field,
                records.map((r) => partsOf(r)[i]),
                named,
              ),
            ),
          }
        : record;
    const tags = variant.fields.flatMap((field, i) =>
      isMixed(variant) && field.every(({ kind }) => kind === "finite") ? [i] : [],
    );
    for (const tag of tags) {
      const groups = [...Map.groupBy(own, (record) => exactText(partsOf(record)[tag])).values()];
      const split = groups.flatMap((group) => typeOf(group, named).map((one) => withSplitFields(one, group)));
      if (split.every((one) => one.kind === "record" && !isMixed(one))) return split;
    }
    return [withSplitFields(variant, own)];
  });
}

/** Returns the elements of a set, or the values of a function. */
function partsOf(v: Value): readonly Value[] {
  if (isFunction(v)) return rangeList(v);
  return typeof v === "object" && v.kind === "set" ? v.elements : [];
}

/** Whether a field has values that TLC cannot compare. Model values can be compared with any. */
function isMixed({ fields }: Extract<Variant, { kind: "record" }>): boolean {
  const kindsOf = (variant: Variant): readonly string[] =>
    variant.kind === "finite"
      ? variant.values.elements.flatMap((v) =>
          typeof v === "object" ? [] : [typeof v === "number" ? "integers" : typeof v],
        )
      : [variant.kind];
  return fields.some((field) => new Set(field.flatMap(kindsOf)).size > 1);
}
