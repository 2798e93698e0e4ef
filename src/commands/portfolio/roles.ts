// The roles that the rules of a portfolio know. Each follows from a column of the table, and never from a name.
import type { Row } from "./strategies.ts";

type Covering = Pick<Row, "covers">;

/** The bounded search alone sees past a VIEW, finds shortest lassos, and chooses from sets such as Nat. */
export const isBoundedSearch = ({ covers }: Covering): boolean => covers === "behaviours";

/** The explicit search alone counts states, and decides a POSTCONDITION. */
export const isExplicitSearch = ({ covers }: Covering): boolean => covers === "states";

/** A sampler, such as guided search, can only find violations. */
export const isSampler = ({ covers }: Covering): boolean => covers === "samples";

/** Every other strategy may use the symbolic evaluator. */
export const mayEncode = (row: Covering): boolean => !isExplicitSearch(row) && !isSampler(row);
