// Refutes a quantified query by quantifier-free ones: model-based instantiation, with Z3 as the ground solver.
// Input: SMT-LIB. Output: a refutation with its unsat core, or the finding that no instance is left to add.
// `kernel` is trusted: it reads the query, and asserts only formulas that hold in every model of it (`NOTE(instances)`).
// The files beside it choose among those formulas, so a fault in them can lose a proof, but cannot make one.
// Start at `kernel/grounding.ts`, and then `instance-search.ts`.
export { Instantiation } from "./instantiation.ts";
