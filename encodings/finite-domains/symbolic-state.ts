// Converts between slots and the guarded values of the symbolic evaluator.
import { atMostOne } from "../cardinality/index.ts";
import { remember } from "../../src/base/remember.ts";
import type { Machine } from "../tla/index.ts";
import { mergeAll, scalarsOf } from "../tla/values/merge.ts";
import { isScalar, partsOf } from "../tla/values/parts.ts";
import type { Guarded, PlainSym, Sym } from "../tla/values/sym.ts";
import type { SymTable } from "../tla/values/sym-table.ts";
import { spend, ticks } from "../../src/runtime/index.ts";
import { FALSE, not, type Term, TRUE } from "../../src/solver/term/term-table.ts";
import { absent, aSet, type Composite, type Domains, keyOf, type Label, type Slot } from "./domains.ts";
import { hasLabel, MemberMatcher } from "./member-matcher.ts";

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
  readonly #members: MemberMatcher;
  /** What `#write` has seen of the state itself. A slot for which it sees the same again is unchanged. */
  readonly #unchanged = new Map<Slot, Guarded<Sym>>();

  constructor(machine: Machine, { roots }: Domains) {
    this.#machine = machine;
    this.#m = machine.m;
    this.#roots = roots;
    this.#members = new MemberMatcher(machine.m);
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
    const byMember = composite.members.map((): Guarded<Sym>[] => []);
    for (const { guard, value } of parts) {
      const overflows = this.#members.assign(value, composite, (index, present, member) =>
        byMember[index].push({ guard: terms.and(guard, present), value: member }),
      );
      update.overflows.push(terms.and(guard, overflows));
    }
    for (let i = 0; i < byMember.length; i++) this.#write(composite.members[i], byMember[i], update);
  }
}

function lacksLabel(m: SymTable, part: PlainSym, labels: readonly Label[]): Term {
  if (!isScalar(part)) return not(m.terms.any(labels.map((label) => hasLabel(m, part, label))));
  return m.terms.any(scalarsOf(m, part).flatMap(({ guard, value }) => (labels.includes(value.value) ? [] : guard)));
}
