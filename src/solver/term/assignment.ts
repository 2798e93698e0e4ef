import type { Term } from "./term-table.ts";

/** Reads a model: the value of every boolean term, and of every integer of a solver. */
export interface Assignment {
  truth(t: Term): boolean;
  integer(variable: number): bigint;
}
