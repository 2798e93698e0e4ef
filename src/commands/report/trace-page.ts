import { tuning } from "../../runtime/index.ts";
import { type Explained, explainSoon, nameSteps } from "../../analysis/explain/index.ts";
import { type Counterexample, isCounterexample } from "../../semantics/verdict/verdict.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Model, ModelRequest } from "../../frontend/model/index.ts";
import { sharedTexts } from "../../frontend/model/shared-texts.ts";
import { byProcess, type PackedTrace, packTrace, readableValue, type Trace } from "../../core/trace/index.ts";
import { printValue } from "../../core/value/index.ts";
import { constantsOf } from "./constants-of.ts";
import { faultJson, raceJson, whyJson, type WhyJson } from "./explain-json.ts";
import type { MessageFaultJson, RaceJson } from "./step-events.ts";
import { headline } from "../answer/headline.ts";
import { version } from "./version.ts";

/** The JSON data of the HTML page that shows a trace. */
export interface TracePage {
  readonly version: string;
  /** Name of the root module. */
  readonly spec: string;
  /** The constants of the model, such as `N = 3`. */
  readonly constants?: readonly string[];
  /** The headline: one sentence that says what the trace shows. */
  readonly finding: string;
  readonly trace: PackedTrace;
  /** Whether the trace ends in an error. */
  readonly fails: boolean;
  /** The explanation of the failure in the last state. Null if nothing fails, or if explaining it takes too long. */
  readonly why: WhyJson | null;
  /** For each state, the parts of variables on which the failure depends. */
  readonly places: readonly (readonly PagePlace[])[];
  /** The steps that matter only because they enable later steps. `decides` is true if the step computes what it writes
   *  from other values, sends a message or resets a location, and false if it only advances a location such as a
   *  program counter. */
  readonly enabling?: readonly { readonly state: number; readonly decides: boolean }[];
  readonly races?: readonly RaceJson[];
  readonly faults?: readonly MessageFaultJson[];
  /** For each state, the messages that the step to it handles, as `printValue` prints them. */
  readonly handled?: readonly (readonly string[])[];
  /** For each process of a PlusCal algorithm, in the order of the domain of `pc`, the variables that it declares. */
  readonly locals?: readonly (readonly string[])[];
  /** The ids of a PlusCal algorithm's single processes, by their names. */
  readonly singles?: Readonly<Record<string, string>>;
  /** Columns that ALIAS adds, with the text of their value in each state. */
  readonly aliases: readonly { readonly name: string; readonly values: readonly string[] }[];
  /** The request and files from which the page reloads the model, to answer queries about it; see `sharedTexts`. */
  readonly request: ModelRequest;
  readonly files: Readonly<Record<string, string>>;
}

/** A part of a variable, `variable[keys[0]][keys[1]]...`. The variable is an index, and the keys are TLA+ text. */
export interface PagePlace {
  readonly variable: number;
  readonly keys: readonly string[];
  /** Whether the value differs from that in the previous state. */
  readonly fresh: boolean;
}

/** Returns the page of a counterexample with its explanation. Pass `explained` if that is already computed. */
export function pageOfCounterexample(
  model: Model,
  problem: Problem,
  verdict: Counterexample,
  shown: (trace: Trace) => Trace = (trace) => trace,
  explained?: Explained,
): TracePage {
  const named = packTrace(nameSteps(problem, verdict.trace));
  const page = { ...pageOf(model, verdict.trace, headline(verdict), shown), trace: named, fails: true };
  // A trace invariant refers to an auxiliary variable that the trace does not have, so it cannot be explained.
  if (!isCounterexample(verdict) || verdict.trace.variables.length < problem.program.variables.length) return page;
  const { why, flow, guards } =
    explained ?? explainSoon(problem, verdict, model.sources, tuning.budgets.pageExplanation);
  const places = (flow ?? []).map(({ places: all, fresh }) =>
    all.map((place) => ({
      variable: place.variable,
      keys: place.path.map(printValue),
      fresh: fresh.some(({ text }) => text === place.text),
    })),
  );
  const enabling = (guards?.enabling ?? []).map(({ state, decides }) => ({ state, decides }));
  return {
    ...page,
    why: why && whyJson(why, model.sources, readableValue),
    places,
    enabling,
    races: (guards?.races ?? []).map((race) => raceJson(race, readableValue)),
    faults: (guards?.faults ?? []).map((fault) => faultJson(fault, readableValue)),
    handled: (guards?.handled ?? []).map((messages) => messages.map(printValue)),
  };
}

/** Returns the page of any trace of the model, without an explanation. `shown` applies the ALIAS. */
export function pageOfTrace(
  model: Model,
  trace: Trace,
  finding: string,
  shown: (trace: Trace) => Trace = (t) => t,
): TracePage {
  return { ...pageOf(model, trace, finding, shown), trace: packTrace(trace) };
}

function pageOf(model: Model, trace: Trace, finding: string, shown: (trace: Trace) => Trace): Omit<TracePage, "trace"> {
  const texts = sharedTexts(model, { data: model.request.embedsData === true });
  return {
    version,
    spec: model.name,
    constants: constantsOf(model),
    finding,
    locals: byProcess(trace, model.algorithms)
      .slice(1) // the first group has the global variables
      .map(({ declared }) => declared),
    singles: Object.fromEntries(
      model.algorithms.flatMap(({ processes }) =>
        processes.flatMap(({ isSingle, name, id = name }) => (isSingle ? [[name, id]] : [])),
      ),
    ),
    fails: false,
    why: null,
    places: [],
    aliases: aliasesOf(trace, shown(trace)),
    request: model.request,
    files: Object.fromEntries([...texts].flatMap(([path, text]) => (text === null ? [] : [[path, text]]))),
  };
}

/** Returns the columns that ALIAS adds to the variables. */
function aliasesOf(trace: Trace, shown: Trace): TracePage["aliases"] {
  if (shown === trace) return [];
  return shown.variables.flatMap((name, v) =>
    trace.variables.includes(name)
      ? []
      : [{ name, values: shown.states.map((state) => readableValue(state.values[v])) }],
  );
}
