// Quint's simulator keeps each parameter in one register, and does not restore it after a call. If an operator that is
// passed to a definition calls that definition again, the outer call goes on with the arguments of the inner one:
// `twice(n => n + twice(abs, 2), 0)` applies `abs` the second time. Talus follows the language.
import { childrenOf, type QuintExpr, type QuintOutput } from "./quint-ir.ts";
import { arityOf } from "./quint-types.ts";
import { definedAs, type Reached } from "./reach.ts";

/** Returns the reached calls during which a definition may be called again before it has returned. */
export function reentrantCalls({ uses, binders }: Reached, output: QuintOutput): readonly QuintExpr[] {
  /** The ids of the definitions to which an expression passes an operator, directly or through definitions. */
  const callees = new Map<QuintExpr | null, ReadonlySet<number>>();
  const calleesOf = (e: QuintExpr | null): readonly number[] => [...(callees.get(e) ?? [])];
  const calls: QuintExpr[] = [];
  for (const e of uses.keys()) {
    const binder = binders.get(e);
    const parts = childrenOf(e);
    const passed = parts.filter((part) => part.kind === "lambda" || arityOf(output, part.id) > 0);
    const active = [...calleesOf(definedAs(binder)), ...(binder !== undefined && passed.length > 0 ? [binder.id] : [])];
    if (passed.flatMap(calleesOf).some((id) => active.includes(id))) calls.push(e);
    callees.set(e, new Set([...active, ...parts.flatMap(calleesOf)]));
  }
  return calls;
}
