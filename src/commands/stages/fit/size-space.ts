/** One size for each dimension of a model: a constant, or the room that a constraint leaves. */
export type Sizes = readonly number[];

export interface SizeSpace {
  /** Precondition: it is allowed. */
  readonly largest: Sizes;
  readonly allows: (sizes: Sizes) => boolean;
}

/** Whether no dimension of `a` is larger than that of `b`. */
export const isAtMost = (a: Sizes, b: Sizes): boolean => a.every((size, i) => size <= b[i]);

/** Sizes go up by one until here, and then double. */
const lastSingleStep = 8;

function ladderTo(max: number): readonly number[] {
  const sizes: number[] = [];
  for (let size = 1; size < max; size += size < lastSingleStep ? 1 : size) sizes.push(size);
  return [...sizes, max];
}

/** Moves one dimension to the smallest allowed size above or below its own. A second one may have to move in the same
 *  direction, as under `ASSUME N = 3 * F + 1`. Returns null if there is no such size. */
export function move(space: SizeSpace, from: Sizes, dimension: number, direction: "up" | "down"): Sizes | null {
  const along = (sizes: Sizes, i: number): readonly Sizes[] =>
    ladderTo(space.largest[i])
      .filter((size) => (direction === "up" ? size > sizes[i] : size < sizes[i]))
      .map((size) => sizes.with(i, size));
  const others = [...from.keys()].filter((i) => i !== dimension);
  const singles = along(from, dimension);
  const pairs = singles.flatMap((sizes) => others.flatMap((i) => along(sizes, i)));
  return [...singles, ...pairs].find(space.allows) ?? null;
}

/** Returns allowed sizes that no `move` lowers. */
export function smallestIn(space: SizeSpace, from: Sizes = space.largest): Sizes {
  const lowered = from.reduce<Sizes>((sizes, _, i) => move(space, sizes, i, "down") ?? sizes, from);
  return lowered === from ? from : smallestIn(space, lowered);
}

/** Raises each dimension once, if it can; null if none can. */
export function raiseAll(space: SizeSpace, from: Sizes): Sizes | null {
  const raised = from.reduce<Sizes>(
    (sizes, old, i) => (sizes[i] === old && move(space, sizes, i, "up")) || sizes,
    from,
  );
  return raised === from ? null : raised;
}
