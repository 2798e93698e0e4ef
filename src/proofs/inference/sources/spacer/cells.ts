// Horn clause solvers know only integers and Booleans, so a state must be flattened into such parts, called cells. A
// type is a union of variants. Throughout, `when` lists the conditions under which an expression is defined.
import type { Expr } from "../../../../core/ir/ir.ts";
import { call, conditional, field, junction, literal, select } from "../../../../core/ir/build.ts";
import { makeRecord, makeTuple, type Value } from "../../../../core/value/index.ts";
import type { StateType, Variant } from "../../../../frontend/types/state-type.ts";
import type { Glossary } from "../../types/glossary.ts";
import { variantTest } from "../../types/type-invariant.ts";

/** An integer or Boolean part of the state, as an expression that is defined in every state of the types. */
export interface Cell {
  readonly expr: Expr;
  readonly sort: "Int" | "Bool";
}

export interface Cells {
  readonly cells: readonly Cell[];
  /** The sets and sequences that have no cells. If there are none, states with equal cells are equal. */
  readonly omitted: readonly Expr[];
}

/** A set with more possible elements has no cells. */
const maxElements = 128;

/** Splits a state of these types into cells. */
export function cellsOf(types: readonly StateType[], glossary: Glossary): Cells {
  const cells: Cell[] = [];
  const omitted: Expr[] = [];
  const addBoolean = (...conjuncts: Expr[]): unknown => cells.push({ sort: "Bool", expr: junction("and", conjuncts) });
  // where the integer is not defined, its cell is 0
  const addInteger = (e: Expr, when: readonly Expr[]): unknown =>
    cells.push({ sort: "Int", expr: when.length === 0 ? e : conditional(junction("and", when), e, literal(0)) });
  const visitType = (e: Expr, type: StateType, when: readonly Expr[]): void => {
    for (const variant of type) {
      const test = variantTest(e, variant, type);
      if (test.length > 0) addBoolean(...when, ...test);
      visitVariant(e, variant, [...when, ...test]);
    }
  };
  const visitVariant = (e: Expr, variant: Variant, when: readonly Expr[]): unknown => {
    switch (variant.kind) {
      case "finite":
        if (variant.values.elements.every((v) => typeof v === "boolean")) return addBoolean(...when, e);
        return variant.values.elements.forEach((v) => addBoolean(...when, call("=", e, literal(v))));
      case "integers":
        return addInteger(e, when);
      case "set": {
        const elements = valuesOf(variant.element);
        if (elements === null) return omitted.push(e);
        return elements.forEach((v) => addBoolean(...when, call("\\in", literal(v), e)));
      }
      case "sequence":
        addInteger(call("Len", e), when);
        // the type invariant bounds only sequences that are always present
        if (variant.maxLength === undefined || when.length > 0) return omitted.push(e);
        for (let i = 1; i <= variant.maxLength; i++)
          visitType(field(e, i), variant.element, [call("\\geq", call("Len", e), literal(i))]);
        return;
      case "record":
        return variant.keys.forEach((key, i) => visitType(field(e, key), variant.fields[i], when));
      case "function":
        for (const key of variant.keys.elements.map(literal)) {
          const present = variant.isPartial ? [...when, call("\\in", key, call("DOMAIN", e))] : when;
          if (variant.isPartial) addBoolean(...present);
          visitType(select(e, key), variant.range, present);
        }
        return;
    }
  };
  types.forEach((type, v) => visitType(glossary.variables[v], type, []));
  return { cells, omitted };
}

/** Enumerates a small type of scalars, records and tuples; null for any other. */
export function valuesOf(type: StateType): readonly Value[] | null {
  const found: Value[] = [];
  for (const variant of type) {
    if (variant.kind === "finite") found.push(...variant.values.elements);
    else if (variant.kind !== "record") return null;
    else {
      let rows: Value[][] = [[]];
      for (const values of variant.fields.map(valuesOf)) {
        if (values === null || rows.length * values.length > maxElements) return null;
        rows = rows.flatMap((row) => values.map((v) => [...row, v]));
      }
      const { keys } = variant;
      found.push(
        ...rows.map((row) => (keys[0] === 1 ? makeTuple(row) : makeRecord(row.map((v, i) => [String(keys[i]), v])))),
      );
    }
  }
  return found;
}
