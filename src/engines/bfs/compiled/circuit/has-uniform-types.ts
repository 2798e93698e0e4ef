import { sortOf } from "../../../../../encodings/tla/values/parts.ts";
import { absent, type Composite, Domains, keyOf, type Slot } from "../../../../../encodings/finite-domains/domains.ts";

/** Whether no comparison between two values of a slot can fail, as that of a number with a string does. It may wrongly
 *  return false. */
export function hasUniformTypes(slot: Slot): boolean {
  const sorts = new Set(slot.labels.map((label) => (typeof label === "symbol" ? label : sortOf(label))));
  sorts.delete(absent);
  sorts.delete("model");
  const isUniform = (composite: Composite): boolean =>
    composite.members.every(hasUniformTypes) && hasUniformTypes(slotOfKeys(slot, composite));
  return sorts.size <= 1 && [...slot.composites.values()].every(isUniform);
}

/** Returns a slot whose values are the elements of a set, or the arguments of a function. */
function slotOfKeys({ variable }: Slot, { members }: Composite): Slot {
  const domains = new Domains([variable], { maxLabels: Infinity, maxSlots: Infinity });
  for (const member of members) domains.add([keyOf(member)]);
  return domains.roots[0];
}
