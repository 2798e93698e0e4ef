// Inspects and renames the bound variables in SMT-LIB text. `Vocabulary` calls them `x1`, `x2`, ... by their nesting
// depth, and each quantifier or `let` binds one, so regular expressions suffice.
import type { Formula } from "./formula.ts";

/** Matches the start of a binder, capturing its variable; any other parenthesis; a quoted symbol; or a variable. */
const tokens = /\((?:exists|let) (?=\(\((x\d+) )|[()]|\|[^|]*\||\bx\d+\b/g;

/** Returns the names `x1`, `x2`, ... that occur in the formula outside a quantifier or `let` that binds them, in the
 *  order of their first such occurrence. */
export function freeVariables(formula: Formula): readonly string[] {
  const free = new Set<string>();
  const open: (string | undefined)[] = []; // for each open parenthesis, the name that it binds
  for (const [token, bound] of formula.matchAll(tokens)) {
    if (token.startsWith("|")) continue; // a quoted symbol may contain anything
    if (token.startsWith("(")) open.push(bound);
    else if (token === ")") open.pop();
    else if (!open.includes(token)) free.add(token);
  }
  return [...free];
}

/** Returns the formula with its variables numbered in the order in which they occur. */
export function withCanonicalNames(formula: Formula): Formula {
  const numbers = new Map<string, number>();
  return formula.replaceAll(/\bx\d+\b/g, (name) => {
    if (!numbers.has(name)) numbers.set(name, numbers.size);
    return `x${numbers.get(name)}`;
  });
}

/** Returns c if the body applies functions to `x + c` and never to x itself, as it does after `Tail` or `SubSeq`; else null.
 *  Shifting the bound variable x by c gives Z3 a trigger without arithmetic. A shift by a number is a bijection of the
 *  integers, so the guess does not affect soundness. */
export function commonOffset(body: Formula, x: string): Formula | null {
  const shiftedArgument = new RegExp(`\\(\\+ ${x} (\\d+)\\)\\)`, "g"); // as in `(f1 (+ x 2))`
  const plainArgument = new RegExp(`\\(f\\d+ (?:\\w+ )*${x}[ )]`); // as in `(f1 y x)`
  const offsets = new Set([...body.matchAll(shiftedArgument)].map(([, offset]) => offset));
  if (offsets.size !== 1 || plainArgument.test(body)) return null;
  return [...offsets][0];
}
