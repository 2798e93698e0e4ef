// quint: Quint -> TLA+. Input: a `.qnt` file, which the user's own `quint` compiles, or the JSON that it has compiled.
// Output: a request and a host with a TLA+ module, its configuration and a `Translation`, which `readModel` reads as any
// other model. Only what Init, Next, the properties and the assumptions reach is translated.
// Start reading at `translate-spec.ts`. `instantiate.ts` resolves imports and instances, `operators.ts` has the meaning of
// each operator, and `translate-expression.ts` the binders. Only `api/read-spec.ts` loads this folder, and only for a Quint spec.
export { type TranslatedSpec, translateSpec } from "./translate-spec.ts";
export { quintDiagnostic } from "./catalogue.ts";
