import { type EngineName, engineNames } from "../answer/index.ts";
import { type FoundVerdict, foundVerdicts } from "./found.ts";
import type { ModelRequest } from "../../frontend/model/index.ts";

/** A model's entry in `talus.json`: how to run it, and the expected result. An omitted field is not compared, except
 *  `verdict`, which defaults to "holds". */
export interface Expectation {
  /** The root module, relative to `talus.json`. Default: that of `moduleOf`, else that of `inferModule`. */
  readonly spec?: string;
  /** For a Quint model: `--main`, `--init`, `--next`, `--inv`, `--temporal` and `--const`. */
  readonly main?: string;
  readonly init?: string;
  readonly next?: string;
  readonly invariants?: readonly string[];
  readonly properties?: readonly string[];
  readonly constants?: readonly string[];
  /** Whether to check for deadlock. Default: as the configuration says; false for a Quint model. */
  readonly deadlock?: boolean;
  /** `--witness` and `--keep-going`. */
  readonly witnesses?: readonly string[];
  readonly keepGoing?: boolean;
  /** `--trust-view`. */
  readonly trustView?: boolean;
  /** Default "explore". */
  readonly engine?: EngineName;
  /** The bound of the engine "bounded", or the length of a walk for "walks". */
  readonly length?: number;
  /** The depth at which the explicit search stops. With another engine, that search runs first. */
  readonly depth?: number;
  /** The number of walks, for the engine "walks". */
  readonly walks?: number;
  /** The time limit, in seconds. */
  readonly timeout?: number;
  /** Accepts a run that reaches its limit without finding an error. */
  readonly partial?: boolean;
  /** Why the model is not run. */
  readonly skip?: string;
  /** A comment, which Talus ignores. */
  readonly note?: string;
  readonly verdict?: Exclude<FoundVerdict, "unknown">;
  /** The property that has to be violated. */
  readonly property?: string;
  /** The length of the counterexample. For "holds", the minimum depth that must be checked, or "all". */
  readonly steps?: number | "all";
  /** The minimum number of distinct states. */
  readonly states?: number;
  /** Whether `states` counts up to SYMMETRY. Releases up to 0.3.0 do not record it. */
  readonly symmetric?: boolean;
  /** The variables with which the VIEW was completed for that count. */
  readonly addedToView?: readonly string[];
  /** Actions that have to be taken. */
  readonly actions?: readonly string[];
  /** Premises that must not be excluded within these numbers of steps. */
  readonly premises?: Readonly<Record<string, number>>;
  /** Witnesses that have to be reached, even by a partial run. Releases up to 0.6.0 do not record them. */
  readonly reached?: readonly string[];
  /** With `keepGoing`: exactly these checks have to fail. */
  readonly failing?: readonly string[];
  /** The checks of the model, line by line, see `checkedLines`. */
  readonly checked?: readonly string[];
  /** The minimum number of states within a depth, for runs that do not count all `states`. */
  readonly reachable?: { readonly steps: number | "all"; readonly states: number };
  /** Definitions that must not change, where not all states are counted; see `boundLines`. */
  readonly bounds?: readonly string[];
  /** Accepted reasons for holding vacuously. */
  readonly vacuous?: readonly string[];
  /** For the verdict "deadlock": the result of a second run without that check. Releases up to 0.4.0 do not record it. */
  readonly withoutDeadlock?: SecondResult;
}

/** The fields of `withoutDeadlock`. The second run takes its other settings from the entry. */
export const secondFields = [
  "engine",
  "length",
  "depth",
  "verdict",
  "property",
  "steps",
  "states",
  "symmetric",
  "addedToView",
  "actions",
  "premises",
  "reached",
  "failing",
  "reachable",
  "bounds",
  "vacuous",
] as const;

export type SecondResult = Pick<Expectation, (typeof secondFields)[number]>;

/** Returns the fields of an entry that say how to run the model, which `--update` keeps. */
export function settingsOf(expected: Expectation | null): Expectation {
  const { spec, main, init, next, invariants, properties, constants, deadlock, witnesses, keepGoing } = expected ?? {};
  const { trustView, engine, length, depth, walks, timeout, partial, skip, note } = expected ?? {};
  const model = { spec, main, init, next, invariants, properties, constants, deadlock, witnesses, keepGoing };
  return { ...model, trustView, engine, length, depth, walks, timeout, partial, skip, note };
}

/** The type of a field: its description for error messages, and a validator. */
export interface FieldKind {
  readonly words: string;
  readonly accepts: (value: unknown) => boolean;
}

