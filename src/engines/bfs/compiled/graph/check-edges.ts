// The cross-check of a state's edges and atoms.
import type { State } from "../../../shared/states/expander.ts";
import type { AtomPlan } from "../../liveness/atom-plan.ts";
import { hasRightAtoms } from "../../liveness/has-right-atoms.ts";
import * as format from "../format.ts";
import type { Expanded } from "../kernel.ts";

/** A step that the explicit evaluator has found. It changes the state, and satisfies the constraints. */
export interface FoundEdge {
  readonly successor: State;
  readonly fingerprint: readonly [low: number, high: number];
}

const bitsOf =
  (words: Int32Array) =>
  (bit: number): boolean =>
    (words[bit >> 5] & (1 << bit)) !== 0;

const targetOf = (edge: Int32Array): string => [edge[format.edgeLow], edge[format.edgeHigh]].join();

/** Returns what the kernel has wrong about the state at `index` of a batch, or null. `outside` has the fingerprints
 *  of its successors that violate a state constraint, each joined to a text. Throws `EvaluationError`. */
export function faultInEdges(
  atoms: AtomPlan,
  { sources, edges }: Expanded,
  index: number,
  state: State,
  found: readonly FoundEdge[],
  outside: ReadonlySet<string>,
): string | null {
  const [sourceWords, edgeWords] = [format.sourceBits + atoms.stateWords, format.edgeBits + atoms.stepWords];
  const endOf = (source: number): number => (source < 0 ? 0 : sources[source * sourceWords + format.sourceEnd]);
  const listed = Array.from({ length: endOf(index) - endOf(index - 1) }, (_, i) =>
    edges.subarray((endOf(index - 1) + i) * edgeWords),
  ).filter((edge) => !outside.has(targetOf(edge)));
  // the explicit evaluator repeats a step for each way to take it
  const byTarget = new Map(found.map(({ fingerprint, successor }) => [fingerprint.join(), successor]));
  if ([...new Set(listed.map(targetOf))].join(";") !== [...byTarget.keys()].join(";")) return "the edges";
  const source = { state, has: bitsOf(sources.subarray(index * sourceWords + format.sourceBits)) };
  const steps = listed.map((edge) => ({
    state: byTarget.get(targetOf(edge)) ?? state,
    has: bitsOf(edge.subarray(format.edgeBits)),
  }));
  return hasRightAtoms(atoms, source, steps) ? null : "an atom of a temporal formula";
}
