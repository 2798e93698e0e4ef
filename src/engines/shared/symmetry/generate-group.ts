import type { ModelValue } from "../../../core/value/value.ts";
import { spend, ticks } from "../../../runtime/index.ts";

/** A permutation of model values, as a map from each value to its image. Values that are not keys are fixed. */
export type Permutation = ReadonlyMap<ModelValue, ModelValue>;

/** A group of permutations. A value that all generators leave unchanged is unchanged by all elements. */
export interface PermutationGroup {
  /** All elements except the identity. */
  readonly elements: readonly Permutation[];
  /** Their number is at most log2 of the group's size. */
  readonly generators: readonly Permutation[];
}

/** A permutation of 0..n-1, as the list of the images of 0, 1, and so on. */
type Images = readonly number[];

/** Returns the group that `permutations` generate, by Dimino's algorithm: a permutation that is not in the group so far
 *  adds whole cosets of it. The work is about one composition for each element, and is counted. */
export function generateGroup(permutations: readonly Permutation[]): PermutationGroup {
  const indexes = new Map<ModelValue, number>();
  for (const permutation of permutations)
    for (const value of permutation.keys()) if (!indexes.has(value)) indexes.set(value, indexes.size);
  const points = [...indexes.keys()];
  const elements: Images[] = [points.map((_, i) => i)];
  const generators: Images[] = [];
  const keyOf = (images: Images): string => {
    spend(points.length * ticks.permutedPoint);
    return images.join();
  };
  const known = new Set([keyOf(elements[0])]);
  for (const permutation of permutations) {
    const generator = points.map((point, i) => indexes.get(permutation.get(point) ?? point) ?? i);
    if (known.has(keyOf(generator))) continue;
    generators.push(generator);
    const subgroupSize = elements.length;
    // The first element of each coset represents it.
    for (let coset = 0; coset < elements.length; coset += subgroupSize)
      for (const representative of generators.map((g) => compose(elements[coset], g))) {
        if (known.has(keyOf(representative))) continue;
        for (let i = 0; i < subgroupSize; i++) {
          const element = compose(elements[i], representative);
          known.add(keyOf(element));
          elements.push(element);
        }
      }
  }
  const toPermutation = (images: Images): Permutation => {
    spend(points.length * ticks.permutedPoint);
    const permutation = new Map<ModelValue, ModelValue>();
    for (let i = 0; i < images.length; i++) if (images[i] !== i) permutation.set(points[i], points[images[i]]);
    return permutation;
  };
  return { elements: elements.slice(1).map(toPermutation), generators: generators.map(toPermutation) };
}

const compose = (first: Images, then: Images): Images => first.map((image) => then[image]);
