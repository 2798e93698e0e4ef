import type { Program } from "../../core/ir/ir.ts";
import { portableText } from "../../core/ir/portable-text.ts";
import type { TruthTable } from "./truth-table.ts";
import type { Vocabulary } from "./vocabulary.ts";

/** Returns the table that an earlier miner has filled for the same atoms and the same reachable states. Without one, it
 *  keeps and returns the result of `fill`. */
export type TableSource = (vocabulary: Vocabulary, fill: () => TruthTable) => TruthTable;

/**
 * Keeps the miner's truth tables from one run of `induct` to the next. A table has only valuations of reachable states,
 * and every conjecture is evaluated again on the sample, so no answer depends on one.
 *
 * Invariant: it holds only the tables of the last two miners, and each of those has a bounded number of prefixes.
 */
export class KeptTables {
  #earlier = new Map<string, TruthTable>();
  #current = new Map<string, TruthTable>();

  /** Returns the source for a new miner. `states` identifies the reachable states, and `digest` is a hash function. */
  sourceFor(program: Program, states: string, digest: (text: string) => string): TableSource {
    [this.#earlier, this.#current] = [this.#current, new Map()];
    return ({ binders, atoms }, fill) => {
      const ranges = binders.flatMap(({ bound, premises }) => [...(bound === null ? [] : [bound.set]), ...premises]);
      const key = states + digest(portableText(program, [...ranges, ...atoms.map(({ expr }) => expr)]));
      const table = this.#earlier.get(key) ?? fill();
      this.#current.set(key, table);
      return table;
    };
  }
}
