// Converts between slots and the guarded values of the symbolic evaluator.
import { atMostOne } from "../../../../encodings/cardinality/index.ts";
import { remember } from "../../../base/remember.ts";
import { noSpan } from "../../../base/span.ts";
import { equalValues, isInteger, type Value } from "../../../core/value/index.ts";
import { type Machine, Unsupported } from "../../../../encodings/tla/index.ts";
import { cellsOfFunction, cellsOfSet } from "../../../../encodings/tla/values/cells.ts";
import { mergeAll, scalarsOf } from "../../../../encodings/tla/values/merge.ts";
import { isScalar, isSequence, isSet, partsOf } from "../../../../encodings/tla/values/parts.ts";
import type { FunctionCell, Guarded, PlainSym, Sym } from "../../../../encodings/tla/values/sym.ts";
import type { SymTable } from "../../../../encodings/tla/values/sym-table.ts";
import { spend, ticks } from "../../../runtime/index.ts";
import { FALSE, not, type Term, TRUE } from "../../../solver/term/term-table.ts";
import {
  absent,
  aFunction,
  aSet,
  type Composite,
  type Domains,
  keyOf,
  type Label,
  type Slot,
  split,
} from "./domains.ts";

/** A state in terms of the current one. */
export interface Update {
  /** The slots that may differ, each with the condition for each of its labels. */
  readonly writes: Map<Slot, readonly Term[]>;
  /** The state is outside the domains exactly if one of these holds. `writes` means nothing then. */
  readonly overflows: Term[];
}

/** An arbitrary state of the domains, as guarded values over one Boolean variable for each label of each slot. */
export class SymbolicState {
  readonly values: readonly Sym[];
  /** The meaning of each Boolean variable, by its node. */
  readonly atoms = new Map<number, { readonly slot: Slot; readonly value: number }>();
  readonly #machine: Machine;
  readonly #m: SymTable;
  readonly #roots: readonly Slot[];
  /** What `#write` has seen of the state itself. A slot for which it sees the same again is unchanged. */
  readonly #unchanged = new Map<Slot, Guarded<Sym>>();

  constructor(machine: Machine, { roots }: Domains) {
    this.#machine = machine;
    this.#m = machine.m;
    this.#roots = roots;
    this.values = roots.map((root) => this.#arbitrary(root).value);
    this.updateTo(this.values);
  }

  updateTo(values: readonly Sym[]): Update {
    const update: Update = { writes: new Map(), overflows: [] };
    for (const [i, root] of this.#roots.entries()) this.#write(root, [{ guard: TRUE, value: values[i] }], update);
    return update;
  }

  /** Returns the value of a slot, under the guard that it is not absent. */
  #arbitrary(slot: Slot): Guarded<Sym> {
    const m = this.#m;
    const guards = this.guardsOf(slot);
    const parts = slot.labels.flatMap((label, i) => {
      if (typeof label !== "symbol") return { guard: guards[i], value: m.ground(label) };
      const composite = slot.composites.get(label);
      return composite === undefined ? [] : { guard: guards[i], value: this.#composite(label, composite, guards[i]) };
    });
    return { guard: not(guards[slot.labels.indexOf(absent)] ?? FALSE), value: mergeAll(m, parts) };
  }

  /** Returns the condition for each label of a slot in the current state. */
  readonly guardsOf: (slot: Slot) => readonly Term[] = remember((slot: Slot) => this.#newGuards(slot));

  #newGuards(slot: Slot): readonly Term[] {
    const { terms } = this.#m;
    const atom = (value: number): Term => {
      const term = terms.fresh();
      this.atoms.set(term >> 1, { slot, value });
      return term;
    };
    if (slot.labels.length === 1) return [TRUE];
    const others = slot.labels.slice(1).map((_, i) => atom(i + 1));
    const guards = [others.length === 1 ? not(others[0]) : atom(0), ...others];
    this.#machine.suppose([terms.any(guards), atMostOne(terms, guards)]);
    return guards;
  }

  #composite(label: symbol, { members, sure, isSequence }: Composite, isThere: Term): Sym {
    const m = this.#m;
    let required = isThere;
    const cells = members.map((member) => {
      const { guard, value } = this.#arbitrary(member);
      this.#machine.suppose([sure.has(member) ? m.terms.iff(guard, isThere) : m.terms.implies(guard, required)]);
      if (isSequence) required = guard;
      return { key: m.ground(keyOf(member)), guard: sure.has(member) ? TRUE : guard, value };
    });
    return label === aSet
      ? m.set(cells.map(({ key, guard }) => ({ guard, value: key })))
      : m.function(cells, isSequence);
  }

  /** Records that the slot has one of these values, and is absent where none of their guards holds. */
  #write(slot: Slot, values: readonly Guarded<Sym>[], update: Update): void {
    spend(ticks.symbolicValue);
    const same = this.#unchanged.get(slot);
    if (same === undefined) this.#unchanged.set(slot, values[0]);
    else if (values.length === 1 && values[0].guard === same.guard && values[0].value === same.value) return;
    const m = this.#m;
    const parts = values.flatMap(({ guard, value }) =>
      partsOf(value).map((part) => ({ guard: m.terms.and(guard, part.guard), value: part.value })),
    );
    const conditions = slot.labels.map((label) =>
      label === absent
        ? not(m.terms.any(values.map(({ guard }) => guard)))
        : m.terms.any(parts.map(({ guard, value }) => m.terms.and(guard, hasLabel(m, value, label)))),
    );
    if (conditions.length > 1) update.writes.set(slot, conditions);
    for (const { guard, value } of parts) update.overflows.push(m.terms.and(guard, lacksLabel(m, value, slot.labels)));
    for (const [label, composite] of slot.composites) {
      const matching = parts.filter(({ value }) => hasLabel(m, value, label) === TRUE);
      this.#writeMembers(composite, matching, update);
    }
  }

