// Replays counterexamples during mutation testing. A mutant is "killed" by a counterexample to one of the spec's
// properties. Replaying is cheaper than searching, so it is used to try known counterexamples on other mutants, and to
// find every property that one counterexample violates.
import type { Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/index.ts";
import { createLevelled, replay } from "../../semantics/evaluator/index.ts";
import { judgeLasso } from "../../semantics/lasso/index.ts";
import { replayTrace, type Violation } from "../../semantics/replay/index.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import { readsEnabled } from "../../frontend/mutation/reads-enabled.ts";

/** Returns a test of whether a trace is a behaviour of the mutant. */
function behaviourTest(mutant: Problem): (trace: Trace) => boolean {
  const { evaluator, atLevel } = createLevelled(mutant.program);
  return (trace) =>
    trace.loop === undefined
      ? replay(mutant, evaluator, trace, null, atLevel).ok
      : judgeLasso(mutant, evaluator, trace, atLevel).kind === "accepted";
}

/** Returns a test of whether another mutant's counterexample is also a counterexample of `problem`. Usually it only
 *  needs to be a behaviour. But a property that reads ENABLED depends on Next, and so does whether a bad prefix has a
 *  fair continuation; these are evaluated again. */
export function counterexampleTest(problem: Problem): (verdict: Verdict | null) => boolean {
  const isBehaviour = behaviourTest(problem);
  const propertiesDependOnNext = readsEnabled(problem);
  return (verdict) => {
    if (verdict?.kind !== "violated" || !isBehaviour(verdict.trace)) return false;
    const isSame = ({ property, diagnostic }: Violation): boolean =>
      property === verdict.property && diagnostic === null;
    const isBadPrefix = verdict.of === "liveness" && verdict.trace.loop === undefined;
    return !(propertiesDependOnNext || isBadPrefix) || replayTrace(problem, verdict.trace).violations.some(isSame);
  };
}

/** Returns all properties that the counterexample of a mutant violates: an engine reports only the first. */
export function violatedProperties(mutant: Problem, verdict: Verdict): readonly string[] {
  if (verdict.kind === "assumption") return [verdict.name]; // a POSTCONDITION or _POSSIBLE
  if (verdict.kind !== "violated") return verdict.kind === "assert" ? ["Assert"] : [];
  const others = replayTrace(mutant, verdict.trace).violations.filter(({ diagnostic }) => diagnostic === null);
  return [...new Set([verdict, ...others].map(({ property }) => property))];
}
