// NOTE(sample): most of the set-up goes into finding the domains and the branches, by walks and by circuits that are soon
// stale. A later search of the same model gets both from a few states of this one, and encodes once. Those states are
// only measured: they are never expanded, checked or counted. A wrong one can cost gates, and a missing one traps.
import type { Program } from "../../../core/ir/ir.ts";
import type { CircuitSample } from "../../../core/trace/hint-path.ts";
import { sameState } from "../../../core/value/state-map.ts";
import { abandonAfter, tuning, workwatch } from "../../../runtime/index.ts";
import { isOutOfMemory } from "../../../runtime/is-out-of-memory.ts";
import type { State } from "../../shared/states/expander.ts";
import { fromHintValue, toHintValue } from "../../shared/states/hint-value.ts";
import type { Features, Row } from "./features.ts";

type StoredState = CircuitSample["states"][number];

/** Returns the first initial state, the witnesses of a circuit, and further states until they have all features. */
export function sampleOf({ variables }: Program, features: Features, witnesses: readonly Row[]): CircuitSample {
  const { view } = features;
  const covered = new Set(witnesses.flat());
  // a later state usually has more of the features
  const others = features.wideners.toReversed().filter((row) => {
    const { size } = covered;
    for (const feature of row) covered.add(feature);
    return covered.size > size;
  });
  const rows = [[], ...witnesses, ...others].slice(0, tuning.compiled.sample.maxKept);
  return {
    variables: variables.map(({ name }) => name),
    wide: view.widePositions,
    states: rows.map((row) => view.restrict(features.decode(row)).map((value) => toHintValue(value))),
  };
}

/** Whether a sample is likely to be from this model: other constants usually give another first state. */
export function isSampleOf(program: Program, first: State, { variables, states }: CircuitSample): boolean {
  const hasSameVariables = JSON.stringify(variables) === JSON.stringify(program.variables.map(({ name }) => name));
  if (!hasSameVariables || states.length === 0 || states.some(({ length }) => length !== variables.length))
    return false;
  return abandonAfter(tuning.budgets.speculation, () => sameState(stateOf(program, states[0]), first)) === true;
}

/** Widens the domains by the states of a sample, within a budget, and returns their rows. Precondition: `isSampleOf`. */
export function rowsOfSample(program: Program, features: Features, { states }: CircuitSample): readonly Row[] {
  const { maxKept, reading } = tuning.compiled.sample;
  const worked = workwatch();
  const rows: Row[] = [];
  for (const stored of states.slice(0, maxKept)) {
    const state = extendedState(program, features, stored);
    if (state === undefined || worked() > reading) break;
    rows.push(features.rowOf(state));
  }
  return rows;
}

/** Adds the VIEW to a state that may be from another model; undefined if that takes too much work or memory. */
function extendedState(program: Program, { view }: Features, stored: StoredState): State | undefined {
  try {
    return abandonAfter(tuning.budgets.speculation, () => view.extend(stateOf(program, stored)));
  } catch (error) {
    if (isOutOfMemory(error)) return undefined;
    throw error;
  }
}

const stateOf = (program: Program, stored: StoredState): State =>
  stored.map((value) => fromHintValue(value, program.modelValues));
