// explain: what a counterexample says. Input: a problem and a verdict with a trace. Output: why its end is wrong, down
// to the values (explicit evaluator only), and what it follows from: the places of each state that decide it
// (NOTE(flow)) and the choices that force it, from a core of the unrolled spec (NOTE(choices));
// docs/internals/analyses.md. Start reading at `explain-counterexample.ts`, then `because.ts`, `flow.ts`, `choices.ts`.
export { type Explained, explainCounterexample, explainSoon } from "./explain-counterexample.ts";
export { explainBriefly, whyDeadlocked, whyViolated } from "./explain-briefly.ts";
export { propertyOf, type Why, whyLasso } from "./why.ts";
export { hasBadPrefix } from "./why-bad-prefix.ts";
export { innerPaths, nameSteps } from "./name-steps.ts";
export type { Delivery } from "./deliveries.ts";
export type { EnablingStep } from "./enabling-steps.ts";
export type { Write } from "./follow-guards.ts";
export type { MessageFault } from "./message-faults.ts";
export type { Race } from "./races.ts";
export type { Refinement } from "./refinement.ts";
export type { Starvation } from "./starvation.ts";
export { verdictOfTrace, withActions } from "./verdict-of-trace.ts";
export type { FairnessTrial } from "./try-fairness.ts";
export type { UnfairAction } from "./unfair-actions.ts";
export type { IdleAction, WhyFair } from "./why-fair.ts";
export { type SearchEnd, searchEnd } from "./search-end.ts";
export { type DisabledAction, disabledActions, type Label } from "./disabled.ts";
export { disabledInner } from "./disabled-inner.ts";
export { makeScene } from "./scene.ts";
export type { Erring } from "./erring.ts";
export { leavesOf, type NamedValue, type Reason } from "./reason.ts";
// `choicesOf` is imported directly: it needs the solvers, which a worker that only prints an answer should not load.
export type { Choices, ChoicesResult, ForcedState } from "./choices.ts";
export type { TracePlace } from "./flow.ts";
