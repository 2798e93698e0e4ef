// quint: Quint -> TLA+. Input: a `.qnt` file, which the user's own `quint` compiles, or the JSON that it has compiled.
// Output: a request and a host with a TLA+ module, its configuration and a `Translation`, which `readModel` reads as any
// other model. Only what Init, Next, the properties and the assumptions reach is translated.
// Start reading at `translate-spec.ts`. `instantiate.ts` resolves imports and instances, `operators.ts` has the meaning of
// each operator, and `translate-expression.ts` the binders. This folder is loaded only for a Quint spec.
export { type TranslatedSpec, toTranslatedSpec, translateSpec } from "./translate-spec.ts";
export { type Compilation, compileSpec, isName, type Selection, selectFormulas } from "./compile-spec.ts";
export { quintDiagnostic, Rejection } from "./catalogue.ts";
export { withStepInvariants } from "./step-invariants.ts";
export { withQuintWitnesses } from "./quint-witnesses.ts";
