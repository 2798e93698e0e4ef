import { environmentValue } from "../outside/index.ts";
import { makeFunction, makeInteger, makeRecord, makeSet, makeTuple, modelValue } from "../value/index.ts";
import { isSummaryName } from "../value/summary.ts";
import type { Value } from "../value/value.ts";
import type { Hypothesis, Trace } from "./trace.ts";
import { isJsonObject } from "./from-tlc-json.ts";
import { metaOf } from "./portable-itf.ts";

/** A trace that was read, or what is wrong with the text, as a phrase after "the trace". */
export type ItfResult =
  { readonly kind: "trace"; readonly trace: Trace } | { readonly kind: "malformed"; readonly problem: string };

/** Reads a trace in the Informal Trace Format (Apalache ADR-015), of Talus or of another tool. States carry no actions
 *  afterwards, only the `witnesses` of their `#meta`.
 *
 *  Strings that are model values: those that `#meta.modelValues` lists; where that is missing, those among
 *  `modelValues`, the program's. `#unserializable` is a model value when it is one of the program's, else the trace is
 *  malformed. Plain JSON numbers, which ITF allowed until 2023, are read as integers; lists and `#tup` are the same.
 *  See NOTE(itf-values). */
export function fromItf(
  json: unknown,
  modelValues: readonly string[],
  environment: ReadonlyMap<string, string> = new Map(),
): ItfResult {
  try {
    return { kind: "trace", trace: readTrace(json, modelValues, environment) };
  } catch (error) {
    if (error instanceof Malformed) return { kind: "malformed", problem: error.message };
    throw error;
  }
}

/** Unwinds the reader; never leaves this file. */
class Malformed extends Error {}

interface Reader {
  /** Strings that stand for model values. */
  readonly plain: ReadonlySet<string>;
  readonly models: ReadonlySet<string>;
  /** For what a trace leaves out, see `withhold`. */
  readonly environment: ReadonlyMap<string, string>;
}

function readTrace(json: unknown, modelValues: readonly string[], environment: ReadonlyMap<string, string>): Trace {
  const root = object(json, "is not a JSON object");
  const variables = list(root.vars, "has no list 'vars'").map((name) =>
    text(name, "has a variable whose name is not a string"),
  );
  const meta = metaOf(root);
  if (typeof meta.modelValues === "string") throw new Malformed("has 'modelValues' that are not a list");
  const listed = Array.isArray(meta.modelValues)
    ? meta.modelValues.filter((name): name is string => typeof name === "string")
    : modelValues;
  const reader: Reader = { plain: new Set(listed), models: new Set([...modelValues, ...listed]), environment };
  const states = list(root.states, "has no list 'states'").map((state, i) => {
    const fields = object(state, `has a state ${i + 1} that is not an object`);
    const values = variables.map((name) => {
      if (!Object.hasOwn(fields, name)) throw new Malformed(`has no value for '${name}' in state ${i + 1}`);
      return readValue(fields[name], reader);
    });
    const { witnesses } = metaOf(fields);
    if (!Array.isArray(witnesses)) return { values, action: null };
    return { values, action: null, witnesses: witnesses.map((value) => readValue(value, reader)) };
  });
  if (meta.counterexampleToInduction !== undefined)
    return { variables, states, hypothesis: readHypothesis(meta.counterexampleToInduction) };
  if (root.loop === undefined || root.loop === null) return { variables, states };
  if (typeof root.loop !== "number" || states[root.loop] === undefined)
    throw new Malformed("has a 'loop' that is not the index of a state");
  return { variables, states, loop: root.loop };
}

function readHypothesis(json: unknown): Hypothesis {
  const problem =
    "has a 'counterexampleToInduction' without the lists 'candidate' and 'safety' and the name 'conjunct'";
  const fields = object(json, problem);
  const [candidate, safety] = [fields.candidate, fields.safety].map((names) =>
    list(names, problem).map((name) => text(name, problem)),
  );
  if (candidate.length === 0) throw new Malformed("has a 'counterexampleToInduction' with an empty 'candidate'");
  return { candidate, safety, conjunct: text(fields.conjunct, problem) };
}

function readValue(json: unknown, reader: Reader): Value {
  if (typeof json === "boolean") return json;
  if (typeof json === "string") return reader.plain.has(json) ? modelValue(json) : json;
  if (typeof json === "number") {
    if (!Number.isSafeInteger(json)) throw new Malformed(`has a number that is not an exact integer: ${json}`);
    return makeInteger(json);
  }
  if (Array.isArray(json)) return makeTuple(json.map((e) => readValue(e, reader)));
  const fields = object(json, `has a value that TLA+ does not have: ${JSON.stringify(json)}`);
  const special = Object.keys(fields).filter((key) => key.startsWith("#"));
  if (special.length === 0)
    return makeRecord(Object.entries(fields).map(([name, value]): [string, Value] => [name, readValue(value, reader)]));
  return readSpecial(special[0], fields[special[0]], reader);
}

function readSpecial(key: string, content: unknown, reader: Reader): Value {
  switch (key) {
    case "#bigint": {
      const digits = text(content, "has a '#bigint' that is not a string");
      if (!/^-?[0-9]+$/.test(digits)) throw new Malformed(`has a '#bigint' that is not an integer: ${digits}`);
      return makeInteger(BigInt(digits));
    }
    case "#tup":
      return makeTuple(list(content, "has a '#tup' that is not a list").map((e) => readValue(e, reader)));
    case "#set":
      return makeSet(list(content, "has a '#set' that is not a list").map((e) => readValue(e, reader)));
    case "#map":
      return makeFunction(
        list(content, "has a '#map' that is not a list").map((pair): [Value, Value] => {
          const sides = list(pair, "has a '#map' with an entry that is not a pair");
          if (sides.length !== 2) throw new Malformed("has a '#map' with an entry that is not a pair");
          return [readValue(sides[0], reader), readValue(sides[1], reader)];
        }),
      );
    case "#unserializable": {
      const name = text(content, "has an '#unserializable' that is not a string");
      if (reader.models.has(name)) return modelValue(name);
      if (isSummaryName(name))
        throw new Malformed(`only summarizes a function with an infinite or very large domain, as ${name}`);
      const outside = environmentValue(name, reader.environment);
      if (outside === null) throw new Malformed(`has a value that could not be written: ${name}`);
      return outside;
    }
    default:
      throw new Malformed(`has a value of an unknown form: ${key}`);
  }
}

function object(json: unknown, problem: string): { readonly [key: string]: unknown } {
  if (!isJsonObject(json)) throw new Malformed(problem);
  return json;
}

function list(json: unknown, problem: string): readonly unknown[] {
  if (!Array.isArray(json)) throw new Malformed(problem);
  return json;
}

function text(json: unknown, problem: string): string {
  if (typeof json !== "string") throw new Malformed(problem);
  return json;
}
