import { nodeKind, not, type Term, type TermTable } from "./term-table.ts";

/** Flattens nested disjunctions into their distinct disjuncts. Returns `[t]` if `root` is not a disjunction. */
export function disjuncts(table: TermTable, root: Term): readonly Term[] {
  const found = new Set<Term>();
  const seen = new Set<Term>();
  const stack = [root];
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    if (seen.has(next)) continue;
    seen.add(next);
    // the lowest bit of a term negates its node, and a disjunction is stored as a negated conjunction
    const node = next >> 1;
    if ((next & 1) === 1 && table.kind(node) === nodeKind.and)
      stack.push(not(table.second(node)), not(table.first(node)));
    else found.add(next);
  }
  return [...found];
}
