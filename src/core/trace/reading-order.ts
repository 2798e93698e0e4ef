import { equalValues, shownRecord } from "../value/index.ts";
import { notation } from "../value/notation.ts";
import type { RecordValue, Value } from "../value/value.ts";

/** The value with the fields of its records in the order in which people tell records apart: the type first, then names,
 *  then numbers, then all that is large. Only to be printed: the result is not in normal form. */
export function inReadingOrder(value: Value): Value {
  return withFirst(value, new Set());
}

/** The same, with the fields of `telling` right behind the type. */
export function withFirst(value: Value, telling: ReadonlySet<string>): Value {
  if (typeof value !== "object" || notation() !== undefined) return value;
  const all = (values: readonly Value[]): readonly Value[] => values.map((v) => withFirst(v, telling));
  switch (value.kind) {
    case "model":
      return value;
    case "set":
    case "tuple":
      return { kind: value.kind, elements: all(value.elements) };
    case "function":
      return { kind: value.kind, keys: all(value.keys), values: all(value.values) };
    case "record": {
      const shown = shownRecord(value);
      return shown.kind === "model" ? shown : sortFields({ ...shown, values: all(shown.values) }, telling);
    }
  }
}

function sortFields({ fields, values }: RecordValue, telling: ReadonlySet<string>): RecordValue {
  const ranks = fields.map((field, i) => rankOf(field, values[i], telling));
  const order = fields.map((_, i) => i).sort((a, b) => ranks[a] - ranks[b] || a - b);
  return { kind: "record", fields: order.map((i) => fields[i]), values: order.map((i) => values[i]) };
}

function rankOf(field: string, value: Value, telling: ReadonlySet<string>): number {
  const isName = typeof value === "string" || (typeof value === "object" && value.kind === "model");
  if (isName && /(?<!sub_?)(type|kind)$/i.test(field)) return 0;
  if (telling.has(field)) return 1;
  return isName ? 2 : typeof value === "object" ? 4 : 3;
}

/** Fields of names and numbers that are not the same in all of these records; of a function, such as a bag, the keys
 *  count. */
export function tellingFields(values: readonly Value[]): ReadonlySet<string> {
  const first = new Map<string, Value>();
  const telling = new Set<string>();
  for (const value of values) {
    const record = typeof value === "object" && value.kind === "function" ? value.keys[0] : value;
    if (typeof record !== "object" || record.kind !== "record") continue;
    record.fields.forEach((field, i) => {
      const known = first.get(field);
      const here = record.values[i];
      if (known === undefined) first.set(field, here);
      else if ((typeof here !== "object" || here.kind === "model") && !equalValues(known, here)) telling.add(field);
    });
  }
  return telling;
}
