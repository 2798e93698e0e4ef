import type { Sat } from "../../../solver/sat/index.ts";
import { Clauses } from "../../../../encodings/finite-domains/clauses.ts";
import { type TransitionSystem, initialStates } from "../../../../encodings/finite-domains/transition-system.ts";
import { type BitLiteral, type Cube, bitOf, isPositive } from "../../../../encodings/finite-domains/cube.ts";

/** Questions after which an inductive invariant is left as it is. */
const mostQueries = 6000;

/** Makes an inductive invariant smaller, with the same questions that would check it. A method returns what it has
 *  once `hasTime` is false. */
export class Minimizer {
  readonly #step: Sat;
  readonly #init: Sat;
  readonly #bits: readonly number[];
  readonly #next: readonly number[];
  readonly #initBits: readonly number[];
  readonly #kept: number;
  readonly #bad: readonly { readonly literal: number; readonly about: "state" | "step" }[];
  readonly #stepHolds: number;
  #queries = 0;

  constructor(system: TransitionSystem) {
    const step = new Clauses(system);
    const init = new Clauses(system);
    this.#step = step.sat;
    this.#init = init.sat;
    for (const t of system.inputs) step.cnf.assert(t);
    for (const t of initialStates(system)) init.cnf.assert(t);
    const { table } = system;
    this.#kept = step.literal(table.all([...system.step, ...system.kept]));
    this.#stepHolds = step.literal(table.all(system.step));
    this.#bits = system.bits.map((b) => step.literal(b.term));
    this.#next = system.next.map((t) => step.literal(t));
    this.#initBits = system.bits.map((b) => init.literal(b.term));
    this.#bad = system.bad.map((b) => ({ literal: step.literal(b.term), about: b.about }));
  }

