import { metered, ticksPerSecond } from "../../runtime/index.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { type Flow, flowOf } from "./flow.ts";
import type { Counterexample } from "../../eval/verdict/verdict.ts";
import { type Why, whyOf } from "./why.ts";

/** What the explicit evaluator has to say about a counterexample besides its states. */
export interface Explained {
  readonly verdict: Counterexample;
  readonly why: Why;
  readonly flow: Flow;
}

/** What fails at the end of a counterexample, and what it follows from, each as far as it is known soon: null where
 *  finding it out takes more than `workSeconds`. */
export function explainSoon(
  problem: Problem,
  verdict: Counterexample,
  sources: Sources,
  workSeconds: number,
): { readonly why: Why | null; readonly flow: Flow | null } {
  const within = <T>(explain: () => T): T | null => metered(workSeconds * ticksPerSecond, explain).result ?? null;
  const why = within(() => whyOf(problem, verdict, sources));
  return { why, flow: why && within(() => flowOf(problem, verdict.trace, why.reads)) };
}

/** Explains a counterexample: what is wrong at its end, down to the values, and the places of its states that this
 *  depends on. */
export function explainCounterexample(problem: Problem, verdict: Counterexample, sources: Sources): Explained {
  const why = whyOf(problem, verdict, sources);
  return { verdict, why, flow: flowOf(problem, verdict.trace, why.reads) };
}
