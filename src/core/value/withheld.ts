// Keeps secrets out of traces. A spec can read the whole environment as a record with IOEnv, and a trace that contains
// that record would print tokens and passwords.
import { resetBetweenCalls } from "../../runtime/index.ts";
import { modelValue } from "./construct.ts";
import { setForModel } from "./model-value-table.ts";
import type { ModelValue, RecordValue } from "./value.ts";

/** The records whose values must stay secret, each with the name to print instead. Concurrent calls have one each. */
const sources = new Map<ReadonlyMap<string, string>, string>();
resetBetweenCalls(() => sources.clear());

/**
 * Redacts a record in all later output about the current model: it prints as `name`, and a field that another record
 * has copied from it prints as `name["field"]`.
 */
export function withhold(name: string, values: ReadonlyMap<string, string>): void {
  setForModel(name, () => sources.set(values, name));
}

/**
 * Returns the record with secret values redacted, for display and for files. Each placeholder prints as the expression
 * that reads the value, so the text keeps its meaning.
 */
export function shownRecord(record: RecordValue): RecordValue | ModelValue {
  let shown: RecordValue | ModelValue = record;
  for (const [values, name] of sources) if (shown.kind === "record") shown = redacted(shown, name, values);
  return shown;
}

function redacted(record: RecordValue, name: string, values: ReadonlyMap<string, string>): RecordValue | ModelValue {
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
