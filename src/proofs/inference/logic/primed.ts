import type { VariableId } from "../../../core/ir/ir.ts";
import { type Node, node } from "./node.ts";
import { expanded, rewrite } from "./rewrite.ts";

/** Primes the state variables whose bits are set in `variables`; by default all of them. */
export const primed = (n: Node, variables: bigint = -1n): Node =>
  rewrite(n, (part, recurse) => {
    if ((part.reads & variables) === 0n) return part;
    if (part.head.op === "state") return node({ op: "next", index: part.head.index });
    return part.op === "call" ? recurse(expanded(part)) : undefined;
  });

/** Replaces each primed variable by a term. One without a term stays. */
export const unprimed = (n: Node, termOf: (index: VariableId) => Node | undefined): Node =>
  rewrite(n, (part) => (!part.isPrimed ? part : part.head.op === "next" ? termOf(part.head.index) : undefined));
