// symbolic-path: all behaviours that fit a sequence of steps and observations. Input: a program, and `Move`s. Output: an
// immutable `SymbolicPath`, which is possible, impossible or unknown.
// Invariants: a possible path has a behaviour that the explicit evaluator has replayed; a path is impossible only if its
// formulas have left nothing out. Each extension uses a fresh machine, and keeps only the inputs that are still open.
// Start reading at `path.ts`, then `encode-moves.ts`, `simplify.ts` and `witness.ts`; docs/internals/symbolic-paths.md.
export { differsFrom, hasTruth, hasValues } from "./conditions.ts";
export { fitsJson } from "./fits-json.ts";
export type { Condition, Move, Scope, State } from "./move.ts";
export {
  emptyPath,
  extend,
  type PathLimits,
  type PossiblePath,
  startPath,
  type SymbolicPath,
  withDoubt,
} from "./path.ts";
export { PathSolver, solveSync, type Solving } from "./solving.ts";
export { subsumes } from "./subsumes.ts";
export { statesOf, valueIn, type Witness } from "./witness.ts";
