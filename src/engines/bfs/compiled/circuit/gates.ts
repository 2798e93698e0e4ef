// Lowers terms to the kernel's only gate: the conjunction of two operands, each of which may be negated.
import { Unsupported } from "../../../../../encodings/tla/index.ts";
import { noSpan } from "../../../../base/span.ts";
import { nodeKind, type Term, type TermTable } from "../../../../solver/term/term-table.ts";
import type { Features } from "../features.ts";
import type { CircuitState } from "./circuit-state.ts";
import { coneOf, operandsOf } from "./cone.ts";

/** An and-inverter graph. A literal is twice a node, plus 1 if it is negated. Node 0 is TRUE, node f + 1 is feature f,
 *  and the gates follow from `firstGate` on, each after its operands. */
export interface Gates {
  readonly firstGate: number;
  /** The two literals of each gate, by its node. */
  readonly left: readonly number[];
  readonly right: readonly number[];
  readonly literalOf: (root: Term) => number;
}

/** Throws `Unsupported` if a root depends on anything but the state. */
export function gatesOf(terms: TermTable, state: CircuitState, features: Features, roots: Iterable<Term>): Gates {
  const firstGate = features.all.length + 1;
  const left = Array<number>(firstGate).fill(0);
  const right = Array<number>(firstGate).fill(0);
  const and = (a: number, b: number): number => {
    left.push(a);
    return 2 * (right.push(b) - 1);
  };
  const ite = (c: number, a: number, b: number): number => and(and(c, a) ^ 1, and(c ^ 1, b) ^ 1) ^ 1;
  const ofVariable = (node: number): number => {
    const atom = state.atoms.get(node);
    if (atom === undefined) throw new Unsupported("a choice cannot be enumerated", noSpan);
    const has = (label: number): number => 2 * (features.numberOf(atom.slot, label) + 1);
    if (atom.value > 0) return has(atom.value);
    const lacksEach = atom.slot.labels.slice(1).map((_, i) => has(i + 1) ^ 1);
    return lacksEach.reduce((all, lacks) => and(all, lacks));
  };
  const literals = new Int32Array(terms.size);
  const literalOf = (term: Term): number => literals[term >> 1] ^ (term & 1);
  for (const node of coneOf(terms, roots)) {
    const [a, b, c] = operandsOf(terms, node).map(literalOf);
    const kind = terms.kind(node);
    if (kind === nodeKind.and) literals[node] = and(a, b);
    else if (kind === nodeKind.xor) literals[node] = ite(a, b ^ 1, b);
    else literals[node] = kind === nodeKind.ite ? ite(a, b, c) : ofVariable(node);
  }
  return { firstGate, left, right, literalOf };
}
