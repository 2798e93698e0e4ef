import type { Program } from "../../../core/ir/ir.ts";
import type { FunctionShape, Shape } from "../../../../encodings/finite-domains/shape.ts";
import type { TransitionSystem } from "../../../../encodings/finite-domains/transition-system.ts";
import { incomparablePair } from "../../../../encodings/tla/values/mixed.ts";
import type { Ground } from "../../../../encodings/tla/values/sym.ts";
import { comparable, sortOf } from "../../../../encodings/tla/values/parts.ts";
import { printValue } from "../../../core/value/print.ts";
import { joinAll } from "./join-shapes.ts";

/** Fields that may be missing, beyond which the sets of records are too many to write down. */
const mostOptional = 6;

/** Why the values of some variable cannot be told apart by a TLA+ predicate that TLC can evaluate: TLC compares a
 *  value only with its like, or with model values. Null where all can. A certificate is such a predicate. */
export function findMixture(program: Program, system: TransitionSystem): string | null {
  for (const v of program.variables) {
    const mixture = mixtureIn(system.shapes[v.id]);
    if (mixture !== null)
      return `the values of ${v.name} are of different kinds (${mixture}), which no TLA+ predicate can distinguish without an error; use a model value for one of them`;
  }
  return null;
}

/** Do the values of the function's cells, taken together, mix kinds that no set can hold? Then each cell needs its own
 *  text. */
export function hasMixedRange(f: FunctionShape): boolean {
  return mixtureIn(joinAll(f.cells.map((c) => c.value))) !== null;
}

/** Cells that can have a text each: the fields of a record, the elements of a tuple. */
function hasOwnTexts(f: FunctionShape): boolean {
  const optional = f.cells.filter((c) => !c.sure).length;
  return (
    f.sequence ||
    (optional <= mostOptional && f.cells.every((c) => typeof c.key.value === "string" && /^\w+$/.test(c.key.value)))
  );
}

function mixtureIn(shape: Shape): string | null {
  const elements = shape.set?.elements.map((e) => e.element) ?? [];
  const mixed = mixtureOf(shape) ?? mixtureAmong(elements, "a set with");
  if (mixed !== null) return mixed;
  for (const c of shape.function?.cells ?? []) {
    const inner = mixtureIn(c.value);
    if (inner !== null) return inner;
  }
  if (shape.function === null) return null;
  const keys = mixtureAmong(
    shape.function.cells.map((c) => c.key),
    "a function of",
  );
  if (keys !== null || hasOwnTexts(shape.function)) return keys;
  return mixtureIn(joinAll(shape.function.cells.map((c) => c.value)));
}

/** A type lists all possible elements or keys in one set, even those that never occur together. */
function mixtureAmong(values: readonly Ground[], container: string): string | null {
  const pair = incomparablePair(values);
  return pair === null ? null : pair.map(({ value }) => `${container} ${printValue(value)}`).join(" and ");
}

function mixtureOf(shape: Shape): string | null {
  const scalars = shape.scalars.map((s) => ({ text: printValue(s.value), sort: sortOf(s.value) }));
  const composites = [
    ...(shape.set === null ? [] : [{ text: "a set", sort: "set" as const }]),
    ...(shape.function === null ? [] : [{ text: "a function", sort: "function" as const }]),
  ];
  return firstMixed([...scalars, ...composites]);
}

function firstMixed(
  all: readonly { readonly text: string; readonly sort: ReturnType<typeof sortOf> }[],
): string | null {
  for (const [i, a] of all.entries()) {
    const other = all.slice(i + 1).find((b) => !comparable(a.sort, b.sort));
    if (other !== undefined) return `${a.text} and ${other.text}`;
  }
  return null;
}
