// All sets of atoms and of rows in this file are bit vectors, with 32 bits in each word of an Int32Array: item `i` is
// in word `i >> 5`. JavaScript takes shift counts modulo 32, so `1 << i` is its bit within that word.
import { lowestBit } from "../../base/words.ts";
import { spend } from "../../runtime/index.ts";

/** Returns bit `i` of a vector, as 0 or 1. */
export const bitOf = (bits: Int32Array, i: number): number => (bits[i >> 5] >>> i) & 1;

/** The maximum number of separators for one row, and of rows inspected to find the one with the fewest branches. */
const maxFound = 200;
const maxInspected = 200;

/**
 * The truth values of some atoms in the states that every lemma must admit. Each row is a distinct valuation of the
 * atoms. The table is also stored by columns: for each atom, the set of rows in which it is true.
 */
export class TruthTable {
  readonly #atoms: number;
  readonly #rows: Int32Array[] = [];
  readonly #known = new Set<string>();
  #columns: Int32Array[];
  /** The number of rows that the columns have room for. */
  #capacity = 32;

  constructor(atoms: number) {
    this.#atoms = atoms;
    this.#columns = Array.from({ length: atoms }, () => new Int32Array(1));
  }

  /** Returns the rows that are not in the table yet, without duplicates. */
  novel(rows: readonly Int32Array[]): readonly Int32Array[] {
    spend(rows.length * (20 + (this.#atoms >> 3)));
    return [...new Map(rows.map((row) => [row.join(), row]))].flatMap(([key, row]) =>
      this.#known.has(key) ? [] : [row],
    );
  }

  add(rows: readonly Int32Array[]): void {
    for (const row of this.novel(rows)) {
      const rowIndex = this.#rows.push(row) - 1;
      this.#known.add(row.join());
      if (rowIndex === this.#capacity) this.#grow();
      spend(this.#atoms >> 2);
      for (let a = 0; a < this.#atoms; a++) this.#columns[a][rowIndex >> 5] |= bitOf(row, a) << rowIndex;
    }
  }

  #grow(): void {
    this.#capacity *= 2;
    this.#columns = this.#columns.map((column) => {
      const larger = new Int32Array(this.#capacity >> 5);
      larger.set(column);
      return larger;
    });
  }

  /**
   * Returns sets of `size` atoms that separate `bad` from the table: every row differs from `bad` on some atom of the
   * set. These are hitting sets of the differences, so the search picks a row that is not separated yet, and branches
   * on the atoms in which it differs.
   *
   * `lastOf` returns the atoms that may complete a set. The atom `first`, if given, is in every set.
   */
  separators(
    bad: Int32Array,
    size: number,
    lastOf: (chosen: readonly number[]) => Int32Array,
    first = -1,
  ): readonly (readonly number[])[] {
    const width = (this.#rows.length + 31) >> 5;
    // agreeing[k]: the rows that agree with `bad` on the first k chosen atoms; at first, all rows
    const agreeing = Array.from({ length: size }, () => new Int32Array(width));
    agreeing[0].fill(-1);
    if (this.#rows.length % 32 !== 0) agreeing[0][width - 1] = (1 << this.#rows.length) - 1;
    const found: (readonly number[])[] = [];
    const extend = (chosen: readonly number[], allowed: Int32Array): void => {
      const rows = agreeing[chosen.length];
      if (found.length >= maxFound || (chosen.length > 0 && rows.every((word) => word === 0))) return;
      const isLast = chosen.length === size - 1;
      const branches = isLast
        ? this.#commonDifferences(rows, bad, allowed, lastOf(chosen))
        : this.#fewestDifferences(rows, bad, allowed);
      if (chosen.length === 0 && first >= 0) branches.fill(0)[first >> 5] = 1 << first;
      // an atom that one branch has tried is left out of the later ones, so that no set is found twice
      const untried = isLast ? allowed : allowed.slice();
      for (let w = 0; w < branches.length; w++)
        for (let rest = branches[w]; rest !== 0; rest &= rest - 1) {
          const atom = 32 * w + lowestBit(rest);
          if (isLast) {
            if (atom < this.#atoms) found.push([...chosen, atom]);
            continue;
          }
          untried[w] &= ~(1 << atom);
          const flip = bitOf(bad, atom) - 1; // all ones if the atom is false in `bad`, which inverts its column
          const column = this.#columns[atom];
          const into = agreeing[chosen.length + 1];
          spend(10 + (width >> 3));
          for (let i = 0; i < width; i++) into[i] = rows[i] & (column[i] ^ flip);
          extend([...chosen, atom], untried);
        }
    };
    extend([], new Int32Array(bad.length).fill(-1));
    return found;
  }

  /** Returns the atoms that are in both masks and on which all these rows differ from `bad`. */
  #commonDifferences(rows: Int32Array, bad: Int32Array, allowed: Int32Array, wanted: Int32Array): Int32Array {
    const common = allowed.map((word, k) => word & wanted[k]);
    for (let w = 0; w < rows.length; w++)
      for (let rest = rows[w]; rest !== 0; rest &= rest - 1) {
        const row = this.#rows[32 * w + lowestBit(rest)];
        let any = 0;
        spend(1 + (bad.length >> 3));
        for (let k = 0; k < bad.length; k++) {
          common[k] &= row[k] ^ bad[k];
          any |= common[k];
        }
        if (any === 0) return common;
      }
    return common;
  }

  /** Picks a row that differs from `bad` on few allowed atoms, and returns those atoms. */
  #fewestDifferences(rows: Int32Array, bad: Int32Array, allowed: Int32Array): Int32Array {
    let best = bad;
    let min = Infinity;
    let inspected = 0;
    for (let w = 0; w < rows.length && inspected < maxInspected; w++)
      for (let rest = rows[w]; rest !== 0; rest &= rest - 1) {
        const row = this.#rows[32 * w + lowestBit(rest)];
        let count = 0;
        for (let k = 0; k < bad.length && count < min; k++)
          for (let x = (row[k] ^ bad[k]) & allowed[k]; x !== 0; x &= x - 1) count++;
        if (count < min) [best, min] = [row, count];
        inspected++;
      }
    spend(inspected * (1 + (bad.length >> 2)));
    return allowed.map((word, k) => word & (best[k] ^ bad[k]));
  }
}
