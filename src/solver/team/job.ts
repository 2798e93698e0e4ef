import type { Role } from "../cnf.ts";

/** In `Job.clauses`, the kind of a learned clause is this plus its glue; that of an original clause is its `Role`. */
export const learnedKind: number = (2 satisfies Role) + 1;

/** A slice of work for a helper's copy of one solver. */
export interface Job {
  readonly solver: number;
  /** See `ConeSat`. */
  readonly minVariables: number;
  readonly variables: number;
  /** The clauses that are new to the copy: for each, its kind, its number of literals, and the literals. */
  readonly clauses: Int32Array;
  /** The assumptions of each query, in the order in which to solve them. */
  readonly queries: readonly (readonly number[])[];
  /** Conflicts after which a query is given up, counted over consecutive jobs. */
  readonly conflicts: number;
  /** The counted work to spend on the queries. */
  readonly ticks: number;
}

/** The answer to a query. See `Sat.model` for the format of a model. */
export type Finding =
  | { readonly kind: "sat"; readonly model: Int8Array }
  | { readonly kind: "unsat"; readonly core: number[] }
  | { readonly kind: "unknown" };

/** The result of a job, which depends only on the jobs that the helper has had. */
export interface JobResult {
  /** For a prefix of the queries. */
  readonly findings: readonly Finding[];
  /** See `flatLemmas`. */
  readonly lemmas: Int32Array;
  readonly conflicts: number;
  readonly ticks: number;
}

/** A helper's thread. It has one job at a time. */
export interface HelperPort {
  post(job: Job): void;
  /** Blocks until the job is done. Returns null if the helper has failed, or if `givesUp` while it waits. */
  take(givesUp: () => boolean): JobResult | null;
  stop(): void;
}

/** Starts a helper. Resolves to null if that fails. */
export type StartHelper = () => Promise<HelperPort | null>;
