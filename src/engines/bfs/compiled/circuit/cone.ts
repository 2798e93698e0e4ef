import { spend, ticks } from "../../../../runtime/index.ts";
import { nodeKind, type Term, type TermTable } from "../../../../solver/term/term-table.ts";

/** Returns the operands of a gate; none for a variable or the constant. */
export function operandsOf(terms: TermTable, node: number): readonly Term[] {
  const kind = terms.kind(node);
  if (kind === nodeKind.ite) return [terms.first(node), terms.second(node), terms.third(node)];
  return kind === nodeKind.and || kind === nodeKind.xor ? [terms.first(node), terms.second(node)] : [];
}

/** Returns the nodes that the roots depend on, operands first, without the constant. */
export function coneOf(terms: TermTable, roots: Iterable<Term>): readonly number[] {
  const isUsed = new Uint8Array(terms.size);
  for (const root of roots) isUsed[root >> 1] = 1;
  const nodes: number[] = [];
  for (let node = terms.size - 1; node > 0; node--) {
    if (isUsed[node] === 0) continue;
    nodes.push(node);
    for (const operand of operandsOf(terms, node)) isUsed[operand >> 1] = 1;
  }
  spend(nodes.length * ticks.termVisit);
  return nodes.reverse();
}
