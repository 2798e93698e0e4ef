import { makeRecord } from "../value/construct.ts";
import type { Value } from "../value/value.ts";
import { fromCsv } from "./from-csv.ts";
import { fromJson, fromJsonLines } from "./from-json.ts";
import { type Outside, type OutsideFunction, Refusal, stringArgument } from "./outside.ts";

/** JsonDeserialize and ndJsonDeserialize. */
export const jsonDeserialize: OutsideFunction = (args, outside) =>
  remembered(outside, "json", fileName(args, 0), fromJson);
export const ndJsonDeserialize: OutsideFunction = (args, outside) =>
  remembered(outside, "ndjson", fileName(args, 0), fromJsonLines);

/** CSVRecords(file): the number of lines, headers included; 0 where there is no file. */
export const csvRecords: OutsideFunction = (args, outside) => linesOf(textOrNone(fileName(args, 0), outside)).length;

/** CSVRead(columns, delimiter, file): a record of strings for each line. The delimiter is a regular expression, as it
 *  is in TLC. */
export const csvRead: OutsideFunction = (args, outside) => {
  const [columns] = args;
  if (typeof columns !== "object" || columns.kind !== "tuple")
    throw new Refusal("the first argument must be a sequence of names");
  const names = columns.elements.map((_, i) => stringArgument(columns.elements, i, "a column name"));
  const delimiter = regularExpression(stringArgument(args, 1, "the delimiter"));
  const path = fileName(args, 2);
  const text = textOrNone(path, outside);
  return understanding(path, () => fromCsv(linesOf(decoded(text)), names, delimiter));
};

/** Deserialize(file, [format |-> "TXT", ...]): text of the file in `stdout`, or an `exitValue` that is not 0. */
export const deserialize: OutsideFunction = (args, outside) => {
  const [, options] = args;
  const format =
    typeof options === "object" && options.kind === "record"
      ? options.values[options.fields.indexOf("format")]
      : undefined;
  if (format !== "TXT") throw new Refusal('the only format that can be read is "TXT"');
  const path = fileName(args, 0);
  const text = outside.read(path);
  const answer: readonly (readonly [string, Value])[] = [
    ["exitValue", text === null ? 1 : 0],
    ["stdout", understanding(path, () => decoded(text ?? ""))],
    ["stderr", text === null ? unread(path, outside) : ""],
  ];
  return makeRecord(answer);
};

const fileName = (args: readonly Value[], index: number): string => stringArgument(args, index, "the file name");

const unread = (path: string, outside: Outside): string =>
  `cannot read the file "${path}": ${outside.why(path) ?? "there is no such file"}`;

/** Empty where there is no such file, as in TLC. One that is there and cannot be read is an error. */
function textOrNone(path: string, outside: Outside): string {
  const text = outside.read(path);
  if (text === null && outside.why(path) !== null) throw new Refusal(unread(path, outside));
  return text ?? "";
}

/** A file is read and understood once in a run: specs ask for it in every state. */
const known = new WeakMap<Outside, Map<string, Value>>();

function remembered(outside: Outside, format: string, path: string, understand: (text: string) => Value): Value {
  const values = known.get(outside) ?? new Map<string, Value>();
  known.set(outside, values);
  const key = `${format} ${path}`;
  const found = values.get(key);
  if (found !== undefined) return found;
  const text = outside.read(path);
  if (text === null) throw new Refusal(unread(path, outside));
  const value = understanding(path, () => understand(decoded(text)));
  values.set(key, value);
  return value;
}

/** Bytes that are not UTF-8 were all read as U+FFFD, which would make different strings equal. */
function decoded(text: string): string {
  const at = text.indexOf("\uFFFD");
  if (at < 0) return text;
  const line = linesOf(text.slice(0, at + 1)).length;
  throw new Refusal(`line ${line} has a character that is not valid UTF-8; save the file in UTF-8`);
}

function understanding(path: string, understand: () => Value): Value {
  try {
    return understand();
  } catch (error) {
    throw error instanceof Refusal ? new Refusal(`the file "${path}": ${error.reason}`) : error;
  }
}

function linesOf(text: string): readonly string[] {
  const lines = text.replace(/^\uFEFF/, "").split(/\r\n|\n|\r/);
  return lines[lines.length - 1] === "" ? lines.slice(0, -1) : lines;
}

function regularExpression(source: string): RegExp {
  try {
    return new RegExp(source, "g");
  } catch {
    throw new Refusal(`"${source}" is not a regular expression`);
  }
}
