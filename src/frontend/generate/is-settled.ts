import { isBoolean, isTuple } from "../types/state-type.ts";
import { partsOfShape, type Unknown } from "./shape.ts";

/**
 * Whether an inferred type is the only one that the spec can mean. If the inference `hasGaps`, a use that it missed may
 * widen any part that the spec does not state, except strings, to which all model values are added then. And a tuple
 * that only literals show may be a sequence. Precondition: the type is not recursive.
 */
export function isSettled(type: Unknown, hasGaps: boolean): boolean {
  const { shape, isStated } = type;
  if (shape === null) return !hasGaps;
  if (shape.kind === "several") return false;
  if (shape.kind === "finite" && !isBoolean(shape.values)) return true;
  const mayBeSequence = shape.kind === "record" && isTuple(shape) && new Set(shape.fields.map(kindOf)).size <= 1;
  if (!isStated && (hasGaps || mayBeSequence)) return false;
  return partsOfShape(shape).every((part) => isSettled(part, hasGaps));
}

/** Types with different results cannot be those of two elements of one sequence. */
function kindOf({ shape }: Unknown): string {
  if (shape?.kind === "finite") return isBoolean(shape.values) ? "boolean" : "string";
  return shape?.kind === "integers" || shape?.kind === "set" ? shape.kind : "other";
}
