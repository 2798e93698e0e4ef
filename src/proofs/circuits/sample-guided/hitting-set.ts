import { spend, ticks } from "../../../runtime/index.ts";
import { lowestBit, popCount } from "../../../base/words.ts";

/** Returns a cheap set of elements that intersects each of `sets`, by branch and bound. Elements are indexes of `costs`,
 *  and no set is empty. The result is a cheapest one unless the search takes more than `maxNodes` nodes after its first
 *  result. It ends early with one that costs at most `enough`. */
export function hittingSet(
  sets: readonly (readonly number[])[],
  costs: readonly number[],
  maxNodes: number,
  enough = 0,
): readonly number[] {
  // the search branches on the first set that is not hit, so the small ones come first
  const sorted = sets.toSorted((a, b) => a.length - b.length);
  const width = (sorted.length + 31) >> 5;
  const hits = new Int32Array(costs.length * width);
  for (const [i, set] of sorted.entries()) for (const element of set) hits[element * width + (i >> 5)] |= 1 << i;
  const open = new Int32Array((Math.min(costs.length, sets.length) + 2) * width);
  for (let i = 0; i < sorted.length; i++) open[i >> 5] |= 1 << i;
  const minCost = costs.reduce((a, b) => Math.min(a, b), Infinity);
  const isBanned = new Uint8Array(costs.length);
  const chosen: number[] = [];
  let best: readonly number[] = [];
  let bound = Infinity;
  let nodes = 0;

  const search = (cost: number): void => {
    const at = chosen.length * width;
    let w = 0;
    while (w < width && open[at + w] === 0) w++;
    if (w === width) {
      [best, bound] = [[...chosen], cost - 1e-9];
      return;
    }
    const set = sorted[32 * w + lowestBit(open[at + w])];
    let left = 0;
    for (let v = w; v < width; v++) left += popCount(open[at + v]);
    const options: { readonly element: number; readonly gain: number }[] = [];
    spend(ticks.hittingNode + set.length * width);
    for (const element of set) {
      if (isBanned[element] === 1 || cost + costs[element] >= bound) continue;
      let count = 0;
      for (let v = w; v < width; v++) count += popCount(open[at + v] & hits[element * width + v]);
      if (count === left || cost + costs[element] + minCost < bound)
        options.push({ element, gain: count / costs[element] });
    }
    for (const { element } of options.sort((a, b) => b.gain - a.gain)) {
      if (bound <= enough || (bound < Infinity && ++nodes > maxNodes)) break;
      if (cost + costs[element] >= bound) continue;
      for (let v = 0; v < width; v++) open[at + width + v] = open[at + v] & ~hits[element * width + v];
      chosen.push(element);
      search(cost + costs[element]);
      chosen.pop();
      // all results with this element have been seen
      isBanned[element] = 1;
    }
    for (const { element } of options) isBanned[element] = 0;
  };
  search(0);
  return withoutRedundant(best, sets, costs);
}

/** Drops elements, the most expensive first, as long as the others hit all sets. */
function withoutRedundant(
  elements: readonly number[],
  sets: readonly (readonly number[])[],
  costs: readonly number[],
): readonly number[] {
  const kept = new Set(elements);
  for (const element of elements.toSorted((a, b) => costs[b] - costs[a])) {
    kept.delete(element);
    if (!sets.every((set) => set.some((other) => kept.has(other)))) kept.add(element);
  }
  return [...kept];
}
