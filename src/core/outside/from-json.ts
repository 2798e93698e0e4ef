import { makeInteger, makeRecord, makeTuple } from "../value/construct.ts";
import { integerWithinLimit, isTooLong, largeInteger, longString } from "../value/input-limits.ts";
import type { Value } from "../value/value.ts";
import { Refusal } from "./outside.ts";

/** The value of a JSON text: objects are records, arrays are sequences, and integers of any size are exact. `null` and
 *  fractions have no value in TLA+. */
export function fromJson(text: string): Value {
  const exactNumber = (_: string, value: unknown, context?: { readonly source?: string }): unknown =>
    typeof value === "number" ? integerOf(context?.source ?? "") : value;
  try {
    return valueOf(JSON.parse(text.replace(/^\uFEFF/, ""), exactNumber));
  } catch (error) {
    throw error instanceof SyntaxError ? new Refusal(error.message) : error;
  }
}

/** Reads a whole number such as `2.0` or `1e3` from its digits, since a double would round 2.00000000000000001 to 2. */
function integerOf(source: string): bigint {
  if (!Number.isFinite(Number(source)) && /e/i.test(source)) throw new Refusal("a number is too large");
  const [mantissa, exponent = "0"] = source.split(/e/i);
  const [whole, fraction = ""] = mantissa.split(".");
  const digits = integerWithinLimit(whole + fraction);
  if (digits === null) throw new Refusal(`${largeInteger} is too large`);
  const shift = Number(exponent) - fraction.length;
  if (digits === 0n || shift >= 0) return digits && digits * 10n ** BigInt(shift);
  const divisor = 10n ** BigInt(Math.min(-shift, mantissa.length));
  if (digits % divisor !== 0n) throw new Refusal(`the number ${source} is not an integer`);
  return digits / divisor;
}

/** One value a line, as a sequence; empty lines are skipped. */
export function fromJsonLines(text: string): Value {
  const lines = text.split(/\r\n|\n|\r/).map((line) => line.trim());
  return makeTuple(lines.flatMap((line, i) => (line === "" ? [] : [atLine(line, i + 1)])));
}

function atLine(line: string, number: number): Value {
  try {
    return fromJson(line);
  } catch (error) {
    throw error instanceof Refusal ? new Refusal(`line ${number}: ${error.reason}`) : error;
  }
}

function stringOf(text: string): string {
  if (isTooLong(text)) throw new Refusal(`${longString} is too large`);
  return text;
}

function valueOf(json: unknown, field?: string): Value {
  switch (typeof json) {
    case "boolean":
      return json;
    case "string":
      return stringOf(json);
    case "bigint":
      return makeInteger(json);
    case "object":
      if (json === null)
        throw new Refusal(`null${field === undefined ? "" : ` in the field "${field}"`} has no TLA+ equivalent`);
      return Array.isArray(json)
        ? makeTuple(json.map((element) => valueOf(element, field)))
        : makeRecord(Object.entries(json).map(([key, value]) => [stringOf(key), valueOf(value, key)] as const));
    default:
      throw new Refusal(`a ${typeof json} has no TLA+ equivalent`);
  }
}
