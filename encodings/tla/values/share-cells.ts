// Keeps symbolic sets small when the branches of an action are merged. A cell is a possible element or key. Cells that
// belong to different branches are never present together, so one cell with a symbolic value can stand for them all.
import type { Guarded, Sym } from "./sym.ts";
import type { SymTable } from "./sym-table.ts";
import { mergeAll } from "./merge.ts";
import { richShapeOf } from "./rich-records.ts";

/** A group of cells that will become one. They have the same form, and no branch has two of them. */
interface Slot {
  readonly form: string;
  /** The indices of the branches that have one of the members. */
  readonly branches: Set<number>;
  readonly members: Guarded<Sym>[];
}

/** Returns `columns`, which has the cells of each branch by element or key, with shareable cells replaced by a common
 *  one. Rich records of one shape are shareable, and so are cells with symbolic integers. A set then grows by one cell
 *  per step, not by one per action and message.
 *
 *  Precondition: the guards of the branches are disjoint. Then a shared cell has its old value in each branch. */
export function shareCells<T>(
  m: SymTable,
  branches: readonly Guarded<Sym>[],
  columns: readonly ReadonlyMap<Sym, T>[],
): readonly ReadonlyMap<Sym, T>[] {
  if (m.terms.integers.variables === 0 && !hasRichRecord(m, columns)) return columns;
  const branchesOfCell = new Map<Sym, number[]>();
  for (const [i, column] of columns.entries())
    for (const cell of column.keys()) branchesOfCell.getOrInsert(cell, []).push(i);
  // first fit: each cell joins the first slot that is free in all its branches
  const slots: Slot[] = [];
  for (const [value, ownBranches] of branchesOfCell) {
    const form = formOf(m, value);
    if (form === null) continue;
    const member = { guard: m.terms.any(ownBranches.map((i) => branches[i].guard)), value };
    const slot = slots.find((s) => s.form === form && ownBranches.every((i) => !s.branches.has(i)));
    if (slot === undefined) slots.push({ form, branches: new Set(ownBranches), members: [member] });
    slot?.members.push(member);
    for (const i of ownBranches) slot?.branches.add(i);
  }
  const replacements = new Map<Sym, Sym>();
  for (const { members } of slots) {
    const shared = mergeAll(m, members);
    if (branchesOfCell.has(shared)) continue; // cells have to stay distinct
    branchesOfCell.set(shared, []);
    for (const { value } of members) replacements.set(value, shared);
  }
  return columns.map((column) => new Map([...column].map(([cell, data]) => [replacements.get(cell) ?? cell, data])));
}

const hasRichRecord = (m: SymTable, columns: readonly ReadonlyMap<Sym, unknown>[]): boolean =>
  m.richShapes.size > 0 && columns.some((column) => [...column.keys()].some((s) => richShapeOf(m, s) !== null));

/** Returns a key such that cells with equal keys can be shared; null for a cell that is never shared. */
function formOf(m: SymTable, s: Sym): string | null {
  const isWide = m.terms.integers.variables > 0 && s.kind !== "union" && hasInteger(s);
  return richShapeOf(m, s) ?? (isWide ? s.kind : null);
}

/** Whether a symbolic integer occurs in `s`. */
function hasInteger(s: Sym): boolean {
  switch (s.kind) {
    case "function":
      return s.cells.some(({ key, value }) => hasInteger(key) || hasInteger(value));
    case "set":
      return s.cells.some(({ value }) => hasInteger(value));
    case "union":
      return s.alternatives.some(({ value }) => hasInteger(value));
    default:
      return s.kind === "integer";
  }
}
