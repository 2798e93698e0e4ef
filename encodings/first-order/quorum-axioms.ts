// The axioms of the sorts of quorums. First-order logic cannot count, so each fact that follows from the cardinalities
// is first proved by a query of integer arithmetic, for every size that the claim covers.
import type { Span } from "../../src/base/span.ts";
import type { DefId } from "../../src/core/ir/ir.ts";
import type { Value } from "../../src/core/value/index.ts";
import { all, call, type Formula } from "./formula.ts";
import { haveCommonMembers } from "./free-sets.ts";
import { type LiftedSet, NotLifted } from "./lifted.ts";

/** Returns whether the solver finds these lines of SMT-LIB unsatisfiable. */
export type Refuted = (lines: readonly string[]) => Promise<boolean>;

/** A finite set whose size is open, and which is the same in all states: a parameter set, a constant set of integers,
 *  or an interval such as `1..N`. */
export interface Universe {
  readonly set: LiftedSet;
  /** The sort of its elements. */
  readonly sort: string;
  /** All that is known of its size `n`. It may mention the open integers. */
  readonly sizes: Formula;
  /** Its size, if that is a term over the open integers. */
  readonly size?: Formula;
}

/** Subsets of a universe that the spec chooses by their cardinality, or that the configuration lists. */
export type Quorums =
  /** `condition` relates the size `q` of a quorum to the size `n` of the whole set. */
  | { readonly kind: "counted"; readonly condition: Formula; readonly span: Span }
  | { readonly kind: "listed"; readonly definition: DefId; readonly name: string; readonly sets: readonly Value[] };

/** A sort of quorums. The relation `sort_has` holds only of a quorum and one of its members. */
export interface QuorumSort {
  readonly sort: string;
  readonly of: Universe;
  readonly quorums: Quorums;
}

/** Returns the axioms that quorums have members, and intersect, where they do at every size. `refuted` must know the
 *  open integers. Throws NotLifted if the family may be empty, since a sort is never empty, or if a superset of a quorum
 *  may not be a quorum. */
export async function quorumAxioms(
  sorts: readonly QuorumSort[],
  inUniverse: (of: Universe, term: Formula) => Formula,
  refuted: Refuted,
): Promise<readonly string[]> {
  const axioms: string[] = [];
  for (const [i, a] of sorts.entries()) {
    const { sort, of, quorums } = a;
    const has = (quorum: string, member: string, its = sort): Formula =>
      all([call(`${its}_has`, [quorum, member]), inUniverse(of, member)]);
    const isImpossible = (facts: readonly Formula[]): Promise<boolean> =>
      refuted([
        "(declare-const n Int) (declare-const p Int) (declare-const r Int)",
        `(assert ${all([of.sizes, "(<= 0 p n)", "(<= 0 r n)", ...facts])})`,
      ]);
    if (quorums.kind === "counted") {
      const isQuorum = (size: string): Formula => withSize(quorums.condition, size);
      const isBroken = `(or (not ${isQuorum("n")}) (and (<= p r) ${isQuorum("p")} (not ${isQuorum("r")})))`;
      if (!(await isImpossible([isBroken])))
        throw new NotLifted("the quorums may not be a non-empty family closed under supersets", quorums.span);
      const pair = all([has("a", "x"), has("a", "y"), "(not (= x y))"]);
      if (of.sizes !== "(<= 1 n)" && (await isImpossible([isQuorum("p"), "(< p 2)"])))
        axioms.push(`(assert (forall ((a ${sort})) (exists ((x ${of.sort}) (y ${of.sort})) ${pair})))`);
    }
    for (const b of sorts.slice(i).filter((other) => other.of === of)) {
      const theirs = b.quorums;
      // two subsets can be disjoint if their sizes add up to at most n
      const intersect =
        quorums.kind === "counted" && theirs.kind === "counted"
          ? await isImpossible([withSize(quorums.condition, "p"), withSize(theirs.condition, "r"), "(<= (+ p r) n)"])
          : quorums.kind === "listed" && theirs.kind === "listed" && haveCommonMembers(quorums.sets, theirs.sets);
      const both = all([has("a", "x"), has("b", "x", b.sort)]);
      if (intersect) axioms.push(`(assert (forall ((a ${sort}) (b ${b.sort})) (exists ((x ${of.sort})) ${both})))`);
      else if (a === b && quorums.kind === "counted" && (await isImpossible([withSize(quorums.condition, "0")])))
        axioms.push(`(assert (forall ((a ${sort})) (exists ((x ${of.sort})) ${has("a", "x")})))`);
    }
  }
  return axioms;
}

const withSize = (condition: Formula, size: string): Formula => `(let ((q ${size})) ${condition})`;
