import type { Context } from "../context.ts";
import { hullSize } from "../operators/intervals.ts";
import type { Inputs } from "./outcome.ts";
import { partsOf } from "../values/parts.ts";
import type { Sym } from "../values/sym.ts";

/** Decides how an action chooses from `set`. True: free solver variables (`inputs`) pick one element, because the set
 *  is too large for one branch per element. False: the set is enumerated. */
export function wantsPick(cx: Context, set: Sym, inputs: Inputs): boolean {
  return partsOf(set).some(({ value }) => {
    // sparing inputs are used only for certain kinds of set
    if (inputs.sparing) return inputs.areFor(value);
    if (value.kind !== "lazy") return false;
    const lazy = value.set;
    if (lazy.kind === "interval") return hullSize(cx.m, lazy) > cx.machine.limits.expansion;
    // any other lazy set, such as SUBSET S, is picked from; a product only if one of its factors is
    return lazy.kind !== "product" || lazy.factors.some((factor) => wantsPick(cx, factor, inputs));
  });
}
