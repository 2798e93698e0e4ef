// Matches the elements of a symbolic set, or the keys of a function, with those of a finite domain. A member with too
// many values to enumerate, such as a message that carries a log, is compared with each member of the domain.
import { cellsOfFunction, cellsOfSet } from "../tla/values/cells.ts";
import { scalarsOf } from "../tla/values/merge.ts";
import { isFunction, isInteger, isScalar, isSet, partsOf } from "../tla/values/parts.ts";
import type { FunctionCell, Ground, Guarded, PlainSym, Sym } from "../tla/values/sym.ts";
import type { SymTable } from "../tla/values/sym-table.ts";
import { spend, ticks } from "../../src/runtime/index.ts";
import { FALSE, not, type Term, TRUE } from "../../src/solver/term/term-table.ts";

/** The cells of a set or a function, by the members of a domain. */
export interface Matched {
  /** For each member of the domain, the cells that may be it, each with the condition that it is present and is. */
  readonly matches: readonly (readonly Guarded<Sym>[])[];
  /** The conditions under which a cell is present and differs from all of them. */
  readonly others: readonly Term[];
}

/** Matches the keys of a function. `known` has distinct ground values. Cost: linear if all keys are ground. */
export const matchKeys = (m: SymTable, f: PlainSym, known: readonly Sym[]): Matched =>
  match(m, cellsOfFunction(m, f), known);

/** The same for a set that is not lazy. `guards` says when it contains each of `known`. */
export function matchElements(
  m: SymTable,
  set: PlainSym,
  known: readonly Sym[],
): { readonly guards: readonly Term[]; readonly others: readonly Term[] } {
  const cells = cellsOfSet(m, set).map((cell) => ({ ...cell, key: cell.value }));
  const { matches, others } = match(m, cells, known);
  return { guards: matches.map((found) => m.terms.any(found.map(({ guard }) => guard))), others };
}

function match(m: SymTable, cells: readonly FunctionCell[], known: readonly Sym[]): Matched {
  const matches = new Map(known.map((member): [Sym, Guarded<Sym>[]] => [member, []]));
  const others: Term[] = [];
  for (const { key, guard, value } of cells) {
    const equalities: Term[] = [];
    for (const member of key.kind === "ground" ? [key] : known) {
      const found = matches.get(member);
      const isEqual = found === undefined ? FALSE : hasValue(m, key, member);
      if (isEqual === FALSE) continue;
      found?.push({ guard: m.terms.and(guard, isEqual), value });
      equalities.push(isEqual);
    }
    const isOther = m.terms.and(guard, not(m.terms.any(equalities)));
    if (isOther !== FALSE) others.push(isOther);
  }
  return { matches: [...matches.values()], others };
}

/** Returns the condition under which `s` is the ground value. Unlike `=`, it never fails. A lazy part equals nothing,
 *  so it causes a domain overflow. */
function hasValue(m: SymTable, s: Sym, ground: Sym): Term {
  if (s.kind === "ground" || ground.kind !== "ground") return s === ground ? TRUE : FALSE;
  spend(ticks.symbolicValue);
  return m.terms.any(partsOf(s).map(({ guard, value }) => m.terms.and(guard, partHasValue(m, value, ground))));
}

function partHasValue(m: SymTable, p: PlainSym, ground: Ground): Term {
  const { terms, integers } = m;
  if (isScalar(p)) return scalarsOf(m, p).find(({ value }) => value === ground)?.guard ?? FALSE;
  if (p.kind === "integer")
    return isInteger(ground.value) ? integers.equal(p.integer, integers.constant(BigInt(ground.value))) : FALSE;
  if (p.kind === "set" && isSet(ground)) {
    const elements = cellsOfSet(m, ground).map(({ value }) => value);
    const { guards, others } = matchElements(m, p, elements);
    return terms.all([...guards, ...others.map(not)]);
  }
  if (p.kind !== "function" || !isFunction(ground)) return p === ground ? TRUE : FALSE;
  const cells = cellsOfFunction(m, ground);
  const keys = cells.map(({ key }) => key);
  const { matches, others } = matchKeys(m, p, keys);
  let isEqual = not(terms.any(others));
  for (let i = 0; i < cells.length && isEqual !== FALSE; i++) {
    const cases = matches[i].map(({ guard, value }) => terms.and(guard, hasValue(m, value, cells[i].value)));
    isEqual = terms.and(isEqual, terms.any(cases));
  }
  return isEqual;
}
