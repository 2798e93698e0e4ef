import { hashValue, type Value } from "../../../core/value/index.ts";
import { spend, ticks } from "../../../runtime/index.ts";
import { Sampler } from "../../../semantics/evaluator/index.ts";
import { codeOf } from "../logic/evaluate.ts";
import { type Frame, mix, type Node } from "../logic/node.ts";
import type { Instance } from "./instance.ts";

/** The states that have lately refuted a candidate, and are tried first. */
const maxRefuters = 300;

/** The states that stand for the whole sample in quick tests. A refuter that is not among them is rare. */
const spreadSize = 4000;

/** A reachable state of an instance. */
export interface State extends Frame {
  readonly constants: Instance;
  /** The state before it on the path on which it was found; null for an initial state, or if that is not known. */
  readonly parent: State | null;
  /** Of each variable's value, and of the whole state. */
  readonly hashes: readonly number[];
  readonly hash: number;
}

export function stateOf(values: readonly Value[], constants: Instance, parent: State | null): State {
  spend(ticks.state + values.length * ticks.variable);
  const hashes = values.map((value, i) => (value === parent?.values[i] ? parent.hashes[i] : hashValue(value)));
  return { values, next: undefined, constants, parent, hashes, hash: hashes.reduce(mix, constants.id) };
}

export const successorsOf = (state: State): readonly State[] =>
  state.constants.successors(state.values).map((values) => stateOf(values, state.constants, state));

/** The states that a test is about: those of the configured instance, or those of a larger one too. */
export type Reach = "configured" | "all";

/** The size of the table by which a scan skips states that it has seen but for variables that it does not read. */
const tableSize = 1 << 16;

/** A growing set of reachable states, in which a lemma must hold. Seeds are fixed, so it is the same in every run. */
export class Sample {
  readonly configured: Instance;
  readonly random = new Sampler(1);
  /** In the order in which they were found, which is that of their memory. */
  #states: State[] = [];
  /** A uniform choice among them, in random order. A scan of these soon meets every common kind of state. */
  #spread: State[] = [];
  /** The states that have refuted something, the latest first. They refute most other false formulas too. */
  #refuters: State[] = [];
  readonly #known = new Set<number>();
  #added: State[] = [];
  #rare: State[] = [];
  readonly #seen = new Int32Array(tableSize);
  #scans = 0;

  constructor(configured: Instance) {
    this.configured = configured;
  }

  get states(): readonly State[] {
    return this.#states;
  }

  get spread(): readonly State[] {
    return this.#spread;
  }

  get refuters(): readonly State[] {
    return this.#refuters;
  }

  has(state: State): boolean {
    return this.#known.has(state.hash);
  }

  /** Returns whether the state is new. */
  add(state: State): boolean {
    if (this.has(state)) return false;
    this.#known.add(state.hash);
    this.#added.push(state);
    const spread = this.#spread;
    const place = this.random.below(this.#states.push(state));
    if (spread.length < spreadSize) spread.push(spread[place] ?? state);
    if (place < spread.length) spread[place] = state;
    return true;
  }

  /** Returns the states that were added since the last call. */
  takeAdded(): readonly State[] {
    return this.#added.splice(0);
  }

  /** Returns the refuters since the last call that were not in the spread. Their neighbours are worth sampling. */
  takeRare(): readonly State[] {
    return this.#rare.splice(0);
  }

  /** Forgets all other states. */
  keep(isKept: (state: State) => boolean): void {
    const kept = (states: readonly State[]): State[] => states.filter(isKept);
    for (const state of this.#states) if (!isKept(state)) this.#known.delete(state.hash);
    [this.#states, this.#spread, this.#refuters] = [kept(this.#states), kept(this.#spread), kept(this.#refuters)];
    [this.#added, this.#rare] = [kept(this.#added), kept(this.#rare)];
  }

  noteRefuter(state: State): void {
    const index = this.#refuters.indexOf(state);
    if (index >= 0) this.#refuters.splice(index, 1);
    if (this.#refuters.unshift(state) > maxRefuters) this.#refuters.pop();
  }

  /** Returns a recent refuter that satisfies the formula. The variables of its \E then have their witnesses. */
  findRecent(formula: Node, reach: Reach): State | undefined {
    const state = this.#refuters[this.indexIn(this.#refuters, formula, reach)];
    if (state !== undefined) this.noteRefuter(state);
    return state;
  }

  /** Like `findRecent`, and then among the spread. */
  findCommon(formula: Node, reach: Reach): State | undefined {
    return this.findRecent(formula, reach) ?? this.#findIn(this.#spread, formula, reach);
  }

  /** Like `findCommon`, and then among all states. */
  find(formula: Node, reach: Reach): State | undefined {
    const common = this.findCommon(formula, reach);
    if (common !== undefined || this.#spread.length === this.#states.length) return common;
    const rare = this.#findIn(this.#states, formula, reach);
    if (rare !== undefined) this.#rare.push(rare);
    return rare;
  }

  #findIn(states: readonly State[], formula: Node, reach: Reach): State | undefined {
    const state = states[this.indexIn(states, formula, reach)];
    if (state !== undefined) this.noteRefuter(state);
    return state;
  }

  /** Returns the first of the states that satisfies the formula, or in which an opaque term of it fails; else -1. */
  indexIn(states: readonly State[], formula: Node, reach: Reach): number {
    const code = codeOf(formula);
    const read = this.configured.problem.program.variables.flatMap(({ id }) =>
      (formula.reads >> BigInt(id)) & 1n ? [id] : [],
    );
    const [seen, scan, end] = [this.#seen, ++this.#scans, states.length];
    for (let i = 0; i < end; i++) {
      const state = states[i];
      const { constants, hashes } = state;
      if (reach === "configured" && constants !== this.configured) continue;
      let hash = mix(scan, constants.id);
      for (let k = 0; k < read.length; k++) hash = mix(hash, hashes[read[k]]);
      spend(ticks.lemmaState);
      const slot = (hash >>> 8) % tableSize;
      if (seen[slot] === hash) continue;
      seen[slot] = hash;
      const { failures } = constants;
      if (code(state) === true || constants.failures > failures) return i;
    }
    return -1;
  }
}
