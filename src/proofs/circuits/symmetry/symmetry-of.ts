import type { Program } from "../../../core/ir/ir.ts";
import type { TransitionSystem } from "../../../../encodings/finite-domains/transition-system.ts";
import type { Value } from "../../../core/value/value.ts";
import {
  type BitLiteral,
  bitLiteral,
  bitOf,
  type Cube,
  negated,
  sortCube,
} from "../../../../encodings/finite-domains/cube.ts";
import { uses } from "../../../runtime/index.ts";
import { stringSets } from "../../../semantics/problem/string-sets.ts";
import { interchangeable } from "../../../engines/shared/symmetry/interchangeable.ts";
import { type Image, imageUnder, Renamer } from "./rename.ts";
import type { Role } from "../../../frontend/print/vocabulary.ts";

/** Values that the spec may treat alike. */
export type Group = readonly Value[];

/** A group, with the places in the state bits where its values are exchanged. */
export interface Candidate {
  readonly group: Group;
  readonly swap: (a: Value, b: Value) => Image;
  readonly mentioned: (bit: number) => readonly Value[];
}

export interface Symmetry {
  /** Only the groups whose values are exchanged wherever they occur, so no integers. */
  readonly groups: readonly Group[];
  /** The images of a cube under all permutations of the groups; the cube itself comes first. Null: too many. */
  readonly images: (cube: Cube) => readonly Cube[] | null;
  /** Permutations of the literals that generate all these. */
  readonly swaps: Exchanges["swaps"];
}

/** The symmetries of the state bits as plain data. */
interface Exchanges {
  /** For each exchange of two neighbours of a group, the literal that each literal becomes. */
  readonly swaps: readonly (readonly BitLiteral[])[];
  /** The elements of each group that a bit mentions, by bit and group. */
  readonly mentioned: readonly (readonly (readonly Value[])[])[];
  /** How many elements each group has. */
  readonly sizes: readonly number[];
}

export const noSymmetry: Symmetry = {
  groups: [],
  images: (cube) => [cube],
  swaps: [],
};

export const everywhere: ReadonlySet<Role> = new Set<Role>(["key", "element", "scalar"]);

/** All images are kept in the solver and compared with what is learned. Where there are more, each clause is asked
 *  about by itself. A limit of 500 took 1.5 times the queries of one of 150 for a commit protocol of 7 participants,
 *  and a twentieth for a server of 3 nodes with a database; the time of both changed by a fifth. */
const mostImages = 150;

/** The symmetries to try in turn: all groups whose permutations map every state bit to a literal of another, then those
 *  without integers, then none. `most`: more images are too many.
 *  Precondition: none. IC3 uses the groups only to guess clauses, and the certificate is validated without symmetry. A
 *  search that skips behaviours needs `asymmetricConstant` instead. */
export function guessedSymmetries(
  program: Program,
  system: TransitionSystem,
  integers: readonly Candidate[] = [],
  most = mostImages,
): readonly Symmetry[] {
  if (!uses("clauseSymmetry")) return [noSymmetry];
  const renamer = new Renamer(system);
  const alike = [...interchangeable(program), ...stringSets(program).map(({ elements }) => elements)];
  const named = alike.map(
    (group): Candidate => ({
      group,
      swap: (a, b) => imageUnder({ values: new Map().set(a, b).set(b, a), roles: everywhere }),
      mentioned: (bit) => renamer.mentioned([bitLiteral(bit, true)], group, everywhere),
    }),
  );
  const symmetric = [...named, ...integers].flatMap(({ group, swap, mentioned }) => {
    const swaps = group.slice(1).map((v, i) => swapOf(renamer, system.bits.length, swap(group[i], v)));
    return swaps.every((swap) => swap !== null) ? [{ group, swaps, mentioned }] : [];
  });
  const groups = alike.filter((values) => symmetric.some(({ group }) => group === values));
  return [...new Set([symmetric.length, groups.length, 0])].map((count): Symmetry => {
    if (count === 0) return noSymmetry;
    const used = symmetric.slice(0, count);
    const exchanges: Exchanges = {
      swaps: used.flatMap(({ swaps }) => swaps),
      mentioned: system.bits.map((_, bit) => used.map(({ mentioned }) => mentioned(bit))),
      sizes: used.map(({ group }) => group.length),
    };
    return { groups, images: (cube) => imagesOf(exchanges, cube, most), swaps: exchanges.swaps };
  });
}

/** Null where there is no bit for what a literal says of the other value. */
function swapOf(renamer: Renamer, bits: number, image: Image): readonly BitLiteral[] | null {
  const literals: BitLiteral[] = [];
  for (let bit = 0; bit < bits; bit++) {
    const literal = renamer.mapped(bitLiteral(bit, true), image);
    if (literal === null) return null;
    literals.push(literal, negated(literal));
  }
  return literals;
}

/** The images of a cube, itself first; null where the values that it mentions can be exchanged in more than `most`
 *  ways. */
function imagesOf({ swaps, mentioned, sizes }: Exchanges, cube: Cube, most: number): readonly Cube[] | null {
  const ways = sizes.reduce((n, size, g) => {
    const used = new Set(cube.flatMap((l) => mentioned[bitOf(l)][g]));
    return [...used].reduce<number>((m, _, i) => m * (size - i), n);
  }, 1);
  if (ways > most) return null;
  const found = new Map<string, Cube>([[cube.join(), cube]]);
  for (const known of found.values()) {
    for (const swap of swaps) {
      const image = sortCube(known.map((l) => swap[l]));
      const key = image.join();
      if (!found.has(key)) found.set(key, image);
    }
  }
  return [...found.values()];
}

/** All ways to give each list of values different values of its group. */
export function assignments(
  used: readonly (readonly Value[])[],
  groups: readonly (readonly Value[])[],
): readonly ReadonlyMap<Value, Value>[] {
  let maps: readonly ReadonlyMap<Value, Value>[] = [new Map()];
  used.forEach((list, g) => {
    for (const v of list) {
      maps = maps.flatMap((map) =>
        groups[g].filter((w) => !list.some((u) => map.get(u) === w)).map((w) => new Map([...map, [v, w]])),
      );
    }
  });
  return maps;
}
