import type { Sources } from "../diagnostic/index.ts";
import { equalValues, printValue, shownRecord } from "../value/index.ts";
import type { Value } from "../value/value.ts";
import { type Algorithm, placesOf } from "./algorithm.ts";
import { locateAction, stateTitle } from "./print-trace.ts";
import type { ActionLabel, Trace } from "./trace.ts";
import { finishedMessage, timeText, type TlcMessage, tlcText } from "./tlc-message.ts";

type Json = boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/** The trace as TLC's `-dumpTrace json` writes it and `-loadTrace json` reads it: `counterexample.state` holds pairs of
 *  a number from 1 and a record, `counterexample.action` the steps. The format has arrays for sets and sequences alike
 *  and strings for model values and keys, so it can be read back exactly only where states hold no sets and no model
 *  values. */
export function toTlcJson(trace: Trace, sources: Sources, algorithms: readonly Algorithm[] = []): string {
  const state = trace.states.map(
    (s, i): Json => [i + 1, Object.fromEntries(trace.variables.map((name, v) => [name, valueToJson(s.values[v])]))],
  );
  const action = trace.states
    .slice(1)
    .map((s, i): Json => [state[i], describe(s.action, sources, algorithms), state[i + 1]]);
  const last = trace.states.length - 1;
  const { loop, back } = trace;
  if (loop !== undefined)
    action.push([
      state[last],
      describe((loop === last ? trace.states[last].action : back) ?? null, sources, algorithms),
      state[loop],
    ]);
  return `${JSON.stringify({ counterexample: { action, state }, vars: trace.variables })}\n`;
}

function describe(label: ActionLabel | null, sources: Sources, algorithms: readonly Algorithm[]): Json {
  if (label === null) return { name: "Next" };
  const places = placesOf(label.span, algorithms);
  const place = locateAction({ span: places.place }, sources);
  const translation = places.translation === null ? null : locateAction({ span: places.translation }, sources);
  return {
    name: label.name,
    ...(place === null ? {} : { location: { ...place } }),
    ...(translation === null ? {} : { translation: { ...translation } }),
    context: Object.fromEntries(label.arguments.map((a) => [a.name, valueToJson(a.value)])),
    parameters: label.arguments.map((a) => a.name),
  };
}

/** Returns a value as TLC's JSON has it. */
export function valueToJson(value: Value): Json {
  switch (typeof value) {
    case "boolean":
    case "string":
    case "number":
      return value;
    case "bigint":
      return value.toString(); // beyond what TLC's integers hold
  }
  switch (value.kind) {
    case "model":
      return value.name;
    case "set":
    case "tuple":
      return value.elements.map(valueToJson);
    case "record": {
      const shown = shownRecord(value);
      return shown.kind === "model"
        ? shown.name
        : Object.fromEntries(shown.fields.map((f, i) => [f, valueToJson(shown.values[i])]));
    }
    case "function":
      return Object.fromEntries(
        value.keys.map((k, i) => [typeof k === "string" ? k : printValue(k), valueToJson(value.values[i])]),
      );
  }
}

/** What a `.out` file says besides the states: the code and text of TLC's message for the violation, such as 2110 and
 *  "Invariant Inv is violated.", and when the run began and ended. */
export interface TlcRun {
  readonly code: number;
  readonly text: string;
  readonly started: Date;
  readonly finished: Date;
  /** Full paths of the modules, so that editors can open the place of an action. */
  readonly files: readonly string[];
}

/** The trace as `TLC -tool` prints a run that ends with it: the file format that the VS Code extension opens
 *  (`.out`). */
export function toTlcTool(trace: Trace, run: TlcRun, sources: Sources): string {
  const blocks = (...messages: readonly TlcMessage[]): string => messages.map((one) => tlcText(one, true)).join("");
  return [
    blocks({ code: 2262, text: "TLC2 Version of Talus" }, { code: 2220, text: "Starting SANY..." }),
    ...run.files.map((file) => `Parsing file ${file}\n`),
    blocks(
      { code: 2219, text: "SANY finished." },
      { code: 2185, text: `Starting... (${timeText(run.started)})` },
      { code: 2189, text: "Computing initial states..." },
      { code: run.code, kind: "error", text: run.text },
    ),
    ...traceMessages(trace, sources, false).map((message) => blocks(message)),
    blocks(finishedMessage(run.started, run.finished)),
  ].join("");
}

/** Returns the messages in which TLC prints a trace. `isDiff`: only the variables that change. */
export function traceMessages(trace: Trace, sources: Sources, isDiff: boolean): readonly TlcMessage[] {
  const { variables, states, loop, back = null } = trace;
  const printed = states.map(({ action, values }, i): TlcMessage => {
    const lines = tlcState(variables, values, isDiff ? states[i - 1]?.values : undefined);
    return { code: 2217, kind: "state", text: `${i + 1}: ${stateTitle(action, i, sources)}\n${lines}` };
  });
  if (loop === undefined) return [{ code: 2121, kind: "error", text: "The behavior up to this point is:" }, ...printed];
  return [
    { code: 2264, kind: "error", text: "The following behavior constitutes a counter-example:\n" },
    ...printed,
    loop === states.length - 1
      ? { code: 2218, kind: "state", text: `${states.length + 1}: Stuttering` }
      : {
          code: 2122,
          kind: "state",
          text: `${loop + 1}: Back to state: ${stateTitle(back, states.length, sources)}\n`,
        },
  ];
}

/** Returns one line for each variable, except for those that had the same value `before`. */
export function tlcState(variables: readonly string[], values: readonly Value[], before?: readonly Value[]): string {
  const bullet = variables.length === 1 ? "" : "/\\ ";
  const isSame = (v: number): boolean => before !== undefined && equalValues(before[v], values[v]);
  return variables.map((name, v) => (isSame(v) ? "" : `${bullet}${name} = ${printValue(values[v])}\n`)).join("");
}
