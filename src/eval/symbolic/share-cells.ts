import type { Guarded, Sym } from "./sym.ts";
import type { SymTable } from "./sym-table.ts";
import { mergeAll } from "./merge.ts";
import { richShapeOf } from "./rich-records.ts";

interface Slot {
  readonly form: string;
  readonly branches: Set<number>;
  readonly members: Guarded<Sym>[];
}

/** Returns the cells of each branch of a merge, by element or key. Two rich records of one shape, or two cells with
 *  symbolic integers, become one cell if no branch has both. A set then grows by one cell per step, not by one per action
 *  and message.
 *  Precondition: the guards are disjoint. Then a shared cell has its old value in each branch. */
export function shareCells<T>(
  m: SymTable,
  branches: readonly Guarded<Sym>[],
  columns: readonly ReadonlyMap<Sym, T>[],
): readonly ReadonlyMap<Sym, T>[] {
  if (m.terms.integers.variables === 0 && !hasRichRecord(m, columns)) return columns;
  const owners = new Map<Sym, number[]>();
  for (const [i, column] of columns.entries())
    for (const cell of column.keys()) {
      const list = owners.get(cell) ?? [];
      owners.set(cell, list);
      list.push(i);
    }
  const slots: Slot[] = [];
  for (const [value, own] of owners) {
    const form = formOf(m, value);
    if (form === null) continue;
    const member = { guard: m.terms.any(own.map((i) => branches[i].guard)), value };
    const slot = slots.find((s) => s.form === form && own.every((i) => !s.branches.has(i)));
    if (slot === undefined) slots.push({ form, branches: new Set(own), members: [member] });
    slot?.members.push(member);
    for (const i of own) slot?.branches.add(i);
  }
  const renamed = new Map<Sym, Sym>();
  for (const { members } of slots) {
    const shared = mergeAll(m, members);
    if (owners.has(shared)) continue; // cells have to stay distinct
    owners.set(shared, []);
    for (const { value } of members) renamed.set(value, shared);
  }
  return columns.map((column) => new Map([...column].map(([cell, data]) => [renamed.get(cell) ?? cell, data])));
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
