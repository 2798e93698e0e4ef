import type { Type } from "../../core/trace/type.ts";
import { atom, functionOf, integer, recordOf, setOf, taggedOf, truth, tupleOf, unit, Unknown } from "./shape.ts";

/**
 * Converts an Apalache `@type` annotation to a type variable (`Unknown`) of the inference for `Gen`. Type variables of
 * the annotation stay unconstrained. So does an uninterpreted type such as NODE, unless `inventsValues`, which gives it
 * the string "s0_OF_NODE".
 */
export function shapeOfType(type: Type, inventsValues = false): Unknown {
  const shape = outermost(type, inventsValues);
  return shape.shape === null ? shape : shape.stated();
}

function outermost(type: Type, inventsValues: boolean): Unknown {
  const inner = (part: Type): Unknown => shapeOfType(part, inventsValues);
  switch (type.kind) {
    case "name":
      if (type.name === "Int") return integer();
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
      return functionOf(inner(type.key), inner(type.value));
    case "record":
      return recordOf([...type.fields].map(([name, field]) => [name, inner(field)]));
    case "variant":
      return taggedOf(
        [...type.fields].map(([tag, value]) => [tag, inner(value)]),
        false,
      );
  }
}
