// Symmetry breaking in the symbolic evaluator. The first half restricts the choices of `\E` to one representative
// order. The second half detects the operators that would tell symmetric values apart, and so make that unsound.
import { FALSE, TRUE, type Term, type TermTable } from "../../../src/solver/term/term-table.ts";
import type { ModelValue, Value } from "../../../src/core/value/value.ts";
import type { Context, Machine } from "../context.ts";
import type { Outcome } from "./outcome.ts";
import { assume } from "../path.ts";
import type { Ground, Guarded, Sym } from "../values/sym.ts";
import { select } from "../values/merge.ts";
import { mayContain } from "../values/parts.ts";

/** A group of model values that the spec treats alike.
 *
 *  NOTE(precedence): if everything that is evaluated treats two values alike, swapping them throughout a behaviour
 *  gives another behaviour. So it suffices to consider the behaviours in which the \E of Next choose the values of a
 *  group in order: the second only after the first, and so on (value precedence; Law and Lee, CP 2004).
 *
 *  The choices that count must be invariant under permutation. They are those in which the bound variable of a
 *  branching \E takes such a value, in source order. Under \A the order depends on its set, so no choice counts
 *  there. */
export interface Exchange {
  readonly values: readonly ModelValue[];
  /** Whether the value contains one of `values`. */
  readonly moves: (value: Value) => boolean;
  /** Whether some permutation of `values` changes the value as a whole. */
  readonly changes: (value: Value) => boolean;
}

/** For each symmetric value, the condition under which it has been chosen so far. */
export type Chosen = ReadonlyMap<ModelValue, Term>;

/** Returns the outcome after \E chooses `value`; null if an earlier value of its group has not been chosen yet. */
export function afterChoice(cx: Context, outcome: Outcome, value: Sym): Outcome | null {
  const { exchanges } = cx.machine;
  if (exchanges.length === 0 || outcome.chosen === undefined) return outcome;
  const { terms } = cx.m;
  const chosen = new Map(outcome.chosen);
  const conditions: Term[] = [];
  for (const { guard, value: modelValue } of modelValuesOf(terms, value)) {
    const group = exchanges.find(({ values }) => values.includes(modelValue));
    if (group === undefined) continue;
    const predecessor = group.values[group.values.indexOf(modelValue) - 1];
    if (predecessor !== undefined) conditions.push(terms.implies(guard, chosen.get(predecessor) ?? FALSE));
    chosen.set(modelValue, terms.or(chosen.get(modelValue) ?? FALSE, guard));
  }
  const path = assume(terms, outcome.path, terms.all(conditions));
  return path === null ? null : { ...outcome, path, chosen };
}

/** Returns the model values that a symbolic value may be, each with its condition. */
function modelValuesOf(terms: TermTable, s: Sym): readonly Guarded<ModelValue>[] {
  if (s.kind === "ground")
    return typeof s.value === "object" && s.value.kind === "model" ? [{ guard: TRUE, value: s.value }] : [];
  if (s.kind !== "choice" && s.kind !== "union") return [];
  return s.alternatives.flatMap((a) =>
    modelValuesOf(terms, a.value).map(({ guard, value }) => ({ guard: terms.and(a.guard, guard), value })),
  );
}

/** Merges the choices made on several branches. */
export function joinChosen(
  { m }: Pick<Machine, "m">,
  branches: readonly Guarded<Chosen | undefined>[],
): Chosen | undefined {
  if (branches.some(({ value }) => value === undefined)) return undefined;
  const values = new Set(branches.flatMap(({ value }) => [...(value?.keys() ?? [])]));
  return new Map(
    [...values].map((v) => [
      v,
      select(
        m.terms,
        branches.map(({ guard, value }) => ({ guard, value: value?.get(v) ?? FALSE })),
      ),
    ]),
  );
}

/** A condition under which a permutation would change the value of an expression, or whether it fails. This happens
 *  when an operator visits the elements of a set in order and the first one decides. */
export interface Doubt {
  readonly when: Term;
  readonly exchanges: readonly Exchange[];
}

/** Thrown if the spec distinguishes, by their order, values that were assumed to be symmetric. */
export class OrderMatters extends Error {
  readonly exchanges: readonly Exchange[];
  constructor(exchanges: readonly Exchange[]) {
    super("the spec distinguishes values that were assumed to be symmetric");
    this.exchanges = exchanges;
  }
}

/** Throws `OrderMatters` if some permutation may change the order in which these elements are visited. */
export function refuseOrder(cx: Context, elements: readonly Guarded<Sym>[]): void {
  const groups = reorders(cx, elements);
  if (groups.length > 0) throw new OrderMatters(groups);
}

/** Returns the symmetric groups whose permutations may reorder the elements of a set. */
export function reorders({ machine }: Context, elements: readonly { readonly value: Sym }[]): readonly Exchange[] {
  if (elements.length < 2) return [];
  return machine.exchanges.filter((exchange) => elements.some(({ value }) => mayContain(value, exchange.moves)));
}

/** Records that the order of elements matters where `when` holds. */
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
