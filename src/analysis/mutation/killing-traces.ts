import type { Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/index.ts";
import { createLevelled, replay } from "../../eval/explicit/index.ts";
import { judgeLasso } from "../../eval/lasso/index.ts";
import { replayTrace } from "../../eval/replay/index.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";

/** Returns a test of whether a trace is a behaviour of the mutant. All mutants have the same properties, so a trace
 *  that killed another mutant and passes this test kills this one too. */
export function behaviourTest(mutant: Problem): (trace: Trace) => boolean {
  const { evaluator, atLevel } = createLevelled(mutant.program);
  return (trace) =>
    trace.loop === undefined
      ? replay(mutant, evaluator, trace, null, atLevel).ok
      : judgeLasso(mutant, evaluator, trace, atLevel).kind === "accepted";
}

/** Returns all properties that the counterexample of a mutant violates: an engine reports only the first. */
export function violatedProperties(mutant: Problem, verdict: Verdict): readonly string[] {
  if (verdict.kind === "assumption") return [verdict.name]; // a POSTCONDITION or _POSSIBLE
  if (verdict.kind !== "violated") return verdict.kind === "assert" ? ["Assert"] : [];
  const others = replayTrace(mutant, verdict.trace).violations.filter(({ diagnostic }) => diagnostic === null);
  return [...new Set([verdict, ...others].map(({ property }) => property))];
}
