import { spend, ticks } from "../../../runtime/index.ts";
import { literal } from "../../../core/ir/build.ts";
import type { Shape } from "../../../../encodings/finite-domains/shape.ts";
import type { TransitionSystem } from "../../../../encodings/finite-domains/transition-system.ts";
import { compareValues } from "../../../core/value/compare.ts";
import { makeSet } from "../../../core/value/construct.ts";
import { printValue } from "../../../core/value/print.ts";
import type { SetValue, Value } from "../../../core/value/value.ts";
import { clauseKey, clauseOf } from "./clause.ts";
import { Cover } from "./cover.ts";
import { type BitLiteral, type Cube, bitOf, isPositive, sortCube } from "../../../../encodings/finite-domains/cube.ts";
import { placeKey } from "../../../../encodings/finite-domains/place.ts";
import { Renamer } from "../../circuits/symmetry/rename.ts";
import { assignments, everywhere } from "../../circuits/symmetry/symmetry-of.ts";
import type { Names, Role, Vocabulary } from "../../../frontend/print/vocabulary.ts";

/** Clauses that are written as one: a clause with variables for some of its values, or just one clause. */
export interface Unit {
  /** The clause that stands for all, and the values in it that become variables. */
  readonly cube: Cube;
  readonly variables: readonly { readonly value: Value; readonly domain: Domain }[];
  /** Pairs of variables that are different in all of these clauses. */
  readonly different: readonly (readonly [number, number])[];
  /** All instances; with those that other clauses imply. */
  readonly cubes: readonly Cube[];
  /** The instances that the variables give, their literals in the order of those of `cube`. */
  readonly originals: readonly (readonly BitLiteral[])[];
  /** Two literals of `cube` that say of two places that they have one value, where the clause holds for all values: it
   *  is that they differ. */
  readonly equality: readonly [BitLiteral, BitLiteral] | null;
}

/** A clause by itself. */
export function singleUnit(cube: Cube): Unit {
  return { cube, variables: [], different: [], cubes: [cube], originals: [cube], equality: null };
}

/** A set of values that clauses may range over. */
export interface Domain {
  readonly values: readonly Value[];
  readonly set: SetValue;
  readonly roles: ReadonlySet<Role>;
}

const mostInstances = 800;

/** Finds the clauses among `cubes` that say the same of all values of some set, and folds them. Every clause is in some
 *  unit. */
export class Folder {
  readonly #system: TransitionSystem;
  readonly #renamer: Renamer;
  readonly #words: Vocabulary;
  readonly #models: readonly Domain[];
  readonly #indices: readonly Domain[];
  /** The `clauseKey` of each cube that has been an instance. */
  readonly #keys = new Map<string, string>();
  /** The units of earlier calls, by cube and plan. */
  readonly #units = new Map<string, Unit>();

  readonly #hasTime: () => boolean;

  /** `hasTime` false: the clauses that are left stay by themselves. */
  constructor(
    system: TransitionSystem,
    words: Vocabulary,
    groups: readonly (readonly Value[])[],
    hasTime: () => boolean,
  ) {
    this.#hasTime = hasTime;
    this.#system = system;
    this.#words = words;
    this.#renamer = new Renamer(system);
    this.#models = groups.map((values) => domain(values, everywhere));
    const isKnown = (values: readonly Value[]): boolean =>
      this.#models.some((m) => printValue(m.set) === printValue(makeSet([...values])));
    this.#indices = indexSets(system, words.names)
      .filter((values) => !isKnown(values))
      .flatMap((values) =>
        [everywhere, new Set<Role>(["key", "element"]), new Set<Role>(["key"])].map((roles) => domain(values, roles)),
      );
  }

