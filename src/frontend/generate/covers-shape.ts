import type { Unknown } from "./shape.ts";

/**
 * Compares two type variables of the type inference for `Gen`. True if the first has the structure of the second, with
 * all its record fields and variant tags. Parts of the second that are unknown (null) or have conflicting uses
 * ("several") are ignored, and so are literals. Precondition: the first resolves to a type, so it is not recursive.
 */
export function coversShape({ shape }: Unknown, { shape: other }: Unknown): boolean {
  if (other === null || other.kind === "several") return true;
  switch (other.kind) {
    case "set":
    case "sequence":
      return shape?.kind === other.kind && coversShape(shape.element, other.element);
    case "function":
      return shape?.kind === "function" && coversShape(shape.keys, other.keys) && coversShape(shape.range, other.range);
    case "record":
      return (
        shape?.kind === "record" &&
        other.keys.every((key, i) => {
          const index = shape.keys.indexOf(key);
          return index >= 0 && coversShape(shape.fields[index], other.fields[i]);
        })
      );
    case "tagged":
      return [...other.cases].every(([tag, value]) => {
        const own = shape?.kind === "tagged" ? shape.cases.get(tag) : undefined;
        return own !== undefined && coversShape(own, value);
      });
    default:
      return shape?.kind === other.kind;
  }
}
