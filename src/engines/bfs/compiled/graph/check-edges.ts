// The cross-check of a state's edges and atoms.
import type { Value } from "../../../../core/value/value.ts";
import type { State } from "../../../shared/states/expander.ts";
import type { AtomPlan } from "../../liveness/atom-plan.ts";
import * as format from "../format.ts";
import type { Expanded } from "../kernel.ts";

/** A step that the explicit evaluator has found. It changes the state, and satisfies the constraints. */
export interface FoundEdge {
  readonly successor: State;
  readonly fingerprint: readonly [low: number, high: number];
}

const hasBit = (words: Int32Array, bit: number): boolean => (words[bit >> 5] & (1 << bit)) !== 0;

const targetOf = (edge: Int32Array): string => [edge[format.edgeLow], edge[format.edgeHigh]].join();

/** Returns what the kernel has wrong about the state at `index` of a batch, or null. `outside` has the fingerprints
 *  of its successors that violate a state constraint, each joined to a text. Throws `EvaluationError`. */
export function faultInEdges(
  { bits, formulas, stateWords, stepWords }: AtomPlan,
  { sources, edges }: Expanded,
  index: number,
  state: State,
  found: readonly FoundEdge[],
  outside: ReadonlySet<string>,
): string | null {
  const [sourceWords, edgeWords] = [format.sourceBits + stateWords, format.edgeBits + stepWords];
  const endOf = (source: number): number => (source < 0 ? 0 : sources[source * sourceWords + format.sourceEnd]);
  const listed = Array.from({ length: endOf(index) - endOf(index - 1) }, (_, i) =>
    edges.subarray((endOf(index - 1) + i) * edgeWords),
  ).filter((edge) => !outside.has(targetOf(edge)));
  // the explicit evaluator repeats a step for each way to take it
  const byTarget = new Map(found.map(({ fingerprint, successor }) => [fingerprint.join(), successor]));
  if ([...new Set(listed.map(targetOf))].join(";") !== [...byTarget.keys()].join(";")) return "the edges";
  const stateBits = sources.subarray(index * sourceWords + format.sourceBits);
  const { evaluator, translator } = formulas;
  const isRight = (place: AtomPlan["bits"][number], atom: number): boolean => {
    if (place === undefined || !hasBit(stateBits, place.group)) return true;
    const { expr, ofStep } = translator.atoms[atom];
    if (!ofStep) return evaluator.state(expr, state) === hasBit(stateBits, place.bit);
    const valueOn = (edge: Int32Array): Value => evaluator.step(expr, state, byTarget.get(targetOf(edge)) ?? state);
    return listed.every((edge) => valueOn(edge) === hasBit(edge.subarray(format.edgeBits), place.bit));
  };
  return bits.every(isRight) ? null : "an atom of a temporal formula";
}
