// The type of a job, and the validation of one that was read from a file or a queue.
import { type EngineName, engineNames } from "../answer/index.ts";
import { version } from "../report/index.ts";
import type { Share } from "../../proofs/induction/obligation.ts";
import type { ModelRequest } from "../../frontend/model/index.ts";
import type { InductOptions } from "../api/induct.ts";
import { hashOf } from "../suite/inputs.ts";
import { isObject } from "../suite/read-expectations.ts";
import { buildId } from "../../base/build-id.ts";
import type { PlainOptions } from "../task/options.ts";

/** A self-contained unit of work, as plain JSON data: one engine of `check` or some obligations of `induct`, a part of
 *  the model, and a time limit. */
export interface Job {
  /** The version of Talus that made the job, and its build; format 1 has no build. */
  readonly talus: string;
  readonly build?: string;
  /** The hash of the model's `Bundle`. */
  readonly bundle: string;
  /** Selects the job's part of the model, by invariants and constants. */
  readonly request: StoredRequest;
  readonly engine: EngineName | "induction";
  readonly options: JobOptions;
}

/** Only the jobs of earlier releases have `first`. It is a part of their ids; see `migrate-first-steps.ts`. */
type StoredRequest = ModelRequest & { readonly first?: readonly string[] };

/** The options that a job can have. None names a program or a file, so a job cannot make a worker run or read one. */
export type JobOptions = Pick<
  PlainOptions,
  | "length"
  | "bound"
  | "walks"
  | "walkLength"
  | "seed"
  | "trustView"
  | "encoding"
  | "besideSearch"
  | "besideOthers"
  | "findVacuous"
  | "crossCheck"
  | "memoryMegabytes"
> &
  Partial<Induction & Share> & {
    readonly timeoutSeconds: number;
    /** The budget of a mutant. All engines share it, and the job's `engine` leads. */
    readonly workSeconds?: number;
  };

/** The options that define the obligations of `induct`. */
export type Induction = Pick<InductOptions, "candidate" | "safety" | "length">;

/** Returns a job's id: a hash of everything that its answer depends on. */
export function idOf(job: Job): string {
  return hashOf(JSON.stringify(job));
}

/** Stamps a job with the version and build of this Talus. */
export function newJob(job: Omit<Job, "talus">): Job {
  return { talus: version, build: buildId, ...job };
}

/** Selects the options that a job may carry. An infinite number of walks becomes a finite one, which JSON can hold. */
export function optionsFor(options: PlainOptions, timeoutSeconds: number): JobOptions {
  const { walks } = options;
  // the machine that runs the job sets the memory limit
  const isOfJob = (name: string): boolean => Object.hasOwn(optionFields, name) && name !== "memoryMegabytes";
  return {
    ...Object.fromEntries(Object.entries(options).filter(([name, value]) => isOfJob(name) && value !== undefined)),
    ...(walks === undefined ? {} : { walks: Math.min(walks, Number.MAX_SAFE_INTEGER) }),
    findVacuous: false,
    timeoutSeconds,
  };
}

/** Selects the options that define the job's induction. */
export function inductionOf({ candidate = [], safety, length }: Partial<Induction>): Induction {
  return { candidate, ...(safety === undefined ? {} : { safety }), ...(length === undefined ? {} : { length }) };
}

/** The JSON type of a field; "strings" is an array of strings. */
type Kind = "string" | "number" | "boolean" | "strings";

const requestFields: Readonly<Record<keyof StoredRequest, Kind>> = {
  spec: "string",
  config: "string",
  main: "string",
  translation: "string",
  translatedOptions: "strings",
  translatedWitnesses: "strings",
  libraries: "strings",
  constants: "strings",
  init: "string",
  next: "string",
  invariants: "strings",
  properties: "strings",
  constraints: "strings",
  constantInit: "string",
  deadlock: "boolean",
  first: "strings",
  typedItf: "boolean",
  portableItf: "boolean",
  embedsData: "boolean",
  unrestricted: "boolean",
  onlyBehaviours: "boolean",
  omitsPossible: "boolean",
  prefersSpec: "boolean",
  primedInit: "boolean",
  mutation: "string",
  comparesSteps: "boolean",
  deterministicGuess: "boolean",
  dialect: "string",
  rankedStrings: "strings",
  reversesComputed: "boolean",
  systemProperties: "strings",
  pluscal: "string",
  inDoubt: "string",
};

const optionFields: Readonly<Record<keyof JobOptions, Kind>> = {
  length: "number",
  bound: "number",
  walks: "number",
  walkLength: "number",
  seed: "number",
  trustView: "boolean",
  encoding: "string",
  besideSearch: "boolean",
  besideOthers: "boolean",
  findVacuous: "boolean",
  crossCheck: "boolean",
  memoryMegabytes: "number",
  candidate: "strings",
  safety: "strings",
  rest: "number",
  of: "number",
  timeoutSeconds: "number",
  workSeconds: "number",
};

/** Validates parsed JSON as a job; null if it is not one. The input is untrusted, so unknown options are rejected. */
export function jobOf(value: unknown): Job | null {
  if (!isObject(value)) return null;
  const { talus, build, bundle, options } = value;
  const engine = [...engineNames, "induction" as const].find((name) => name === value["engine"]);
  const request = requestOf(value["request"]);
  if (typeof talus !== "string" || typeof bundle !== "string" || engine === undefined || request === null) return null;
  if (!hasOnly(options, optionFields) || options.timeoutSeconds === undefined) return null;
  const maker = typeof build === "string" ? { talus, build } : { talus };
  return { ...maker, bundle, request, engine, options: { ...options, timeoutSeconds: options.timeoutSeconds } };
}

/** Validates parsed JSON as a model request; null if it is not one. */
export function requestOf(value: unknown): ModelRequest | null {
  return hasOnly(value, requestFields) && value.spec !== undefined ? { ...value, spec: value.spec } : null;
}

/** Whether a value is an object whose fields are all listed in `fields`, and have the listed types. */
function hasOnly(value: unknown, fields: Readonly<Record<string, Kind>>): value is Partial<ModelRequest & JobOptions> {
  return (
    isObject(value) &&
    Object.entries(value).every(([name, field]) => {
      if (!Object.hasOwn(fields, name)) return false;
      const kind = fields[name];
      return kind === "strings"
        ? Array.isArray(field) && field.every((item) => typeof item === "string")
        : typeof field === kind;
    })
  );
}

/** Serializes a value as ASCII-only JSON, so that its bytes and its hash do not depend on a file's encoding. */
export function plainJson(value: unknown, replace?: (key: string, value: unknown) => unknown): string {
  return JSON.stringify(value, replace).replace(
    /[^ -~]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}
