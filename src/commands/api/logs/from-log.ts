import type { Definition, Expr, Program, VariableId } from "../../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../../core/ir/reachable.ts";
import { isList, isObject, type Json, jsonOf, nullName, numberText } from "../../../core/log/index.ts";
import { makeInteger, makeRecord, makeTuple, modelValue, type Value } from "../../../core/value/index.ts";
import { integerWithinLimit, largeInteger } from "../../../core/value/input-limits.ts";
import { createEvaluator, EvaluationError, type Evaluator } from "../../../semantics/evaluator/index.ts";

/** The integers that replace fractions, by their path in the line. */
type Rounded = ReadonlyMap<string, bigint>;

class LargeInteger extends Error {}

/** Applies the spec's operator `FromLog(line)`, which translates a logger's record to a line for trace validation.
 *  TLA+ has neither null nor fractions, so they pass through the operator as opaque values. To compute with a
 *  fraction is an error. */
export class FromLog {
  /** The strings in the operator, which include the fields that it reads by name. */
  readonly mentioned: ReadonlySet<Value>;
  readonly #isConstant: boolean;
  readonly #call: Expr;
  readonly #evaluator: Evaluator;

  constructor(program: Program, operator: Definition) {
    // the line is passed as the only variable of a state, so that the call is compiled once
    const { id, level, span } = operator;
    const variable = 0 as VariableId; // ids are indices
    this.#isConstant = level === 0;
    this.#call = { kind: "apply", definition: id, arguments: [{ kind: "variable", variable, span }], span };
    this.#evaluator = createEvaluator({ ...program, variables: [{ id: variable, name: "line", span }] });
    const parts = [...reachable(operator.body, (e) => evaluatedParts(e, program))];
    this.mentioned = new Set(parts.flatMap((e) => (e.kind === "literal" ? [e.value] : [])));
  }

  /** Returns the translated line, or an error whose message follows "line 3". */
  apply(json: Json): Json | Error {
    if (!this.#isConstant) return new Error("cannot be translated, because FromLog reads a variable");
    try {
      const exact = this.#evaluate(json, new Map());
      return exact instanceof Error ? this.#whyFailing(json) : exact;
    } catch (error) {
      if (error instanceof LargeInteger) return error;
      throw error;
    }
  }

  /** Returns the error of a line. It names a fraction that is to blame, since an integer in its place would do. */
  #whyFailing(json: Json): Error {
    const rounded: Rounded = new Map(
      leavesOf(json).flatMap(([path, leaf]) => (isFraction(leaf) ? [[path, truncate(leaf)] as const] : [])),
    );
    const result = this.#evaluate(json, rounded);
    if (result instanceof Error) return result;
    const paths = [...rounded.keys()];
    const isNeeded = (path: string): boolean =>
      this.#evaluate(json, new Map([...rounded].filter(([other]) => other !== path))) instanceof Error;
    const remedy = "pass it on unchanged, or log an integer in a smaller unit";
    return new Error(`has a fraction in '${paths.find(isNeeded) ?? paths[0]}', with which FromLog computes: ${remedy}`);
  }

  #evaluate(json: Json, rounded: Rounded): Json | Error {
    try {
      return jsonOf(this.#evaluator.state(this.#call, [toValue(json, "", rounded)]));
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      const { message } = error.diagnostic;
      const nulls = leavesOf(json).flatMap(([path, leaf]) => (leaf === null ? [`'${path}'`] : []));
      const hint = message.includes(nullName) ? ` (null: ${nulls.join(", ")})` : "";
      return new Error(`fails in FromLog: ${message}${hint}`);
    }
  }
}

const pathTo = (path: string, key: string | number): string => (path === "" ? `${key}` : `${path}.${key}`);

/** Converts JSON to a TLA+ value. A fraction becomes an opaque record, unless `rounded` has an integer for its path. */
function toValue(json: Json, path: string, rounded: Rounded): Value {
  if (json === null) return modelValue(nullName);
  const number = numberText(json);
  if (number !== null) {
    const whole = isFraction(json) ? rounded.get(path) : truncate(json);
    return whole === undefined ? makeRecord([["#decimal", number]]) : makeInteger(whole);
  }
  if (isList(json)) return makeTuple(json.map((item, i) => toValue(item, pathTo(path, i), rounded)));
  if (!isObject(json)) return json;
  return makeRecord(Object.entries(json).map(([key, item]) => [key, toValue(item, pathTo(path, key), rounded)]));
}

/** Returns the scalars in a JSON value, each with a path such as `event.time`. */
function leavesOf(json: Json, path = ""): readonly (readonly [path: string, leaf: Json])[] {
  if (json === null || typeof json !== "object" || numberText(json) !== null) return [[path, json]];
  return Object.entries(json).flatMap(([key, item]) => leavesOf(item, pathTo(path, key)));
}

function isFraction(json: Json): boolean {
  return !Number.isInteger(json) && !/^-?\d+(\.0*)?$/.test(numberText(json) ?? "0");
}

/** Returns the integer part of a number. Plain decimals are cut as text, so that long ones lose no digits. Throws
 *  `LargeInteger`. */
function truncate(json: Json): bigint {
  const text = numberText(json) ?? "0";
  const finite = Math.max(-Number.MAX_VALUE, Math.min(Number(text), Number.MAX_VALUE));
  const digits = /^(-?\d+)(?:\.\d*)?$/.exec(text)?.[1];
  const whole = digits === undefined ? BigInt(Math.trunc(finite)) : integerWithinLimit(digits);
  if (whole === null) throw new LargeInteger(`has ${largeInteger}`);
  return whole;
}
