import { exactlyOne } from "../../../encodings/cardinality/index.ts";
import { absurd } from "../../base/invariant.ts";
import { remember } from "../../base/remember.ts";
import type { Guarded, Sym } from "../../eval/symbolic/sym.ts";
import type { SymTable } from "../../eval/symbolic/sym-table.ts";
import { FALSE, not, type Term, TRUE } from "../../solver/term/term-table.ts";
import { domainList, equalValues, isFunction, rangeList, type Value } from "../../core/value/index.ts";
import { tuning } from "../../runtime/index.ts";

/**
 * Encodes that symbolic values equal given concrete values, up to a permutation within each of `groups` that the solver
 * chooses. It does not use the symbolic evaluator's equality, which is under test. A lazy set or function matches any
 * value, so an unsatisfiable match is always a real difference.
 */
export class Matcher {
  /** The constraint that the images of each group form a permutation of it. */
  readonly isPermutation: Term;
  readonly #m: SymTable;
  /** For each value of a group, the condition under which it is mapped to each other one. */
  readonly #images = new Map<Value, ReadonlyMap<Value, Term>>();
  readonly #cachedMatch = remember((s: Sym) => remember((value: Value) => this.#encode(s, value)));

  constructor(m: SymTable, groups: readonly (readonly Value[])[]) {
    this.#m = m;
    // a permutation is a Boolean matrix with exactly one true entry in each row and column
    const rowsAndColumns = groups.flatMap((group) => {
      const rows = group.map(() => group.map(() => m.terms.fresh()));
      for (const [i, from] of group.entries()) this.#images.set(from, new Map(group.map((to, j) => [to, rows[i][j]])));
      return [...rows, ...group.map((_, j) => rows.map((row) => row[j]))];
    });
    this.isPermutation = m.terms.all(rowsAndColumns.map((line) => exactlyOne(m.terms, line)));
  }

  /** Returns the condition that the symbolic value equals the permuted concrete one. */
  matches(s: Sym, value: Value): Term {
    return this.#cachedMatch(s)(value);
  }

  #encode(s: Sym, value: Value): Term {
    const { terms, integers } = this.#m;
    switch (s.kind) {
      case "ground":
        return this.#ground(s.value, value);
      case "bool":
        return value === true ? s.term : value === false ? not(s.term) : FALSE;
      case "integer":
        if (typeof value !== "number" && typeof value !== "bigint") return FALSE;
        return integers.equal(s.integer, integers.constant(BigInt(value)));
      case "choice":
      case "union":
        return terms.any(s.alternatives.map((a) => terms.and(a.guard, this.matches(a.value, value))));
      case "set":
        if (typeof value !== "object" || value.kind !== "set") return FALSE;
        return this.#cover(s.cells, value.elements, (cell, element) => this.matches(cell.value, element));
      case "function": {
        if (!isFunction(value)) return FALSE;
        const range = rangeList(value);
        return this.#cover(s.cells, domainList(value), (cell, key, i) => {
          const isKey = this.matches(cell.key, key);
          return isKey === FALSE ? FALSE : terms.and(isKey, this.matches(cell.value, range[i]));
        });
      }
      case "lazy":
      case "pointwise":
        return TRUE;
      default:
        return absurd(s);
    }
  }

  /** Returns the condition that the permutation maps `value` to `image`. */
  #ground(image: Value, value: Value): Term {
    const { terms } = this.#m;
    const images = this.#images.get(value);
    if (images !== undefined) return images.get(image) ?? FALSE;
    if (this.#images.size === 0 || typeof value !== "object" || value.kind === "model")
      return equalValues(image, value) ? TRUE : FALSE;
    if (typeof image !== "object" || image.kind === "model") return FALSE;
    const present = (values: readonly Value[]): Guarded<number>[] => values.map((_, i) => ({ guard: TRUE, value: i }));
    if (value.kind === "set" || image.kind === "set") {
      if (value.kind !== "set" || image.kind !== "set" || value.elements.length !== image.elements.length) return FALSE;
      return this.#cover(present(image.elements), value.elements, (c, e) => this.#ground(image.elements[c.value], e));
    }
    const keys = domainList(image);
    const range = rangeList(image);
    const wanted = rangeList(value);
    if (range.length !== wanted.length) return FALSE;
    return this.#cover(present(keys), domainList(value), (cell, key, i) => {
      const isKey = this.#ground(keys[cell.value], key);
      return isKey === FALSE ? FALSE : terms.and(isKey, this.#ground(range[cell.value], wanted[i]));
    });
  }

  /**
   * Encodes the equality of two collections: each present cell is one of the values, and each value is in a present
   * cell. The formula grows with cells times values, so a large collection matches anything.
   */
  #cover<C extends { readonly guard: Term }>(
    cells: readonly C[],
    values: readonly Value[],
    same: (cell: C, value: Value, index: number) => Term,
  ): Term {
    const { terms } = this.#m;
    if (cells.length * values.length > tuning.crossCheck.comparisons) return TRUE;
    const rows: Term[][] = [];
    for (const cell of cells) {
      const row = values.map((value, i) => same(cell, value, i));
      if (cell.guard === TRUE && row.every((t) => t === FALSE)) return FALSE;
      rows.push(row);
    }
    return terms.all([
      ...cells.map(({ guard }, c) => terms.implies(guard, terms.any(rows[c]))),
      ...values.map((_, i) => terms.any(cells.map(({ guard }, c) => terms.and(guard, rows[c][i])))),
    ]);
  }
}
