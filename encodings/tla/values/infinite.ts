import { FALSE, TRUE, type Term } from "../../../src/solver/term/term-table.ts";
import { factorsOf, inhabitedKinds } from "./lazy-set.ts";
import type { Lazy, Sym } from "./sym.ts";
import type { SymTable } from "./sym-table.ts";

/** Whether the form of `s` shows that it is the empty set in every state. */
export function isPlainlyEmpty(s: Sym): boolean {
  if (s.kind === "ground")
    return typeof s.value === "object" && s.value.kind === "set" && s.value.elements.length === 0;
  if (s.kind !== "lazy") return false;
  const { set } = s;
  if (set.kind === "functions") return isPlainlyEmpty(set.range) && isPlainlyInhabited(set.domain);
  return factorsOf(set)?.some(isPlainlyEmpty) === true;
}

const isPlainlyInhabited = (s: Sym): boolean => {
  if (s.kind !== "lazy") return s.kind === "ground" && !isPlainlyEmpty(s);
  const { set } = s;
  if (set.kind === "functions") return isPlainlyInhabited(set.range);
  return factorsOf(set)?.every(isPlainlyInhabited) ?? inhabitedKinds.includes(set.kind);
};

/** Is `s` a set that is made from an infinite one, and cannot be enumerated in some state? `S \X Nat` is, unless S is
 *  empty in every state. A union of kinds is not looked into. */
export function isInfinite(s: Sym): boolean {
  if (s.kind !== "lazy") return false;
  const { set } = s;
  switch (set.kind) {
    case "naturals":
    case "integers":
    case "reals":
    case "strings":
    case "partial":
      return true;
    case "sequences":
      return !isPlainlyEmpty(set.base);
    case "bounded":
      return isInfinite(set.set);
    case "powerset":
      return isInfinite(set.base);
    case "functions":
      return [set.domain, set.range].some(isInfinite) && ![set.domain, set.range].some(isPlainlyEmpty);
    case "records":
    case "product":
      return factorsOf(set)?.some(isInfinite) === true && !isPlainlyEmpty(s);
    case "union":
      return isInfinite(set.left) || isInfinite(set.right);
    case "difference":
      return isInfinite(set.left);
    case "intersection":
      return isInfinite(set.left) && isInfinite(set.right);
    case "filter":
      return isInfinite(set.base);
    case "interval":
      return false;
  }
}

/** Does TLC compare an infinite set of this form, with at least itself? */
function isComparable(s: Sym): boolean {
  if (!isInfinite(s) || s.kind !== "lazy") return true;
  switch (s.set.kind) {
    case "naturals":
    case "integers":
    case "reals":
    case "strings":
      return true;
    case "powerset":
    case "sequences":
      return isComparable(s.set.base);
    case "functions":
      return isComparable(s.set.domain) && isComparable(s.set.range);
    case "records":
    case "product":
      return factorsOf(s.set)?.every(isComparable) === true;
    case "filter":
      return s.set.subsets !== null && isComparable(s.set.base);
    default:
      return false;
  }
}

type Finder = (m: SymTable, s: Sym) => Term;

/** A function that says when a value has an infinite set like these, or a function that is taken point by point, at any
 *  depth. Looks once at each value that has none. */
function finder(wanted: (lazy: Lazy) => boolean): Finder {
  const none = new WeakSet<Sym>();
  const look: Finder = (m, s) => {
    const { terms } = m;
    switch (s.kind) {
      case "pointwise":
        return TRUE;
      case "lazy":
        return isInfinite(s) && wanted(s) ? TRUE : FALSE;
      case "set":
        return terms.any(s.cells.map((c) => terms.and(c.guard, find(m, c.value))));
      case "function":
        return terms.any(s.cells.map((c) => terms.and(c.guard, terms.or(find(m, c.key), find(m, c.value)))));
      case "union":
        return terms.any(s.alternatives.map((a) => terms.and(a.guard, find(m, a.value))));
      default:
        return FALSE;
    }
  };
  const find: Finder = (m, s) => {
    if (s.kind === "pointwise") return TRUE;
    if (!m.unlisted || none.has(s)) return FALSE;
    const found = look(m, s);
    if (found === FALSE) none.add(s);
    return found;
  };
  return find;
}

/** When `s` has a part that cannot be listed. */
export const unlistedIn = finder(() => true);

/** When `s` has a part that is not even comparable with itself. */
export const incomparableIn = finder((lazy) => !isComparable(lazy));
