// The operators of the modules Json, CSV and IOUtils that write files. Nothing is written here: each call is translated
// into a description of the write, with the same text and open options as in TLC's Java implementation.
import { applyFunction, isFunction } from "../value/apply.ts";
import { exactText } from "../value/print.ts";
import type { Value } from "../value/value.ts";
import { type FileWrite, Refusal, stringArgument } from "./outside.ts";
import { toJson } from "./to-json.ts";

/** Returns the write that a call of a library operator stands for, or why its arguments are wrong. */
export function fileWriteOf(operator: string, args: readonly Value[]): FileWrite | Refusal {
  if (!Object.hasOwn(operators, operator)) return new Refusal("it is not an operator that writes a file");
  try {
    return operators[operator](args);
  } catch (error) {
    if (error instanceof Refusal) return error;
    throw error;
  }
}

const replace: FileWrite["options"] = ["CREATE", "TRUNCATE_EXISTING"];
const append: FileWrite["options"] = ["CREATE", "APPEND"];

const operators: Readonly<Record<string, (args: readonly Value[]) => FileWrite>> = {
  JsonSerialize: (args) => ({ path: pathAt(args, 0), text: toJson(args[1]), options: replace }),
  ndJsonSerialize: (args) => ({ path: pathAt(args, 0), text: jsonLines(args[1]), options: replace }),
  CSVWrite: (args) => {
    const line = format(stringArgument(args, 0, "the template"), sequence(args[1], "the second argument"));
    return { path: pathAt(args, 2), text: `${line}\n`, options: append };
  },
  CSVWriteRecord: (args) => {
    const [record, , hasHeader] = args;
    if (typeof record !== "object" || record.kind !== "record")
      throw new Refusal("the first argument must be a record");
    const delimiter = stringArgument(args, 1, "the delimiter");
    const rows = [...(hasHeader === true ? [record.fields] : []), record.values.map(exactText)];
    return { path: pathAt(args, 3), text: rows.map((row) => `${row.join(delimiter)}\n`).join(""), options: append };
  },
  Serialize: serialize,
};

const openOptions = ["WRITE", "SYNC", "DSYNC", "CREATE", "CREATE_NEW", "APPEND", "TRUNCATE_EXISTING"] as const;

/** Implements `Serialize(value, path, [format |-> ..., charset |-> ..., openOptions |-> <<...>>])`. */
function serialize(args: readonly Value[]): FileWrite {
  const [value, , settings] = args;
  const setting = (name: string): Value | undefined =>
    isFunction(settings) ? applyFunction(settings, name) : undefined;
  const kind = setting("format");
  const charset = setting("charset");
  const requestedOptions = setting("openOptions");
  if (kind !== "TXT" && kind !== "NDJSON") throw new Refusal('the format must be "TXT" or "NDJSON"');
  if (typeof charset !== "string" || !/^utf-?8$/i.test(charset)) throw new Refusal('the charset must be "UTF-8"');
  const options = sequence(requestedOptions ?? false, "openOptions").map((option) => {
    const known = openOptions.find((name) => name === option);
    if (known === undefined) throw new Refusal(`the open option ${exactText(option)} is not supported`);
    return known;
  });
  const text = kind === "TXT" ? stringArgument(args, 0, "the text") : jsonLines(value);
  return { path: pathAt(args, 1), text, options: options.length === 0 ? replace : options };
}

const pathAt = (args: readonly Value[], index: number): string => stringArgument(args, index, "the file name");

function sequence(value: Value, role: string): readonly Value[] {
  if (typeof value !== "object" || value.kind !== "tuple") throw new Refusal(`${role} must be a sequence`);
  return value.elements;
}

function jsonLines(value: Value): string {
  return sequence(value, "the value")
    .map((element) => `${toJson(element)}\n`)
    .join("");
}

/** Implements Java's String.format for string arguments: `%s`, `%2$s`, `%-8s`, `%n` and `%%`. */
function format(template: string, values: readonly Value[]): string {
  let next = 0;
  const specifier = /%(?:(\d+)\$)?(-?\d{1,4})?(.?)/g;
  return template.replace(
    specifier,
    (all, index: string | undefined, width: string | undefined, conversion: string) => {
      if (all === "%%") return "%";
      if (all === "%n") return "\n";
      if (conversion !== "s") throw new Refusal(`the format specifier ${all} is not supported; use %s`);
      const value: Value | undefined = values[index === undefined ? next++ : Number(index) - 1];
      if (value === undefined) throw new Refusal(`the format specifier ${all} has no argument`);
      const columns = Number(width ?? 0);
      // a negative width aligns left; padding to a negative length does nothing
      return exactText(value).padStart(columns).padEnd(-columns);
    },
  );
}
