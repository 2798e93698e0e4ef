// The conditions of the open constants. A proof goes through its goals once, and strengthens the conditions, or closes a
// constant, when a goal needs that. The earlier goals stay proved, since the remaining instances are among those before.
import type { OpenConstant } from "../../../encodings/first-order/open-constants.ts";

/** Whether a goal is proved for all values of these constants. */
export type Holds = (open: readonly OpenConstant[]) => Promise<boolean>;

/** Returns the strongest conditions that the configured value and infinitely many others meet. A parameter set keeps its
 *  least size, unless `raisesSets`. */
export function strongest(c: OpenConstant, raisesSets: boolean): OpenConstant {
  if (c.kind === "integer") return c.min === c.value ? c : { ...c, min: c.value };
  const minSize = c.elements.length;
  if (c.kind === "set") return !raisesSets || (c.minSize ?? 1) === minSize ? c : { ...c, minSize };
  const [min] = c.elements;
  return c.min === min && c.contains.length === minSize ? c : { ...c, min, minSize, contains: c.elements };
}

/** Returns as many of the constants as `holds` allows, in their order. It is known to fail for all of them together. */
export async function greedySubset(constants: readonly OpenConstant[], holds: Holds): Promise<readonly OpenConstant[]> {
  let kept: readonly OpenConstant[] = [];
  for (const c of constants) if (kept.length + 1 < constants.length && (await holds([...kept, c]))) kept = [...kept, c];
  return kept;
}

/** Returns the `strong` constants with conditions that are as weak as `holds` allows, but no weaker than in `weak`.
 *  Precondition: `holds(strong)`. Each result is one for which `holds` has returned true. */
export async function weakened(
  strong: readonly OpenConstant[],
  weak: readonly OpenConstant[],
  holds: Holds,
): Promise<readonly OpenConstant[]> {
  let open = strong;
  for (const [i, { definition }] of strong.entries()) {
    const floor = weak.find((c) => c.definition === definition) ?? strong[i];
    for (const chainFrom of chainsTo(floor)) {
      const [before, chain] = [open, chainFrom(open[i])];
      const least = await firstPassing(chain.length, (k) => holds(before.with(i, chain.at(k))));
      if (least < chain.length) open = open.with(i, chain.at(least));
    }
  }
  return open;
}

/** Ever stronger conditions, all of which are weaker than the current ones. */
interface Chain {
  readonly length: number;
  at(index: number): OpenConstant;
}

/** Returns a chain for each condition of a constant, which starts at its value in `floor`. */
function chainsTo(floor: OpenConstant): readonly ((current: OpenConstant) => Chain)[] {
  const range = (from: number, to: number, at: (n: number) => OpenConstant): Chain => ({
    length: Math.max(0, to - from),
    at: (index) => at(from + index),
  });
  const none = range(0, 0, () => floor);
  if (floor.kind === "integer")
    return [(c) => (c.kind === "integer" ? range(floor.min, c.min, (min) => ({ ...c, min })) : none)];
  const sizes = (c: OpenConstant): Chain =>
    c.kind === "integer" ? none : range(floor.minSize ?? 1, c.minSize ?? 1, (minSize) => ({ ...c, minSize }));
  if (floor.kind === "set") return [sizes];
  // the elements that a spec names are mostly the first, such as ballot 0
  const withFirst = (count: number): readonly number[] =>
    floor.elements.filter((n, i) => i < count || floor.contains.includes(n));
  return [
    (c) =>
      c.kind === "integers" ? range(0, c.contains.length, (count) => ({ ...c, contains: withFirst(count) })) : none,
    sizes,
    (c) => (c.kind === "integers" ? range(floor.min, c.min, (min) => ({ ...c, min })) : none),
  ];
}

/** Returns a small index that passes, or `length`. It tries 0 and 1, and then bisects. */
async function firstPassing(length: number, passes: (index: number) => Promise<boolean>): Promise<number> {
  let [low, high] = [0, length];
  while (low < high) {
    const index = low < 2 ? low : Math.floor((low + high) / 2);
    if (await passes(index)) high = index;
    else low = index + 1;
  }
  return high;
}
