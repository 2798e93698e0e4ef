import type { TransitionSystem } from "../../../../encodings/finite-domains/transition-system.ts";
import {
  type BitLiteral,
  type Cube,
  bitLiteral,
  bitOf,
  isPositive,
  negated,
  sortCube,
} from "../../../../encodings/finite-domains/cube.ts";
import { placeKey } from "../../../../encodings/finite-domains/place.ts";

/** A place of more than two alternatives that is always there: a literal for each of them, of which exactly one is
 *  true. */
type Alternatives = readonly BitLiteral[];

/** What a cube says about one place, and the rest of it. */
interface Split {
  readonly rest: Cube;
  readonly alternatives: Alternatives;
  readonly possible: ReadonlySet<BitLiteral>;
}

/** A cube that differs from others only in what one place may be. */
interface Member {
  readonly cube: Cube;
  readonly split: Split;
}

/** Cubes that differ only in what one place may be become one, which says the same as all of them: `x = 1` and `x = 2`
 *  of three alternatives become "not `x = 3`". One that differs from some in one place and from others in another is
 *  joined with both, so that what is symmetric stays so. */
export function joinValues(system: TransitionSystem, cubes: readonly Cube[]): readonly Cube[] {
  const places = placesOf(system);
  let result = new Map(cubes.map((c) => [c.join(), c]));
  for (;;) {
    const groups = new Map<string, Member[]>();
    for (const cube of result.values()) {
      for (const [place, alternatives] of places) {
        const split = splitAt(cube, alternatives);
        if (split === null) continue;
        const key = `${place}: ${split.rest.join()}`;
        groups.set(key, [...(groups.get(key) ?? []), { cube, split }]);
      }
    }
    const joined = [...groups.values()].filter((group) => group.length > 1);
    if (joined.length === 0) return [...result.values()];
    const whole = replaced(result, joined);
    // of cubes with several neighbours each, all unions may be many more
    result = whole.size <= cubes.length ? whole : replaced(result, apart(joined));
  }
}

/** The cubes with the union of each group in place of its members. */
function replaced(cubes: ReadonlyMap<string, Cube>, groups: readonly (readonly Member[])[]): Map<string, Cube> {
  const gone = new Set(groups.flatMap((group) => group.map((g) => g.cube.join())));
  const unions = groups.map((group) =>
    withValues(group[0].split, new Set(group.flatMap((g) => [...g.split.possible]))),
  );
  return new Map([...[...cubes.values()].filter((c) => !gone.has(c.join())), ...unions].map((c) => [c.join(), c]));
}

/** Some of the groups, of which no two share a cube. */
function apart(groups: readonly (readonly Member[])[]): readonly (readonly Member[])[] {
  const taken = new Set<Cube>();
  return groups.filter((group) => {
    if (group.some((g) => taken.has(g.cube))) return false;
    group.forEach((g) => taken.add(g.cube));
    return true;
  });
}

function withValues({ rest, alternatives }: Split, possible: ReadonlySet<BitLiteral>): Cube {
  const [first] = possible;
  if (possible.size === 1 && first !== undefined) return sortCube([...rest, first]);
  return sortCube([...rest, ...alternatives.filter((l) => !possible.has(l)).map(negated)]);
}

function splitAt(cube: Cube, alternatives: Alternatives): Split | null {
  const about = cube.filter((l) => alternatives.includes(positive(l)));
  if (about.length === 0) return null;
  const certain = about.find(isPositive);
  const possible = new Set(certain !== undefined ? [certain] : alternatives.filter((l) => !about.includes(negated(l))));
  return { rest: cube.filter((l) => !about.includes(l)), alternatives, possible };
}

function placesOf(system: TransitionSystem): ReadonlyMap<string, Alternatives> {
  const found = new Map<string, BitLiteral[]>();
  system.bits.forEach((bit, i) => {
    if (bit.fact.kind !== "equals" && bit.fact.kind !== "composite") return;
    let shape = system.shapes[bit.variable];
    for (const key of bit.path) {
      const cell = shape.function?.cells.find((c) => c.key === key);
      if (cell === undefined || !cell.sure || shape.scalars.length > 0 || shape.set !== null) return; // may be missing
      shape = cell.value;
    }
    found.set(placeKey(bit), [...(found.get(placeKey(bit)) ?? []), bitLiteral(i, true)]);
  });
  return new Map([...found].filter(([, literals]) => literals.length > 2));
}

const positive = (l: BitLiteral): BitLiteral => bitLiteral(bitOf(l), true);
