import { stopwatch, tuning, workwatch } from "../../../runtime/index.ts";
import { chooseEncoding } from "../../../../encodings/index.ts";
import type { Checked, Details } from "../../answer/index.ts";
import { type ChoicesResult, explainCounterexample } from "../../../analysis/explain/index.ts";
import { choicesOf } from "../../../analysis/explain/choices.ts";
import type { Counterexample } from "../../../semantics/verdict/verdict.ts";
import { inLanguageOf } from "../../../core/trace/quint-notation.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import type { Model } from "../../../frontend/model/index.ts";
import { isSolverName, SolverUnavailable } from "../../../solver/index.ts";
import { defaultLength } from "../../task/options.ts";
import type { Run } from "../../task/run.ts";
import type { Options } from "../../task/options.ts";

/**
 * Explains a counterexample, and passes the explanation to `answer`, which builds the result.
 *
 * The slow part is a solver's search for the choices that force the error: every behaviour that makes those choices
 * ends in it. So `options.onDraft` first receives the explanation without them.
 */
export async function explainVerdict(
  problem: Problem,
  verdict: Counterexample,
  model: Model,
  options: Options,
  run: Run,
  answer: (explanation: NonNullable<Details["explanation"]>) => Checked,
): Promise<Checked> {
  const explained = inLanguageOf(model, () => explainCounterexample(problem, verdict, model.sources));
  const from = options.trace === undefined ? { length: options.length ?? defaultLength } : { trace: options.trace };
  const withoutChoices = (reason: string): Checked => answer({ explained, choices: { kind: "unknown", reason }, from });
  if (explained.why.kind === "fair") return withoutChoices("they are not computed for liveness violations");
  if (verdict.trace.hypothesis !== undefined)
    return withoutChoices("a counterexample to induction need not start in an initial state");
  options.onDraft?.(withoutChoices("there was not enough time"), run.budget.millisecondsLeft());
  const workSpent = workwatch();
  const maxWork = run.budget.deadline.left() === null ? tuning.budgets.choices : Infinity;
  const { solver = "auto", encoding = "mixed" } = options;
  const elapsed = stopwatch();
  const onPhase = (phase: string): void =>
    run.reporter.step({ unit: "explanation", depth: 0, phase: `choices: ${phase}`, seconds: elapsed(), terms: 0 });
  let choices: ChoicesResult;
  try {
    choices = await inLanguageOf(model, () =>
      choicesOf(problem, verdict, explained.flow, {
        solver: isSolverName(solver) ? solver : "auto",
        encoding: chooseEncoding(encoding, solver),
        limits: () => ({ budget: run.budget, workSeconds: maxWork - workSpent() }),
        onPhase,
      }),
    );
  } catch (error) {
    if (error instanceof SolverUnavailable) return withoutChoices(error.message);
    throw error;
  }
  return answer({ explained, choices, from });
}
