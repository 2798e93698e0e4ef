import { basename } from "node:path";
import { locateAction, stateTitle } from "../../core/trace/print-trace.ts";
import { tlcState, toTlcJson } from "../../core/trace/to-tlc.ts";
import type { ActionLabel, Trace } from "../../core/trace/trace.ts";
import { makeRecord, makeSet, makeTuple, printValue, type Value } from "../../core/value/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import type { TraceFormat } from "./arguments.ts";
import { dotString } from "./dump.ts";

/** Returns the file of `-dumpTrace FORMAT PATH`, in TLC's layout. TLC numbers states from 1. */
export function traceText(format: TraceFormat, path: string, trace: Trace, model: Model): string {
  switch (format) {
    case "json":
      return toTlcJson(trace, model.sources, model.algorithms);
    case "tlcplain":
      return moduleText(path, "Trace", makeTuple(stateRecords(trace)));
    case "tla":
      return moduleText(path, "CounterExample", counterexampleValue(trace, model));
    case "dot":
      return dotText(trace);
  }
}

/** Returns a module that defines one value. */
function moduleText(path: string, name: string, value: Value): string {
  return `---- MODULE ${basename(path, ".tla")} ----\nLOCAL INSTANCE TLC\n\n${name} == \n\t${printValue(value)}\n\n====\n`;
}

function stateRecords({ variables, states }: Trace): readonly Value[] {
  return states.map(({ values }) => makeRecord(variables.map((name, i) => [name, values[i]])));
}

/** Returns the trace as a graph: `state` is a set of <<number, record>>, and `action` a set of <<from, action, to>>. */
function counterexampleValue(trace: Trace, model: Model): Value {
  const states = stateRecords(trace).map((state, i) => makeTuple([i + 1, state]));
  const steps = stepsOf(trace).map(({ from, to, action }) =>
    makeTuple([states[from], actionRecord(action, model), states[to]]),
  );
  return record({ action: makeSet(steps), state: makeSet(states) });
}

function dotText(trace: Trace): string {
  const nodes = trace.states.map(
    ({ values }, i) => `${i + 1} [label=${dotString(tlcState(trace.variables, values))}];`,
  );
  const edges = stepsOf(trace).map(
    ({ from, to, action }) => `${from + 1} -> ${to + 1} [label=${dotString(action?.name ?? "")}];`,
  );
  return ["digraph MyGraph {", ...nodes, ...edges, "}\n"].join("\n");
}

/** Returns the module that `-simulate file=` writes for one walk. */
export function walkText(path: string, { variables, states }: Trace, { sources }: Model): string {
  const definitions = states.map(
    ({ action, values }, i) =>
      `\\* ${stateTitle(action, i, sources)}\nSTATE_${i + 1} == \n${tlcState(variables, values)}\n\n`,
  );
  return `---------------- MODULE ${basename(path)} -----------------\n${definitions.join("")}${"=".repeat(49)}\n`;
}

/** A step between two states of a trace, which are given by their indexes. */
interface Step {
  readonly from: number;
  readonly to: number;
  readonly action: ActionLabel | null;
}

/** Returns the steps of a trace, including the one that closes a lasso. */
function stepsOf({ states, loop, back = null }: Trace): readonly Step[] {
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
