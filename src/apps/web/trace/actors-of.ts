import type { Trace } from "../../../core/trace/index.ts";
import { domainList, equalValues, isFunction, valueAt } from "../../../core/value/index.ts";
import { nameOf } from "./step-title.ts";

/** For each state, the process that takes the step to it; null where the step's label does not say. */
export type Actors = readonly (string | null)[];

/**
 * Finds the process of each step of PlusCal, which need not change `pc`. It is the process whose `pc` is the step's
 * label. An algorithm without `pc` names each step after its process, and `singles` has the ids of those processes.
 */
export function actorsOf({ variables, states }: Trace, singles: Readonly<Record<string, string>> = {}): Actors {
  return states.map(({ action }, i) => {
    if (i === 0 || action === null) return null;
    const pc = states[i - 1].values[variables.indexOf("pc")];
    const atLabel = isFunction(pc) ? domainList(pc).filter((key) => valueAt(pc, [key]) === action.name) : [];
    const self = action.arguments.at(0)?.value;
    const actor =
      atLabel.length === 1 ? atLabel[0] : atLabel.find((key) => self !== undefined && equalValues(key, self));
    if (actor !== undefined) return nameOf(actor);
    return Object.hasOwn(singles, action.name) ? singles[action.name] : null;
  });
}
