import { makeSet, type Value } from "../../core/value/index.ts";
import { isBoolean, type StateType } from "../types/state-type.ts";
import { withNewStrings } from "./new-strings.ts";
import { recordVariants } from "./record-variants.ts";
import type { Unknown } from "./shape.ts";

/** Deeper types are rejected, such as that of a value that would contain itself. */
const maxDepth = 10;

/** Says which values a generated type has besides the literals in the spec. */
export interface Extent {
  /** Whether integers are limited to the literals. The keys of functions always are. */
  readonly isNear: boolean;
  /** How many strings to invent for each type of strings. */
  readonly newStrings: number;
  /** Further strings and integer keys. */
  readonly more: readonly Value[];
}

/**
 * The last step of type inference for `Gen`: turns a type variable into the type whose values are generated. If that is
 * impossible, it returns the reason, as a phrase about the generator.
 */
export function resolveType({ shape }: Unknown, extent: Extent, depth = 0): StateType | string {
  if (depth > maxDepth) return "its type would be recursive";
  if (shape === null) return depth === 0 ? "its type cannot be inferred" : "its element type cannot be inferred";
  /** Resolves the components and builds a type from them, or passes on the first failure. */
  const withParts = (parts: readonly Unknown[], build: (types: StateType[]) => StateType): StateType | string => {
    const types = parts.map((part) => resolveType(part, extent, depth + 1));
    return types.find((type) => typeof type === "string") ?? build(types.filter((type) => typeof type !== "string"));
  };
  switch (shape.kind) {
    case "several":
      return "its uses have conflicting types";
    case "integers":
      return extent.isNear && shape.seen?.size ? [{ kind: "finite", values: makeSet(shape.seen) }] : [shape];
    case "finite":
      return isBoolean(shape.values)
        ? [shape]
        : [{ ...shape, values: withNewStrings(shape.values, extent.newStrings, extent.more) }];
    case "tagged": {
      const tags = [...shape.cases.keys()];
      if (tags.length === 0) return "the tags of its variants cannot be inferred";
      return withParts([...shape.cases.values()], (values) =>
        tags.map((tag, i) => ({ kind: "record", keys: [tag], fields: [values[i]] })),
      );
    }
    case "set":
    case "sequence":
      return withParts([shape.element], ([element]) => [{ ...shape, element }]);
    case "record":
      return withParts(shape.fields, (fields) =>
        recordVariants({ kind: "record", keys: shape.keys, fields }, shape.layouts ?? []),
      );
    case "function": {
      // a function needs a finite domain, so integer keys are limited to the literals
      const type = resolveType(shape.keys, { ...extent, isNear: true }, depth + 1);
      const keys = typeof type === "string" ? null : type[0];
      if (keys?.kind !== "finite") return "the domains of its functions cannot be inferred";
      const hasIntegerKeys = shape.keys.shape?.kind === "integers";
      const moreKeys = hasIntegerKeys ? extent.more.filter((value) => typeof value !== "string") : [];
      const domain = makeSet([...keys.values.elements, ...moreKeys]);
      return withParts([shape.range], ([range]) => [{ kind: "function", keys: domain, range, isPartial: true }]);
    }
  }
}
