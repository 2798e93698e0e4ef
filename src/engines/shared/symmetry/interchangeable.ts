import type { Program } from "../../../core/ir/ir.ts";
import type { ModelValue, Value } from "../../../core/value/value.ts";
import { constantSets } from "./constant-sets.ts";

/** The disjoint sets of at least two model values that constants of the program are. That they are interchangeable is a
 *  guess (CHOOSE can tell them apart): what is learned by it is checked again with the whole certificate. */
export function interchangeable(program: Program): readonly (readonly ModelValue[])[] {
  const groups: (readonly ModelValue[])[] = [];
  const taken = new Set<Value>();
  for (const { elements } of constantSets(program).values()) {
    const models = elements.filter((v): v is ModelValue => typeof v === "object" && v.kind === "model");
    if (models.length < 2 || models.length < elements.length || models.some((v) => taken.has(v))) continue;
    models.forEach((v) => taken.add(v));
    groups.push(models);
  }
  return groups;
}
