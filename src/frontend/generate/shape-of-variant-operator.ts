import type { Argument, Definition } from "../../core/ir/ir.ts";
import { atom, elementOf, setOf, taggedOf, Unknown } from "./shape.ts";

/**
 * Returns the shape of an application of an operator of the module Variants, and null for any other definition. Their
 * bodies would suggest a function from strings, but a variant has exactly one tag, and each tag has its own type.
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
  const [tag] = args;
  const value = operator === "Variant" ? second : (third ?? new Unknown());
  const variant = taggedOf(tag.kind === "literal" && typeof tag.value === "string" ? [[tag.value, value]] : []);
  if (operator === "Variant") return variant;
  Unknown.unify(operator === "VariantFilter" ? elementOf(second) : second, variant);
  return operator === "VariantFilter" ? setOf(value) : value;
}
