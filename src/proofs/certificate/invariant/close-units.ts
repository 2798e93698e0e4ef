import type { Cube } from "../../../../encodings/finite-domains/cube.ts";
import type { Symmetry } from "../../circuits/symmetry/symmetry-of.ts";

/** Whole orbits of cubes, which are kept or dropped together. */
export interface ClosedUnit {
  readonly cubes: readonly Cube[];
  /** One cube of each orbit. If the symmetry is real, a query about it answers that about each image. */
  readonly representatives: readonly Cube[];
}

/** Closes each unit under the symmetry, and merges those that share an orbit. Null if a cube has too many images. */
export function closeUnits(
  units: readonly (readonly Cube[])[],
  images: Symmetry["images"],
): readonly ClosedUnit[] | null {
  const orbits = new Map<string, readonly Cube[]>();
  const owners = new Map<readonly Cube[], ReadonlySet<readonly Cube[]>>();
  for (const cubes of units) {
    const merged = new Set<readonly Cube[]>();
    for (const cube of cubes) {
      const known = orbits.get(cube.join());
      const orbit = known ?? images(cube);
      if (orbit === null) return null;
      if (known === undefined) for (const image of orbit) orbits.set(image.join(), orbit);
      if (!merged.has(orbit)) for (const other of owners.get(orbit) ?? [orbit]) merged.add(other);
    }
    for (const orbit of merged) owners.set(orbit, merged);
  }
  return [...new Set(owners.values())].map((merged) => ({
    cubes: [...merged].flat(),
    representatives: [...merged].map(([first]) => first),
  }));
}
