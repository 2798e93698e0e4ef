import type { OpenConstant } from "../../../encodings/first-order/open-constants.ts";

/** Whether each instance that the `narrow` constants allow is one that the `wide` ones do. A constant that is not
 *  listed has its configured value, which meets all conditions. */
export const isAmong = (narrow: readonly OpenConstant[], wide: readonly OpenConstant[]): boolean =>
  narrow.every((c) => wide.some((other) => other.definition === c.definition && implies(c, other)));

function implies(a: OpenConstant, b: OpenConstant): boolean {
  if (a.kind === "set" || b.kind === "set")
    return a.kind === "set" && b.kind === "set" && (a.minSize ?? 1) >= (b.minSize ?? 1);
  if (a.kind === "integer" || b.kind === "integer") return a.min >= b.min;
  return a.min >= b.min && a.minSize >= b.minSize && b.contains.every((n) => a.contains.includes(n));
}
