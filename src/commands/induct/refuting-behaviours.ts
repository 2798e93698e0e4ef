// The behaviours that have refuted a lemma or a conjecture. A long search may have found them, so later runs on the same
// Init and Next keep them: as a test of each new lemma, and as states in which each conjecture must hold.
import type { Problem } from "../../core/ir/ir.ts";
import type { ActionLabel, TraceState } from "../../core/trace/trace.ts";
import { equalValues, type Value } from "../../core/value/index.ts";
import type { Entry, ResultCache } from "../../proofs/induction/result-cache.ts";
import { labelActions } from "../../semantics/actions/index.ts";
import { falseLemmas, type LemmaTest } from "../answer/lemma-test.ts";

/** So many of the latest states are kept of the behaviours that have refuted a lemma. */
const maxRefutingStates = 500;

/** It has no spans, since an edit moves the text. */
type Behaviour = readonly { readonly values: readonly Value[]; readonly action: Omit<ActionLabel, "span"> | null }[];

const entryIn = (cache: ResultCache): Entry<readonly Behaviour[]> => cache.reachableEntry(["refuting behaviours"]);

const isSame = (a: Behaviour, b: Behaviour): boolean =>
  a.length === b.length && a.every(({ values }, i) => values.every((v, j) => equalValues(v, b[i].values[j])));

/** Adds the behaviours of the false lemmas to the kept ones, and returns all. The oldest are dropped first. */
export function keepRefutations(tests: readonly LemmaTest[], cache: ResultCache): readonly Behaviour[] {
  const added = falseLemmas(tests).map(({ counterexample: { trace }, mayLeaveConstraint }) =>
    // lemmas need not hold after a step outside an ACTION_CONSTRAINT
    trace.states
      .slice(0, mayLeaveConstraint === true ? -1 : undefined)
      .map(({ values, action }) => ({ values, action: action && { name: action.name, arguments: action.arguments } })),
  );
  const entry = entryIn(cache);
  const earlier = (entry.latest() ?? []).filter((old) => !added.some((one) => isSame(old, one)));
  if (added.length === 0) return earlier;
  let room = maxRefutingStates - added.flat().length;
  const fitting = earlier.toReversed().filter(({ length }) => (room -= length) >= 0);
  const kept = [...fitting.toReversed(), ...added];
  entry.set(kept);
  return kept;
}

/** Returns the kept behaviours, with the places that their actions have in this problem. */
export function refutingBehaviours({ program, next }: Problem, cache: ResultCache): readonly (readonly TraceState[])[] {
  const kept = entryIn(cache).latest() ?? [];
  if (next === null || kept.length === 0) return [];
  const spans = new Map(labelActions(program, next).map(({ name, span }) => [name, span]));
  return kept.map((states) =>
    states.map(({ values, action }) => ({
      values,
      action: action && { ...action, span: spans.get(action.name) ?? next.span },
    })),
  );
}
