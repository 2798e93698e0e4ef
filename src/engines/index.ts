// engines: the searches for a counterexample. Each folder has one algorithm, from a `Problem` to `Evidence`, and imports
// no other; `shared` has the expansion of states, symmetry reduction and the cross-check.
// Start reading at `bmc/search.ts`, then `bfs/explore.ts`.
// Files are imported directly, so that a client loads only those that it needs.
export {};
