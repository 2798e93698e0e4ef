import type { Span } from "../../base/span.ts";
import { domainList, isFunction, printValue, type Value, valueAt } from "../value/index.ts";
import type { Trace } from "./trace.ts";

/** The facts about a PlusCal algorithm that are needed to show traces of its translation. */
export interface Algorithm {
  /** The standard translator has a fault on it, which Talus does not repeat. */
  readonly isNonstandard?: true;
  /** The variables that have a value per process: `pc`, `stack`, and the variables of procedures. */
  readonly ofAll: readonly string[];
  readonly processes: readonly {
    readonly name: string;
    /** Whether it is a single process rather than a set of them, so that its variables are not functions. */
    readonly isSingle: boolean;
    /** The id of a single process, if it is written as one string, number or name. A string has no quotes. */
    readonly id?: string;
    readonly labels: ReadonlySet<string>;
    readonly variables: readonly string[];
  }[];
  /**
   * The location of each step in the algorithm and in the translation. Generated definitions such as Next map to the
   * algorithm's name.
   */
  readonly steps: readonly { readonly algorithm: Span; readonly translation: Span }[];
}

/** Returns the source location of a step and, for a PlusCal step, also its location in the translation. */
export function placesOf(
  span: Span,
  algorithms: readonly Algorithm[],
): { readonly place: Span; readonly translation: Span | null } {
  const place = inAlgorithm(span, algorithms);
  if (place !== span) return { place, translation: span };
  const equalsSpan = ({ file, start, end }: Span): boolean =>
    file === span.file && start === span.start && end === span.end;
  const step = algorithms.flatMap(({ steps }) => steps).find(({ algorithm }) => equalsSpan(algorithm));
  return { place, translation: step?.translation ?? null };
}

/** Maps a span in a translation to its step in the algorithm. Any other span is returned unchanged. */
export function inAlgorithm(span: Span, algorithms: readonly Algorithm[]): Span {
  const containsSpan = ({ file, start, end }: Span): boolean =>
    file === span.file && start <= span.start && span.end <= end;
  const step = algorithms.flatMap(({ steps }) => steps).find(({ translation }) => containsSpan(translation));
  return step?.algorithm ?? span;
}

/** A trace projected onto the shared variables, or onto the variables of one process. */
export interface TracePart {
  /** The process, as in `client("ann")`; empty for the shared variables. */
  readonly title: string;
  readonly trace: Trace;
  /** The variables that the process itself declares, without `pc` and the variables of procedures. */
  readonly declared: readonly string[];
}

/**
 * Splits a trace into the shared variables and the local variables of each process. Returns a single part if no
 * algorithm with processes matches the trace.
 */
export function byProcess(trace: Trace, algorithms: readonly Algorithm[]): readonly TracePart[] {
  const { variables, states } = trace;
  const algorithm = algorithms.find(({ ofAll, processes }) =>
    [...ofAll, ...processes.flatMap((process) => process.variables)].every((name) => variables.includes(name)),
  );
  const pcByState = states.map(({ values }) => values[variables.indexOf("pc")]);
  const [pc] = pcByState;
  if (algorithm === undefined || typeof pc !== "object" || !isFunction(pc)) return [{ title: "", trace, declared: [] }];
  const { processes, ofAll } = algorithm;
  // the translation makes these variables functions from process ids to local values
  const indexedById = new Set([...ofAll, ...processes.flatMap((entry) => (entry.isSingle ? [] : entry.variables))]);
  const localNames = new Set(indexedById);
  const parts = domainList(pc).map((id): TracePart => {
    // the trace does not say which declaration an id belongs to, but the labels that it visits do
    const process = processes.find(({ labels }) => pcByState.some((value) => labels.has(textAt(value, id))));
    const plainVariables: readonly string[] = process?.isSingle === true ? process.variables : [];
    for (const name of plainVariables) localNames.add(name);
    const localValue = (name: string, value: Value): Value | undefined => {
      if (indexedById.has(name)) return valueAt(value, [id]);
      return plainVariables.includes(name) ? value : undefined;
    };
    const title = process?.isSingle === true ? process.name : `${process?.name ?? "process"}(${printValue(id)})`;
    return { title, trace: project(trace, localValue), declared: process?.variables ?? [] };
  });
  const shared = project(trace, (name, value) => (localNames.has(name) ? undefined : value));
  return [{ title: "", trace: shared, declared: [] }, ...parts];
}

/** Returns `value[key]` if it is a string, and "" otherwise. */
function textAt(value: Value, key: Value): string {
  const text = valueAt(value, [key]);
  return typeof text === "string" ? text : "";
}

/** Projects a trace through `pick`, which returns the value to keep for a variable, or undefined to drop it. */
function project({ variables, states }: Trace, pick: (name: string, value: Value) => Value | undefined): Trace {
  const kept = variables.flatMap((name, v) => (pick(name, states[0].values[v]) === undefined ? [] : [v]));
  return {
    variables: kept.map((v) => variables[v]),
    states: states.map(({ values, action }) => ({
      action,
      values: kept.map((v) => pick(variables[v], values[v]) ?? values[v]),
    })),
  };
}
