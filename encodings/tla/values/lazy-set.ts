import type { Term } from "../../../src/solver/term/term-table.ts";
import type { Context } from "../context.ts";
import type { Sym } from "./sym.ts";

/** A set that is kept as the expression's form, because it is infinite or too large to enumerate. */
export type LazySet =
  | { readonly kind: "powerset"; readonly base: Sym }
  | { readonly kind: "functions"; readonly domain: Sym; readonly range: Sym }
  /** The functions of `Gen`, whose domain is in `domains`. The set counts as infinite. */
  | { readonly kind: "partial"; readonly domains: Sym; readonly range: Sym }
  | { readonly kind: "records"; readonly fields: readonly { readonly name: string; readonly set: Sym }[] }
  | { readonly kind: "product"; readonly factors: readonly Sym[] }
  | { readonly kind: "sequences"; readonly base: Sym }
  /** The elements of SUBSET S or Seq(S), which is infinite or large, that have at most so many elements themselves. */
  | { readonly kind: "bounded"; readonly set: Sym; readonly most: number }
  | { readonly kind: "interval"; readonly low: Sym; readonly high: Sym }
  | { readonly kind: "union"; readonly left: Sym; readonly right: Sym }
  /** \cap of two infinite sets. */
  | { readonly kind: "intersection"; readonly left: Sym; readonly right: Sym }
  /** `removes` tests membership in `right`, which may be infinite, when a model is decoded. */
  | { readonly kind: "difference"; readonly left: Sym; readonly right: Sym; readonly removes: (x: Sym) => Term }
  /** The elements of an infinite set that satisfy a predicate. */
  | {
      readonly kind: "filter";
      readonly base: Sym;
      readonly test: (cx: Context, x: Sym) => Term;
      readonly subsets: SizedSubsets | null;
    }
  | { readonly kind: "naturals" }
  | { readonly kind: "integers" }
  | { readonly kind: "reals" }
  | { readonly kind: "strings"; readonly suffix?: string | undefined };

/** Says that a filter is `{T \in SUBSET universe : Cardinality(T) = size}`. */
export interface SizedSubsets {
  readonly universe: Sym;
  readonly size: Sym;
}

/** The kinds of sets that have an element, whatever their operands are. */
export const inhabitedKinds: readonly LazySet["kind"][] = [
  "powerset",
  "sequences",
  "partial",
  "bounded",
  "naturals",
  "integers",
  "reals",
  "strings",
];

/** The operands of a set of tuples or records; null for any other set. */
export const factorsOf = (set: LazySet): readonly Sym[] | null =>
  set.kind === "product" ? set.factors : set.kind === "records" ? set.fields.map((field) => field.set) : null;

/** Returns null unless `s` is a lazy set of the subsets of one size. */
export const subsetsOf = (s: Sym): SizedSubsets | null =>
  s.kind === "lazy" && s.set.kind === "filter" ? s.set.subsets : null;
