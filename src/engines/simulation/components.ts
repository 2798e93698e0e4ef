import type { Value } from "../../core/value/index.ts";
import { spend, ticks } from "../../runtime/index.ts";
import type { State } from "../shared/states/expander.ts";
import { type Abstraction, partsOf } from "./abstraction.ts";
import { mix } from "./mix.ts";

/** Fields count as variables up to this many in all: each is hashed at each change of its variable. */
const maxComponents = 32;

/** A variable, or one field of the records in it. A local one is indexed by the nodes. */
export interface Component {
  readonly variable: number;
  readonly field: string | null;
  readonly isLocal: boolean;
  readonly numberedLevels: number;
}

/** The abstract hashes of the components in one state, which `moveTo` sets. A local component has a hash for each
 *  node. */
export class Components {
  readonly all: readonly Component[];
  readonly #abstraction: Abstraction;
  readonly #nodes: number;
  /** The hash of component `c` at node `n` is at `c * #nodes + n`. One that is not local uses node 0. */
  readonly #hashes: Int32Array;
  readonly #isCoarse: boolean[];
  #state: State = [];

  constructor(initial: State, abstraction: Abstraction) {
    this.all = componentsOf(initial, abstraction);
    this.#abstraction = abstraction;
    this.#nodes = Math.max(1, abstraction.nodes.length);
    this.#hashes = new Int32Array(this.all.length * this.#nodes);
    this.#isCoarse = this.all.map(() => false);
  }

  /** Hashes these components by their shape from now on. */
  coarsen(components: readonly number[]): void {
    for (const component of components) this.#isCoarse[component] = true;
    this.#state = [];
  }

  /** Updates the hashes for `state`, and returns the components in which one has changed. */
  moveTo(state: State): readonly number[] {
    const changed: number[] = [];
    if (state === this.#state) return changed;
    spend(this.all.length);
    for (let component = 0; component < this.all.length; component++) {
      const { variable } = this.all[component];
      const old = this.#state.at(variable);
      if (state[variable] !== old && this.#update(component, state[variable], old)) changed.push(component);
    }
    this.#state = state;
    return changed;
  }

  /** Returns a hash of these components that keeps the values of each node together, but not the order of nodes. */
  project(projection: readonly number[]): number {
    const [hashes, nodes] = [this.#hashes, this.#nodes];
    spend((projection.length * nodes * ticks.element) >> 2);
    let shared = 0;
    for (const component of projection)
      if (!this.all[component].isLocal) shared = mix(shared, hashes[component * nodes]);
    let sum = 0;
    for (let node = 0; node < nodes; node++) {
      let own = 0;
      for (const component of projection)
        if (this.all[component].isLocal) own = mix(own, hashes[component * nodes + node]);
      sum = (sum + own) | 0;
    }
    return mix(sum, shared);
  }

  #update(component: number, value: Value, old: Value | undefined): boolean {
    const { field, isLocal, numberedLevels } = this.all[component];
    const [abstraction, nodes] = [this.#abstraction, this.#nodes];
    const first = component * nodes;
    const parts = partsOf(value);
    if (!isLocal || parts.length !== nodes || this.#isCoarse[component]) {
      const hash = this.#isCoarse[component]
        ? abstraction.shape(value)
        : abstraction.hash(value, numberedLevels, field);
      const isChanged = this.#hashes[first] !== hash;
      this.#hashes.fill(hash, first, isLocal ? first + nodes : first + 1);
      return isChanged;
    }
    const oldParts = partsOf(old ?? false);
    let isChanged = false;
    for (let node = 0; node < nodes; node++) {
      if (oldParts.length === nodes && parts[node] === oldParts[node]) continue;
      const hash = abstraction.hash(parts[node], numberedLevels - 1, field, 1);
      isChanged ||= this.#hashes[first + node] !== hash;
      this.#hashes[first + node] = hash;
    }
    return isChanged;
  }
}

/**
 * Returns a component for each variable. A spec with few variables keeps its state in records, so their fields become
 * components too.
 */
function componentsOf(initial: State, abstraction: Abstraction): readonly Component[] {
  const fieldsOf = (value: Value | undefined): readonly string[] =>
    value === undefined ? [] : abstraction.isRecord(value) ? value.fields : fieldsOf(partsOf(value).at(0));
  const variables = initial.map(
    (value, variable): Component => ({
      variable,
      field: null,
      isLocal: abstraction.isLocal(value),
      numberedLevels: abstraction.numberedLevels(value),
    }),
  );
  const fields = variables.flatMap((whole) => fieldsOf(initial[whole.variable]).map((field) => ({ ...whole, field })));
  return [...variables, ...fields.slice(0, Math.max(0, maxComponents - variables.length))];
}
