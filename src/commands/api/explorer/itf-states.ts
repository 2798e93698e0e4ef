// States and values in the typed ITF of Apalache's explorer.
import type { State } from "../../../analysis/symbolic-path/index.ts";
import { remember } from "../../../base/remember.ts";
import type { Program } from "../../../core/ir/ir.ts";
import { fromItf } from "../../../core/trace/from-itf.ts";
import { valueToItf } from "../../../core/trace/index.ts";
import { printType, type Type } from "../../../core/trace/type.ts";
import { type ItfExpr, typedItf, withoutTypes } from "../../../core/trace/typed-itf.ts";
import { domainList, isFunction, rangeList, type Value } from "../../../core/value/index.ts";
import { historyVariable } from "../../../frontend/config/trace-invariants.ts";
import type { Model } from "../../../frontend/model/index.ts";
import { RpcError } from "./rpc-error.ts";

/** Writes a value by its type. Without one, or if it has another, sequences are written as tuples. */
export function itfOf(value: Value, type: Type | undefined): ItfExpr {
  const untyped = (part: Value): ItfExpr => valueToItf(part, new Set());
  return (type && typedItf([value], type, untyped)?.[0]) ?? untyped(value);
}

/** Whether each record within a value has all the fields of its type; `typedItf` allows fewer. */
function hasAllFields(value: Value, type: Type | undefined): boolean {
  if (type === undefined || type.kind === "name" || typeof value !== "object") return true;
  if (value.kind === "set") return type.kind !== "Set" || value.elements.every((e) => hasAllFields(e, type.element));
  if (!isFunction(value)) return true;
  const [keys, values] = [domainList(value), rangeList(value)];
  if (type.kind === "record" && keys.length !== type.fields.size) return false;
  return keys.every((key, i) => {
    if (type.kind === "function") return hasAllFields(key, type.key) && hasAllFields(values[i], type.value);
    const part = "fields" in type ? type.fields.get(String(key)) : "elements" in type ? type.elements[i] : type.element;
    return hasAllFields(values[i], part);
  });
}

/** Converts between the states of a model and JSON. It writes text, since each answer repeats the whole trace. */
export class ItfStates {
  /** The names that clients know, by `VariableId`. The history of a trace invariant comes last, and is not shown. */
  readonly #names: readonly string[];
  readonly #types: ReadonlyMap<string, Type>;
  readonly #fieldsOf = remember((state: State) => this.#fields(state), new WeakMap<State, string>());

  constructor({ types, quint }: Model, { variables }: Program) {
    this.#names = variables.flatMap(({ name }) => (name === historyVariable ? [] : (quint?.names.get(name) ?? name)));
    this.#types = new Map(
      variables.flatMap(({ name }, id) => {
        const type = (quint?.types ?? types)?.get(name);
        return type === undefined ? [] : [[this.#names[id], type]];
      }),
    );
  }

  state(state: State, index: number): string {
    return `{"#meta":{"index":${index}}${this.#fieldsOf(state)}}`;
  }

  trace(states: readonly State[]): string {
    const varTypes = Object.fromEntries([...this.#types].map(([name, type]) => [name, printType(type)]));
    const head = `"#meta":${JSON.stringify({ format: "ITF", varTypes })},"vars":${JSON.stringify(this.#names)}`;
    return `{${head},"states":[${states.map((state, i) => this.state(state, i))}]}`;
  }

  /** Reads the values of some variables, by `VariableId`. Throws `RpcError`. */
  read(equalities: Readonly<Record<string, unknown>>): ReadonlyMap<number, Value> {
    const vars = Object.keys(equalities).filter((name) => name !== "#meta");
    const invalid = (problem: string): RpcError => new RpcError("parameters", `Failed to parse the state: ${problem}`);
    const stranger = vars.find((name) => !this.#names.includes(name));
    if (stranger !== undefined) throw invalid(`the spec has no variable '${stranger}'`);
    const scope = { types: this.#types, variables: this.#names, modelValues: [] };
    const read = fromItf(withoutTypes({ vars, states: [equalities] }, scope), []);
    if (read.kind !== "trace") throw invalid(`it ${read.problem}`);
    const { values } = read.trace.states[0];
    for (const [i, name] of vars.entries()) {
      const type = this.#types.get(name);
      if (type !== undefined && (typedItf([values[i]], type, () => false) === null || !hasAllFields(values[i], type)))
        throw invalid(`the value of '${name}' does not have the type ${printType(type)}`);
    }
    return new Map(vars.map((name, i) => [this.#names.indexOf(name), values[i]]));
  }

  #fields(state: State): string {
    const entry = (name: string, id: number): string =>
      `,${JSON.stringify(name)}:${JSON.stringify(itfOf(state[id], this.#types.get(name)))}`;
    return this.#names.map(entry).join("");
  }
}
