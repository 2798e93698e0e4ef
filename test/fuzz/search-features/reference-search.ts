import { type Combination, type CountedPart, nodes, type State } from "./combination.ts";

/** The result of a search. `states` is the length of the counterexample; `register` is the final value of register 1. */
export interface Expected {
  readonly verdict: "holds" | "exit" | "deadlock" | "Invariant" | "Property";
  readonly states: number | null;
  readonly generated: number;
  readonly distinct: number;
  readonly register: number;
}

/** Searches breadth-first as TLC does with one worker. It shares no code with Talus, and has no fingerprints. */
export function referenceSearch(c: Combination): Expected {
  const seen = new Set<string>();
  const queue: { readonly state: State; readonly level: number }[] = [];
  let [generated, register, isExit] = [0, 0, false];
  const result = (verdict: Expected["verdict"], states: number | null): Expected => ({
    ...{ verdict, states },
    ...{ generated, distinct: seen.size, register },
  });
  const holds = <M>(name: CountedPart, part: { meaning: M } | null, test: (meaning: M) => boolean): boolean => {
    if (part !== null && c.counted.includes(name)) register++;
    return part === null || test(part.meaning);
  };
  const visit = (from: State | null, state: State, level: number): Expected | null => {
    generated++;
    const isKept =
      holds("Constraint", c.constraint, (test) => test(state, { level, count: register })) &&
      (from === null || holds("ActionConstraint", c.actionConstraint, (test) => test(from, state)));
    const isNew = isKept && !seen.has(keyOf(c, state));
    if (isNew) {
      seen.add(keyOf(c, state));
      queue.push({ state, level });
    }
    if ((isNew || !isKept) && !holds("Invariant", c.invariant, (test) => test(state, { level, count: register })))
      return result("Invariant", level);
    return from !== null && c.property?.meaning(from, state) === false ? result("Property", level) : null;
  };
  for (const faults of c.initialFaults) {
    const error = visit(null, { phase: 0, faults, owners: [] }, 1);
    if (error !== null) return error;
  }
  for (const { state, level } of queue) {
    if (isExit) return result("exit", null);
    const successors = c.actions.flatMap(({ meaning }) => meaning(state));
    if (successors.length === 0 && c.deadlock) return result("deadlock", level);
    for (const next of successors) {
      if (c.counted.includes("Next")) register++;
      isExit ||= next.phase === c.exitPhase;
      const error = visit(state, next, level + 1);
      if (error !== null) return error;
    }
  }
  return result("holds", null);
}

/** Two subsets of the nodes are symmetric if they have the same size. */
function keyOf({ view, symmetry }: Combination, state: State): string {
  const s = symmetry ? { ...state, owners: nodes.slice(0, state.owners.length) } : state;
  return JSON.stringify(view?.meaning(s) ?? [s.phase, s.faults, s.owners]);
}

/** Returns why the trace is no counterexample of that kind within the constraints; null if it is one. The last state of a
 *  violation may be outside the constraints. The register has no value along a trace, so its limit is not tested. */
export function traceFault(c: Combination, trace: readonly State[], verdict: Expected["verdict"]): string | null {
  const text = (s: State): string => JSON.stringify([s.phase, s.faults, s.owners]);
  const successors = (s: State): readonly State[] => c.actions.flatMap(({ meaning }) => meaning(s));
  const initial = c.initialFaults.map((faults): State => ({ phase: 0, faults, owners: [] }));
  for (const [i, state] of trace.entries()) {
    if (!(i === 0 ? initial : successors(trace[i - 1])).map(text).includes(text(state))) return `no step to state ${i}`;
    if (i === trace.length - 1 && verdict !== "deadlock") break;
    if (c.constraint?.meaning(state, { level: i + 1, count: 0 }) === false) return `state ${i} is excluded`;
    if (i > 0 && c.actionConstraint?.meaning(trace[i - 1], state) === false) return `step ${i} is excluded`;
  }
  const [before, last] = [trace[trace.length - 2], trace[trace.length - 1]];
  const isError =
    verdict === "deadlock"
      ? successors(last).length === 0
      : verdict === "Invariant"
        ? c.invariant?.meaning(last, { level: trace.length, count: 0 }) === false
        : c.property?.meaning(before, last) === false;
  return isError ? null : "the trace does not end in the error";
}
