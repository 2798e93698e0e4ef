// Total functions in symbolic states. `Pointwise` is a function whose values are computed on demand; each EXCEPT wraps
// it in one more update, which applies where its condition `when` holds.
import type { Guarded, Pointwise, PointwiseForm } from "./sym.ts";
import type { SymTable } from "./sym-table.ts";

type Update = Extract<PointwiseForm, { kind: "except" }>;

/** NOTE(total functions): under `Limits.totals`, a function over an infinite set or a wide interval is a value like any
 *  other: a constructor, which is evaluated for each argument, and a list of guarded updates. */
export const isTotal = ({ form }: Pointwise): boolean =>
  form.kind === "except" ? isTotal(form.base) : form.kind === "computed" && form.f.isTotal;

/** Returns the constructor of `f`, then the function after each update. */
export function historyOf(f: Pointwise): readonly Pointwise[] {
  const history = [f];
  for (let { form } = f; form.kind === "except"; form = form.base.form) history.push(form.base);
  return history.reverse();
}

/** Returns the updates that a history consists of. */
export const updatesIn = (history: readonly Pointwise[]): readonly Update[] =>
  history.flatMap(({ form }) => (form.kind === "except" ? [form] : []));

/** Returns the length of the prefix that all histories have in common. */
export function sharedLength(histories: readonly (readonly Pointwise[])[]): number {
  const differs = histories[0].findIndex((f, i) => histories.some((history) => history[i] !== f));
  return differs < 0 ? histories[0].length : differs;
}

/** Merges total functions that have the same constructor, so that a state grows by the updates of a step instead of
 *  doubling. Precondition: the guards are disjoint. */
export function joinUpdates(m: SymTable, parts: readonly Guarded<Pointwise>[]): readonly Guarded<Pointwise>[] {
  // the histories, by their constructor
  const histories = parts.map(({ guard, value }) => ({ guard, value: historyOf(value) }));
  const groups = Map.groupBy(histories, ({ value }) => value[0]);
  return [...groups.values()].map((group) => {
    const guard = m.terms.any(group.map((part) => part.guard));
    const shared = sharedLength(group.map(({ value }) => value));
    // the later updates of all parts are appended in turn, each under its part's guard
    let base = group[0].value[shared - 1];
    for (const part of group)
      for (const update of updatesIn(part.value.slice(shared)))
        base = m.pointwise({ ...update, base, when: m.terms.and(part.guard, update.when) });
    return { guard, value: base };
  });
}
