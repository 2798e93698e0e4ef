// Applies a value that is a function in only some of its cases, such as "None or a record".
import { cases, functionOf, type Lifted, type LiftedFunction, nothing, partialCases } from "./lifted.ts";

/** Returns `f` of the cases that are functions. Evaluation fails in the others, and where `f` returns `nothing`, so
 *  those get the value of another case: a field then has one kind, whichever variants lack it. */
export function eachFunction(value: Lifted, f: (value: LiftedFunction) => Lifted): Lifted {
  const branches = value.kind === "cases" ? value.branches : [{ when: "true", value }];
  const defined = branches.flatMap(({ when, value: v }) => {
    const applied = functionOf(v);
    const result = applied === null ? nothing : f(applied);
    return result === nothing ? [] : [{ when, value: result }];
  });
  if (value.kind !== "cases") return defined.at(0)?.value ?? nothing;
  return defined.length === branches.length ? cases(defined) : partialCases(defined);
}
