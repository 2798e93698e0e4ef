import type { CheckLimits } from "./solver.ts";
import type { WasmModule } from "./z3-api.ts";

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

/** From the main thread: what is new since the last request, and a question. `constants` are decimal integers that
 *  `integerConstant` refers to by index. */
export interface ThreadRequest {
  readonly id: number;
  readonly packet: Int32Array;
  readonly constants: readonly string[];
  readonly assertions: Int32Array;
  /** What others have learned, see `flatLemmas`. */
  readonly lemmas: Int32Array;
  readonly assumptions: Int32Array;
  readonly limits: Pick<CheckLimits, "workSeconds" | "conflicts"> & { readonly timeoutSeconds: number | null };
}

/** To the main thread. */
export type ThreadReply = ThreadResult & {
  /** What the solver has learned, where others want to know it. */
  readonly lemmas?: Int32Array;
  /** The counted work of this request; absent if the solver failed. */
  readonly workSeconds?: number;
};

/** Model values are listed in the order in which the variables were defined. */
export type ThreadResult =
  | {
      readonly kind: "sat";
      readonly id: number;
      readonly booleans: Uint8Array;
      readonly integers: readonly string[];
      readonly counts: SolverCounts;
    }
  /** `core`: indices into `assumptions`. */
  | { readonly kind: "unsat"; readonly id: number; readonly core: Int32Array; readonly counts: SolverCounts }
  /** `usable`: whether this instance can still answer other requests. */
  | {
      readonly kind: "unknown";
      readonly id: number;
      readonly detail: string;
      readonly usable: boolean;
      readonly counts: SolverCounts;
    };

/** What a solver counts, by its own names. */
export type SolverCounts = Readonly<Record<string, number>>;

/** How the thread of a propositional core starts. */
export interface SatStart {
  readonly isProving: boolean;
}

/** How the thread of a Z3 starts: the compiled module is shared by all instances. */
export interface Z3Start {
  readonly module: WasmModule;
  readonly megabytes: number;
}
