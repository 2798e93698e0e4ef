import type { Checked, Details, Replayed } from "../answer/index.ts";
import { verdictOfTrace, explainCounterexample } from "../../analysis/explain/index.ts";
import { isCounterexample } from "../../semantics/verdict/verdict.ts";
import { type Evidence, evidenceOf } from "../../semantics/verdict/evidence.ts";
import type { Model } from "../../frontend/model/index.ts";
import { checked } from "../runner/answer/checked.ts";
import { confirmGenerated } from "../portfolio/strategies/confirm-generated.ts";
import { explainVerdict } from "../runner/answer/explain-verdict.ts";
import { begin } from "../task/run.ts";
import { refused } from "../runner/answer/refused.ts";
import { openTrace, replayed } from "./replay.ts";
import type { CheckOptions } from "./check.ts";
import type { Options, OptionsOf } from "./options.ts";
import { verdictOf } from "../../semantics/verdict/conclude.ts";
import { withValueOrderOf } from "../../frontend/model/value-order.ts";
import { withExplanation } from "../runner/answer/with-explanation.ts";
import { inLanguageOf } from "../../core/trace/quint-notation.ts";
import { problemOfObligation } from "../induct/problem-of-obligation.ts";

export type ExplainOptions = OptionsOf<Exclude<keyof CheckOptions, "explain" | "profile"> | "trace">;

/** Implements `explain`: explains the saved trace `options.trace`, or else the counterexample that `search` finds. The
 *  search is a parameter because the browser has its own `check`. */
export async function explainWith(
  search: (model: Model, options: CheckOptions) => Promise<Checked>,
  model: Model,
  options: ExplainOptions,
): Promise<Checked | Replayed> {
  if (options.trace !== undefined) return explainSaved(model, options.trace, options);
  const onDraft: CheckOptions["onDraft"] = (partial, timeLeft) => options.onDraft?.(asExplainAnswer(partial), timeLeft);
  return asExplainAnswer(await search(model, { ...options, explain: true, onDraft }));
}

/** An explanation refers to the variables, so the trace is shown without an ALIAS. */
const asExplainAnswer = (answer: Checked): Checked => ({ ...answer, command: "explain", shown: (trace) => trace });

/** Replays a trace file to find the error that it shows, and explains that error. A trace that is not a behaviour
 *  ("refused"), or that has no error ("fine"), gets the answer of `replay`. */
async function explainSaved(given: Model, path: string, options: ExplainOptions): Promise<Checked | Replayed> {
  const run = begin(options);
  const { model, saved, diagnostics } = await openTrace(given, path, options);
  if (saved === null) return refused("explain", model, diagnostics, run);
  const { problem, trace } = saved;
  const outcome = verdictOfTrace(problem, trace);
  if (outcome.kind === "refused") return replayed("explain", model, outcome.replay, saved, diagnostics, run);
  if (outcome.kind === "fine")
    return replayed("explain", model, { kind: "accepted", violations: [] }, saved, diagnostics, run);
  const confirmed = confirmGenerated(evidenceOf([outcome.verdict]), saved.strict ?? null);
  const verdict = verdictOf(confirmed);
  const report: Evidence = {
    ...confirmed,
    depth: trace.states.length - 1,
    engine: "explicit",
    solver: "no solver",
  };
  const answer = (details: Details): Checked =>
    asExplainAnswer(checked("explain", model, problem, report, diagnostics, run, details));
  if (!isCounterexample(verdict)) return answer({});
  return explainVerdict(problem, verdict, model, options, run, (explanation) => answer({ explanation }));
}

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
  if (induction === undefined) return withExplanation(answer, options, run);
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
