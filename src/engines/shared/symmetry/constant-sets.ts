import type { Argument, DefId, Definition, Program } from "../../../core/ir/ir.ts";
import { perProgram } from "../../../core/ir/per-program.ts";
import { makeSet } from "../../../core/value/construct.ts";
import type { ModelValue, SetValue, Value } from "../../../core/value/value.ts";

/** A longer interval is unlikely to number processes. */
const maxInterval = 20;

/**
 * Returns the sets whose elements may be symmetric: the values of CONSTANTs, also in the Toolbox's form `S <- Def`, and
 * the definitions that enumerate integers or are short intervals. Other enumerations of model values tend to be control
 * states. Nothing else is evaluated, since an unused definition may be huge or undefined.
 */
export const constantSets = perProgram(({ definitions, namespace }: Program): ReadonlyMap<DefId, SetValue> => {
  const literalOf = (e: Argument): Value | null => {
    if (e.kind === "literal") return e.value;
    return e.kind === "apply" && !definitions[e.definition].recursive
      ? literalOf(definitions[e.definition].body)
      : null;
  };
  const setOf = ({ id, body: e }: Definition): SetValue | null => {
    if (e.kind === "literal") return typeof e.value === "object" && e.value.kind === "set" ? e.value : null;
    if (e.kind === "set") {
      const elements = e.elements.map(literalOf);
      return (namespace.constants.has(id) && elements.every(isModelValue)) || elements.every(isNumber)
        ? makeSet(elements)
        : null;
    }
    const [low, high] = e.kind === "builtin" && e.operator === ".." ? e.arguments.map(literalOf) : [null, null];
    if (!isNumber(low) || !isNumber(high) || high - low >= maxInterval) return null;
    return makeSet(Array.from({ length: high - low + 1 }, (_, i) => low + i));
  };
  return new Map(
    definitions.flatMap((definition) => {
      const set = setOf(definition);
      return set === null ? [] : [[definition.id, set] as const];
    }),
  );
});

const isNumber = (value: Value | null): value is number => typeof value === "number";

const isModelValue = (value: Value | null): value is ModelValue => typeof value === "object" && value?.kind === "model";
