import { exactText } from "../../../core/value/index.ts";
import { spend, ticks } from "../../../runtime/index.ts";
import { boundBy, labelOf, type Node, type Variable, variableOf } from "./node.ts";
import { expanded } from "./rewrite.ts";

const unordered: ReadonlySet<string> = new Set(["and", "or", "=", "#", "set"]);

/** Returns a key that is equal for formulas which differ only in the names of their bound variables, in the order of
 *  operands that commute, and in whether a predicate is called or spelled out. */
export function canonicalKey(n: Node, scope: readonly Variable[] = []): string {
  spend(ticks.symbolicValue);
  if (n.op === "call") return canonicalKey(expanded(n), scope);
  const [free, bound] = [variableOf(n), boundBy(n)];
  if (free !== undefined) return scope.includes(free) ? `$${scope.lastIndexOf(free)}` : `@${free.id}`;
  if (bound !== undefined)
    return `${n.op}(${canonicalKey(n.parts[0], scope)},${canonicalKey(n.parts[1], [...scope, bound])})`;
  const parts = n.parts.map((part) => canonicalKey(part, scope));
  return `${n.op}${exactText(labelOf(n.head))}(${(unordered.has(n.op) ? parts.sort() : parts).join()})`;
}
