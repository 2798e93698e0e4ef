// If an encoding wrongly excludes a real path, a search can miss an error. So sampled paths are given to the solver,
// which must find each of them satisfiable.
import { tuning } from "../../../runtime/index.ts";
import type { Answer, CheckLimits } from "../../../solver/solver.ts";
import type { Machine, StateSym } from "../../../../encodings/tla/index.ts";
import { hasIntegers } from "../../../solver/term/has-integers.ts";
import { FALSE, type Term } from "../../../solver/term/term-table.ts";
import type { Trace } from "../../../core/trace/trace.ts";
import type { ModelValue, Value } from "../../../core/value/value.ts";
import { keyOf } from "../../../semantics/actions/index.ts";
import { hashOf } from "../../../core/value/state-map.ts";
import type { Assignment } from "../../../solver/term/assignment.ts";
import { domainList, rangeList } from "../../../core/value/apply.ts";
import { isUnlistedFunction, isUnlistedSet } from "../../../semantics/evaluator/runtime/unlisted.ts";
import { permute } from "../symmetry/symmetry.ts";
import { Disagreement } from "./disagreement.ts";
import { MarkedNames } from "./marked-names.ts";
import { Matcher, type StandIns } from "./matcher.ts";
import { type Sample, statesWithin } from "./sample.ts";
import { hashable } from "./walker.ts";

/** Paths that an encoding must admit: each costs a model of the whole formula. More are taken only for new
 *  actions. */
const minPaths = 6;
const maxPaths = 16;

/** Paths on which temporal atoms and constraints are compared too, at the cost of a second query. */
const observedPaths = 4;

/** An unrolling to test: its consecutive symbolic states, and the solver that holds the steps between them. */
export interface Encoding {
  readonly machine: Machine;
  readonly states: readonly StateSym[];
  /** Groups of values whose symmetry the encoding breaks. */
  readonly groups?: readonly (readonly Value[])[];
  /** Whether queries may contain unbounded integers. If not, variables that have them are left unconstrained. */
  readonly hasIntegers: boolean;
  readonly check: (assumptions: readonly Term[], limits: CheckLimits) => Promise<Checked>;
  /** Returns what else must hold where the states are those of a path, such as the values of temporal atoms. */
  readonly observe?: (path: Trace) => readonly Observation[];
}

/** A solver's answer. The model is needed only for observations under symmetry breaking. */
interface Checked {
  readonly kind: Answer["kind"];
  readonly model?: Pick<Assignment, "truth">;
}

/** A formula of the encoding that is true of a real path. `fault` says what is wrong if it is not. */
export interface Observation {
  readonly term: Term;
  readonly fault: string;
}

/** The outcome of `lostPath`. */
export interface Admitted {
  /** The states of the paths that the solver has found in the encoding. */
  readonly states: number;
  /** The observations that it has confirmed on them. */
  readonly observations: number;
  readonly disagreement: Disagreement | null;
}

/**
 * Looks for a real path that the encoding excludes, or on which one of its formulas has the wrong value. If the
 * encoding breaks a symmetry or has fresh strings, it need only admit some renaming of each path.
 *
 * Precondition: each path has as many states as the encoding.
 */
export async function lostPath(encoding: Encoding, paths: readonly Trace[]): Promise<Admitted> {
  let [states, observations] = [0, 0];
  if (paths.length === 0) return { states, observations, disagreement: null };
  const { machine, groups = [], observe } = encoding;
  const { terms } = machine.m;
  const names = new MarkedNames(machine.exchanges);
  const matcher = new Matcher(machine.m, groups, standInsFor(machine, paths), names.renamings);
  const limits = {
    conflicts: tuning.crossCheck.conflicts,
    ...(encoding.hasIntegers ? { workSeconds: tuning.crossCheck.z3Seconds } : {}),
  };
  const isSupported = supportOf(encoding);
  const check = async (all: readonly Term[]): Promise<Checked> => {
    const query = terms.all(all.filter(isSupported));
    return query === FALSE ? { kind: "unsat" } : encoding.check([query], limits);
  };
  const refuted = (reason: string, path: Trace): Admitted => {
    return { states, observations, disagreement: new Disagreement(reason, path) };
  };
  for (const [index, path] of paths.entries()) {
    const equalities = names
      .marked(path)
      .states.flatMap(({ values }, i) =>
        encoding.states[i].flatMap((s, v) => (s === null ? [] : [matcher.matches(s, values[v])])),
      );
    const match = [matcher.isPermutation, ...equalities];
    const { kind, model } = await check(match);
    if (kind === "unsat") return refuted("the encoding excludes real states or steps", path);
    if (kind === "unknown" && encoding.hasIntegers) break;
    if (kind === "unknown") continue;
    states += path.states.length;
    if (observe === undefined || index >= observedPaths) continue;
    if (groups.length > 0 && model === undefined) continue;
    // an atom may name a symmetric value, so it is evaluated on the permutation that the solver has found
    const pairs = [...groups.map((group) => ({ sources: group, images: group })), ...names.renamings].flatMap(
      ({ sources, images }) => sources.flatMap((from) => images.map((to) => [from, to] as const)),
    );
    const permutation = new Map(pairs.filter((pair) => model?.truth(matcher.maps(...pair))));
    const image = permuted(names.permuted(path, permutation), permutation);
    const observed = observe(image);
    if (observed.length === 0) continue;
    match.push(...[...permutation].map((pair) => matcher.maps(...pair)));
    const answer = await check([...match, ...observed.map(({ term }) => term)]);
    if (answer.kind === "sat") observations += observed.length;
    if (answer.kind !== "unsat" || (await check(match)).kind !== "sat") continue;
    for (const { term, fault } of observed)
      if ((await check([...match, term])).kind === "unsat") return refuted(fault, image);
    return refuted("the encoding gives some predicate a wrong value", image);
  }
  return { states, observations, disagreement: null };
}

