import type { Argument, Definition } from "../../core/ir/ir.ts";
import { atom, elementOf, setOf, taggedOf, Unknown } from "./shape.ts";

/**
 * The typing rules of Apalache's module Variants. Unifies the types of the arguments as the operator requires, and
 * returns the type variable (`Unknown`) of the result; null for any other definition. Inferring from the bodies would
 * suggest a function from strings, but a variant has exactly one tag, and each tag has its own type.
 */
export function shapeOfVariantOperator(
  { name, body }: Definition,
  args: readonly Argument[],
  infer: (argument: Argument) => Unknown,
): Unknown | null {
  if (body.span.file !== "<Variants>" || args.length === 0) return null;
  const [first, second, third] = args.map(infer);
  const operator = name.slice(name.lastIndexOf("!") + 1);
  if (operator === "VariantTag") {
    Unknown.unify(first, taggedOf([]));
    return atom();
  }
  // the other operators take the tag first
  const [tag] = args;
  const variantWith = (payload: Unknown): Unknown =>
    taggedOf(tag.kind === "literal" && typeof tag.value === "string" ? [[tag.value, payload]] : []);
  if (operator === "Variant") return variantWith(second); // Variant(tag, payload)
  const payload = third ?? new Unknown(); // the default of VariantGetOrElse has the type of the payload
  if (operator === "VariantFilter") {
    // VariantFilter(tag, set)
    Unknown.unify(elementOf(second), variantWith(payload));
    return setOf(payload);
  }
  // VariantGetUnsafe(tag, variant) and VariantGetOrElse(tag, variant, default)
  Unknown.unify(second, variantWith(payload));
  return payload;
}
