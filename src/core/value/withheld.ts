// Keeps secrets out of traces. A spec can read the whole environment as a record with IOEnv, and a trace that contains
// that record would print tokens and passwords.
import { modelValue } from "./construct.ts";
import type { ModelValue, RecordValue } from "./value.ts";

/** The record whose values must stay secret, and the name to print instead. */
let source: { readonly name: string; readonly values: ReadonlyMap<string, string> } | null = null;

/**
 * Redacts a record in all later output: it prints as `name`, and a field that another record has copied from it prints
 * as `name["field"]`.
 */
export function withhold(name: string, values: ReadonlyMap<string, string>): void {
  source = { name, values };
}

/**
 * Returns the record with secret values redacted, for display and for files. Each placeholder prints as the expression
 * that reads the value, so the text keeps its meaning.
 */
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
