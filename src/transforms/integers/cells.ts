import { makeRecord, makeTuple, type Value } from "../../core/value/index.ts";
import { selectText, valueText } from "../text/value-text.ts";
import type { Glossary } from "./glossary.ts";
import type { StateType, Variant } from "./state-type.ts";
import { variantTest } from "./type-text.ts";

/** An integer or Boolean part of the state, as a TLA+ expression that is defined in every state of the types. */
export interface Cell {
  readonly text: string;
  readonly sort: "Int" | "Bool";
}

export interface Cells {
  readonly cells: readonly Cell[];
  /** The sets and sequences that have no cells. If there are none, states with equal cells are equal. */
  readonly omitted: readonly string[];
}

/** A set with more possible elements has no cells. */
const maxElements = 128;

/** Splits a state of these types into cells. */
export function cellsOf(types: readonly StateType[], glossary: Glossary): Cells {
  const { names } = glossary;
  const cells: Cell[] = [];
  const omitted: string[] = [];
  const bit = (...conjuncts: string[]): unknown => cells.push({ sort: "Bool", text: conjuncts.join(" /\\ ") });
  const number = (text: string, when: readonly string[]): unknown =>
    cells.push({ sort: "Int", text: when.length === 0 ? text : `(IF ${when.join(" /\\ ")} THEN ${text} ELSE 0)` });
  const visit = (text: string, type: StateType, when: readonly string[]): void => {
    for (const variant of type) {
      const test = variantTest(text, variant, type, glossary);
      if (test.length > 0) bit(...when, ...test);
      split(text, variant, [...when, ...test]);
    }
  };
  const split = (text: string, variant: Variant, when: readonly string[]): unknown => {
    switch (variant.kind) {
      case "finite":
        if (variant.values.elements.every((v) => typeof v === "boolean")) return bit(...when, text);
        return variant.values.elements.forEach((v) => bit(...when, `${text} = ${valueText(v, names)}`));
      case "integers":
        return number(text, when);
      case "set": {
        const elements = valuesOf(variant.element);
        if (elements === null) return omitted.push(text);
        return elements.forEach((v) => bit(...when, `${valueText(v, names)} \\in ${text}`));
      }
      case "sequence":
        number(`Len(${text})`, when);
        // the type invariant bounds only sequences that are always present
        if (variant.maxLength === null || when.length > 0) return omitted.push(text);
        for (let i = 1; i <= variant.maxLength; i++) visit(`${text}[${i}]`, variant.item, [`Len(${text}) >= ${i}`]);
        return;
      case "record":
        return variant.keys.forEach((key, i) => visit(selectText(text, key, names), variant.fields[i], when));
      case "function":
        for (const key of variant.keys.elements.map((k) => valueText(k, names))) {
          const present = variant.isPartial ? [...when, `${key} \\in DOMAIN ${text}`] : when;
          if (variant.isPartial) bit(...present);
          visit(`${text}[${key}]`, variant.range, present);
        }
        return;
    }
  };
  types.forEach((type, v) => visit(glossary.variables[v], type, []));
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
