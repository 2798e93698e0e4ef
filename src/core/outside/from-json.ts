import { makeInteger, makeRecord, makeTuple } from "../value/construct.ts";
import type { Value } from "../value/value.ts";
import { Refusal } from "./outside.ts";
import { parseJson } from "./parse-json.ts";

/** The value of a JSON text: objects are records, arrays are sequences. A fraction loses what follows the point, as in
 *  TLC; integers of any size are exact. `null` has no value in TLA+. */
export function fromJson(text: string): Value {
  let json: unknown;
  try {
    json = parseJson(text.replace(/^\uFEFF/, ""), BigInt);
  } catch (error) {
    throw new Refusal(error instanceof Error ? error.message : String(error));
  }
  return valueOf(json);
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

function valueOf(json: unknown, field?: string): Value {
  switch (typeof json) {
    case "boolean":
      return json;
    case "string":
      return json;
    case "bigint":
      return makeInteger(json);
    case "number": {
      const whole = Math.trunc(json);
      if (!Number.isFinite(whole)) throw new Refusal("a number is too large");
      return Number.isSafeInteger(whole) ? makeInteger(whole) : makeInteger(BigInt(whole));
    }
    case "object":
      if (json === null)
        throw new Refusal(`null${field === undefined ? "" : ` in the field "${field}"`} has no TLA+ equivalent`);
      return Array.isArray(json)
        ? makeTuple(json.map((element) => valueOf(element, field)))
        : makeRecord(Object.entries(json).map(([key, value]) => [key, valueOf(value, key)] as const));
    default:
      throw new Refusal(`a ${typeof json} has no TLA+ equivalent`);
  }
}
