import { nodeKind, not, type Term, type TermTable } from "./term-table.ts";

/** Flattens nested disjunctions into their distinct disjuncts. Returns `[t]` if `t` is not a disjunction. */
export function disjuncts(table: TermTable, t: Term): readonly Term[] {
  const found = new Set<Term>();
  const seen = new Set<Term>();
  const stack = [t];
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    if (seen.has(next)) continue;
    seen.add(next);
    const node = next >> 1;
    if ((next & 1) === 1 && table.kind(node) === nodeKind.and)
      stack.push(not(table.second(node)), not(table.first(node)));
    else found.add(next);
  }
  return [...found];
}
