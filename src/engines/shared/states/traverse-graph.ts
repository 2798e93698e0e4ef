import type { Problem } from "../../../core/ir/ir.ts";
import type { TraceState } from "../../../core/trace/trace.ts";
import { createLevelled, Judge, type Levelled, type Tell } from "../../../semantics/evaluator/index.ts";
import { StateIdentity } from "./state-identity.ts";

/** An initial state, or a step with the state that it reaches. */
export interface Arrival extends TraceState {
  /** The signed 64-bit fingerprint of the state. */
  readonly fingerprint: bigint;
  /** States are numbered from 0 in the order of discovery. */
  readonly index: number;
  /** "excluded": the state or the step is outside the constraints, and `index` is -1. */
  readonly status: "new" | "known" | "excluded";
}

/** The expansion of one state, or of Init if `source` is null. */
export interface Expansion {
  readonly source: Arrival | null;
  /** Steps from an initial state to the successors. */
  readonly depth: number;
  /** Evaluates the successors, and may throw `EvaluationError`. The traversal enqueues only those that are read. */
  readonly arrivals: Iterable<Arrival>;
}

/** Traverses the state graph in the order of a breadth-first search by one thread. Unlike that search, it computes the
 *  arguments of each action.
 *
 *  It checks only the constraints, and passes their errors to `onError`. The default identity ignores VIEW and
 *  SYMMETRY. It holds all fingerprints and two levels of states in memory. */
export function* traverseGraph(
  problem: Problem,
  onError: Tell = () => {},
  { evaluator, atLevel }: Levelled = createLevelled(problem.program),
  identity: StateIdentity = new StateIdentity(evaluator, null, []),
): Generator<Expansion> {
  const { init, next } = problem;
  const judge = new Judge(problem, evaluator);
  const indices = new Map<bigint, number>();
  const frontier: (Arrival | null)[] = [null];
  function* expand(source: Arrival | null, depth: number): Generator<Arrival> {
    if (init === null || next === null) return;
    atLevel(depth);
    const states = source === null ? evaluator.initialStates(init) : evaluator.successors(next, source.values);
    for (const { values, action } of states) {
      // a state constraint sees the level of the new state, and an action constraint that of the source
      atLevel(depth + 1);
      identity.of(values);
      const fingerprint = (BigInt(identity.words[0]) << 32n) | BigInt(identity.words[1] >>> 0);
      const isStateAllowed = judge.allowsState(values, onError);
      atLevel(depth);
      const isAllowed = isStateAllowed && (source === null || judge.allowsStep(source.values, values, onError));
      const knownIndex = isAllowed ? indices.get(fingerprint) : -1;
      const status = !isAllowed ? "excluded" : knownIndex === undefined ? "new" : "known";
      const arrival: Arrival = { values, action, fingerprint, index: knownIndex ?? indices.size, status };
      if (status === "new") {
        indices.set(fingerprint, arrival.index);
        frontier.push(arrival);
      }
      yield arrival;
    }
  }
  for (let depth = 0; frontier.length > 0; depth++)
    for (const source of frontier.splice(0)) yield { source, depth, arrivals: expand(source, depth) };
}
