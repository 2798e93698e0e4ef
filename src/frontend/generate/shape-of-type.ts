import type { Type } from "../../core/trace/type.ts";
import { unit } from "./new-strings.ts";
import { atom, functionOf, integer, recordOf, setOf, taggedOf, truth, tupleOf, Unknown } from "./shape.ts";

/** A generated function needs a finite domain. Its integer keys are these, plus the literals in the spec. */
const integerKeys = [-1, 0, 1, 2, 3];

/**
 * Converts an Apalache `@type` annotation to a type variable (`Unknown`) of the inference for `Gen`. Type variables of
 * the annotation stay unconstrained. So does an uninterpreted type such as NODE, unless `inventsValues`, which gives it
 * the string "s0_OF_NODE". `isKey` is set for the domain of a function.
 */
export function shapeOfType(type: Type, inventsValues = false, isKey = false): Unknown {
  const inner = (part: Type): Unknown => shapeOfType(part, inventsValues);
  switch (type.kind) {
    case "name":
      if (type.name === "Int") return integer(...(isKey ? integerKeys : []));
      if (type.name === "Bool") return truth();
      if (type.name === "Str") return atom();
      if (type.name === "UNIT") return atom(unit);
      return inventsValues && /^[A-Z_][A-Z0-9_]*$/.test(type.name) ? atom(`s0_OF_${type.name}`) : new Unknown();
    case "Set":
      return setOf(inner(type.element));
    case "Seq":
      return new Unknown({ kind: "sequence", element: inner(type.element) });
    case "tuple":
      return tupleOf(type.elements.map(inner));
    case "function":
      return functionOf(shapeOfType(type.key, inventsValues, true), inner(type.value));
    case "record":
      return recordOf([...type.fields].map(([name, field]) => [name, inner(field)]));
    case "variant":
      return taggedOf([...type.fields].map(([tag, value]) => [tag, inner(value)]));
  }
}
