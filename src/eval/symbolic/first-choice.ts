import { FALSE, TRUE, type Term, type TermTable } from "../../solver/term/term-table.ts";
import type { ModelValue, Value } from "../../core/value/value.ts";
import type { Context, Machine } from "./context.ts";
import type { Outcome } from "./outcome.ts";
import { assume } from "./path.ts";
import type { Ground, Guarded, Sym } from "./sym.ts";
import { select } from "./merge.ts";

/** NOTE(precedence): where two values are treated alike by everything that is evaluated, a behaviour stays one when they are
 *  exchanged in all of it. So it is enough to look at the behaviours in which \E of Next chooses the values of a group in the
 *  order of the group: the second one only after the first, and so on (value precedence; Law and Lee, CP 2004). Which choices
 *  count must be the same after an exchange: those in which the bound variable of an \E that branches is such a value, in
 *  the order of the text. Under \A the order is that of its set, and nothing counts. */
export interface Exchange {
  readonly values: readonly ModelValue[];
  /** Whether the value has one of them as a part. */
  readonly moves: (value: Value) => boolean;
  /** Whether the value as a whole is another one after an exchange. */
  readonly changes: (value: Value) => boolean;
}

/** Where values of groups have been chosen so far. */
export type Chosen = ReadonlyMap<ModelValue, Term>;

/** The outcome after \E has chosen `value`; null where another value of its group comes first, and was not chosen yet. */
export function afterChoice(cx: Context, o: Outcome, value: Sym): Outcome | null {
  const { exchanges } = cx.machine;
  if (exchanges.length === 0 || o.chosen === undefined) return o;
  const { terms } = cx.m;
  const chosen = new Map(o.chosen);
  const conditions: Term[] = [];
  for (const { guard, value: v } of modelValuesOf(terms, value)) {
    const group = exchanges.find(({ values }) => values.includes(v));
    if (group === undefined) continue;
    const before = group.values[group.values.indexOf(v) - 1];
    if (before !== undefined) conditions.push(terms.implies(guard, chosen.get(before) ?? FALSE));
    chosen.set(v, terms.or(chosen.get(v) ?? FALSE, guard));
  }
  const path = assume(terms, o.path, terms.all(conditions));
  return path === null ? null : { ...o, path, chosen };
}

/** When a guarded value is which model value. */
function modelValuesOf(terms: TermTable, s: Sym): readonly Guarded<ModelValue>[] {
  if (s.kind === "ground")
    return typeof s.value === "object" && s.value.kind === "model" ? [{ guard: TRUE, value: s.value }] : [];
  if (s.kind !== "choice" && s.kind !== "union") return [];
  return s.alternatives.flatMap((a) =>
    modelValuesOf(terms, a.value).map(({ guard, value }) => ({ guard: terms.and(a.guard, guard), value })),
  );
}

/** What was chosen on one of several ways. */
export function joinChosen(
  { m }: Pick<Machine, "m">,
  ways: readonly Guarded<Chosen | undefined>[],
): Chosen | undefined {
  if (ways.some(({ value }) => value === undefined)) return undefined;
  const values = new Set(ways.flatMap(({ value }) => [...(value?.keys() ?? [])]));
  return new Map(
    [...values].map((v) => [
      v,
      select(
        m.terms,
        ways.map(({ guard, value }) => ({ guard, value: value?.get(v) ?? FALSE })),
      ),
    ]),
  );
}

/** When an exchange would change what an expression means, or whether evaluating it fails: because something goes through
 *  the elements of a set in their order, and what comes first decides. */
export interface Doubt {
  readonly when: Term;
  readonly exchanges: readonly Exchange[];
}

/** Thrown where values that were taken for exchangeable are told apart by their order. */
export class OrderMatters extends Error {
  readonly exchanges: readonly Exchange[];
  constructor(exchanges: readonly Exchange[]) {
    super("the spec distinguishes values that were assumed to be symmetric");
    this.exchanges = exchanges;
  }
}

/** Refuses to go through these elements of a set one after the other if that is another order after some exchange. */
export function refuseOrder(cx: Context, elements: readonly Guarded<Sym>[]): void {
  const moving = reorders(cx, elements);
  if (moving.length > 0) throw new OrderMatters(moving);
}

/** The exchanges after which the elements of a set may come in another order. */
export function reorders({ machine }: Context, elements: readonly { readonly value: Sym }[]): readonly Exchange[] {
  if (elements.length < 2) return [];
  return machine.exchanges.filter((exchange) => elements.some(({ value }) => mayMove(exchange, value)));
}

/** Notes that the order of elements matters where `when` holds. */
export function doubt({ machine, path }: Context, exchanges: readonly Exchange[], when: Term): void {
  if (exchanges.length === 0) return;
  const guard = machine.m.terms.and(path.term, when);
  if (guard !== FALSE) machine.doubts.push({ when: guard, exchanges });
}

/** Guards an operator that can read the names of model values: no permutation may change its operand. */
export function doubtNames(cx: Context, operand: readonly Guarded<Ground>[]): void {
  for (const exchange of cx.machine.exchanges) {
    const changed = operand.filter(({ value }) => exchange.changes(value.value));
    doubt(cx, [exchange], cx.m.terms.any(changed.map(({ guard }) => guard)));
  }
}

function mayMove(exchange: Exchange, s: Sym): boolean {
  switch (s.kind) {
    case "ground":
      return exchange.moves(s.value);
    case "bool":
    case "integer":
      return false;
    case "choice":
    case "union":
      return s.alternatives.some(({ value }) => mayMove(exchange, value));
    case "set":
      return s.cells.some(({ value }) => mayMove(exchange, value));
    case "function":
      return s.cells.some(({ key, value }) => mayMove(exchange, key) || mayMove(exchange, value));
    default:
      return true;
  }
}
