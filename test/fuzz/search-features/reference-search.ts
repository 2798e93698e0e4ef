// The oracle of `search-features.test.ts`: a naive search over the TypeScript meanings of a generated spec.
import { type Combination, type CountedPart, nodes, type State } from "./combination.ts";

/**
 * The result of a search. `states` is the length of the counterexample; `register` is the final value of register 1.
 */
export interface Expected {
  readonly verdict: "holds" | "exit" | "deadlock" | "Invariant" | "Property";
  readonly states: number | null;
  readonly generated: number;
  readonly distinct: number;
  readonly register: number;
}

/** Searches breadth-first as TLC does with one worker. It shares no code with Talus, and has no fingerprints. */
export function referenceSearch(combination: Combination): Expected {
  const seen = new Set<string>();
  const queue: { readonly state: State; readonly level: number }[] = [];
  let generated = 0;
  let register = 0;
  let isExit = false;
  const result = (verdict: Expected["verdict"], states: number | null): Expected => ({
    verdict,
    states,
    generated,
    distinct: seen.size,
    register,
  });
  /** Evaluates an optional part of the spec, and increments the register if that part is counted. */
  const holds = <M>(name: CountedPart, part: { meaning: M } | null, test: (meaning: M) => boolean): boolean => {
    if (part !== null && combination.counted.includes(name)) register++;
    return part === null || test(part.meaning);
  };
  /** Checks a generated state and the step to it, and queues the state if it is new. Returns the error, if any. */
  const visit = (from: State | null, state: State, level: number): Expected | null => {
    generated++;
    const isKept =
      holds("Constraint", combination.constraint, (test) => test(state, { level, count: register })) &&
      (from === null || holds("ActionConstraint", combination.actionConstraint, (test) => test(from, state)));
    const isNew = isKept && !seen.has(keyOf(combination, state));
    if (isNew) {
      seen.add(keyOf(combination, state));
      queue.push({ state, level });
    }
    // like TLC, also check the invariant in a state that the constraints exclude
    if (
      (isNew || !isKept) &&
      !holds("Invariant", combination.invariant, (test) => test(state, { level, count: register }))
    )
      return result("Invariant", level);
    return from !== null && combination.property?.meaning(from, state) === false ? result("Property", level) : null;
  };
  for (const faults of combination.initialFaults) {
    const error = visit(null, { phase: 0, faults, owners: [] }, 1);
    if (error !== null) return error;
  }
  for (const { state, level } of queue) {
    if (isExit) return result("exit", null);
    const successors = combination.actions.flatMap(({ meaning }) => meaning(state));
    if (successors.length === 0 && combination.deadlock) return result("deadlock", level);
    for (const next of successors) {
      if (combination.counted.includes("Next")) register++;
      isExit ||= next.phase === combination.exitPhase;
      const error = visit(state, next, level + 1);
      if (error !== null) return error;
    }
  }
  return result("holds", null);
}

/**
 * Returns the identity of a state under VIEW and SYMMETRY. Two sets of nodes are symmetric if they have the same size.
 */
function keyOf({ view, symmetry }: Combination, state: State): string {
  const s = symmetry ? { ...state, owners: nodes.slice(0, state.owners.length) } : state;
  return JSON.stringify(view?.meaning(s) ?? [s.phase, s.faults, s.owners]);
}

/**
 * Returns why the trace is not a counterexample of that kind within the constraints; null if it is one. The last state
 * of a violation may be outside the constraints. The register has no value along a trace, so its limit is not tested.
 */
export function traceFault(
  combination: Combination,
  trace: readonly State[],
  verdict: Expected["verdict"],
): string | null {
  const text = (s: State): string => JSON.stringify([s.phase, s.faults, s.owners]);
  const successors = (s: State): readonly State[] => combination.actions.flatMap(({ meaning }) => meaning(s));
  const initial = combination.initialFaults.map((faults): State => ({ phase: 0, faults, owners: [] }));
  const constraint = constraintOnTraces(combination);
  for (const [i, state] of trace.entries()) {
    if (!(i === 0 ? initial : successors(trace[i - 1])).map(text).includes(text(state))) return `no step to state ${i}`;
    if (i === trace.length - 1 && verdict !== "deadlock") break;
    if (constraint?.meaning(state, { level: i + 1, count: 0 }) === false) return `state ${i} is excluded`;
    if (i > 0 && combination.actionConstraint?.meaning(trace[i - 1], state) === false) return `step ${i} is excluded`;
  }
  return endsInError(combination, trace, verdict) ? null : "the trace does not end in the error";
}

/** Under a VIEW, a trace may violate a constraint that reads any register, if the search writes one. So may TLC's. */
function constraintOnTraces({ constraint, view, counted, exitPhase }: Combination): Combination["constraint"] {
  const writes = counted.length > 0 || exitPhase !== null;
  return view !== null && writes && /TLCGet\(\d/.test(constraint?.text ?? "") ? null : constraint;
}

function endsInError(combination: Combination, trace: readonly State[], verdict: Expected["verdict"]): boolean {
  const { actions, invariant, property } = combination;
  const last = trace[trace.length - 1];
  if (verdict === "deadlock") return actions.every(({ meaning }) => meaning(last).length === 0);
  if (verdict === "Invariant") return invariant?.meaning(last, { level: trace.length, count: 0 }) === false;
  return property?.meaning(trace[trace.length - 2], last) === false;
}
