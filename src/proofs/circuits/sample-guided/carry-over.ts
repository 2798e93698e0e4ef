// Wider domains have other state bits. The sample stays reachable, and the lemmas stay good conjectures.
import type { SymTable } from "../../../../encodings/tla/values/sym-table.ts";
import { spend, ticks } from "../../../runtime/index.ts";
import { bitLiteral, bitOf, type Cube, isPositive, sortCube } from "../../../../encodings/finite-domains/cube.ts";
import { extractBits } from "../../../../encodings/finite-domains/state-bits.ts";
import type { StateBit, TransitionSystem } from "../../../../encodings/finite-domains/transition-system.ts";
import { bitsByNode, Gates } from "./gates.ts";
import { StateTable } from "./state-table.ts";
import { lowestBit } from "../../../base/words.ts";

/** The sample and the lemmas of a search. */
export interface Knowledge {
  readonly system: TransitionSystem;
  readonly sample: StateTable;
  /** States of the sample from which walks should continue. */
  readonly frontier: readonly number[];
  /** One cube of each lemma. */
  readonly cubes: readonly Cube[];
}

/** Returns the same knowledge over the bits of `system`, without the cubes that these cannot express.
 *  Precondition: both systems are of one problem and one `SymTable`, and the new domains cover the sample. */
export function carryOver(m: SymTable, known: Knowledge, system: TransitionSystem): Knowledge {
  const { bits, states } = known.system;
  const terms = system.shapes.flatMap((shape, v) => extractBits(m, shape, states.current[v] ?? m.ground(false)));
  const sample = recode(known.sample, new Gates(m.terms, bitsByNode(bits), terms), terms.length);
  const newBits = new Map(system.bits.map((bit, i) => [meaningOf(bit), i]));
  const renumbered = bits.map((bit) => newBits.get(meaningOf(bit)) ?? -1);
  const cubes = known.cubes
    .filter((cube) => cube.every((l) => renumbered[bitOf(l)] >= 0))
    .map((cube) => sortCube(cube.map((l) => bitLiteral(renumbered[bitOf(l)], isPositive(l)))));
  return { system, sample, frontier: known.frontier, cubes };
}

function meaningOf({ variable, path, fact }: StateBit): string {
  const { kind } = fact;
  const about =
    kind === "equals" ? fact.value : kind === "contains" ? fact.element : kind === "defined" ? fact.key : null;
  return `${variable} ${path.map(({ id }) => id)} ${kind === "composite" ? fact.what : kind} ${about?.id}`;
}

/** Distinct states stay distinct, so each keeps its number. */
function recode(old: StateTable, newBits: Gates, bitCount: number): StateTable {
  const sample = new StateTable(bitCount);
  const { width } = sample;
  const rows = new Int32Array(32 * width);
  for (let first = 0; first < old.size; first += 32) {
    newBits.run(old.columns, first >> 5, old.stride);
    spend(bitCount * ticks.sampleWord);
    rows.fill(0);
    for (let bit = 0; bit < bitCount; bit++)
      for (let word = newBits.output(bit); word !== 0; word &= word - 1)
        rows[lowestBit(word) * width + (bit >> 5)] |= 1 << bit;
    for (let i = 0; i < Math.min(32, old.size - first); i++) sample.add(rows, i * width, old.parentOf(first + i));
  }
  return sample;
}
