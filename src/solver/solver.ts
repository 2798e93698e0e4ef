import { type Deadline, deadlineIn } from "../runtime/index.ts";
import type { Term } from "./term/term-table.ts";
import type { Assignment } from "../../encodings/integer-encoding.ts";

export type Answer =
  | { readonly kind: "sat"; readonly model: Assignment }
  /** `core`: those of the assumptions that are enough for the contradiction. */
  | { readonly kind: "unsat"; readonly core: readonly Term[] }
  | {
      readonly kind: "unknown";
      readonly reason: "timeout" | "memory" | "interrupted" | "incomplete";
      readonly detail?: string;
    };

/** The answer to a query that has used up its `workSeconds`. */
export const budgetSpent = {
  kind: "unknown",
  reason: "incomplete",
  detail: "the solver's budget is exhausted",
} as const;

/** Returns the deadline of a query that begins now. */
export const deadlineOf = ({ milliseconds }: CheckLimits): Deadline =>
  deadlineIn(milliseconds === undefined ? null : milliseconds / 1000);

/** Returns the time limit of a query that has to end by `deadline`. */
export function timeLimitOf(deadline: Pick<Deadline, "left">): Pick<CheckLimits, "milliseconds"> {
  const left = deadline.left();
  return left === null ? {} : { milliseconds: left * 1000 };
}

/** Limits of one check: its time, and a signal that ends it at once. */
export interface CheckLimits {
  /** What is left of the user's time limit. */
  readonly milliseconds?: number;
  /** A counted budget; the answer is `budgetSpent` after it. */
  readonly workSeconds?: number;
  /** The answer is "unknown" for "timeout" after so many conflicts of the propositional core. Other solvers take no notice. */
  readonly conflicts?: number;
  readonly signal?: AbortSignal;
  /** Awaited after each request to a thread or a program, before its reply: a pool serves its other solvers meanwhile. */
  readonly passTurn?: () => Promise<void>;
}

/** An incremental solver over the terms of one table. Terms are sent when they are first used. */
export interface Solver {
  readonly name: string; // "z3-wasm", "talus-sat", "cadical", ...
  /** Whether it works outside this thread, so that others can be asked meanwhile. */
  readonly isApart?: boolean;
  assert(t: Term): void;
  /** Is everything asserted satisfiable together with `assumptions`? One check at a time. */
  check(assumptions: readonly Term[], limits?: CheckLimits): Promise<Answer>;
  /** Seconds spent inside `check`, and what the solver counts (conflicts, clauses, ...). */
  statistics(): Readonly<Record<string, number>>;
  dispose(): void;
}
