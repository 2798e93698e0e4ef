import type { Checked, Details } from "../answer/index.ts";
import { isCounterexample } from "../eval/verdict/verdict.ts";
import { withValueOrderOf } from "../frontend/model/value-order.ts";
import { withExplanation } from "../portfolio/strategies/bounded.ts";
import { begin } from "../portfolio/run/options.ts";
import { explainCounterexample } from "../analysis/explain/index.ts";
import { inLanguageOf } from "../core/trace/quint-notation.ts";
import type { Options } from "./options.ts";
import { problemOfObligation } from "../analysis/explain/problem-of-obligation.ts";

/** Returns the answer of any command with an explanation of its counterexample, if it has one. Nothing is searched
 *  again. The answer goes to `onDraft` first, so that it survives whatever the explanation costs. */
export function explainAnswer(answer: Checked, options: Options): Promise<Checked> {
  // The answer may be about any model of a sweep, and each has its own model values.
  return withValueOrderOf(answer.model, () => addExplanation(answer, options));
}

async function addExplanation(answer: Checked, options: Options): Promise<Checked> {
  const { problem, verdict } = answer;
  if (problem === null || !isCounterexample(verdict)) return answer;
  const run = begin(options);
  options.onDraft?.(answer, run.budget.millisecondsLeft());
  const { induction } = answer.details;
  if (induction === undefined) return withExplanation(answer, problem, options, run);
  // A counterexample to induction is explained against the conjunct that it violates.
  const failed = induction.obligations.find((obligation) => obligation.answer === "fails");
  if (failed === undefined || verdict.kind !== "violated") return answer;
  const explanation: Details["explanation"] = {
    explained: inLanguageOf(answer.model, () =>
      explainCounterexample(problemOfObligation(problem, failed, verdict), verdict, answer.model.sources),
    ),
    choices: { kind: "unknown", reason: "a counterexample to induction need not start in an initial state" },
    from: { length: induction.length },
  };
  return { ...answer, details: { ...answer.details, explanation } };
}
