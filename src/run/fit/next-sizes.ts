import type { Instances } from "./instances.ts";
import { move, raiseAll, type Sizes, smallestIn } from "./size-space.ts";

interface Step {
  readonly sizes: Sizes;
  /** It raises all dimensions, or one of several, or there is no other step. */
  readonly kind: "joint" | "single" | "only";
}

/**
 * Chooses the instance to check after `current`, the largest that has finished; null if none is left. It raises all
 * dimensions together until an instance is too large, and then one at a time: first the one with the greatest gain. It
 * never chooses the configured model, or an instance that is at least as large as one of `tooLarge`.
 */
export async function nextSizes(
  space: Instances,
  current: Sizes | undefined,
  tooLarge: readonly Sizes[],
  gainOf: (sizes: Sizes) => Promise<number>,
): Promise<Step | null> {
  const isTooLarge = (sizes: Sizes): boolean => tooLarge.some((large) => large.every((size, i) => size <= sizes[i]));
  const isOpen = (sizes: Sizes | null): sizes is Sizes =>
    sizes !== null && !isTooLarge(sizes) && (space.at(sizes).constants.length > 0 || space.at(sizes).constraint !== null);
  if (current === undefined) {
    const sizes = smallestIn(space);
    return isOpen(sizes) ? { sizes, kind: "only" } : null;
  }
  const joint = raiseAll(space, current);
  if (tooLarge.length === 0 && isOpen(joint)) return { sizes: joint, kind: "joint" };
  const bisect = (sizes: Sizes | null): Sizes | null => {
    if (sizes === null || (!isTooLarge(sizes) && space.allows(sizes))) return sizes;
    const middle = sizes.map((size, i) => Math.floor((size + current[i]) / 2));
    return middle.some((size, i) => size > current[i]) ? bisect(middle) : null;
  };
  const candidates = [...current.keys()]
    .sort((a, b) => current[a] - current[b])
    .map((dimension) => bisect(move(space, current, dimension, "up")))
    .filter(isOpen);
  if (candidates.length <= 1) return candidates.length === 0 ? null : { sizes: candidates[0], kind: "only" };
  const gains: number[] = [];
  for (const sizes of candidates) gains.push(await gainOf(sizes));
  return { sizes: candidates[gains.indexOf(Math.max(...gains))], kind: "single" };
}