const text: FieldKind = { words: "a string", accepts: (value) => typeof value === "string" && value !== "" };
const texts: FieldKind = {
  words: "a list of strings",
  accepts: (value) => Array.isArray(value) && value.every(text.accepts),
};
const count: FieldKind = {
  words: "a non-negative integer",
  accepts: (value) => Number.isSafeInteger(value) && Number(value) >= 0,
};
const flag: FieldKind = { words: "true or false", accepts: (value) => typeof value === "boolean" };
const steps: FieldKind = {
  words: 'a non-negative integer or "all"',
  accepts: (value) => value === "all" || count.accepts(value),
};
const oneOf = (choices: readonly string[]): FieldKind => ({
  words: `one of ${choices.join(", ")}`,
  accepts: (value) => choices.some((choice) => choice === value),
});

/** The fields of an expectation, in the order in which they are written. */
export const fields: Readonly<Record<keyof Expectation, FieldKind>> = {
  spec: text,
  main: text,
  init: text,
  next: text,
  invariants: texts,
  properties: texts,
  constants: texts,
  deadlock: flag,
  witnesses: texts,
  keepGoing: flag,
  trustView: flag,
  engine: oneOf(engineNames),
  length: count,
  depth: count,
  walks: count,
  timeout: { words: "a number of seconds", accepts: (v) => typeof v === "number" && v > 0 },
  partial: flag,
  skip: text,
  note: text,
  verdict: oneOf(foundVerdicts.filter((verdict) => verdict !== "unknown")),
  property: text,
  steps,
  states: count,
  symmetric: flag,
  addedToView: texts,
  actions: texts,
  premises: {
    words: "an object whose values are non-negative integers",
    accepts: (v) => v instanceof Object && !Array.isArray(v) && Object.values(v).every(count.accepts),
  },
  reached: texts,
  failing: texts,
  checked: texts,
  reachable: {
    words: 'an object with "steps" and "states"',
    accepts: (v) =>
      v instanceof Object && "steps" in v && "states" in v && steps.accepts(v.steps) && count.accepts(v.states),
  },
  bounds: texts,
  vacuous: texts,
  withoutDeadlock: { words: "an object", accepts: (v) => v instanceof Object && !Array.isArray(v) },
};

/** Returns the reason why no run could meet the expectation; null if it is consistent. */
export function contradictionIn(expected: Expectation): string | null {
  const { verdict = "holds", property, steps, states, actions, withoutDeadlock } = expected;
  const holds = verdict === "holds";
  if (holds && property !== undefined)
    return `the verdict is "holds", but the property ${property} is expected to be violated`;
  if (!holds && states !== undefined)
    return `the verdict is "${verdict}", but ${states} states are expected to be error-free`;
  if (!holds && actions !== undefined)
    return `the verdict is "${verdict}", but action coverage is only recorded for passing models`;
  if (!holds && steps === "all") return `the verdict is "${verdict}", but all steps are expected to be error-free`;
  if (expected.failing !== undefined && expected.keepGoing !== true) return "'failing' needs 'keepGoing'";
  if (withoutDeadlock === undefined) return null;
  if (verdict !== "deadlock") return `the verdict is "${verdict}", but 'withoutDeadlock' is only for a deadlock`;
  if (withoutDeadlock.verdict === "deadlock") return "'withoutDeadlock' expects a deadlock";
  return contradictionIn({ ...withoutDeadlock, keepGoing: expected.keepGoing });
}

// A Quint spec has no configuration. Its models are entries of `talus.json`, which hold the options of the command line.

/** The fields of an entry that only a Quint model has. */
export const quintFields = ["main", "init", "next", "invariants", "properties", "constants"] as const;

/** Returns the spec of the model `lease.qnt` or `lease.qnt#label`; null for the name of any other model. */
export const quintSpecOf = (model: string): string | null => /^(.*\.qnt)(?:#[^/]*)?$/.exec(model)?.[1] ?? null;

/** Returns the file that defines a model: its configuration, or its Quint spec. */
export const fileOf = (model: string): string => quintSpecOf(model) ?? model;

/** Returns the request for a model. */
export function requestOf(spec: string, config: string, expected: Expectation | null): ModelRequest {
  const { main, init, next, invariants, properties, constants, deadlock } = expected ?? {};
  if (quintSpecOf(config) === null) return { spec, config, deadlock };
  return { spec, main, init, next, invariants, properties, constants, deadlock };
}