  #writeMembers(composite: Composite, parts: readonly Guarded<PlainSym>[], update: Update): void {
    const { terms } = this.#m;
    const byPart = parts.map(({ guard, value }) => {
      const { found, overflows } = membersOf(this.#m, value, composite);
      update.overflows.push(terms.and(guard, terms.any(overflows)));
      return found;
    });
    for (const member of composite.members) {
      const values = parts.flatMap(({ guard }, i) =>
        (byPart[i].get(member) ?? []).map((cell) => ({ guard: terms.and(guard, cell.guard), value: cell.value })),
      );
      this.#write(member, values, update);
    }
  }
}

/** Assigns the cells of a set or function to the members of a composite, and says when the value does not fit. */
function membersOf(
  m: SymTable,
  part: PlainSym,
  composite: Composite,
): { readonly found: ReadonlyMap<Slot, readonly Guarded<Sym>[]>; readonly overflows: readonly Term[] } {
  const { terms } = m;
  const { members, byKey, sure } = composite;
  const found = new Map<Slot, readonly Guarded<Sym>[]>();
  const overflows = cellsOf(m, part).map(({ key, guard, value }) => {
    const candidates = key.kind === "ground" ? [byKey.get([key.value]) ?? []].flat() : members;
    const matches = candidates.map((member) => {
      const match = isValue(m, key, keyOf(member));
      if (match !== FALSE) found.set(member, [...(found.get(member) ?? []), { guard: terms.and(guard, match), value }]);
      return match;
    });
    return terms.and(guard, not(terms.any(matches)));
  });
  const has = (member: Slot): Term => terms.any(found.get(member)?.map(({ guard }) => guard) ?? []);
  for (const member of sure) overflows.push(not(has(member)));
  if (composite.isSequence && !isSequence(part))
    for (let i = 1; i < members.length; i++) overflows.push(terms.and(has(members[i]), not(has(members[i - 1]))));
  return { found, overflows };
}

/** The cells of a function, or of a set as a function to TRUE. */
function cellsOf(m: SymTable, part: PlainSym): readonly FunctionCell[] {
  if (part.kind === "lazy" || part.kind === "pointwise")
    throw new Unsupported("a value is infinite or too large to enumerate", noSpan);
  if (!isSet(part)) return cellsOfFunction(m, part);
  const value = m.ground(true);
  return cellsOfSet(m, part).map(({ guard, value: key }) => ({ key, guard, value }));
}

function hasLabel(m: SymTable, part: PlainSym, label: Label): Term {
  if (isScalar(part)) return scalarsOf(m, part).find(({ value }) => value.value === label)?.guard ?? FALSE;
  if (part.kind !== "integer") return label === (isSet(part) ? aSet : aFunction) ? TRUE : FALSE;
  if (typeof label === "symbol" || !isInteger(label)) return FALSE;
  return m.integers.equal(part.integer, m.integers.constant(BigInt(label)));
}

function lacksLabel(m: SymTable, part: PlainSym, labels: readonly Label[]): Term {
  if (!isScalar(part)) return not(m.terms.any(labels.map((label) => hasLabel(m, part, label))));
  return m.terms.any(scalarsOf(m, part).flatMap(({ guard, value }) => (labels.includes(value.value) ? [] : guard)));
}

/** Structural equality. Unlike `=` in a spec, it compares values of different kinds without an error. */
function isValue(m: SymTable, sym: Sym, wanted: Value): Term {
  spend(ticks.termVisit);
  if (sym.kind === "ground") return equalValues(sym.value, wanted) ? TRUE : FALSE;
  const { terms } = m;
  if (sym.kind === "union")
    return terms.any(sym.alternatives.map(({ guard, value }) => terms.and(guard, isValue(m, value, wanted))));
  const { label, keys, values } = split(wanted);
  let isEqual = hasLabel(m, sym, label);
  if (typeof label !== "symbol" || isEqual === FALSE) return isEqual;
  const covered = keys.map(() => FALSE);
  for (const cell of cellsOf(m, sym)) {
    const matches = keys.map((key, i) => {
      const isKey = isValue(m, cell.key, key);
      covered[i] = terms.or(covered[i], terms.and(cell.guard, isKey));
      return isKey === FALSE ? FALSE : terms.and(isKey, isValue(m, cell.value, values[i]));
    });
    isEqual = terms.and(isEqual, terms.implies(cell.guard, terms.any(matches)));
    if (isEqual === FALSE) return FALSE;
  }
  return terms.and(isEqual, terms.all(covered));
}
