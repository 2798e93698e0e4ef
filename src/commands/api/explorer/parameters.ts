// The methods of Apalache's explorer, and the validation of their parameters.
import { isJsonObject } from "../../../core/trace/from-tlc-json.ts";
import { RpcError } from "./rpc-error.ts";

/** The parameters of all methods, with their defaults applied. A method has those of its row in `methods`. */
export interface RpcParameters {
  readonly sessionId: string;
  readonly sources: readonly string[];
  readonly init: string | null;
  readonly next: string | null;
  readonly invariants: readonly string[];
  readonly exports: readonly string[];
  readonly format: string;
  readonly transitionId: number;
  readonly checkEnabled: boolean;
  /** 0: no limit. */
  readonly timeoutSec: number;
  readonly equalities: Readonly<Record<string, unknown>>;
  readonly invariantId: number;
  readonly kind: string;
  readonly kinds: readonly string[];
  readonly operator: string;
  readonly snapshotId: number;
  readonly calls: readonly Readonly<Record<string, unknown>>[];
}

type Name = keyof RpcParameters;

const defaults: RpcParameters = {
  sessionId: "",
  sources: [],
  init: null,
  next: null,
  invariants: [],
  exports: [],
  format: "tla",
  transitionId: 0,
  checkEnabled: false,
  timeoutSec: 0,
  equalities: {},
  invariantId: 0,
  kind: "STATE",
  kinds: [],
  operator: "",
  snapshotId: 0,
  calls: [],
};

/** A description of the valid values, and their test. */
type Form = readonly [description: string, test: (value: unknown) => boolean];

const text: Form = ["a string", (value) => typeof value === "string"];
const natural: Form = ["a natural number", (value) => Number.isSafeInteger(value) && Number(value) >= 0];
const object: Form = ["an object", isJsonObject];
const oneOf = (...words: readonly unknown[]): Form => [`one of ${words.join(", ")}`, (value) => words.includes(value)];
const listOf = ([description, test]: Form): Form => [
  `a list whose items are each ${description}`,
  (value) => Array.isArray(value) && value.every(test),
];

const forms: Readonly<Record<Name, Form>> = {
  sessionId: text,
  sources: listOf(["base64", (value) => typeof value === "string" && !/[^\w+/=\s-]/.test(value)]),
  init: text,
  next: text,
  invariants: listOf(text),
  exports: listOf(text),
  format: oneOf("tla", "qnt", "json"),
  transitionId: natural,
  checkEnabled: oneOf(true, false),
  timeoutSec: natural,
  equalities: object,
  invariantId: natural,
  kind: oneOf("STATE", "ACTION"),
  kinds: listOf(oneOf("TRACE", "STATE", "OPERATOR")),
  operator: text,
  snapshotId: natural,
  calls: listOf(object),
};

/** The required and the optional parameters of each method. */
const methods = {
  health: [[], []],
  loadSpec: [["sources"], ["init", "next", "invariants", "exports", "format"]],
  disposeSpec: [["sessionId"], []],
  applyInOrder: [["sessionId", "calls"], []],
  assumeTransition: [
    ["sessionId", "transitionId"],
    ["checkEnabled", "timeoutSec"],
  ],
  nextStep: [["sessionId"], []],
  assumeState: [
    ["sessionId", "equalities"],
    ["checkEnabled", "timeoutSec"],
  ],
  checkInvariant: [
    ["sessionId", "invariantId"],
    ["kind", "timeoutSec"],
  ],
  query: [
    ["sessionId", "kinds"],
    ["operator", "timeoutSec"],
  ],
  nextModel: [["sessionId", "operator"], ["timeoutSec"]],
  rollback: [["sessionId", "snapshotId"], []],
  compact: [["sessionId", "snapshotId"], ["timeoutSec"]],
} as const satisfies Readonly<Record<string, readonly [readonly Name[], readonly Name[]]>>;

export type Method = keyof typeof methods;

/** The methods that a loaded spec answers. */
export type SessionMethod = Exclude<Method, "health" | "loadSpec" | "disposeSpec" | "applyInOrder">;

export const isMethod = (name: unknown): name is Method => typeof name === "string" && Object.hasOwn(methods, name);

export const isSessionMethod = (name: unknown): name is SessionMethod =>
  isMethod(name) && !["health", "loadSpec", "disposeSpec", "applyInOrder"].includes(name);

/** Validates the parameters of a call. Null counts as absent. Throws `RpcError`. */
export function readParameters(method: Method, given: unknown): RpcParameters {
  if (!isJsonObject(given)) throw new RpcError("parameters", `the parameters of ${method} must be an object`);
  const [required, optional]: readonly [readonly Name[], readonly Name[]] = methods[method];
  const known = [...required, ...optional];
  const stranger = Object.keys(given).find((name) => !known.some((one) => one === name));
  if (stranger !== undefined) throw new RpcError("parameters", `${method} has no parameter '${stranger}'`);
  const missing = required.find((name) => given[name] == null);
  if (missing !== undefined) throw new RpcError("parameters", `${method} needs the parameter '${missing}'`);
  const present = known.filter((name) => given[name] != null);
  const wrong = present.find((name) => !forms[name][1](given[name]));
  if (wrong !== undefined) throw new RpcError("parameters", `'${wrong}' must be ${forms[wrong][0]}`);
  return { ...defaults, ...Object.fromEntries(present.map((name) => [name, given[name]])) };
}
