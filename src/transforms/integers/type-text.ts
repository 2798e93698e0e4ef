import { booleanSet, equalValues, makeSet, type SetValue } from "../../core/value/index.ts";
import { selectText, valueText } from "../text/value-text.ts";
import type { Glossary } from "./glossary.ts";
import type { StateType, Variant } from "./state-type.ts";

/** Returns the conjuncts of the type invariant. */
export function typeInvariant(types: readonly StateType[], glossary: Glossary): readonly string[] {
  return types.flatMap((type, v) => {
    const [name, [first]] = [glossary.variables[v], type];
    const membership =
      type.length === 1 && first.kind === "set"
        ? `${name} \\subseteq ${typeText(first.element, glossary, [])}`
        : `${name} \\in ${typeText(type, glossary, [])}`;
    return [membership, ...lengthBounds(name, type, glossary, [])];
  });
}

export const setText = (set: SetValue, { names }: Glossary): string =>
  equalValues(set, booleanSet) ? "BOOLEAN" : valueText(set, names);

function typeText(type: StateType, glossary: Glossary, scope: readonly string[]): string {
  const texts = type.map((variant) => variantText(variant, glossary, scope));
  return texts.length <= 1 ? (texts[0] ?? "{}") : texts.map(asOperand).join(" \\union ");
}

const asOperand = (text: string): string => (/^(SUBSET|UNION) | \\(X|union) /.test(text) ? `(${text})` : text);

function variantText(variant: Variant, glossary: Glossary, scope: readonly string[]): string {
  const text = (type: StateType): string => typeText(type, glossary, scope);
  switch (variant.kind) {
    case "finite":
      return setText(variant.values, glossary);
    case "integers":
      return variant.isNatural ? "Nat" : "Int";
    case "set":
      return `SUBSET ${asOperand(text(variant.element))}`;
    case "sequence":
      return `Seq(${text(variant.item)})`;
    case "record":
      return variant.keys[0] === 1
        ? variant.fields.map(text).map(asOperand).join(" \\X ")
        : `[${variant.fields.map((field, i) => `${variant.keys[i]} : ${text(field)}`).join(", ")}]`;
    case "function": {
      const keys = setText(variant.keys, glossary);
      if (!variant.isPartial) return `[${keys} -> ${text(variant.range)}]`;
      const d = glossary.supply.bound("d", scope);
      return `UNION {[${d} -> ${typeText(variant.range, glossary, [...scope, d])}] : ${d} \\in SUBSET ${keys}}`;
    }
  }
}

function lengthBounds(text: string, type: StateType, glossary: Glossary, scope: readonly string[]): readonly string[] {
  if (type.length !== 1) return [];
  const [only] = type;
  if (only.kind === "sequence") return only.maxLength === null ? [] : [`Len(${text}) <= ${only.maxLength}`];
  if (only.kind === "record")
    return only.fields.flatMap((f, i) =>
      lengthBounds(selectText(text, only.keys[i], glossary.names), f, glossary, scope),
    );
  if (only.kind !== "function" || only.isPartial) return [];
  const keys = setText(only.keys, glossary);
  const x = glossary.supply.bound(keys, scope);
  return lengthBounds(`${text}[${x}]`, only.range, glossary, [...scope, x]).map((b) => `\\A ${x} \\in ${keys} : ${b}`);
}

/** Returns the conjuncts under which `text`, a value of `type`, belongs to one of its variants. */
export function variantTest(text: string, variant: Variant, type: StateType, glossary: Glossary): readonly string[] {
  if (type.length === 1) return [];
  if (variant.kind === "finite") return [`${text} \\in ${setText(variant.values, glossary)}`];
  const excluded = type.flatMap((v) => (v.kind === "finite" ? [`${text} \\notin ${setText(v.values, glossary)}`] : []));
  const others = type.filter((v) => v !== variant).filter((v) => v.kind === "record");
  if (variant.kind !== "record" || others.length === 0) return excluded;
  for (const key of variant.keys) {
    const [own, ...rest] = [variant, ...others].map(({ keys, fields }) => {
      const [tag, more] = fields[keys.indexOf(key)] ?? [];
      return tag?.kind === "finite" && more === undefined ? tag.values.elements : null;
    });
    if (own?.length === 1 && rest.every((tags) => tags?.includes(own[0]) === false))
      return [...excluded, `${selectText(text, key, glossary.names)} = ${valueText(own[0], glossary.names)}`];
  }
  return [...excluded, `DOMAIN ${text} = ${setText(makeSet(variant.keys), glossary)}`];
}
