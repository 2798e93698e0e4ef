// proofs: inductive invariants. `induction` checks one, the proof engines (`ic3`, `houdini`, `k-induction`,
// `sample-guided` and `spacer`) and the `provers` infer one, and `certificate` prints and validates it.
// Start reading at `task.ts`, then `induction/check-inductive.ts`.
// Files are imported directly, so that a client loads only those that it needs.
export {};
