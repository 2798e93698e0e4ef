import { domainList, rangeList } from "../value/apply.ts";
import type { Value } from "../value/value.ts";
import type { Trace } from "./trace.ts";

/** Returns the strings in a trace, field names included, and the integers in the domains of its functions and tuples. */
export function stringsAndKeys({ states }: Trace): readonly Value[] {
  const found = new Set<Value>();
  const visit = (value: Value): void => {
    if (typeof value === "string") found.add(value);
    if (typeof value !== "object" || value.kind === "model") return;
    if (value.kind === "set") return value.elements.forEach(visit);
    for (const key of domainList(value))
      if (typeof key === "number" || typeof key === "bigint") found.add(key);
      else visit(key);
    rangeList(value).forEach(visit);
  };
  for (const { values } of states) values.forEach(visit);
  return [...found];
}
