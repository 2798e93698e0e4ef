// Of the lemmas that hold in the sample, the cheapest is tried first. The prices favour what a person would write, and
// what is unlikely to hold by accident. A plain comparison costs 1.
import { isComparison, literalOf, type Node, walk } from "../logic/node.ts";

export const costs = {
  atom: 1,
  /** An equation of whole functions, and a formula with \A. */
  wholeValue: 1.6,
  universal: 1.3,
  /** A comparison that is weaker than what the text says, and the surcharge for one that merely holds in the state. */
  weakened: 1.15,
  guess: 1,
  /** The surcharge for an \A over messages that mentions a quorum. */
  mixedQuantifier: 3,
  /** The surcharge for a fact about the member that completes a quorum. Such a lemma counts members, so it holds only
   *  for quorums of one size. */
  lastMember: 1.5,
  /** Each variable of a lemma, and the existence of a message of some kind. */
  variable: 0.45,
  tag: 0.5,
  /** Whole lemmas: a predicate that the spec's author wrote, the same for all its arguments, a counter that tracks a
   *  quantity, a linear inequality, and a lemma of the forward source. */
  stated: 0.5,
  statedForAll: 0.9,
  tracking: 1.2,
  template: 2.6,
  quorum: 2.8,
  max: 18,
} as const;

const leftovers: ReadonlySet<string> = new Set(["if", "except", "append", "function", "merge"]);

/** Returns the surcharge for what is odd in a formula: the model's bounds, numbers, and the remains of updates. */
export function oddityOf(f: Node): number {
  let cost = 0;
  walk(f, (n) => {
    if (leftovers.has(n.op)) cost += 1.5;
    if (n.op === "offset") cost += 0.15;
    if (n !== f && n.op === "=" && n.parts.every(({ op }) => op === "variable")) cost += 0.6;
    for (const part of isComparison(n) ? n.parts : []) {
      const number = literalOf(part);
      if (typeof number === "number") cost += Math.abs(number) > 1 ? 0.8 : 0.1;
      if (part.op === "named" && n.op.startsWith("<")) cost += 3;
    }
  });
  return cost;
}

/** Like `oddityOf`, with a small price for its length. */
export const surchargeOf = (f: Node): number => oddityOf(f) + 0.004 * f.size;
