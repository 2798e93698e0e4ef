import { tuning } from "../../../runtime/index.ts";
import { Clauses } from "../../../../encodings/finite-domains/clauses.ts";
import {
  type BitLiteral,
  bitLiteral,
  bitOf,
  type Cube,
  negated,
  sortCube,
} from "../../../../encodings/finite-domains/cube.ts";
import { initialStates, type TransitionSystem } from "../../../../encodings/finite-domains/transition-system.ts";
import { hittingSet } from "./hitting-set.ts";
import type { LiteralGroup, Permutation } from "./literal-group.ts";
import { StateTable } from "./state-table.ts";

/** A sampled state in the image of a cube. */
export interface Witness {
  readonly state: number;
  readonly by: Permutation;
}

/** Finds short clauses that exclude a given state, but no initial state, no sampled state and no image of these. */
export class Separator {
  readonly #sample: StateTable;
  readonly #group: LiteralGroup;
  /** Its models are the initial states that are not in the sample. */
  readonly #initial: Clauses;
  readonly #initialBits: readonly number[];
  /** The images of sampled states that have refuted a candidate. They are few, and refute most later ones. */
  readonly #refuters: StateTable;
  /** For each bit, those that encode the same value. */
  readonly #siblings: (readonly number[])[] = [];

  constructor(system: TransitionSystem, sample: StateTable, group: LiteralGroup, random: () => number) {
    this.#sample = sample;
    this.#group = group;
    this.#refuters = new StateTable(sample.bitCount);
    this.#initial = new Clauses(system);
    for (const t of initialStates(system)) this.#initial.cnf.assert(t);
    this.#initialBits = system.bits.map(({ term }) => this.#initial.literal(term));
    const { sat } = this.#initial;
    do for (let v = 1; v <= sat.variables; v++) sat.setPhase(v, random() < 0.5);
    while (this.#sampleInitial([]) !== null && sample.size < tuning.samples.initialStates);
    // the bits of one value share their path
    const places = Map.groupBy(system.bits.keys(), (bit) => {
      const { fact, path } = system.bits[bit];
      return fact.kind === "equals" || fact.kind === "composite" ? path : bit;
    });
    for (const bits of places.values()) for (const bit of bits) this.#siblings[bit] = bits;
  }

  /** Returns a cheap cube of the literals that `state` has for these bits or their siblings, such that no image of it
   *  contains an initial or a sampled state. Returns such a state instead if not even all these literals will do. */
  separate(state: Cube, bits: readonly number[]): { readonly cube: Cube } | Witness {
    const candidates = sortCube(bits.flatMap((bit) => this.#siblings[bit].map((sibling) => state[sibling])));
    const costs = candidates.map((literal) => this.#cost(literal));
    const { nodes, refuters, nearest } = tuning.samples.clauses;
    // for each refuter, the candidates that exclude it
    const sets: (readonly number[])[] = [];
    const differencesOf = this.#refuters.differences(candidates);
    for (let chosen: readonly number[] = []; ;) {
      const cube = sortCube(chosen.map((i) => candidates[i]));
      let found = this.#refuters.find(cube, refuters);
      if (found.length === 0) found = this.#witnesses(cube, nearest).map((witness) => this.#addRefuter(witness));
      if (found.length === 0) return { cube };
      const differences = differencesOf(found, nearest);
      if (differences[0].length === 0) return this.#witnesses(candidates, 1)[0];
      sets.push(...differences);
      const lowerBound = chosen.reduce((sum, i) => sum + costs[i], 0);
      chosen = hittingSet(sets, costs, nodes, lowerBound);
    }
  }

  /** Whether an image of the cube contains an initial or a sampled state. */
  isReached(cube: Cube): boolean {
    return this.#witnesses(cube, 1).length > 0;
  }

  /** A literal that few states satisfy makes a weak clause, so it costs more. */
  #cost(literal: BitLiteral): number {
    const values = Math.max(2, this.#siblings[bitOf(literal)].length);
    const share = literal === bitLiteral(bitOf(literal), true) ? 1 / values : 1 - 1 / values;
    return 1 - tuning.samples.clauses.rarity * Math.log2(share);
  }

  /** Returns about `limit` initial or sampled states in images of the cube; none only if there are none. */
  #witnesses(cube: Cube, limit: number): readonly Witness[] {
    const images = this.#group.images(cube);
    const found: Witness[] = [];
    for (const { literals, by } of images) {
      found.push(...this.#sample.find(literals, limit).map((state) => ({ state, by })));
      if (found.length >= limit) break;
    }
    if (found.length > 0) return found;
    for (const { literals, by } of images) {
      const state = this.#sampleInitial(literals);
      if (state !== null) return [{ state, by }];
    }
    return [];
  }

  #addRefuter({ state, by }: Witness): number {
    return this.#refuters.addBits((bit) => this.#sample.satisfies(state, by[bitLiteral(bit, true)]));
  }

  /** Adds a further initial state with these literals to the sample, and returns it; null if there is none. */
  #sampleInitial(literals: readonly BitLiteral[]): number | null {
    const initial = this.#initial;
    const literalOf = (l: BitLiteral): number => this.#initialBits[bitOf(l)] * (1 - 2 * (l & 1));
    if (initial.sat.solve(literals.map(literalOf)) !== "sat") return null;
    const state = this.#sample.addBits((bit) => initial.isTrue(this.#initialBits[bit]));
    initial.sat.addClause(this.#sample.cubeOf(state).map((l) => literalOf(negated(l))));
    return state;
  }
}
