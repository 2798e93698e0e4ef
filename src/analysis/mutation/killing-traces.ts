// Replays counterexamples on mutants, to reuse them and to find all properties that kill a mutant.
import type { Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/index.ts";
import { createLevelled, replay } from "../../eval/explicit/index.ts";
import { judgeLasso } from "../../eval/lasso/index.ts";
import { replayTrace, type Violation } from "../../eval/replay/index.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";
import { readsEnabled } from "../../frontend/mutation/reads-enabled.ts";

/** Returns a test of whether a trace is a behaviour of the mutant. */
function behaviourTest(mutant: Problem): (trace: Trace) => boolean {
  const { evaluator, atLevel } = createLevelled(mutant.program);
  return (trace) =>
    trace.loop === undefined
      ? replay(mutant, evaluator, trace, null, atLevel).ok
      : judgeLasso(mutant, evaluator, trace, atLevel).kind === "accepted";
}

/** Returns a test of whether a counterexample of another mutant is one of this problem too. Properties that read
 *  ENABLED differ between mutants, so they are evaluated again. */
export function counterexampleTest(problem: Problem): (verdict: Verdict | null) => boolean {
  const allows = behaviourTest(problem);
  const isDependent = readsEnabled(problem);
  return (verdict) => {
    if (verdict?.kind !== "violated" || !allows(verdict.trace)) return false;
    const isSame = ({ property, diagnostic }: Violation): boolean =>
      property === verdict.property && diagnostic === null;
    return !isDependent || replayTrace(problem, verdict.trace).violations.some(isSame);
  };
}

/** Returns all properties that the counterexample of a mutant violates: an engine reports only the first. */
export function violatedProperties(mutant: Problem, verdict: Verdict): readonly string[] {
  if (verdict.kind === "assumption") return [verdict.name]; // a POSTCONDITION or _POSSIBLE
  if (verdict.kind !== "violated") return verdict.kind === "assert" ? ["Assert"] : [];
  const others = replayTrace(mutant, verdict.trace).violations.filter(({ diagnostic }) => diagnostic === null);
  return [...new Set([verdict, ...others].map(({ property }) => property))];
}
