import { invariant } from "../../../base/invariant.ts";
import { spend, ticks } from "../../../runtime/index.ts";
import { cone } from "../../../solver/term/cone.ts";
import { FALSE, nodeKind, not, type Term, type TermTable, TRUE } from "../../../solver/term/term-table.ts";
import type { StateBit } from "../../../../encodings/finite-domains/transition-system.ts";

/** Returns the state bit of each of their variable nodes. */
export const bitsByNode = (bits: readonly StateBit[]): ReadonlyMap<number, number> =>
  new Map(bits.map(({ term }, bit) => [term >> 1, bit]));

/** Terms over the state bits alone, compiled to be evaluated in 32 states at once: one in each bit of a word. */
export class Gates {
  /** The state bit of each variable. The constant has the index 0, the variables follow, and then the gates. */
  readonly #bits: Int32Array;
  /** Each gate is a multiplexer, so that evaluation needs no branch. It has three operands: if, then and else. An
   *  operand is twice an index, plus one if negated. */
  readonly #code: Int32Array;
  readonly #outputs: Int32Array;
  /** The value of each operand. */
  readonly #words: Int32Array;

  constructor(table: TermTable, bits: ReadonlyMap<number, number>, outputs: readonly Term[]) {
    const nodes = cone(table, outputs);
    const variables = nodes.filter((node) => table.kind(node) === nodeKind.variable);
    const gates = nodes.filter((node) => table.kind(node) > nodeKind.variable);
    const indexes = new Map([...variables, ...gates].map((node, i) => [node, i + 1]));
    const operand = (t: Term): number => 2 * (indexes.get(t >> 1) ?? 0) + (t & 1);
    this.#bits = new Int32Array(variables.map((node) => bits.get(node) ?? -1));
    invariant(!this.#bits.includes(-1), "the terms depend only on state bits");
    this.#code = new Int32Array(3 * gates.length);
    for (const [i, node] of gates.entries()) this.#code.set(multiplexerOf(table, node).map(operand), 3 * i);
    this.#outputs = Int32Array.from(outputs, operand);
    this.#words = new Int32Array(2 * (indexes.size + 1));
    this.#words[TRUE] = -1;
  }

  /** Evaluates all outputs, and returns the first. The word of bit `i` is `source[offset + i * stride]`. */
  run(source: Int32Array, offset = 0, stride = 1): number {
    const bits = this.#bits;
    const code = this.#code;
    const words = this.#words;
    spend(ticks.circuit + (words.length >> 3) * ticks.gates);
    let at = 2;
    for (let i = 0; i < bits.length; i++) {
      const word = source[offset + bits[i] * stride];
      words[at++] = word;
      words[at++] = ~word;
    }
    for (let i = 0; i < code.length; i += 3) {
      const condition = words[code[i]];
      const word = (condition & words[code[i + 1]]) | (~condition & words[code[i + 2]]);
      words[at++] = word;
      words[at++] = ~word;
    }
    return this.output(0);
  }

  /** Returns an output of the last `run`. */
  output(index: number): number {
    return this.#words[this.#outputs[index]];
  }

  /** Returns few state bits whose values suffice to give all outputs the values that they have in a state. `state` has
   *  0 or -1 for each bit. This is lifting by justification (Chockler et al., FMCAD'11). */
  justify(state: Int32Array): readonly number[] {
    this.run(state);
    const isVariable = (index: number): boolean => index >= 1 && index <= this.#bits.length;
    // an estimate of the bits that each gate needs
    const prices = new Float64Array(this.#words.length >> 1);
    const isNeeded = new Uint8Array(prices.length);
    spend(prices.length * ticks.term);
    for (let i = 0; i < prices.length; i++)
      prices[i] = isVariable(i) ? 1 : this.#reasons(i, prices, isNeeded).reduce((n, j) => n + prices[j], 0);
    for (const output of this.#outputs) isNeeded[output >> 1] = 1;
    const bits: number[] = [];
    for (let i = prices.length - 1; i >= 0; i--) {
      if (isNeeded[i] === 0) continue;
      if (isVariable(i)) bits.push(this.#bits[i - 1]);
      for (const reason of this.#reasons(i, prices, isNeeded)) isNeeded[reason] = 1;
    }
    return bits;
  }

  /** Returns the operands that determine a gate. Of two false conjuncts, it takes one that is needed anyway or cheap. */
  #reasons(gate: number, prices: Float64Array, isNeeded: Uint8Array): readonly number[] {
    const code = this.#code;
    const at = 3 * (gate - this.#bits.length - 1);
    if (at < 0) return [];
    const a = code[at];
    const b = code[at + 1];
    const otherwise = code[at + 2];
    const holds = (operand: number): boolean => this.#words[operand] !== 0;
    if (otherwise !== FALSE) return [a >> 1, (holds(a) ? b : otherwise) >> 1];
    if (holds(a) && holds(b)) return [a >> 1, b >> 1];
    const price = (operand: number): number => (isNeeded[operand >> 1] === 1 ? 0 : prices[operand >> 1]);
    return [(holds(a) || (!holds(b) && price(b) < price(a)) ? b : a) >> 1];
  }
}

function multiplexerOf(table: TermTable, node: number): readonly Term[] {
  const [kind, a, b] = [table.kind(node), table.first(node), table.second(node)];
  invariant(kind !== nodeKind.atom, "the terms compare no integers");
  if (kind === nodeKind.and) return [a, b, FALSE];
  return kind === nodeKind.xor ? [a, not(b), b] : [a, b, table.third(node)];
}
