import { spend, ticks } from "../../../src/runtime/index.ts";
import { FALSE, TRUE, type Term, type TermTable, not } from "../../../src/solver/term/term-table.ts";
import { cellsOfFunction, cellsOfSet } from "./cells.ts";
import { integerOf } from "./integer-of.ts";
import { isInteger, isSequence } from "./parts.ts";
import type { FunctionCell, Ground, Guarded, PlainSym, Sym } from "./sym.ts";
import type { SymTable } from "./sym-table.ts";
import { shareCells } from "./share-cells.ts";
import { isTotal, joinUpdates } from "./updates.ts";

/** Above so many integers a choice becomes an integer term. */
const largestIntegerChoice = 64;

/** A part of a merge. `weight` counts the equal parts that it stands for; default 1. The heaviest value needs no guard,
 *  so a cell that most actions leave unchanged depends only on the selectors of the others. */
interface Branch<T> extends Guarded<T> {
  readonly weight?: number | undefined;
}

/** The value that is `parts[i].value` where `parts[i].guard` holds: joins cell by cell and keeps what is common.
 *  Precondition: the guards are disjoint, and one of them holds wherever the result is used. Elsewhere each cell has its
 *  own default, and the cells may contradict each other. Size: the number of distinct (cell, guard) pairs, not of parts. */
export function mergeAll(m: SymTable, parts: readonly Branch<Sym>[]): Sym {
  spend(parts.length * ticks.symbolicValue);
  if (parts.every((p) => p.value === parts[0].value)) return parts[0].value;
  const hasValue = (p: Branch<Sym>): boolean => p.value !== m.noValue;
  const distinct = joinEqual(m.terms, parts.every(hasValue) ? parts : parts.filter(hasValue));
  if (distinct.length === 1) return distinct[0].value;
  const classes: Record<"scalar" | "integer" | "set" | "function", Branch<PlainSym>[]> = {
    scalar: [],
    integer: [],
    set: [],
    function: [],
  };
  const lazies: Branch<PlainSym>[] = [];
  for (const part of flatten(m.terms, distinct)) {
    const c = classOf(part.value);
    if (c === "lazy") lazies.push(part);
    else classes[c].push(part);
  }
  if (classes.integer.length > 0 || countIntegers(classes.scalar) > largestIntegerChoice) moveIntegers(m, classes);
  const joined: Branch<PlainSym>[] = [];
  const add = (list: Branch<PlainSym>[], join: (list: Branch<PlainSym>[]) => Sym): void => {
    if (list.length === 0) return;
    const value = list.length === 1 ? list[0].value : join(list);
    if (value.kind !== "union") joined.push({ guard: m.terms.any(list.map((p) => p.guard)), value });
  };
  add(classes.scalar, (list) => mergeScalars(m, list));
  add(classes.integer, (list) => mergeIntegers(m, list));
  add(classes.set, (list) => mergeSets(m, list));
  add(classes.function, (list) => mergeFunctions(m, list));
  for (const lazy of joinLazies(m, joinEqual(m.terms, lazies))) joined.push(lazy);
  if (joined.length === 0) return distinct[0].value; // no part can be the case: the value is never used
  return joined.length === 1 ? joined[0].value : m.union(joined);
}

function joinLazies(m: SymTable, parts: readonly Branch<PlainSym>[]): readonly Branch<PlainSym>[] {
  if (!m.hasTotals) return parts;
  const totals = parts.flatMap(({ guard, value }) =>
    value.kind === "pointwise" && isTotal(value) ? [{ guard, value }] : [],
  );
  return [...parts.filter(({ value }) => value.kind !== "pointwise" || !isTotal(value)), ...joinUpdates(m, totals)];
}

/** `IF g THEN a ELSE b` */
export function merge(m: SymTable, g: Term, a: Sym, b: Sym): Sym {
  if (g === TRUE || a === b) return a;
  if (g === FALSE) return b;
  return mergeAll(m, [
    { guard: g, value: a },
    { guard: not(g), value: b },
  ]);
}

/** The boolean that is `parts[i].value` where `parts[i].guard` holds; as in `mergeAll`, the most common value needs no
 *  guard. */
export function select(terms: TermTable, parts: readonly Guarded<Term>[]): Term {
  return selectBy(terms, parts, (i) => parts[i].value);
}

function selectBy(terms: TermTable, parts: readonly Branch<unknown>[], valueAt: (i: number) => Term): Term {
  const ordered = groupByValue(parts, valueAt).sort((a, b) => b.weight - a.weight || a.value - b.value);
  if (ordered.length === 0) return FALSE;
  let result = ordered[0].value;
  for (let i = 1; i < ordered.length; i++) result = terms.ite(terms.any(ordered[i].guards), ordered[i].value, result);
  return result;
}

interface Group<T> {
  readonly value: T;
  readonly guards: Term[];
  weight: number;
}

/** A part whose guard is TRUE is the only group. */
function groupByValue<T>(parts: readonly Branch<unknown>[], valueAt: (i: number) => T): Group<T>[] {
  const groups = new Map<T, Group<T>>();
  let group: Group<T> | undefined;
  for (let i = 0; i < parts.length; i++) {
    const { guard, weight = 1 } = parts[i];
    if (guard === FALSE) continue;
    const value = valueAt(i);
    if (guard === TRUE) return [{ value, guards: [guard], weight }];
    if (group?.value !== value) group = groups.get(value);
    if (group === undefined) {
      group = { value, guards: [], weight: 0 };
      groups.set(value, group);
    }
    group.guards.push(guard);
    group.weight += weight;
  }
  return [...groups.values()];
}

