import { PacketReader } from "../../solver/packet-reader.ts";
import { PacketWriter } from "../../solver/packet-writer.ts";
import type { BadTerm, TransitionSystem } from "../../transforms/finite-domains/transition-system.ts";
import type { Term } from "../../solver/term/term-table.ts";

/** The parts of a transition system that IC3 needs. */
export interface Circuit
  extends Pick<TransitionSystem, "table" | "initial" | "next" | "inputs" | "step" | "kept" | "wellFormed" | "bad"> {
  readonly bits: readonly { readonly term: Term }[];
}

/** A circuit as plain data, for another thread. */
export interface PackedCircuit {
  readonly packet: Int32Array;
  /** References to the terms of each field. */
  readonly lists: readonly Int32Array[];
  readonly bad: readonly { readonly isEscape: boolean; readonly about: BadTerm["about"] }[];
}

export function packCircuit({ table, bits, initial, bad, ...rest }: Circuit): PackedCircuit {
  const { next, inputs, step, kept, wellFormed } = rest;
  const terms = [
    ...[bits.map((b) => b.term), initial.conditions, initial.values],
    ...[next, inputs, step, kept, wellFormed, bad.map((b) => b.term)],
  ];
  const writer = new PacketWriter(table);
  const { packet } = writer.packet(terms.flat());
  return {
    packet,
    lists: terms.map((list) => Int32Array.from(list, (t) => writer.reference(t))),
    bad: bad.map(({ wrong, about }) => ({ isEscape: wrong === "escape", about })),
  };
}

/**
 * Rebuilds the circuit in a table of this thread. Its bad terms get a placeholder error, and are identified by their
 * index.
 */
export function unpackCircuit({ packet, lists, bad }: PackedCircuit): Circuit {
  const reader = new PacketReader();
  reader.read(packet);
  const terms = lists.map((list) => Array.from(list, (reference) => reader.term(reference)));
  const [bits, conditions, values, next, inputs, step, kept, wellFormed, badTerms] = terms;
  return {
    table: reader.table,
    bits: bits.map((term) => ({ term })),
    initial: { conditions, values },
    ...{ next, inputs, step, kept, wellFormed },
    bad: bad.map(({ isEscape, about }, i) => ({
      wrong: isEscape ? "escape" : { kind: "deadlock" },
      about,
      term: badTerms[i],
    })),
  };
}
