import type { Type } from "../../core/trace/type.ts";
import { setOf, Unknown } from "./shape.ts";

/** A generated function needs a finite set of keys. Integer keys are these, and those that the spec writes. */
const integerKeys = [-1, 0, 1, 2, 3];

/** Returns the shape of the values of an annotated type. Variants and type variables stay unknown. */
export function shapeOfType(type: Type, isKey = false): Unknown {
  switch (type.kind) {
    case "name":
      if (type.name === "Int") return new Unknown({ kind: "integer", seen: new Set(isKey ? integerKeys : []) });
      return new Unknown(type.name === "Bool" ? { kind: "boolean" } : null);
    case "Set":
      return setOf(shapeOfType(type.element));
    case "Seq":
      return new Unknown({ kind: "sequence", element: shapeOfType(type.element) });
    case "tuple":
      return new Unknown({ kind: "tuple", open: false, elements: type.elements.map((one) => shapeOfType(one)) });
    case "function":
      return new Unknown({ kind: "function", key: shapeOfType(type.key, true), value: shapeOfType(type.value) });
    case "record": {
      const fields = new Map([...type.fields].map(([name, field]) => [name, shapeOfType(field)]));
      return new Unknown({ kind: "record", open: false, fields });
    }
    case "variant":
      return new Unknown();
  }
}
