// Builds SMT-LIB formulas as text. The constructors fold constants, so callers can recognize a trivial formula by
// comparing it with `yes` or `no`.
/** A formula or a term of first-order logic, as text of SMT-LIB. */
export type Formula = string;

export const yes: Formula = "true";
export const no: Formula = "false";

export function not(f: Formula): Formula {
  if (f === yes) return no;
  if (f === no) return yes;
  return f.startsWith("(not ") ? f.slice("(not ".length, -1) : `(not ${f})`;
}

/** Returns the conjunction. */
export const all = (items: readonly Formula[]): Formula => junction("and", items, yes, no);

/** Returns the disjunction. */
export const any = (items: readonly Formula[]): Formula => junction("or", items, no, yes);

/** Drops duplicates and `neutral` items. Returns `decisive` if that is an item, or if two items are complementary. */
function junction(operator: string, items: readonly Formula[], neutral: Formula, decisive: Formula): Formula {
  const proper = items.filter((f) => f !== neutral);
  if (proper.includes(decisive)) return decisive;
  if (proper.length < 2) return proper.at(0) ?? neutral;
  // an action nests a junction for each conjunct, so hashing or joining the rest at each would take quadratic time
  const [a, b] = proper;
  if (proper.length === 2 && Math.abs(a.length - b.length) > "(not )".length) return `(${operator} ${a} ${b})`;
  const set = new Set(proper);
  const kept = [...set];
  if (kept.some((f) => set.has(not(f)))) return decisive;
  return kept.length === 1 ? kept[0] : `(${operator} ${kept.join(" ")})`;
}

/** Returns the equivalence of two formulas, which is also the equality of two terms. */
export function iff(a: Formula, b: Formula): Formula {
  if (a === yes) return b;
  if (b === yes) return a;
  if (a === no) return not(b);
  if (b === no) return not(a);
  return `(= ${a} ${b})`;
}

/** Returns `IF condition THEN then ELSE other`. */
export function choose(condition: Formula, then: Formula, other: Formula): Formula {
  if (condition === yes || then === other) return then;
  return condition === no ? other : `(ite ${condition} ${then} ${other})`;
}

/** Returns the application `(f x y)`, or just `f` if there are no arguments. */
export const call = (name: string, args: readonly Formula[]): Formula =>
  args.length === 0 ? name : `(${name} ${args.join(" ")})`;
