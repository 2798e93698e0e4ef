// Matches the cells of a symbolic set or function with the slots of the domains.
import { Unsupported } from "../tla/index.ts";
import { cellsOfFunction, cellsOfSet } from "../tla/values/cells.ts";
import { scalarsOf } from "../tla/values/merge.ts";
import { isScalar, isSequence, isSet } from "../tla/values/parts.ts";
import type { FunctionCell, Ground, PlainSym, Sym } from "../tla/values/sym.ts";
import type { SymTable } from "../tla/values/sym-table.ts";
import { remember } from "../../src/base/remember.ts";
import { noSpan } from "../../src/base/span.ts";
import { isInteger } from "../../src/core/value/index.ts";
import { spend, ticks } from "../../src/runtime/index.ts";
import { FALSE, not, type Term, TRUE } from "../../src/solver/term/term-table.ts";
import { aFunction, aSet, type Composite, keyOf, type Label, labelOf } from "./domains.ts";

/** Precondition: the domains do not grow while it is used. */
export class MemberMatcher {
  readonly #m: SymTable;
  /** The index of each member of a composite, by its key. */
  readonly #indicesOf = remember(
    ({ members }: Composite) => new Map(members.map((member, i) => [this.#m.ground(keyOf(member)), i])),
  );
  /** The results of `#isValue`. The messages of a set share most of their fields, and many steps send the same one. */
  readonly #equalities = remember((_: Sym) => new Map<Ground, Term>());

  constructor(m: SymTable) {
    this.#m = m;
  }

  /** Calls `visit` with the index of each member that a cell may be, the condition for that, and the cell's value.
   *  Returns the condition under which `part` does not fit the composite. */
  assign(part: PlainSym, composite: Composite, visit: (index: number, present: Term, value: Sym) => void): Term {
    const { terms } = this.#m;
    const { members, sure } = composite;
    const indices = this.#indicesOf(composite);
    const has = members.map(() => FALSE);
    const overflows: Term[] = [];
    for (const { key, guard, value } of cellsOf(this.#m, part)) {
      const matches = this.#matches(key, indices);
      for (const [index, match] of matches) {
        const present = terms.and(guard, match);
        has[index] = terms.or(has[index], present);
        visit(index, present, value);
      }
      if (matches[0]?.[1] !== TRUE) overflows.push(terms.and(guard, not(terms.any(matches.map(([, match]) => match)))));
    }
    for (let i = 0; i < members.length; i++) if (sure.has(members[i])) overflows.push(not(has[i]));
    if (composite.isSequence && !isSequence(part))
      for (let i = 1; i < members.length; i++) overflows.push(terms.and(has[i], not(has[i - 1])));
    return terms.any(overflows);
  }

  #matches(key: Sym, indices: ReadonlyMap<Ground, number>): readonly (readonly [index: number, match: Term])[] {
    if (key.kind === "ground") {
      const index = indices.get(key);
      return index === undefined ? [] : [[index, TRUE]];
    }
    const matches: (readonly [number, Term])[] = [];
    for (const [wanted, index] of indices) {
      const match = this.#isValue(key, wanted);
      if (match !== FALSE) matches.push([index, match]);
    }
    return matches;
  }

  /** Structural equality. Unlike `=` in a spec, it compares values of different kinds without an error. */
  #isValue(sym: Sym, wanted: Ground): Term {
    spend(ticks.termVisit);
    if (sym.kind === "ground") return sym === wanted ? TRUE : FALSE;
    const known = this.#equalities(sym);
    const isEqual = known.get(wanted) ?? this.#compare(sym, wanted);
    known.set(wanted, isEqual);
    return isEqual;
  }

  #compare(sym: Sym, wanted: Ground): Term {
    const m = this.#m;
    const { terms } = m;
    if (sym.kind === "union")
      return terms.any(sym.alternatives.map(({ guard, value }) => terms.and(guard, this.#isValue(value, wanted))));
    const label = labelOf(wanted.value);
    let isEqual = hasLabel(m, sym, label);
    if (typeof label !== "symbol" || isEqual === FALSE) return isEqual;
    const entries = cellsOf(m, wanted) as readonly { readonly key: Ground; readonly value: Ground }[]; // of a ground value
    const covered = entries.map(() => FALSE);
    for (const cell of cellsOf(m, sym)) {
      const matches: Term[] = [];
      for (const [i, { key, value }] of entries.entries()) {
        const isKey = this.#isValue(cell.key, key);
        if (isKey === FALSE) continue;
        covered[i] = terms.or(covered[i], terms.and(cell.guard, isKey));
        matches.push(terms.and(isKey, this.#isValue(cell.value, value)));
      }
      isEqual = terms.and(isEqual, terms.implies(cell.guard, terms.any(matches)));
      if (isEqual === FALSE) return FALSE;
    }
    return terms.and(isEqual, terms.all(covered));
  }
}

/** The cells of a function, or of a set as a function to TRUE. */
function cellsOf(m: SymTable, part: PlainSym): readonly FunctionCell[] {
  if (part.kind === "lazy" || part.kind === "pointwise")
    throw new Unsupported("a value is infinite or too large to enumerate", noSpan);
  if (!isSet(part)) return cellsOfFunction(m, part);
  const value = m.ground(true);
  return cellsOfSet(m, part).map(({ guard, value: key }) => ({ key, guard, value }));
}

export function hasLabel(m: SymTable, part: PlainSym, label: Label): Term {
  if (isScalar(part)) return scalarsOf(m, part).find(({ value }) => value.value === label)?.guard ?? FALSE;
  if (part.kind !== "integer") return label === (isSet(part) ? aSet : aFunction) ? TRUE : FALSE;
  if (typeof label === "symbol" || !isInteger(label)) return FALSE;
  return m.integers.equal(part.integer, m.integers.constant(BigInt(label)));
}
