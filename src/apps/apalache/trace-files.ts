import { type Counterexample, headline } from "../../commands/answer/index.ts";
import type { OutFile } from "../../commands/report/index.ts";
import { tlcMessage } from "../../commands/report/trace-files.ts";
import { withPortableMeta } from "../../core/trace/portable-itf.ts";
import { toItf, toTlcTool, type Trace } from "../../core/trace/index.ts";
import { domainList, makeTuple, printValue, rangeList, shownRecord, type Value } from "../../core/value/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import type { Type } from "../../core/trace/type.ts";
import { elementType, modelValuePrefix } from "../../core/trace/typed-itf.ts";

/**
 * Returns the files that Apalache writes for a trace: `violation1.tla`, `MCviolation1.out` and `violation1.itf.json`,
 * followed by copies without the number. If `verdict` is null, the trace is an example and the files are named so.
 * `mistyped` lists the variables whose values contradict their type annotations.
 */
export function apalacheTraceFiles(
  original: Trace,
  verdict: Counterexample | null,
  number: number,
  given: Model,
): { readonly files: readonly OutFile[]; readonly mistyped: readonly string[] } {
  const { trace, model } = withConstants(original, given);
  // ITF lists variables under `vars`, and constants under `params`
  const vars = model.lowered?.program.variables.map(({ name }) => name) ?? [];
  const params = trace.variables.filter((name) => !vars.includes(name));
  const description = verdict === null ? "An example run." : headline(verdict, { numbersSteps: true });
  const itf = toItf(trace, { source: model.request.spec, description }, model);
  const message = verdict === null ? { code: 1000, text: description } : tlcMessage(verdict);
  const run = { ...message, started: new Date(), finished: new Date(), files: [] };
  // the module can refer to the property only if that is an operator without parameters
  const canNegate = verdict?.kind === "violated" && model.lowered?.find(verdict.property)?.parameters.length === 0;
  // by file name, in which # stands for the stem
  const texts = {
    "#.tla": traceModule(trace, params, canNegate ? `~(${verdict.property})` : "TRUE", model),
    "MC#.out": toTlcTool(trace, run, model.sources),
    "#.itf.json": `${JSON.stringify({ ...withPortableMeta(itf), vars, ...(params.length === 0 ? {} : { params }) }, null, 2)}\n`,
  };
  const stem = verdict === null ? "example" : "violation";
  const { typeMismatches } = itf["#meta"];
  return {
    files: [stem + number, stem].flatMap((name) =>
      Object.entries(texts).map(([pattern, text]) => ({ name: pattern.replace("#", name), text })),
    ),
    mistyped: Array.isArray(typeMismatches) ? typeMismatches : [],
  };
}

/** Adds the constants that the configuration assigns to each state, as Apalache does, and their types to the model. */
function withConstants(trace: Trace, model: Model): { readonly trace: Trace; readonly model: Model } {
  const assignments = model.config?.constants ?? [];
  const constants = assignments.filter((constant) => constant.arguments === null && constant.module === null);
  const constantValues = constants.map(({ value }) => value);
  const variables = [...trace.variables, ...constants.map(({ name }) => name.text)];
  const states = trace.states.map((state) => ({ ...state, values: [...state.values, ...constantValues] }));
  const types = new Map(model.types);
  for (const { name, value } of constants) types.set(name.text, commonType([value]));
  return { trace: { ...trace, variables, states }, model: { ...model, types } };
}

/** Infers the type of values from a configuration, which can only be scalars and sets. */
function commonType(values: readonly Value[]): Type {
  const sets = values.filter((value) => typeof value === "object" && value.kind === "set");
  if (sets.length > 0) return { kind: "Set", element: commonType(sets.flatMap(({ elements }) => elements)) };
  const kind = typeof values[0];
  if (kind === "boolean") return { kind: "name", name: "Bool" };
  return { kind: "name", name: kind === "number" || kind === "bigint" ? "Int" : "Str" };
}

/** Returns the module `counterexample`, which has one definition for each state. */
function traceModule(
  { variables, states, loop }: Trace,
  params: readonly string[],
  violation: string,
  model: Model,
): string {
  const equations = (names: readonly string[], stateIndex: number): string => {
    const all = names.toSorted().map((name) => {
      const value = states[stateIndex].values[variables.indexOf(name)];
      return `${name} = ${apalacheText(value, model.types?.get(name))}`;
    });
    return all.length > 1 ? `\n  ${all.join("\n    /\\ ")}` : ` ${all[0] ?? "TRUE"}`;
  };
  return [
    `${"-".repeat(28)} MODULE counterexample ${"-".repeat(28)}`,
    `EXTENDS ${model.name}`,
    `ConstInit ==${equations(params, 0)}`,
    ...states.map((_, i) => `State${i} ==${equations(variables, i)}`),
    ...(loop === undefined ? [] : [`(* The behaviour continues with State${loop}. *)`]),
    `InvariantViolation == ${violation}`,
    `${"=".repeat(80)}\n`,
  ].join("\n\n");
}

/** Prints a value in Apalache's notation, in which a function is never written as a tuple or a record. */
function apalacheText(given: Value, type: Type | undefined): string {
  if (typeof given !== "object") return printValue(given);
  if (given.kind === "model") return printValue(modelValuePrefix + given.name);
  if (given.kind === "record" && shownRecord(given) !== given) return printValue(given);
  const list = (values: readonly Value[]): string =>
    values.map((value, i) => apalacheText(value, type && elementType(type, i))).join(", ");
  const braced = (values: readonly Value[]): string =>
    values.length > 1 ? `{ ${list(values)} }` : `{${list(values)}}`;
  if (given.kind === "set") return braced(given.elements);
  if (given.kind === "function" || type?.kind === "function") {
    const range = rangeList(given);
    const pairs = domainList(given).map((key, i) => makeTuple([key, range[i]]));
    return `SetAsFun(${braced(pairs)})`;
  }
  if (given.kind === "tuple") return `<<${list(given.elements)}>>`;
  if (type?.kind !== "record" && type?.kind !== "variant") return printValue(given);
  const parts = given.fields.map((name, i) => apalacheText(given.values[i], type.fields.get(name)));
  if (type.kind === "variant" && parts.length === 1) return `Variant(${printValue(given.fields[0])}, ${parts[0]})`;
  return `[${given.fields.map((name, i) => `${name} |-> ${parts[i]}`).join(", ")}]`;
}
