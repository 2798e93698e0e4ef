import type { CheckLimits } from "../solver.ts";
import type { Marked } from "../z3/quantified.ts";
import type { WasmModule } from "../z3/z3-api.ts";

/** The instructions of a packet. Each defines the next number, from 1 on (0 is TRUE). A reference to a boolean is its
 *  number times two, plus one if negated; a reference to an integer is its number times two. Arguments follow the code;
 *  `and` is followed by their count first. */
export const op = {
  variable: 0,
  and: 1,
  xor: 2,
  ite: 3,
  le: 4,
  eq: 5,
  integerVariable: 6,
  integerConstant: 7,
  add: 8,
  multiply: 9,
  div: 10,
  mod: 11,
  integerIte: 12,
} as const;

/** From the main thread. A script is SMT-LIB text, which runs each time in a new context. */
export type ThreadRequest = CheckRequest | InstancesRequest | { readonly kind: "script"; readonly text: string };

/** To the main thread. After "died", the thread cannot answer further requests. */
export type ThreadReply =
  | CheckReply
  | InstancesReply
  | { readonly kind: "output"; readonly text: string }
  | { readonly kind: "died"; readonly detail: string };

/** One slice of a refutation by instances. */
export interface InstancesRequest {
  readonly kind: "instances";
  /** SMT-LIB, with the Boolean constants to assume. Null resumes the query that is paused. */
  readonly query: { readonly text: string; readonly assumed: readonly string[]; readonly seed: number } | null;
  /** No round starts after so many steps. */
  readonly sliceSteps: number;
  /** The steps that the query has left. */
  readonly maxSteps: number;
  /** Whether a refutation comes with its ground formulas. */
  readonly wantsScript: boolean;
}

export interface InstancesReply {
  readonly kind: "instances";
  readonly state:
    | { readonly kind: "refuted"; readonly core: readonly string[]; readonly script: readonly string[] }
    | { readonly kind: "saturated"; readonly marked: readonly Marked[] }
    | { readonly kind: "unknown" }
    | { readonly kind: "paused" };
  /** The work of this slice. */
  readonly steps: number;
}

/** The terms and assertions that are new since the last request, and a query. `constants` are decimal integers that
 *  `integerConstant` refers to by index. */
export interface CheckRequest {
  readonly kind: "check";
  readonly packet: Int32Array;
  readonly constants: readonly string[];
  readonly assertions: Int32Array;
  readonly assumptions: Int32Array;
  readonly limits: Pick<CheckLimits, "workSeconds"> & { readonly timeoutSeconds: number | null };
}

export type CheckReply = CheckResult & {
  readonly counts: SolverCounts;
  /** The counted work of this request. */
  readonly workSeconds: number;
};

/** Model values are listed in the order in which the variables were defined. */
export type CheckResult =
  | { readonly kind: "sat"; readonly booleans: Uint8Array; readonly integers: readonly string[] }
  /** `core`: indices into `assumptions`. */
  | { readonly kind: "unsat"; readonly core: Int32Array }
  /** `usable`: whether this instance can still answer other requests. */
  | { readonly kind: "unknown"; readonly detail: string; readonly usable: boolean };

/** What a solver counts, by its own names. */
export type SolverCounts = Readonly<Record<string, number>>;

/** How the thread of a Z3 starts: the compiled module is shared by all instances. */
export interface Z3Start {
  readonly module: WasmModule;
  readonly megabytes: number;
}
