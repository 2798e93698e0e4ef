// replay: traces of any tool against a spec. Input: a problem and a trace. Output: whether the spec allows it, and
// if not, the first state or step that the spec does not allow, with the conjuncts that fail. Only the explicit evaluator is asked.
// Start reading at `replay-trace.ts`, then `explain.ts`.
export type { Explanation, FailingConjunct } from "./explain.ts";
export { fitTrace } from "./fit-trace.ts";
export { replayTrace, type TraceReplay, type Violation } from "./replay-trace.ts";
