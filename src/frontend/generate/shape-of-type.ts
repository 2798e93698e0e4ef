import type { Type } from "../../core/trace/type.ts";
import { functionOf, integer, recordOf, setOf, truth, tupleOf, Unknown } from "./shape.ts";

/** A generated function needs a finite set of keys. Integer keys are these, and those that the spec writes. */
const integerKeys = [-1, 0, 1, 2, 3];

/** Returns the shape of the values of an annotated type. Variants and type variables stay unknown. */
export function shapeOfType(type: Type, isKey = false): Unknown {
  switch (type.kind) {
    case "name":
      if (type.name === "Int") return integer(...(isKey ? integerKeys : []));
      return type.name === "Bool" ? truth() : new Unknown();
    case "Set":
      return setOf(shapeOfType(type.element));
    case "Seq":
      return new Unknown({ kind: "sequence", element: shapeOfType(type.element) });
    case "tuple":
      return tupleOf(type.elements.map((one) => shapeOfType(one)));
    case "function":
      return functionOf(shapeOfType(type.key, true), shapeOfType(type.value));
    case "record":
      return recordOf([...type.fields].map(([name, field]) => [name, shapeOfType(field)]));
    case "variant":
      return new Unknown();
  }
}
