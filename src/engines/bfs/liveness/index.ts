// liveness: properties about whole behaviours, by explicit search. Input: a problem with `liveness` and `fairness`.
// Output: verdicts; a violation is a lasso, which `semantics/lasso` has judged by definition, without any of the code
// here. The negated property with the fairness becomes alternatives (`conditions.ts`); for each, a product of the state
// graph with a tableau (`product.ts`) is searched for a component that keeps all promises (`fair-components.ts`).
// Start reading at `liveness-search.ts`.
// `BoundedLiveness` is imported directly, so that the explicit search does not load the symbolic evaluator.
export { LivenessSearch } from "./liveness-search.ts";
