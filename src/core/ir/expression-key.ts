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
  const own = e.kind === "literal" ? exactText(e.value) : "id" in e ? e.id : (referenceOf(e) ?? labelOf(e));
  return `${e.kind} ${own} ${boundLocals(e).join()}(${children(e).map(expressionKey).join()})`;
}, new WeakMap<Argument, string>());
