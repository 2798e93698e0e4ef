import { remember } from "../../base/remember.ts";
import { exactText } from "../value/print.ts";
import { boundLocals } from "./bound-locals.ts";
import { children } from "./children.ts";
import type { Argument } from "./ir.ts";
import { referenceOf } from "./same-expression.ts";
import { labelOf } from "./same-node.ts";

/** Returns a key for maps, which is equal for expressions of one program that differ only in spans and names. Unlike
 *  `sameExpression`, it distinguishes bound variables by their ids. */
export const expressionKey: (e: Argument) => string = remember((e: Argument) => {
  return `${e.kind} ${nodeKey(e)} ${boundLocals(e).join()}(${children(e).map(expressionKey).join()})`;
}, new WeakMap<Argument, string>());

/** Identifies a node among those of its kind, ignoring its children: by its value, its referent or its operator. */
function nodeKey(e: Argument): string | number {
  if (e.kind === "literal") return exactText(e.value);
  if ("id" in e) return e.id;
  return referenceOf(e) ?? labelOf(e);
}
