import type { Context } from "./context.ts";
import { hullSize } from "./intervals.ts";
import type { Inputs } from "./outcome.ts";
import { partsOf } from "./parts.ts";
import type { Sym } from "./sym.ts";

/** Whether inputs should select an element of `set`, because it is too large for one branch per element. */
export function wantsPick(cx: Context, set: Sym, inputs: Inputs): boolean {
  return partsOf(set).some(({ value }) => {
    if (inputs.sparing) return inputs.areFor(value);
    if (value.kind !== "lazy") return false;
    const lazy = value.set;
    if (lazy.kind === "interval") return hullSize(cx.m, lazy) > cx.machine.limits.expansion;
    return lazy.kind !== "product" || lazy.factors.some((factor) => wantsPick(cx, factor, inputs));
  });
}
