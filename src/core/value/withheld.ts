import { modelValue } from "./construct.ts";
import type { ModelValue, RecordValue } from "./value.ts";

/** A record whose values are not shown, with the name to show in their place. */
let source: { readonly name: string; readonly values: ReadonlyMap<string, string> } | null = null;

/** From now on, texts have `name` in place of this record, and `name["field"]` in place of a field that another record
 *  has taken over from it. */
export function withhold(name: string, values: ReadonlyMap<string, string>): void {
  source = { name, values };
}

/** The record as it is shown to people and written to files. What stands for a value that is withheld prints as the
 *  expression that reads it, so that a text with it means the same. */
export function shownRecord(record: RecordValue): RecordValue | ModelValue {
  if (source === null) return record;
  const { name, values } = source;
  const isWithheld = record.fields.map((field, i) => values.get(field) === record.values[i]);
  if (!isWithheld.includes(true)) return record;
  if (record.fields.length === values.size && !isWithheld.includes(false)) return modelValue(name);
  return {
    ...record,
    values: record.values.map((value, i) =>
      isWithheld[i] ? modelValue(`${name}[${JSON.stringify(record.fields[i])}]`) : value,
    ),
  };
}
