import { growInt32 } from "../../src/base/grow.ts";
import { spend, ticks } from "../../src/runtime/index.ts";
import { FALSE, TRUE, type Term, type TermTable, nodeKind, not } from "../../src/solver/term/term-table.ts";
import type { Guarded } from "../tla/values/sym.ts";

const words = 16; // of 32 models each

/** The last 512 models that were found, and what each node of the table is in each of them: one bit a model, all
 *  computed side by side. Variables that are younger than a model are false in it. A model counts as long as everything
 *  that was required holds in it.
 *  Precondition: a model only answers "feasible" or proposes a choice, so a stale one costs pruning, not soundness. */
export class ModelPool {
  readonly #table: TermTable;
  readonly #values: Int32Array[] = []; // of the nodes, for 32 models each
  #known = 1; // nodes below this one are computed
  readonly #valid = new Int32Array(words);
  #next = 0;
  /** Each node as the three terms of an if-then-else, so that computing it takes no branch. A free node yields itself. */
  #choices = new Int32Array(3);
  #described = 1; // nodes below this one are in `#choices`
  readonly #free: number[] = [];

  constructor(table: TermTable) {
    this.#table = table;
    this.#values.push(new Int32Array(1024).fill(-1, 0, 1)); // the constant
  }

  /** Forgets the models in which `t` is false. */
  require(t: Term): void {
    this.#extend();
    for (let w = 0; w < this.#values.length; w++) this.#valid[w] &= wordOf(this.#values[w], t);
  }

  /** A model in which all of `terms` are true, as the value of each term in it; null if there is none. */
  find(terms: readonly Term[]): ((t: Term) => boolean) | null {
    spend(ticks.term);
    this.#extend();
    for (let w = 0; w < this.#values.length; w++) {
      let models = this.#valid[w];
      for (const t of terms) {
        if (models === 0) break;
        models &= wordOf(this.#values[w], t);
      }
      if (models !== 0) return (t) => (wordOf(this.#values[w], t) & models & -models) !== 0;
    }
    return null;
  }

  /** Adds a model of everything that was required, in the place of the oldest one. */
  add(truth: (node: number) => boolean): void {
    spend(this.#table.size);
    this.#extend();
    const word = this.#next >> 5;
    const bit = 1 << (this.#next & 31);
    this.#next = (this.#next + 1) % (32 * words);
    this.#values[word] ??= this.#values[0].slice();
    const values = this.#values[word];
    for (const node of this.#free) values[node] = truth(node) ? values[node] | bit : values[node] & ~bit;
    compute(this.#choices, values, 1, this.#known);
    this.#valid[word] |= bit;
  }

  /** Sets one of the variables in each model: of those whose guard holds there, the one that was set least often.
   *  The caller must require again whatever depends on them. */
  choose(variables: readonly Guarded<Term>[]): void {
    if (variables.length === 0) return;
    this.#extend();
    const uses = variables.map(() => 0);
    const rarity = variables.map(({ guard }) => this.#count(guard));
    const order = [...variables.keys()].sort((a, b) => rarity[a] - rarity[b]);
    for (const [w, values] of this.#values.entries()) {
      for (const { value } of variables) values[value >> 1] = 0;
      for (let rest = this.#valid[w]; rest !== 0; rest &= rest - 1) {
        spend(variables.length);
        const bit = rest & -rest;
        let best = -1;
        for (const i of order)
          if ((wordOf(values, variables[i].guard) & bit) !== 0 && (best < 0 || uses[i] < uses[best])) best = i;
        if (best < 0) continue;
        uses[best]++;
        values[variables[best].value >> 1] |= bit;
      }
    }
    this.#known = variables.reduce((first, { value }) => Math.min(first, value >> 1), this.#known);
  }

  #count(t: Term): number {
    let count = 0;
    for (const [w, values] of this.#values.entries())
      for (let rest = this.#valid[w] & wordOf(values, t); rest !== 0; rest &= rest - 1) count++;
    return count;
  }

  #extend(): void {
    const { size } = this.#table;
    if (size === this.#known) return;
    this.#choices = growInt32(this.#choices, 3 * size);
    while (this.#described < size) this.#describe(this.#described++);
    for (const [w, values] of this.#values.entries()) {
      spend(size - this.#known);
      let wide = values;
      if (size > values.length) {
        wide = new Int32Array(Math.max(size, values.length * 2));
        wide.set(values);
        this.#values[w] = wide;
      }
      compute(this.#choices, wide, this.#known, size);
    }
    this.#known = size;
  }

  #describe(node: number): void {
    const table = this.#table;
    const kind = table.kind(node);
    const isFree = kind === nodeKind.variable || kind === nodeKind.atom;
    if (isFree) this.#free.push(node);
    const second = table.second(node);
    this.#choices[3 * node] = isFree ? TRUE : table.first(node);
    this.#choices[3 * node + 1] = isFree ? 2 * node : kind === nodeKind.xor ? not(second) : second;
    this.#choices[3 * node + 2] = kind === nodeKind.ite ? table.third(node) : kind === nodeKind.xor ? second : FALSE;
  }
}

/** Computes the nodes from `start` up to `end` in 32 models. */
function compute(choices: Int32Array, values: Int32Array, start: number, end: number): void {
  for (let node = start, at = 3 * start; node < end; node++, at += 3) {
    const condition = wordOf(values, choices[at]);
    values[node] = (condition & wordOf(values, choices[at + 1])) | (~condition & wordOf(values, choices[at + 2]));
  }
}

const wordOf = (values: Int32Array, t: number): number => values[t >> 1] ^ (0 - (t & 1));
