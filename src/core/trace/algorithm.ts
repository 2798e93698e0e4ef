import type { Span } from "../../base/span.ts";
import { domainList, isFunction, printValue, type Value, valueAt } from "../value/index.ts";
import type { Trace } from "./trace.ts";

/** What a PlusCal algorithm says of the states and steps of its translation. */
export interface Algorithm {
  /** Variables of which every process has its own value: `pc`, `stack`, and those of procedures. */
  readonly ofAll: readonly string[];
  readonly processes: readonly {
    readonly name: string;
    /** Whether there is one process of this name, whose variables are not functions. */
    readonly isSingle: boolean;
    readonly labels: ReadonlySet<string>;
    readonly variables: readonly string[];
  }[];
  /** The places of steps, in the algorithm and in the translation. What no statement stands for, such as Next, has that of the
   *  algorithm's name. */
  readonly steps: readonly { readonly algorithm: Span; readonly translation: Span }[];
}

/** Where a step is written, and for one of an algorithm also its place in the translation. */
export function placesOf(
  span: Span,
  algorithms: readonly Algorithm[],
): { readonly place: Span; readonly translation: Span | null } {
  const place = inAlgorithm(span, algorithms);
  if (place !== span) return { place, translation: span };
  const isHere = ({ file, start, end }: Span): boolean =>
    file === span.file && start === span.start && end === span.end;
  const step = algorithms.flatMap(({ steps }) => steps).find(({ algorithm }) => isHere(algorithm));
  return { place, translation: step?.translation ?? null };
}

/** The place of the step that a part of a translation belongs to; the span itself where it is in no translation. */
export function inAlgorithm(span: Span, algorithms: readonly Algorithm[]): Span {
  const isAround = ({ file, start, end }: Span): boolean =>
    file === span.file && start <= span.start && span.end <= end;
  const step = algorithms.flatMap(({ steps }) => steps).find(({ translation }) => isAround(translation));
  return step?.algorithm ?? span;
}

/** A part of the variables of a trace. */
export interface TracePart {
  /** `client("ann")`: the process whose own values these are; empty for what all share. */
  readonly title: string;
  readonly trace: Trace;
  /** Variables that the process itself declares; not `pc`, and not those of procedures. */
  readonly declared: readonly string[];
}

/** The trace, cut into what all processes share and what each of them has for itself. A single part where no algorithm tells
 *  whose the variables are. */
export function byProcess(trace: Trace, algorithms: readonly Algorithm[]): readonly TracePart[] {
  const { variables, states } = trace;
  const algorithm = algorithms.find(({ ofAll, processes }) =>
    [...ofAll, ...processes.flatMap((process) => process.variables)].every((name) => variables.includes(name)),
  );
  const counters = states.map(({ values }) => values[variables.indexOf("pc")]);
  const [pc] = counters;
  if (algorithm === undefined || typeof pc !== "object" || !isFunction(pc)) return [{ title: "", trace, declared: [] }];
  const { processes, ofAll } = algorithm;
  const functions = new Set([...ofAll, ...processes.flatMap((one) => (one.isSingle ? [] : one.variables))]);
  const owned = new Set(functions);
  const parts = domainList(pc).map((id): TracePart => {
    const process = processes.find(({ labels }) => counters.some((at) => labels.has(textAt(at, id))));
    const single: readonly string[] = process?.isSingle === true ? process.variables : [];
    for (const name of single) owned.add(name);
    const own = (name: string, value: Value): Value | undefined =>
      functions.has(name) ? valueAt(value, [id]) : single.includes(name) ? value : undefined;
    const title = process?.isSingle === true ? process.name : `${process?.name ?? "process"}(${printValue(id)})`;
    return { title, trace: partOf(trace, own), declared: process?.variables ?? [] };
  });
  const shared = partOf(trace, (name, value) => (owned.has(name) ? undefined : value));
  return [{ title: "", trace: shared, declared: [] }, ...parts];
}

/** The string that a function has for a key. */
function textAt(value: Value, key: Value): string {
  const text = valueAt(value, [key]);
  return typeof text === "string" ? text : "";
}

/** The trace with the variables that `pick` gives a value for, which is theirs. */
function partOf({ variables, states }: Trace, pick: (name: string, value: Value) => Value | undefined): Trace {
  const kept = variables.flatMap((name, v) => (pick(name, states[0].values[v]) === undefined ? [] : [v]));
  return {
    variables: kept.map((v) => variables[v]),
    states: states.map(({ values, action }) => ({
      action,
      values: kept.map((v) => pick(variables[v], values[v]) ?? values[v]),
    })),
  };
}
