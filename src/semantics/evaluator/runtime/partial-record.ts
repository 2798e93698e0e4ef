// TLCGet("stats") and TLCGet("config") have fields in TLC that Talus does not supply. To read one is a limit of Talus,
// and not an error of the spec.
import { makeRecord } from "../../../core/value/construct.ts";
import type { Value } from "../../../core/value/value.ts";

const origins = new WeakMap<object, { readonly name: string; readonly lacking: readonly string[] }>();

/** Returns the record of TLCGet(name), without the fields whose value is undefined. */
export function partialRecord(name: string, fields: Readonly<Record<string, Value | undefined>>): Value {
  const entries = Object.entries(fields);
  const record = makeRecord(
    entries.flatMap(([field, value]) => (value === undefined ? [] : [[field, value] as const])),
  );
  const lacking = entries.flatMap(([field, value]) => (value === undefined ? [field] : []));
  if (typeof record === "object") origins.set(record, { name, lacking });
  return record;
}

/** Returns the argument of the TLCGet that has returned `record`, if TLC would supply this field; else undefined. */
export function lacksField(record: object, field: string): string | undefined {
  const origin = origins.get(record);
  return origin?.lacking.includes(field) === true ? origin.name : undefined;
}