  fold(cubes: readonly Cube[]): readonly Unit[] {
    const cover = new Cover(cubes);
    const done = new Set<string>();
    const units: Unit[] = [];
    for (const cube of cubes) {
      if (done.has(cube.join())) continue;
      const unit = (this.#hasTime() ? this.#folded(cube, cover) : null) ?? singleUnit(cube);
      units.push(unit);
      unit.cubes.forEach((c) => done.add(c.join()));
    }
    return units;
  }

  #folded(cube: Cube, cover: Cover): Unit | null {
    for (const plan of this.#plans(cube)) {
      const variables = plan.flatMap((d) =>
        this.#renamer.mentioned(cube, d.values, d.roles).map((value) => ({ value, domain: d })),
      );
      const different = variables.flatMap((v, i) =>
        variables.slice(i + 1).flatMap((w, j) => (v.domain === w.domain ? [[i, i + 1 + j] as const] : [])),
      );
      const count = variables.reduce((n, v) => n * v.domain.values.length, 1);
      if (count > mostInstances) continue;
      const key = `${cube.join()} ${plan.map((d) => [...this.#models, ...this.#indices].indexOf(d)).join()}`;
      const known = this.#units.get(key);
      if (known?.cubes.every((instance) => cover.covers(instance))) return known;
      const maps = assignments(
        plan.map((d) => variables.filter((v) => v.domain === d).map((v) => v.value)),
        plan.map((d) => d.values),
      );
      const originals: (readonly BitLiteral[])[] = [];
      for (const map of maps) {
        const literals = this.#renamed(cube, plan, map);
        if (literals === null || !cover.covers(sortCube(literals))) break;
        originals.push(literals);
      }
      if (maps.length === 1 || originals.length < maps.length) continue;
      const cubes = originals.map(sortCube);
      if (!maps.every((map, i) => this.#readsAs(cube, plan, map, cubes[i]))) continue;
      const unit = { cube, variables, different, cubes, originals, equality: null };
      this.#units.set(key, unit);
      return unit;
    }
    return null;
  }

  /** The domains that variables may come from, in the order in which they are tried: as many as possible of those that
   *  the cube mentions, with at most one set of indices. No value is in two of them. */
  #plans(cube: Cube): readonly (readonly Domain[])[] {
    const isMentioned = (d: Domain): boolean => this.#renamer.mentioned(cube, d.values, d.roles).length > 0;
    const isApart = (d: Domain, plan: readonly Domain[]): boolean =>
      plan.every((m) => m.values.every((v) => !d.values.includes(v)));
    let models: readonly (readonly Domain[])[] = [[]];
    for (const m of this.#models.filter(isMentioned)) models = [...models.map((plan) => [...plan, m]), ...models];
    const withIndices = this.#indices
      .filter(isMentioned)
      .flatMap((d) => models.filter((plan) => isApart(d, plan)).map((plan) => [d, ...plan]));
    return [...models, ...withIndices].filter((plan) => plan.length > 0).sort((a, b) => b.length - a.length);
  }

  /** The clause with other values, if substituting them in the expression of `cube` gives its own; else null. */
  #instance(cube: Cube, plan: readonly Domain[], map: ReadonlyMap<Value, Value>): Cube | null {
    const literals = this.#renamed(cube, plan, map);
    if (literals === null) return null;
    const image = sortCube(literals);
    return this.#readsAs(cube, plan, map, image) ? image : null;
  }

  /** Whether substituting the values in the expression of `cube` gives that of `image`. */
  #readsAs(cube: Cube, plan: readonly Domain[], map: ReadonlyMap<Value, Value>, image: Cube): boolean {
    const replace: Vocabulary["replace"] = (v, role) => {
      const other = map.get(v);
      const isVariable = other !== undefined && plan.some((d) => d.roles.has(role) && d.values.includes(v));
      return isVariable ? literal(other) : undefined;
    };
    spend((cube.length + image.length) * ticks.firstOrderExpr);
    if ([...map].every(([v, other]) => v === other)) return true;
    const id = image.join();
    const key = this.#keys.get(id) ?? clauseKey(clauseOf(this.#system, image, this.#words));
    this.#keys.set(id, key);
    return key === clauseKey(clauseOf(this.#system, cube, { ...this.#words, replace }));
  }

  #renamed(cube: Cube, plan: readonly Domain[], map: ReadonlyMap<Value, Value>): readonly BitLiteral[] | null {
    spend(cube.length * ticks.symbolicExpr);
    const renamings = plan.map((d) => ({ values: restricted(map, d), roles: d.roles }));
    const literals: BitLiteral[] = [];
    for (const l of cube) {
      let renamed: BitLiteral | null = l;
      for (const renaming of renamings) renamed = renamed === null ? null : this.#renamer.literal(renamed, renaming);
      if (renamed === null) return null;
      literals.push(renamed);
    }
    return literals;
  }

  /** The unit without demanding that two of its variables differ, where the clauses for equal values hold as well. */
  relax(unit: Unit, cover: Cover): Unit {
    let result = unit;
    const plan = [...new Set(unit.variables.map((v) => v.domain))];
    for (const pair of unit.different) {
      const different = result.different.filter((d) => d !== pair);
      const found: Cube[] = [];
      const follows = equalised(unit, pair, different).every((map) => {
        const image = this.#instance(unit.cube, plan, map);
        if (image !== null && cover.covers(image)) found.push(image);
        return (image !== null && cover.covers(image)) || this.#isImpossible(unit.cube, plan, map);
      });
      if (follows) result = { ...result, different, cubes: [...result.cubes, ...found] };
    }
    return result;
  }

  /** Would the literals contradict each other with these values? Each by itself has to have its text. */
  #isImpossible(cube: Cube, plan: readonly Domain[], map: ReadonlyMap<Value, Value>): boolean {
    const images = cube.map((l) => this.#instance([l], plan, map));
    const literals = images.flatMap((image) => image ?? []);
    if (literals.length < cube.length) return false;
    const values = new Map<string, number>();
    return literals.some((l) => {
      const bit = this.#system.bits[bitOf(l)];
      if (literals.some((m) => bitOf(m) === bitOf(l) && m !== l)) return true;
      if (!isPositive(l) || (bit.fact.kind !== "equals" && bit.fact.kind !== "composite")) return false;
      const other = values.get(placeKey(bit));
      values.set(placeKey(bit), bitOf(l));
      return other !== undefined && other !== bitOf(l);
    });
  }
}

/** The ways to give the variables values that agree on `pair` and respect `different`. */
function equalised(
  { variables }: Unit,
  pair: readonly [number, number],
  different: readonly (readonly [number, number])[],
): readonly ReadonlyMap<Value, Value>[] {
  let rows: readonly (readonly Value[])[] = [[]];
  for (const { domain: d } of variables) rows = rows.flatMap((row) => d.values.map((v) => [...row, v]));
  return rows
    .filter((row) => row[pair[0]] === row[pair[1]] && different.every(([a, b]) => row[a] !== row[b]))
    .map((row) => new Map(variables.map((v, i) => [v.value, row[i]])));
}

const domain = (values: readonly Value[], roles: ReadonlySet<Role>): Domain => ({
  values,
  set: makeSet([...values]),
  roles,
});

function restricted(map: ReadonlyMap<Value, Value>, d: Domain): ReadonlyMap<Value, Value> {
  return new Map([...map].filter(([v]) => d.values.includes(v)));
}

/** Sets of at least two scalars that are domains of functions in the state. Sets of strings are those of records,
 *  unless the spec has a name for them. */
function indexSets(system: TransitionSystem, names: Names): readonly (readonly Value[])[] {
  const found = new Map<string, readonly Value[]>();
  const visit = (shape: Shape): void => {
    const keys = shape.function?.cells.map((c) => c.key.value) ?? [];
    const isRecord = keys.every((k) => typeof k === "string") && names(makeSet(keys)) === null;
    if (keys.length > 1 && !isRecord && keys.every((k) => typeof k !== "object" || k.kind === "model")) {
      const sorted = [...keys].sort(compareValues);
      found.set(printValue(makeSet(sorted)), sorted);
    }
    shape.function?.cells.forEach((c) => visit(c.value));
  };
  system.shapes.forEach(visit);
  return [...found.values()];
}
