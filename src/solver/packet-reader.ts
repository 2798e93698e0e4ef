import { invariant } from "../base/invariant.ts";
import { not, type Term, TermTable, TRUE } from "./term/term-table.ts";
import { op } from "./thread-protocol.ts";

/** Propositional terms that another thread has written with a `PacketWriter`, in a table of this thread. */
export class PacketReader {
  readonly table = new TermTable();
  /** The variables, in the order of the packets. */
  readonly variables: Term[] = [];
  /** By their numbers in the packets. */
  readonly #terms: Term[] = [TRUE];
  readonly #references = new Map<number, number>();

  /** The term that a reference stands for. */
  term(reference: number): Term {
    const t = this.#terms[reference >> 1];
    return (reference & 1) === 0 ? t : not(t);
  }

  /** The reference of a term; null where no packet has defined it. */
  reference(t: Term): number | null {
    const found = this.#references.get(t >> 1);
    return found === undefined ? null : found ^ (t & 1);
  }

  /** Takes in the terms of the next packet. */
  read(packet: Int32Array): void {
    for (let at = 0; at < packet.length; ) {
      const size = packet[at] === op.and ? 2 + packet[at + 1] : sizes[packet[at]];
      invariant(size !== undefined, "a propositional packet has no integers");
      const [code, ...references] = packet.subarray(at, at + size);
      const made = this.#made(code, references);
      this.#references.set(made >> 1, this.#terms.length * 2 + (made & 1));
      this.#terms.push(made);
      at += size;
    }
  }

  #made(code: number, references: readonly number[]): Term {
    const { table } = this;
    if (code === op.variable) {
      const variable = table.fresh();
      this.variables.push(variable);
      return variable;
    }
    if (code === op.and) return table.all(references.slice(1).map((r) => this.term(r)));
    const [a, b, c] = references;
    return code === op.xor
      ? table.xor(this.term(a), this.term(b))
      : table.ite(this.term(a), this.term(b), this.term(c));
  }
}

/** Words of an instruction, with its code; those of `and` tell their number. */
const sizes: Readonly<Record<number, number | undefined>> = { [op.variable]: 1, [op.xor]: 3, [op.ite]: 4 };
