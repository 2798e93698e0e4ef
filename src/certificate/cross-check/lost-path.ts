// If an encoding wrongly excludes a real path, a search can miss an error. So sampled paths are given to the solver,
// which must find each of them satisfiable.
import { tuning } from "../../runtime/index.ts";
import type { Answer, CheckLimits } from "../../solver/solver.ts";
import type { Machine, StateSym } from "../../eval/symbolic/index.ts";
import { hasIntegers } from "../../solver/term/has-integers.ts";
import { FALSE, type Term } from "../../solver/term/term-table.ts";
import type { Trace } from "../../core/trace/trace.ts";
import type { Value } from "../../core/value/value.ts";
import { keyOf } from "../../eval/problem/named-actions.ts";
import { hashOf } from "../../core/value/state-map.ts";
import { Disagreement } from "./disagreement.ts";
import { Matcher } from "./matcher.ts";
import { type Sample, statesWithin } from "./sample.ts";

/** An unrolling to test: its consecutive symbolic states, and the solver that holds the steps between them. */
export interface Encoding {
  readonly machine: Machine;
  readonly states: readonly StateSym[];
  /** Groups of values whose symmetry the encoding breaks. */
  readonly groups?: readonly (readonly Value[])[];
  /** Whether queries may contain unbounded integers. If not, variables that have them are left unconstrained. */
  readonly hasIntegers: boolean;
  readonly check: (assumptions: readonly Term[], limits: CheckLimits) => Promise<Pick<Answer, "kind">>;
}

/**
 * Returns a disagreement for the first real path that the encoding excludes; null if there is none. If the encoding
 * breaks a symmetry, it need only admit some permutation of each path.
 *
 * Precondition: each path has as many states as the encoding.
 */
export async function lostPath(encoding: Encoding, paths: readonly Trace[]): Promise<Disagreement | null> {
  if (paths.length === 0) return null;
  const { m } = encoding.machine;
  const matcher = new Matcher(m, encoding.groups ?? []);
  const limits = {
    conflicts: tuning.crossCheck.conflicts,
    ...(encoding.hasIntegers ? { workSeconds: tuning.crossCheck.z3Seconds } : {}),
  };
  const marks = { seen: new Uint8Array(0) };
  const isSupported = (t: Term): boolean => {
    if (encoding.hasIntegers || !hasIntegers(m.terms, [t], marks)) return true;
    // the marks of a traversal that ended early cannot be reused
    marks.seen.fill(0);
    return false;
  };
  for (const path of paths) {
    const equalities = path.states.flatMap(({ values }, i) =>
      encoding.states[i].flatMap((s, v) => (s === null ? [] : [matcher.matches(s, values[v])])),
    );
    const query = m.terms.all([matcher.isPermutation, ...equalities.filter(isSupported)]);
    const kind = query === FALSE ? "unsat" : (await encoding.check([query], limits)).kind;
    if (kind === "unsat") return new Disagreement("the encoding excludes real states or steps", path);
    if (kind === "unknown") break;
  }
  return null;
}

/** Returns a few distinct paths that together take as many different actions as the budget allows. */
export function coveringPaths(paths: readonly Trace[]): readonly Trace[] {
  const distinct = [...new Map(paths.map((path) => [path.states.map((s) => hashOf(s.values)).join(), path])).values()];
  const actions = new Set<string>();
  const chosen = new Set<Trace>();
  for (const path of distinct.toReversed()) {
    const { size } = actions;
    for (const { action } of path.states.slice(1)) if (action !== null) actions.add(keyOf(action));
    if (actions.size > size && chosen.size < tuning.crossCheck.maxPaths) chosen.add(path);
  }
  // add evenly spaced paths until there are enough
  const stride = Math.max(1, Math.floor(distinct.length / tuning.crossCheck.minPaths));
  for (let i = 0; i < distinct.length && chosen.size < tuning.crossCheck.minPaths; i += stride) chosen.add(distinct[i]);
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