/** Returns a test of whether the solver of the encoding can take a term. */
function supportOf({ machine, hasIntegers: takesIntegers }: Encoding): (t: Term) => boolean {
  const marks = { seen: new Uint8Array(0) };
  return (t) => {
    if (takesIntegers || !hasIntegers(machine.m.terms, [t], marks)) return true;
    // the marks of a traversal that ended early cannot be reused
    marks.seen.fill(0);
    return false;
  };
}

function permuted(path: Trace, images: ReadonlyMap<Value, Value>): Trace {
  const isModelValue = (value: Value): value is ModelValue => typeof value === "object" && value.kind === "model";
  const by = new Map([...images].flatMap(([from, to]) => (isModelValue(from) && isModelValue(to) ? [[from, to]] : [])));
  return by.size === 0
    ? path
    : { ...path, states: path.states.map((s) => ({ ...s, values: s.values.map((v) => permute(v, by)) })) };
}

/** Returns the strings of the machine that may stand for those of the paths. */
function standInsFor({ strings }: Machine, paths: readonly Trace[]): StandIns | undefined {
  if (strings === null) return undefined;
  const unmentioned = new Set<Value>();
  const visit = (value: Value): void => {
    if (typeof value === "string" && !strings.mentioned().has(value)) unmentioned.add(value);
    if (typeof value !== "object" || value.kind === "model") return;
    if (isUnlistedFunction(value)) {
      for (const key of value.lazy.updatedKeys) [key, value.lazy.apply(key, -1)].forEach(visit);
    } else if (!isUnlistedSet(value)) {
      (value.kind === "set" ? value.elements : [...domainList(value), ...rangeList(value)]).forEach(visit);
    }
  };
  if (strings.chosenAt !== null) for (const { values } of paths.flatMap((path) => path.states)) values.forEach(visit);
  return { unmentioned: [...unmentioned], fresh: [...strings.fresh], numbered: strings.numbered };
}

/** Returns a few distinct paths that together take as many different actions as the budget allows. */
export function coveringPaths(paths: readonly Trace[]): readonly Trace[] {
  const distinct = [
    ...new Map(paths.map((path) => [path.states.map((s) => hashOf(hashable(s))).join(), path])).values(),
  ];
  const actions = new Set<string>();
  const chosen = new Set<Trace>();
  for (const path of distinct.toReversed()) {
    const { size } = actions;
    for (const { action } of path.states.slice(1)) if (action !== null) actions.add(keyOf(action));
    if (actions.size > size && chosen.size < maxPaths) chosen.add(path);
  }
  // add evenly spaced paths until there are enough
  const stride = Math.max(1, Math.floor(distinct.length / minPaths));
  for (let i = 0; i < distinct.length && chosen.size < minPaths; i += stride) chosen.add(distinct[i]);
  return [...chosen];
}

/** Returns the paths of `count` states within the constraints that begin in an initial state, or anywhere. */
export function pathsIn({ walks }: Sample, count: number, from: "initial" | "anywhere"): readonly Trace[] {
  return walks.flatMap((walk) => {
    const states = statesWithin(walk);
    const length = Math.min(from === "initial" ? 1 : Infinity, states.length - count + 1);
    return Array.from({ length }, (_, i) => ({ variables: walk.variables, states: states.slice(i, i + count) }));
  });
}
