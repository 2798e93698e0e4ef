import type { Instances } from "./instances.ts";
import { isAtMost, move, raiseAll, type Sizes, smallestIn } from "./size-space.ts";

/** The results so far. */
export interface History {
  /** The largest instance that has finished without losing goals. */
  current: Sizes | undefined;
  /** It takes a single action, so any raise that gains another goes first. */
  isStuck: boolean;
  tooLarge: Sizes[];
  /** These have finished with fewer goals than a smaller one, as when more nodes overflow a bounded buffer. */
  readonly worse: Sizes[];
  last: Step | undefined;
}

interface Step {
  readonly sizes: Sizes;
  /** It raises all dimensions, or some of them, or no other step is worth time. */
  readonly kind: "joint" | "partial" | "only";
}

/** Returns the number of goals that an instance reaches, and the current one does not. */
type Gain = (sizes: Sizes) => Promise<number>;

/**
 * Chooses the next instance to check; null if none is left. It raises all dimensions together until an instance is too
 * large, then only those that the lost goals need, and then one at a time. It never chooses the configured model, or an
 * instance that is at least as large as one that was too large.
 */
export async function nextSizes(space: Instances, history: History, gainOf: Gain): Promise<Step | null> {
  const { current, tooLarge, worse, last } = history;
  const isTooLarge = (sizes: Sizes): boolean => tooLarge.some((large) => isAtMost(large, sizes));
  const isOpen = (sizes: Sizes | null): sizes is Sizes => {
    if (sizes === null || isTooLarge(sizes) || [current, ...worse].some((one) => `${one}` === `${sizes}`)) return false;
    const { constants, constraint } = space.at(sizes);
    return constants.length > 0 || constraint !== null;
  };
  if (current === undefined) {
    const sizes = smallestIn(space);
    return isOpen(sizes) ? { sizes, kind: "only" } : null;
  }
  const bisect = (sizes: Sizes | null): Sizes | null => {
    if (sizes === null || (!isTooLarge(sizes) && space.allows(sizes))) return sizes;
    const middle = sizes.map((size, i) => Math.floor((size + current[i]) / 2));
    return isAtMost(middle, current) ? null : bisect(middle);
  };
  const candidates = [...current.keys()]
    .sort((a, b) => current[a] - current[b])
    .map((dimension) => bisect(move(space, current, dimension, "up")))
    .filter(isOpen);
  const firstWithGain = async (): Promise<Sizes | null> => {
    for (const sizes of candidates) if ((await gainOf(sizes)) > 0) return sizes;
    return null;
  };
  const reviving = history.isStuck && tooLarge.length === 0 ? await firstWithGain() : null;
  if (reviving !== null) return { sizes: reviving, kind: "only" };
  const joint = raiseAll(space, current);
  if (tooLarge.length === 0 && isOpen(joint)) return { sizes: joint, kind: "joint" };
  const needed = last?.kind === "joint" && joint !== null ? await neededPart(space, current, joint, gainOf) : null;
  if (isOpen(needed)) return { sizes: needed, kind: "partial" };
  if (candidates.length <= 1) return candidates.length === 0 ? null : { sizes: candidates[0], kind: "only" };
  return { sizes: (await firstWithGain()) ?? candidates[0], kind: "partial" };
}

/** Takes back each raise from `low` to `high` that gains nothing. A goal may need several raises together. */
async function neededPart(space: Instances, low: Sizes, high: Sizes, gainOf: Gain): Promise<Sizes | null> {
  const gain = await gainOf(high);
  if (gain === 0) return null;
  let needed = high;
  for (const [i, size] of low.entries()) {
    const lowered = needed.with(i, size);
    if (size < high[i] && space.allows(lowered) && (await gainOf(lowered)) >= gain) needed = lowered;
  }
  return needed;
}
