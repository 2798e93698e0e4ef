// Applies a value that is a function in only some of its cases, such as "None or a record".
import { type Formula, no, yes } from "./formula.ts";
import {
  cases,
  functionOf,
  type Lifted,
  type LiftedFunction,
  nothing,
  partialCases,
  type Single,
  test,
} from "./lifted.ts";

/** Returns `f` of the cases that are functions. Evaluation fails in the others, and where `f` returns `nothing`, so
 *  those get the value of another case: a field then has one kind, whichever variants lack it. */
export function eachFunction(value: Lifted, f: (value: LiftedFunction) => Lifted): Lifted {
  const branches = value.kind === "cases" ? value.branches : [{ when: yes, value }];
  const defined = branches.flatMap(({ when, value: v }) => {
    const applied = functionOf(v);
    const result = applied === null ? nothing : f(applied);
    return result === nothing ? [] : [{ when, value: result }];
  });
  if (value.kind !== "cases") return defined.at(0)?.value ?? nothing;
  return defined.length === branches.length ? cases(defined) : partialCases(defined);
}

/** Returns the cases of an optional sequence that are functions, and the condition that it is a model value instead.
 *  Any other value is unchanged. */
export function optionalSequence(value: Lifted): { readonly value: Lifted; readonly isMissing: Formula } {
  const isModelValue = (v: Single): boolean =>
    v.kind === "ground" && typeof v.value === "object" && v.value.kind === "model";
  const branches = value.kind === "cases" ? value.branches.map((branch) => branch.value) : [];
  const isOptional = branches.some(isModelValue) && branches.every((v) => isModelValue(v) || functionOf(v) !== null);
  if (!isOptional) return { value, isMissing: no };
  return { value: eachFunction(value, (f) => f), isMissing: test(value, (v) => (isModelValue(v) ? yes : no)) };
}