  /** Shorter clauses that are inductive relative to all of them, `images` with each; one with too many images (null)
   *  stays as it is. */
  strengthen(
    cubes: readonly Cube[],
    images: (cube: Cube) => readonly Cube[] | null,
    hasTime: () => boolean,
  ): readonly Cube[] {
    const all = this.#step.newVariable();
    for (const cube of cubes) this.#exclude(all, cube);
    const found = new Map<string, Cube>();
    const done = new Set<string>();
    for (const cube of [...cubes].sort((a, b) => a.length - b.length)) {
      if (done.has(cube.join()) || this.#queries > mostQueries / 2 || !hasTime()) continue;
      images(cube)?.forEach((c) => done.add(c.join()));
      const shorter = this.#shortened(cube, all);
      if (shorter.length === cube.length) continue;
      for (const image of images(shorter) ?? []) {
        found.set(image.join(), image);
        this.#exclude(all, image);
      }
    }
    this.#step.addClause([-all]);
    return [...found.values(), ...cubes];
  }

  #shortened(cube: Cube, all: number): Cube {
    let result = cube;
    for (const literal of cube) {
      const smaller = result.filter((l) => l !== literal);
      if (
        smaller.length === 0 ||
        this.#init.solve(smaller.map((l) => (isPositive(l) ? this.#initBits[bitOf(l)] : -this.#initBits[bitOf(l)]))) !==
          "unsat"
      )
        continue;
      const own = this.#step.newVariable();
      this.#exclude(own, smaller);
      this.#queries++;
      if (this.#step.solve([all, own, this.#kept, ...this.#primed(smaller)]) === "unsat") result = smaller;
      this.#step.addClause([-own]);
    }
    return result;
  }

  /** The numbers of the units that are left when those which nothing needs are dropped, one after the other: what
   *  remains is inductive and excludes all that is bad. Null: that is not so of all units together. `goals`: for each unit,
   *  the cubes whose queries stand for all of its own. */
  minimize(units: readonly (readonly Cube[])[], hasTime: () => boolean, goals = units): readonly number[] | null {
    const switches = units.map((cubes) => {
      const active = this.#step.newVariable();
      for (const cube of cubes) this.#exclude(active, cube);
      return active;
    });
    const unitOf = new Map(switches.map((s, u) => [s, u]));
    const ask: Ask = (goal, active) =>
      this.#needed(
        goal,
        goals,
        [...active].map((u) => switches[u]),
        unitOf,
      );
    const needs = Needs.of(units.length, this.#bad.length, ask);
    if (needs === null) return null;
    const order = units.map((_, u) => u).sort((a, b) => units[b][0].length - units[a][0].length);
    for (const u of order) {
      if (this.#queries > mostQueries || !hasTime()) break;
      needs.drop(u);
    }
    return needs.active();
  }

  /** Which of the units that are `on` exclude the goal (unit, or a bad state after the last unit); null if they do not. */
  #needed(
    goal: number,
    units: readonly (readonly Cube[])[],
    on: readonly number[],
    unitOf: ReadonlyMap<number, number>,
  ): ReadonlySet<number> | null {
    const questions =
      goal < units.length
        ? units[goal].map((cube) => [this.#kept, ...this.#primed(cube)])
        : [this.#badQuestion(goal - units.length)];
    const needed = new Set<number>();
    for (const question of questions) {
      this.#queries++;
      if (this.#step.solve([...on, ...question]) !== "unsat") return null;
      for (const l of this.#step.core()) {
        const unit = unitOf.get(l);
        if (unit !== undefined) needed.add(unit);
      }
    }
    return needed;
  }

  #badQuestion(index: number): number[] {
    const { literal, about } = this.#bad[index];
    return about === "state" ? [literal] : [literal, this.#stepHolds];
  }

  #exclude(active: number, cube: Cube): void {
    this.#step.addClause([-active, ...cube.map((l) => -this.#literal(l))]);
  }

  #literal(l: BitLiteral): number {
    return isPositive(l) ? this.#bits[bitOf(l)] : -this.#bits[bitOf(l)];
  }

  #primed(cube: Cube): number[] {
    return cube.map((l) => (isPositive(l) ? this.#next[bitOf(l)] : -this.#next[bitOf(l)]));
  }
}

/** Which of the active units exclude a goal; null if they do not. */
type Ask = (goal: number, active: ReadonlySet<number>) => ReadonlySet<number> | null;

/** What each unit, and each bad state, is excluded by. Goals are numbers of units, then bad states. */
class Needs {
  readonly #ask: Ask;
  readonly #goals: readonly number[];
  #active: ReadonlySet<number>;
  #support: Map<number, ReadonlySet<number>>;

  private constructor(units: number, bad: number, ask: Ask) {
    this.#ask = ask;
    this.#goals = Array.from({ length: bad }, (_, i) => units + i);
    this.#active = new Set(Array.from({ length: units }, (_, u) => u));
    this.#support = new Map();
  }

  /** Null: all units together are not enough. */
  static of(units: number, bad: number, ask: Ask): Needs | null {
    const needs = new Needs(units, bad, ask);
    return needs.#keep(needs.#active) ? needs : null;
  }

  active(): readonly number[] {
    return [...this.#active].sort((a, b) => a - b);
  }

  /** Leaves the unit out, with all that only it needs, if the rest does without. */
  drop(unit: number): void {
    if (this.#active.has(unit)) this.#keep(new Set([...this.#active].filter((u) => u !== unit)));
  }

  /** Leaves all but `allowed` out, and what is not needed any more, if that is enough. */
  #keep(allowed: ReadonlySet<number>): boolean {
    const found = this.#closure(allowed);
    if (found !== null) [this.#active, this.#support] = found;
    return found !== null;
  }

  /** The units of `allowed` that the bad states need, and those that these need, and so on; null if one of them is not
   *  excluded by what is allowed. */
  #closure(allowed: ReadonlySet<number>): [ReadonlySet<number>, Map<number, ReadonlySet<number>>] | null {
    const support = new Map<number, ReadonlySet<number>>();
    const reached = new Set<number>();
    const queue = [...this.#goals];
    for (let goal = queue.pop(); goal !== undefined; goal = queue.pop()) {
      const before = this.#support.get(goal);
      const known =
        before !== undefined && [...before].every((u) => allowed.has(u)) ? before : this.#ask(goal, allowed);
      if (known === null) return null;
      support.set(goal, known);
      for (const u of known) {
        if (reached.has(u)) continue;
        reached.add(u);
        queue.push(u);
      }
    }
    return [reached, support];
  }
}
