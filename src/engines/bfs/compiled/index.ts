// compiled: the breadth-first search on a circuit. The symbolic evaluator compiles Next and the checks to gates
// (`circuit/`), and a fixed SIMD kernel runs them on 512 states at once (`kernel/`). The circuit only accelerates: it
// *traps* each state that it cannot decide, and the explicit evaluator expands that one and reports all errors.
// Invariant: the states, their order and all counts are those of the interpreter with one worker.
// Start reading at `compiled-expansion.ts`; docs/internals/compiled-search.md has an example.
// The encoder is loaded on demand, so this file exports only what a search needs before it is compiled.
export { needsCircuit } from "./failures.ts";
export { obstaclesToCompiling } from "./obstacles-to-compiling.ts";
