import { domainList, rangeList } from "../../core/value/apply.ts";
import type { Value } from "../../core/value/value.ts";
import { atom, functionOf, integer, recordOf, setOf, truth, tupleOf, Unknown } from "./shape.ts";

/** The shape of a value that is written in the spec or its configuration. */
export function shapeOfValue(value: Value): Unknown {
  if (typeof value === "boolean") return truth();
  if (typeof value === "number") return integer(value);
  if (typeof value === "bigint") return integer();
  if (typeof value === "string" || value.kind === "model") return atom(value);
  if (value.kind === "set") return setOf(common(value.elements));
  if (value.kind === "tuple") return tupleOf(value.elements.map(shapeOfValue));
  const names = domainList(value);
  const values = rangeList(value);
  if (names.length > 0 && names.every((name) => typeof name === "string"))
    return recordOf(names.map((name, i) => [name, shapeOfValue(values[i])]));
  return functionOf(common(names), common(values));
}

function common(values: readonly Value[]): Unknown {
  const all = new Unknown();
  for (const v of values) Unknown.unify(shapeOfValue(v), all);
  return all;
}
