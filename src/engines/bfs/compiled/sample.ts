// NOTE(sample): most of the set-up goes into finding the domains and the branches, by walks and by circuits that are soon
// stale. A later search of the same model gets both from a few states of this one, and encodes once. Those states are
// only measured: they are never expanded, checked or counted. A wrong one can cost gates, and a missing one traps.
import { checksOf } from "../../../core/ir/checks-of.ts";
import type { Argument, Problem, Program } from "../../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../../core/ir/reachable.ts";
import type { CircuitSample } from "../../../core/trace/hint-path.ts";
import { hashValue } from "../../../core/value/hash.ts";
import { sameState } from "../../../core/value/state-map.ts";
import { abandonAfter, optionalBytes, tuning, uncounted, type WorkLimit, workwatch } from "../../../runtime/index.ts";
import type { State } from "../../shared/states/expander.ts";
import { fromHintValue, toHintValue } from "../../shared/states/hint-value.ts";
import type { Features, Row } from "./features.ts";

type StoredState = CircuitSample["states"][number];

/** Returns the sample of a search that has ended. Its states are built when they are first read, which follows the verdict. */
export function sampleOf(
  problem: Problem,
  features: Features,
  witnesses: readonly Row[],
  memoryBytes: number,
): CircuitSample {
  let states: readonly StoredState[] | undefined;
  return {
    variables: namesOf(problem.program),
    constants: hashOfConstants(problem),
    wide: features.view.widePositions,
    get states() {
      states ??= uncounted(() => storedStates(features, witnesses, memoryBytes));
      return states;
    },
  };
}

/** Returns the first initial state, the witnesses of a circuit, and further states until they have all features, as far as
 *  the limit allows: a stored state shares no part with another. */
function storedStates(features: Features, witnesses: readonly Row[], memoryBytes: number): readonly StoredState[] {
  const { maxKept, writing } = tuning.compiled.sample;
  const covered = new Set(witnesses.flat());
  // a later state usually has more of the features
  const others = features.wideners.toReversed().filter((row) => {
    const { size } = covered;
    for (const feature of row) covered.add(feature);
    return covered.size > size;
  });
  const states: StoredState[] = [];
  abandonAfter({ seconds: writing, bytes: optionalBytes(memoryBytes) }, () => {
    for (const row of [[], ...witnesses, ...others].slice(0, maxKept))
      states.push(features.view.restrict(features.decode(row)).map((value) => toHintValue(value)));
  });
  return states;
}

const namesOf = ({ variables }: Program): readonly string[] => variables.map(({ name }) => name);

/** Hashes the literals that decide the size of the domains: those of the constant definitions that Init, Next and the
 *  constraints use, and their other distinct integers. Most edits of an action keep it, and so do new generated names. */
function hashOfConstants(problem: Problem): number {
  const { program, init, next } = problem;
  const roots = [init, next, ...checksOf(problem, "restriction").map(({ expr }) => expr)].filter((e) => e !== null);
  const parts = new Set(roots.flatMap((root) => [...reachable(root, (e) => evaluatedParts(e, program))]));
  const literalsIn = (some: Iterable<Argument>) => [...some].flatMap((e) => (e.kind === "literal" ? [e.value] : []));
  const used = new Set([...parts].flatMap((e) => (e.kind === "apply" ? program.definitions[e.definition] : [])));
  const constants = [...used].filter(
    ({ level, parameters, captured }) => level === 0 && parameters.length === captured,
  );
  const integers = new Set(literalsIn(parts).filter((value) => typeof value === "number"));
  const values = [...integers, ...constants.flatMap(({ body }) => literalsIn(reachable(body)))];
  return values.reduce<number>((sum, value) => (sum + hashValue(value)) | 0, 0);
}

/** Whether a sample is likely to be from this model. One from larger constants would make the circuit needlessly costly. */
export function isSampleOf(problem: Problem, first: State, sample: CircuitSample, limit: WorkLimit): boolean {
  const [{ program }, { variables, constants, states }] = [problem, sample];
  if (JSON.stringify(variables) !== JSON.stringify(namesOf(program)) || constants !== hashOfConstants(problem))
    return false;
  if (states.length === 0 || states.some(({ length }) => length !== variables.length)) return false;
  return abandonAfter(limit, () => sameState(stateOf(program, states[0]), first)) === true;
}

/** Widens the domains by the states of a sample, within a budget, and returns their rows. Precondition: `isSampleOf`. */
export function rowsOfSample(
  program: Program,
  features: Features,
  { states }: CircuitSample,
  limit: WorkLimit,
): readonly Row[] {
  const { maxKept, reading } = tuning.compiled.sample;
  const worked = workwatch();
  const rows: Row[] = [];
  for (const stored of states.slice(0, maxKept)) {
    const state = abandonAfter(limit, () => features.view.extend(stateOf(program, stored)));
    if (state === undefined || worked() > reading) break;
    rows.push(features.rowOf(state));
  }
  return rows;
}

const stateOf = (program: Program, stored: StoredState): State =>
  stored.map((value) => fromHintValue(value, program.modelValues));
