import { spend, ticks, tuning } from "../../../runtime/index.ts";
import type { BitLiteral, Cube } from "../../../../encodings/finite-domains/cube.ts";

/** The literal that each literal becomes. */
export type Permutation = readonly BitLiteral[];

/** A cube's literals under a permutation, in their original order. */
export interface Image {
  readonly literals: readonly BitLiteral[];
  readonly by: Permutation;
}

/** A group of permutations of the literals, which are guessed to be symmetries of a system. */
export class LiteralGroup {
  /** Whether it has all generators. One that would make it too large is left out. */
  readonly isWhole: boolean = true;
  /** The identity comes first. */
  readonly #elements: readonly Permutation[];
  /** A random number for each literal. Their sum identifies a set of literals, except by a harmless chance. */
  readonly #keys: readonly number[];

  constructor(bitCount: number, generators: readonly Permutation[], random: () => number) {
    this.#elements = [Array.from({ length: 2 * bitCount }, (_, literal) => literal as BitLiteral)];
    this.#keys = this.#elements[0].map(() => Math.floor(random() * 2 ** 32) * 2 ** 8 + Math.floor(random() * 2 ** 8));
    const used: Permutation[] = [];
    for (const generator of generators) {
      const closed = closure(this.#elements[0], [...used, generator]);
      this.isWhole &&= closed !== null;
      if (closed === null) continue;
      used.push(generator);
      this.#elements = closed;
    }
  }

  /** Returns the distinct images of a cube, itself first. */
  images(cube: Cube): readonly Image[] {
    const images: Image[] = [];
    const seen = new Set<number>();
    spend(this.#elements.length * (cube.length + ticks.memo));
    for (const by of this.#elements) {
      let key = 0;
      for (const literal of cube) key += this.#keys[by[literal]];
      if (seen.has(key)) continue;
      seen.add(key);
      images.push({ literals: cube.map((literal) => by[literal]), by });
    }
    return images;
  }
}

/** Returns the group that the permutations generate; null if it is too large. */
function closure(identity: Permutation, generators: readonly Permutation[]): readonly Permutation[] | null {
  const found = new Map([[identity.join(), identity]]);
  for (const element of found.values())
    for (const generator of generators) {
      spend(element.length * ticks.permutedEntry);
      const product = element.map((literal) => generator[literal]);
      if (found.set(product.join(), product).size > tuning.samples.maxGroup) return null;
    }
  return [...found.values()];
}
