import { isFunction } from "../../../core/value/index.ts";
import { and, not } from "./connectives.ts";
import { elementsOf, holds, valueOf } from "./evaluate.ts";
import { atMost, equal, less, member, some } from "./formulas.ts";
import { boundBy, constant, type Frame, isComparison, isFormula, type Node } from "./node.ts";
import { expanded } from "./rewrite.ts";
import { domain, length } from "./terms.ts";

/**
 * Returns a formula that holds in the frame, and under which the evaluation of `n` from left to right meets an
 * undefined term; null if it meets none there. For `pc[p] = "get" /\ Head(queue) = p` that may be
 * `pc[p] = "get" /\ 1 \notin DOMAIN queue`. In an action, a conjunct with a prime counts as true.
 */
export function whyUndefined(n: Node, at: Frame): Node | null {
  const [first, second, third] = n.parts;
  const bound = boundBy(n);
  if (n.op === "call") return whyUndefined(expanded(n), at);
  if (n.op === "and" || n.op === "or") return inJunction(n, at);
  if (n.op === "if") {
    const isTrue = holds(first, at);
    return whyUndefined(first, at) ?? given(isTrue ? first : not(first), whyUndefined(isTrue ? second : third, at));
  }
  if (bound !== undefined) {
    const outer = bound.value;
    let found = whyUndefined(first, at);
    for (const element of found === null ? elementsOf(valueOf(first, at)) : []) {
      bound.value = element;
      const reason = whyUndefined(second, at);
      found = reason && some(bound, first, reason);
      if (found !== null) break;
    }
    bound.value = outer;
    return found;
  }
  for (const part of n.parts) {
    const found = whyUndefined(part, at);
    if (found !== null) return found;
  }
  return n.isPrimed ? null : ownReason(n, at);
}

const given = (condition: Node, reason: Node | null): Node | null => reason && and(condition, reason);

function inJunction({ op, parts, isPrimed }: Node, at: Frame): Node | null {
  const passed: Node[] = [];
  for (const part of parts) {
    const found = whyUndefined(part, at);
    if (found !== null) return and(...passed, found);
    // an action tries all its disjuncts
    if (part.isPrimed || (isPrimed && op === "or")) continue;
    if (holds(part, at) !== (op === "and")) return null;
    passed.push(op === "and" ? part : not(part));
  }
  return null;
}

/** Precondition: the parts of the node are defined. */
function ownReason(n: Node, at: Frame): Node | null {
  const [first, second, third] = n.parts;
  const hasValue = (part: Node): Node => equal(part, constant(valueOf(part, at) ?? false));
  if (isFormula(n) || n.op === "offset") {
    const needsIntegers = n.op === "offset" || (isComparison(n) && n.op.startsWith("<"));
    const other = needsIntegers ? n.parts.find((part) => typeof valueOf(part, at) !== "number") : undefined;
    return other === undefined ? null : hasValue(other);
  }
  if (valueOf(n, at) !== undefined) return null;
  if (n.op === "opaque") return holds(n.parts[n.parts.length - 1], at) ? null : not(n.parts[n.parts.length - 1]);
  if (!isFunction(valueOf(first, at) ?? false)) return hasValue(first);
  if (n.op === "apply") return not(member(second, domain(first)));
  if (n.op === "tail") return atMost(length(first), constant(0));
  if (n.op !== "slice") return null;
  const startsEarly = atMost(second, constant(0));
  return and(atMost(second, third), holds(startsEarly, at) ? startsEarly : less(length(first), third));
}
