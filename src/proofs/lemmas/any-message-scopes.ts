import { makeSet } from "../../core/value/index.ts";
import type { StateType, Variant } from "../../frontend/types/state-type.ts";
import type { Glossary } from "../integers/glossary.ts";
import { type Row, type QuantifierScope, scopesOf } from "../integers/scopes.ts";

/** Returns the scopes that range over messages of all kinds at once, and read their common fields, as
 *  `\A m \in msgs : m.term <= term[m.from]` does. The usual scopes would need one such lemma for each kind. */
export function anyMessageScopes(
  types: readonly StateType[],
  states: readonly Row[],
  glossary: Glossary,
): readonly QuantifierScope[] {
  return scopesOf(types.map(withCommonFields), states, glossary).filter(({ binders }) => {
    const last = binders.at(-1);
    const isMerged = last?.operands.some(({ type: [only] }) => only?.kind === "record" && only.isOpen === true);
    return isMerged === true && last?.uses === 2 ** (binders.length - 1) - 1;
  });
}

/** Replaces each union of records by an open record with the scalar fields that all of them have. */
function withCommonFields(type: StateType): StateType {
  const records = type.filter((variant) => variant.kind === "record");
  if (records.length < 2 || records.length < type.length)
    return type.map((variant): Variant => {
      if (variant.kind === "function") return { ...variant, range: withCommonFields(variant.range) };
      return "element" in variant ? { ...variant, element: withCommonFields(variant.element) } : variant;
    });
  const common = records[0].keys.flatMap((key): { key: typeof key; type: StateType }[] => {
    if (!records.every(({ keys }) => keys.includes(key))) return [];
    const variants = records.flatMap(({ keys, fields }) => fields[keys.indexOf(key)]);
    if (variants.every(({ kind }) => kind === "integers")) return [{ key, type: [{ kind: "integers" }] }];
    if (!variants.every((variant) => variant.kind === "finite")) return [];
    return [{ key, type: [{ kind: "finite", values: makeSet(variants.flatMap(({ values }) => values.elements)) }] }];
  });
  return [{ kind: "record", keys: common.map(({ key }) => key), fields: common.map((f) => f.type), isOpen: true }];
}