/** Parts with the same value become one; a part whose guard is TRUE stands alone. */
function joinEqual<T extends Sym>(terms: TermTable, parts: readonly Branch<T>[]): Branch<T>[] {
  const groups = groupByValue(parts, (i) => parts[i].value);
  const joined = groups.map(({ value, guards, weight }) => ({ guard: terms.any(guards), value, weight }));
  // no part can be the case: the value is never used, any will do
  if (joined.length === 0 && parts.length > 0) return [{ guard: TRUE, value: parts[0].value }];
  return joined;
}

function flatten(terms: TermTable, parts: readonly Branch<Sym>[]): Branch<PlainSym>[] {
  const flat: Branch<PlainSym>[] = [];
  for (const { guard, value, weight } of parts) {
    if (value.kind === "union") {
      for (const a of value.alternatives) {
        const both = terms.and(guard, a.guard);
        if (both !== FALSE) flat.push({ guard: both, value: a.value, weight });
      }
    } else flat.push({ guard, value, weight });
  }
  return flat;
}

function classOf(p: PlainSym): "scalar" | "integer" | "set" | "function" | "lazy" {
  switch (p.kind) {
    case "bool":
    case "choice":
      return "scalar";
    case "integer":
    case "set":
    case "function":
    case "lazy":
      return p.kind;
    case "pointwise":
      return "lazy"; // not joined with others either
    case "ground":
      if (typeof p.value !== "object" || p.value.kind === "model") return "scalar";
      return p.value.kind === "set" ? "set" : "function";
  }
}

/** The scalars that `p` may be, with their guards. */
export function scalarsOf(m: SymTable, p: PlainSym): readonly Guarded<Ground>[] {
  switch (p.kind) {
    case "ground":
      return [{ guard: TRUE, value: p }];
    case "bool":
      return [
        { guard: p.term, value: m.ground(true) },
        { guard: not(p.term), value: m.ground(false) },
      ];
    case "choice":
      return p.alternatives;
    default:
      return [];
  }
}

function countIntegers(parts: readonly Branch<PlainSym>[]): number {
  const seen = new Set<Ground>();
  for (const { value } of parts) {
    if (value.kind === "ground" && isInteger(value.value)) seen.add(value);
    else if (value.kind === "choice")
      for (const a of value.alternatives) if (isInteger(a.value.value)) seen.add(a.value);
  }
  return seen.size;
}

/** Takes the integers out of the scalar class into the integer class. */
function moveIntegers(m: SymTable, classes: Record<"scalar" | "integer", Branch<PlainSym>[]>): void {
  const kept: Branch<PlainSym>[] = [];
  for (const part of classes.scalar) {
    const scalars = scalarsOf(m, part.value);
    const integers = scalars.filter((s) => isInteger(s.value.value));
    if (integers.length === 0) {
      kept.push(part);
      continue;
    }
    const others = scalars.filter((s) => !isInteger(s.value.value));
    if (others.length === 0) {
      classes.integer.push(part);
      continue;
    }
    const inside = (list: readonly Guarded<Ground>[]): Term =>
      m.terms.and(part.guard, m.terms.any(list.map((s) => s.guard)));
    classes.integer.push({ guard: inside(integers), value: asPart(m.choice(integers)) });
    kept.push({ guard: inside(others), value: asPart(m.choice(others)) });
  }
  classes.scalar = kept;
}

function asPart(s: Sym): PlainSym {
  if (s.kind === "union") throw new RangeError("a choice of scalars is not a union");
  return s;
}

function mergeScalars(m: SymTable, parts: readonly Branch<PlainSym>[]): Sym {
  const columns = parts.map((p) => new Map(scalarsOf(m, p.value).map((s) => [s.value, s.guard])));
  const values = new Set(columns.flatMap((c) => [...c.keys()]));
  const alternatives = [...values].map((value) => ({
    value,
    guard: selectBy(m.terms, parts, (i) => columns[i].get(value) ?? FALSE),
  }));
  return alternatives.every((a) => a.guard === FALSE) ? alternatives[0].value : m.choice(alternatives);
}

function mergeIntegers(m: SymTable, parts: readonly Branch<PlainSym>[]): Sym {
  let result = integerOf(m, parts[0].value);
  for (const part of parts.slice(1)) result = m.integers.ite(part.guard, integerOf(m, part.value), result);
  return m.integer(result);
}

function mergeSets(m: SymTable, parts: readonly Branch<PlainSym>[]): Sym {
  const columns = shareCells(
    m,
    parts,
    parts.map((p) => new Map(cellsOfSet(m, p.value).map((c) => [c.value, c.guard]))),
  );
  const values = new Set(columns.flatMap((c) => [...c.keys()]));
  return m.set(
    [...values].map((value) => ({
      value,
      guard: selectBy(m.terms, parts, (i) => columns[i].get(value) ?? FALSE),
    })),
  );
}

function mergeFunctions(m: SymTable, parts: readonly Branch<PlainSym>[]): Sym {
  const columns = shareCells(
    m,
    parts,
    parts.map((p) => new Map(cellsOfFunction(m, p.value).map((c) => [c.key, c]))),
  );
  const keys = new Set(columns.flatMap((c) => [...c.keys()]));
  const cells: FunctionCell[] = [];
  for (const key of keys) {
    const guard = selectBy(m.terms, parts, (i) => columns[i].get(key)?.guard ?? FALSE);
    if (guard === FALSE) continue;
    const values: Branch<Sym>[] = [];
    parts.forEach((p, i) => {
      const cell = columns[i].get(key);
      if (cell !== undefined) values.push({ guard: p.guard, value: cell.value, weight: p.weight });
    });
    cells.push({ key, guard, value: mergeAll(m, values) });
  }
  return m.function(
    cells,
    parts.every((p) => isSequence(p.value)),
  );
}
