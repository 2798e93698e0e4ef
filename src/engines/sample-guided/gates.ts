import { invariant } from "../../base/invariant.ts";
import { spend, ticks } from "../../runtime/index.ts";
import { cone } from "../../solver/term/cone.ts";
import { nodeKind, type Term, type TermTable } from "../../solver/term/term-table.ts";
import type { StateBit } from "../../transforms/finite-domains/transition-system.ts";

/** Returns the state bit of each of their variable nodes. */
export const bitsByNode = (bits: readonly StateBit[]): ReadonlyMap<number, number> =>
  new Map(bits.map(({ term }, bit) => [term >> 1, bit]));

/** Terms over the state bits alone, compiled to be evaluated in 32 states at once: one in each bit of a word. */
export class Gates {
  /** Four entries for each gate: its kind and its operands. An operand is twice a gate's index, plus one if negated.
   *  That of a variable is its state bit. */
  readonly #code: Int32Array;
  readonly #outputs: Int32Array;
  readonly #words: Int32Array;

  constructor(table: TermTable, bits: ReadonlyMap<number, number>, outputs: readonly Term[]) {
    const nodes = cone(table, outputs);
    const indexes = new Map<number, number>();
    const operand = (t: Term): number => 2 * (indexes.get(t >> 1) ?? 0) + (t & 1);
    this.#code = new Int32Array(4 * nodes.length);
    for (const [i, node] of nodes.entries()) {
      const kind = table.kind(node);
      const first = kind === nodeKind.variable ? bits.get(node) : operand(table.first(node));
      invariant(first !== undefined && kind !== nodeKind.atom, "the terms depend only on state bits");
      this.#code.set([kind, first, operand(table.second(node)), operand(table.third(node))], 4 * i);
      indexes.set(node, i);
    }
    this.#outputs = Int32Array.from(outputs, operand);
    this.#words = new Int32Array(nodes.length);
  }

  /** Evaluates all outputs, and returns the first. The word of bit `i` is `source[offset + i * stride]`. */
  run(source: Int32Array, offset = 0, stride = 1): number {
    const code = this.#code;
    const words = this.#words;
    spend(ticks.circuit + (words.length >> 2) * ticks.gates);
    for (let i = 0; i < words.length; i++) {
      const kind = code[4 * i];
      const a = code[4 * i + 1];
      if (kind <= nodeKind.variable) {
        words[i] = kind === nodeKind.constant ? -1 : source[offset + a * stride];
        continue;
      }
      const x = read(words, a);
      const y = read(words, code[4 * i + 2]);
      if (kind === nodeKind.and) words[i] = x & y;
      else words[i] = kind === nodeKind.xor ? x ^ y : (x & y) | (~x & read(words, code[4 * i + 3]));
    }
    return this.output(0);
  }

  /** Returns an output of the last `run`. */
  output(index: number): number {
    return read(this.#words, this.#outputs[index]);
  }

  /** Returns few state bits whose values suffice to give all outputs the values that they have in a state. `state` has
   *  0 or -1 for each bit. This is lifting by justification (Chockler et al., FMCAD'11). */
  justify(state: Int32Array): readonly number[] {
    this.run(state);
    const code = this.#code;
    // an estimate of the bits that each gate needs
    const prices = new Float64Array(this.#words.length);
    const isNeeded = new Uint8Array(prices.length);
    spend(prices.length * ticks.term);
    for (let i = 0; i < prices.length; i++)
      prices[i] =
        code[4 * i] === nodeKind.variable ? 1 : this.#reasons(i, prices, isNeeded).reduce((n, j) => n + prices[j], 0);
    for (const output of this.#outputs) isNeeded[output >> 1] = 1;
    const bits: number[] = [];
    for (let i = prices.length - 1; i >= 0; i--) {
      if (isNeeded[i] === 0) continue;
      if (code[4 * i] === nodeKind.variable) bits.push(code[4 * i + 1]);
      for (const reason of this.#reasons(i, prices, isNeeded)) isNeeded[reason] = 1;
    }
    return bits;
  }

  /** Returns the operands that determine a gate. Of two false conjuncts, it takes one that is needed anyway or cheap. */
  #reasons(gate: number, prices: Float64Array, isNeeded: Uint8Array): readonly number[] {
    const code = this.#code;
    const kind = code[4 * gate];
    if (kind <= nodeKind.variable) return [];
    const a = code[4 * gate + 1];
    const b = code[4 * gate + 2];
    const holds = (operand: number): boolean => read(this.#words, operand) !== 0;
    if (kind === nodeKind.ite) return [a >> 1, (holds(a) ? b : code[4 * gate + 3]) >> 1];
    if (kind === nodeKind.xor || (holds(a) && holds(b))) return [a >> 1, b >> 1];
    const price = (operand: number): number => (isNeeded[operand >> 1] === 1 ? 0 : prices[operand >> 1]);
    return [(holds(a) || (!holds(b) && price(b) < price(a)) ? b : a) >> 1];
  }
}

const read = (words: Int32Array, operand: number): number => words[operand >> 1] ^ -(operand & 1);
