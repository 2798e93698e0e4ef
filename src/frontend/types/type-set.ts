import { noSpan, type Span } from "../../base/span.ts";
import { bind, call, chain, literal, local } from "../../core/ir/build.ts";
import type { BoundVariable, Expr } from "../../core/ir/ir.ts";
import { makeSet, makeTuple, type SetValue } from "../../core/value/index.ts";
import { isBoolean, isTuple, type StateType, type Variant } from "./state-type.ts";

export interface TypeSetOptions {
  /** Returns a standard set, or the definition that overrides it. */
  readonly standard: (name: "Nat" | "Int" | "Seq", ...args: readonly Expr[]) => Expr;
  /** Returns a variable to bind within `scope`. */
  readonly bound: (name: string, scope: readonly BoundVariable[]) => BoundVariable;
  /** Where evaluation errors are reported. */
  readonly span?: Span;
}

export const finiteSet = (set: SetValue): Expr => (isBoolean(set) ? call("BOOLEAN") : literal(set));

/**
 * Returns the TLA+ expression for the set of a type's values, such as `SUBSET Int` or `[{a, b} -> BOOLEAN]`. It ignores
 * the `maxLength` of sequences. `scope` has the variables that are bound around it.
 */
export function typeSet(type: StateType, options: TypeSetOptions, scope: readonly BoundVariable[] = []): Expr {
  const { span = noSpan } = options;
  const sets = type.map((variant): Expr => ({ ...variantSet(variant, options, scope), span }));
  return sets.length === 0 ? { kind: "set", elements: [], span } : chain("\\union", sets);
}

function variantSet(variant: Variant, options: TypeSetOptions, scope: readonly BoundVariable[]): Expr {
  const { span = noSpan } = options;
  const set = (type: StateType): Expr => typeSet(type, options, scope);
  switch (variant.kind) {
    case "finite":
      return finiteSet(variant.values);
    case "integers":
      return options.standard(variant.isNatural === true ? "Nat" : "Int");
    case "set":
      return call("SUBSET", set(variant.element));
    case "sequence":
      return options.standard("Seq", set(variant.element));
    case "record": {
      const fields = variant.fields.map((type, i) => ({ name: String(variant.keys[i]), value: set(type) }));
      if (!isTuple(variant)) return { kind: "record-set", fields, span };
      // `\X` needs at least two factors
      if (fields.length === 0) return literal(makeSet([makeTuple([])]));
      if (fields.length === 1) return call("->", literal(makeSet([1])), fields[0].value);
      return { kind: "product", factors: fields.map(({ value }) => value), span };
    }
    case "function": {
      const keys = finiteSet(variant.keys);
      if (variant.isPartial !== true) return call("->", keys, set(variant.range));
      // partial functions: UNION {[d -> range] : d \in SUBSET keys}
      const variable = options.bound("d", scope);
      const functions = call("->", local(variable), typeSet(variant.range, options, [...scope, variable]));
      const domains = call("SUBSET", keys);
      return call("UNION", { ...bind("map", [{ variable, set: domains }], { ...functions, span }), span });
    }
  }
}
