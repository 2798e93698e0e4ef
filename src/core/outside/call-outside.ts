import { makeInteger, makeRecord, modelValue } from "../value/construct.ts";
import { integerWithinLimit, largeInteger } from "../value/input-limits.ts";
import type { Value } from "../value/value.ts";
import { withhold } from "../value/withheld.ts";
import { InternalError } from "../../base/invariant.ts";
import { noSpan } from "../../base/span.ts";
import { chiSquare } from "./chi-square.ts";
import { type Outside, type OutsideFunction, Refusal, stringArgument } from "./outside.ts";
import { csvRead, csvRecords, deserialize, jsonDeserialize, ndJsonDeserialize } from "./read-files.ts";
import { ringPosition, svgElementText } from "./svg-text.ts";
import { toJson, toJsonArray, toJsonObject } from "./to-json.ts";

/** By the name of the operator that has the function as its meaning. No result may contain a model value: symmetry
 *  reduction relies on it. */
const dataFunctions: Readonly<Record<string, OutsideFunction>> = {
  ToJson: ([value]) => toJson(value),
  ToJsonArray: ([value]) => toJsonArray(value),
  ToJsonObject: ([value]) => toJsonObject(value),
  JsonDeserialize: jsonDeserialize,
  ndJsonDeserialize,
  CSVRead: csvRead,
  CSVRecords: csvRecords,
  Deserialize: deserialize,
  IOEnv: (_, { environment, environmentRefusal }) => {
    if (environmentRefusal != null) throw new Refusal(environmentRefusal);
    return environmentRecord(environment);
  },
  atoi: (args) => integerOf(stringArgument(args, 0, "the argument")),
  ChiSquare: chiSquare,
  SVGElemToString: svgElementText,
  NodeOfRingNetwork: ringPosition,
};

const functions: Readonly<Record<string, OutsideFunction>> = {
  ...dataFunctions,
  TLCModelValue: (args) => modelValue(stringArgument(args, 0, "the argument")),
};

/** Whether the function is known never to return a model value. */
export const returnsPlainData = (name: string): boolean => Object.hasOwn(dataFunctions, name);

/** Whether the function reads a file. */
export const readsFile = (name: string): boolean => /Deserialize$|^CSVRe/.test(name);

function environmentRecord(environment: ReadonlyMap<string, string>): Value {
  withholdEnvironment(environment);
  return makeRecord(environment);
}

/** The environment holds secrets, and traces are passed on: whoever wants to see a variable names it. */
export function withholdEnvironment(environment: ReadonlyMap<string, string>): void {
  withhold("IOEnv", environment);
}

/** What stands in a trace as `IOEnv` or `IOEnv["NAME"]`; null where the text is neither, or there is no such
 *  variable. */
export function environmentValue(text: string, environment: ReadonlyMap<string, string>): Value | null {
  if (text === "IOEnv") return environmentRecord(environment);
  const name = /^IOEnv\["([^"\\]+)"\]$/.exec(text)?.[1];
  return name === undefined ? null : (environment.get(name) ?? null);
}

/** The value of the function for `args`, or why it has none. */
export function callOutside(name: string, args: readonly Value[], outside: Outside): Value | Refusal {
  if (!Object.hasOwn(functions, name)) throw new InternalError(`'${name}' is a function of the table`, noSpan);
  try {
    return functions[name](args, outside);
  } catch (error) {
    if (error instanceof Refusal) return error;
    throw error;
  }
}

function integerOf(text: string): Value {
  if (!/^[+-]?[0-9]+$/.test(text)) throw new Refusal(`"${text}" cannot be parsed as an integer`);
  const value = integerWithinLimit(text);
  if (value === null) throw new Refusal(`${largeInteger} is too large`);
  return makeInteger(value);
}
