import type { Checked, Details } from "../../answer/index.ts";
import { hasSummary, summaryReason } from "../../../core/value/summary.ts";
import { isCounterexample } from "../../../semantics/verdict/verdict.ts";
import type { Run } from "../../task/run.ts";
import { explainVerdict } from "./explain-verdict.ts";
import { withRandomChoices } from "../../../frontend/generate/random/index.ts";
import type { Options } from "../../task/options.ts";

/** Adds an explanation to the answer if it has a counterexample. */
export async function withExplanation(answer: Checked, options: Options, run: Run): Promise<Checked> {
  const { verdict, details, problem } = answer;
  if (problem === null || !isCounterexample(verdict)) return answer;
  const answerWith = (explanation: Details["explanation"]): Checked => ({
    ...answer,
    details: { ...details, explanation },
  });
  // A trace invariant is about a variable that the trace does not show.
  if (verdict.trace.variables.length < problem.program.variables.length)
    return answerWith({ refused: "the model has trace invariants" });
  if (verdict.trace.states.some(({ values }) => values.some(hasSummary))) return answerWith({ refused: summaryReason });
  // the bounded search has replaced random draws by choices, so its trace belongs to that problem
  const searched = answer.engine === "bmc" ? withRandomChoices(problem, "once")?.problem : undefined;
  return explainVerdict(searched ?? problem, verdict, answer.model, options, run, answerWith);
}
