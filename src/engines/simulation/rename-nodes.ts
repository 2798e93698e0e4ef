import { makeSet, makeTuple, recordOfSorted } from "../../core/value/construct.ts";
import type { Value } from "../../core/value/index.ts";
import { spend, ticks, tuning } from "../../runtime/index.ts";
import { partsOf } from "./abstraction.ts";
import type { Step } from "./path.ts";

/** Returns a random permutation of the nodes. `below` returns a random integer below its argument. */
export function randomRenaming(nodes: readonly Value[], below: (limit: number) => number): ReadonlyMap<Value, Value> {
  spend(nodes.length * ticks.element);
  const rest = [...nodes];
  return new Map(nodes.map((node) => [node, rest.splice(below(rest.length), 1)[0]]));
}

/** Returns the step with other nodes in its choices. A number inside a record or tuple may be a counter, and is kept.
 *  The result is only a hint for `Stepper.imitate`, so the spec need not be symmetric. */
export function renameNodes({ action, choices }: Step, names: ReadonlyMap<Value, Value>): Step {
  const rename = (value: Value, renamesNumbers: boolean, depth: number): Value => {
    if (typeof value !== "object" || value.kind === "model")
      return typeof value === "number" && !renamesNumbers ? value : (names.get(value) ?? value);
    const parts = partsOf(value);
    const { maxValueDepth, maxValueWidth } = tuning.guided;
    if (value.kind === "function" || depth > maxValueDepth || parts.length > maxValueWidth) return value;
    spend((1 + parts.length) * ticks.element);
    const renamed = parts.map((part) => rename(part, renamesNumbers && value.kind === "set", depth + 1));
    if (renamed.every((part, i) => part === parts[i])) return value;
    if (value.kind === "record") return recordOfSorted(value.fields, renamed);
    return value.kind === "set" ? makeSet(renamed) : makeTuple(renamed);
  };
  return { action, choices: { ...choices, values: choices.values.map((value) => rename(value, true, 0)) } };
}
