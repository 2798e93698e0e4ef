// Natural numbers as terms, for the number of ways to take a step.
import { FALSE, type Term, type TermTable, TRUE } from "../../../../solver/term/term-table.ts";

/** The bits of a number, from the lowest on. A last bit at index `maxBits` says that the number is too large. */
export type Count = readonly Term[];

/** The kernel keeps the ways of a step in 16 bits, and their sum for a state in 31. */
export const maxBits = 12;

export const one: Count = [TRUE];

/** Returns the number where `condition` holds, and 0 elsewhere. */
export const where = (terms: TermTable, condition: Term, count: Count): Count =>
  trimmed(count.map((bit) => terms.and(condition, bit)));

/** Adds in a balanced tree, which keeps the numbers narrow. */
export function sum(terms: TermTable, counts: readonly Count[]): Count {
  if (counts.length <= 1) return counts[0] ?? [];
  const half = counts.length >> 1;
  return add(terms, sum(terms, counts.slice(0, half)), sum(terms, counts.slice(half)));
}

export function times(terms: TermTable, left: Count, right: Count): Count {
  const shifted = right.map((bit, i) => saturated(terms, [...Array<Term>(i).fill(FALSE), ...where(terms, bit, left)]));
  return sum(terms, shifted);
}

function add(terms: TermTable, left: Count, right: Count): Count {
  const bits: Term[] = [];
  let carry = FALSE;
  for (let i = 0; i < Math.max(left.length, right.length); i++) {
    const [a, b] = [left[i] ?? FALSE, right[i] ?? FALSE];
    const either = terms.xor(a, b);
    bits.push(terms.xor(either, carry));
    carry = terms.or(terms.and(a, b), terms.and(either, carry));
  }
  return saturated(terms, [...bits, carry]);
}

const saturated = (terms: TermTable, bits: Count): Count =>
  trimmed(bits.length <= maxBits ? bits : [...bits.slice(0, maxBits), terms.any(bits.slice(maxBits))]);

const trimmed = (bits: Count): Count => bits.slice(0, bits.findLastIndex((bit) => bit !== FALSE) + 1);
