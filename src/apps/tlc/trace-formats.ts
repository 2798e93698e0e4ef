import { basename } from "node:path";
import { locateAction, stateTitle } from "../../core/trace/print-trace.ts";
import { tlcState, toTlcJson } from "../../core/trace/to-tlc.ts";
import type { ActionLabel, Trace } from "../../core/trace/trace.ts";
import { makeRecord, makeSet, makeTuple, printValue, type Value } from "../../core/value/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import type { TraceFormat } from "./arguments.ts";
import { dotString } from "./dump.ts";

/** Returns the file of `-dumpTrace FORMAT PATH`. */
export function traceText(format: TraceFormat, path: string, trace: Trace, model: Model): string {
  const records = trace.states.map(({ values }) => makeRecord(trace.variables.map((name, v) => [name, values[v]])));
  const module = (name: string, value: Value): string =>
    `---- MODULE ${basename(path, ".tla")} ----\nLOCAL INSTANCE TLC\n\n${name} == \n\t${printValue(value)}\n\n====\n`;
  switch (format) {
    case "json":
      return toTlcJson(trace, model.sources, model.algorithms);
    case "tlcplain":
      return module("Trace", makeTuple(records));
    case "tla": {
      const states = records.map((state, i) => makeTuple([i + 1, state]));
      const steps = stepsOf(trace).map((s) => makeTuple([states[s.from], actionRecord(s.action, model), states[s.to]]));
      return module("CounterExample", record({ action: makeSet(steps), state: makeSet(states) }));
    }
    case "dot":
      return [
        "digraph MyGraph {",
        ...trace.states.map(({ values }, i) => `${i + 1} [label=${dotString(tlcState(trace.variables, values))}];`),
        ...stepsOf(trace).map((s) => `${s.from + 1} -> ${s.to + 1} [label=${dotString(s.action?.name ?? "")}];`),
        "}\n",
      ].join("\n");
  }
}

/** Returns the module that `-simulate file=` writes for one walk. */
export function walkText(path: string, { variables, states }: Trace, { sources }: Model): string {
  const definitions = states.map(
    ({ action, values }, i) =>
      `\\* ${stateTitle(action, i, sources)}\nSTATE_${i + 1} == \n${tlcState(variables, values)}\n\n`,
  );
  return `---------------- MODULE ${basename(path)} -----------------\n${definitions.join("")}${"=".repeat(49)}\n`;
}

function stepsOf({
  states,
  loop,
  back = null,
}: Trace): readonly { from: number; to: number; action: ActionLabel | null }[] {
  const steps = states.slice(1).map(({ action }, from) => ({ from, to: from + 1, action }));
  return loop === undefined ? steps : [...steps, { from: steps.length, to: loop, action: back }];
}

const record = (fields: Readonly<Record<string, Value>>): Value => makeRecord(Object.entries(fields));

function actionRecord(action: ActionLabel | null, { sources }: Model): Value {
  if (action === null) return record({ name: "Next" });
  const call = {
    context: makeRecord(action.arguments.map(({ name, value }) => [name, value])),
    parameters: makeTuple(action.arguments.map(({ name }) => name)),
  };
  const location = record({ ...locateAction(action, sources) });
  return record({ name: action.name, location, ...(action.arguments.length === 0 ? {} : call) });
}
