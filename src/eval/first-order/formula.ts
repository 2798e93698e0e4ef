/** A formula or a term of first-order logic, as text of SMT-LIB. */
export type Formula = string;

export const yes: Formula = "true";
export const no: Formula = "false";

export function not(f: Formula): Formula {
  if (f === yes) return no;
  if (f === no) return yes;
  return f.startsWith("(not ") ? f.slice(5, -1) : `(not ${f})`;
}

export const all = (items: readonly Formula[]): Formula => junction("and", items, yes, no);

export const any = (items: readonly Formula[]): Formula => junction("or", items, no, yes);

function junction(operator: string, items: readonly Formula[], neutral: Formula, decisive: Formula): Formula {
  const set = new Set(items);
  const kept = [...set].filter((f) => f !== neutral);
  if (kept.some((f) => f === decisive || set.has(not(f)))) return decisive;
  return kept.length === 0 ? neutral : kept.length === 1 ? kept[0] : `(${operator} ${kept.join(" ")})`;
}

export const iff = (a: Formula, b: Formula): Formula =>
  a === yes ? b : b === yes ? a : a === no ? not(b) : b === no ? not(a) : `(= ${a} ${b})`;

export const choose = (condition: Formula, then: Formula, other: Formula): Formula =>
  condition === yes || then === other ? then : condition === no ? other : `(ite ${condition} ${then} ${other})`;

/** `(f x y)`, or `f` where there are no arguments. */
export const call = (name: string, args: readonly Formula[]): Formula =>
  args.length === 0 ? name : `(${name} ${args.join(" ")})`;
