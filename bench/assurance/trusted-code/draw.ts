import type { Mutant } from "./instrument.ts";
import { hashOf } from "./stored.ts";

/** Draws uniformly and without replacement for each `SEED:COUNT` in turn, and returns the last sample. */
export function draw(mutants: readonly Mutant[], draws: readonly string[]): readonly Mutant[] {
  let [sample, rest]: (readonly Mutant[])[] = [[], mutants];
  for (const [seed, count] of draws.map((text) => text.split(":").map(Number))) {
    const shuffled = rest
      .map((mutant) => ({ mutant, key: hashOf(`${seed}:${mutant.id}`) }))
      .sort((a, b) => (a.key < b.key ? -1 : 1))
      .map(({ mutant }) => mutant);
    [sample, rest] = [shuffled.slice(0, count), shuffled.slice(count)];
  }
  return sample.toSorted((a, b) => a.id - b.id);
}
