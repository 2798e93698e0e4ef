// semantics: what a spec means on concrete states: the explicit evaluator, actions, temporal formulas and replay, and
// the rules by which evidence becomes a verdict. It judges the results of all encodings, and so imports none of them.
// Start reading at `evaluator/evaluator.ts`, then `verdict/conclude.ts`.
// Files are imported directly, so that a client loads only those that it needs.
export {};
