import type { Unknown } from "./shape.ts";

/** Whether `shape` has the structure and all the fields of `other`, as far as those are known. Literals are not
 *  compared. Precondition: `shape` resolves to a type, so it is not recursive. */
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
        other.keys.every(
          (key, i) => shape.keys.includes(key) && coversShape(shape.fields[shape.keys.indexOf(key)], other.fields[i]),
        )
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
