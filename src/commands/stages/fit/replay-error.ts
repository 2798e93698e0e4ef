import { verdictOfTrace } from "../../../analysis/explain/index.ts";
import { type Checked, isAboutUndefined } from "../../answer/index.ts";
import { reviveTrace } from "../../../core/trace/revive-trace.ts";
import { canSample } from "../../../analysis/growth/index.ts";
import { isResumable } from "../../../engines/simulation/is-resumable.ts";
import { createEvaluator, Judge } from "../../../semantics/evaluator/index.ts";
import { fitTrace } from "../../../semantics/replay/index.ts";
import { checkAssumptions } from "../../../semantics/verdict/check-assumptions.ts";
import { evidenceOf } from "../../../semantics/verdict/evidence.ts";
import { isCounterexample } from "../../../semantics/verdict/verdict.ts";
import { pose } from "../../../frontend/model/index.ts";
import type { Options } from "../../task/options.ts";
import { begin } from "../../task/run.ts";
import { checked } from "../../runner/answer/checked.ts";
import { checkAbilities } from "../../runner/answer/merge-attempts.ts";

/** Replays the trace of an instance on the configured model, and returns the answer if it shows an error there.
 *  Precondition, or else null: the ASSUMEs hold, and evaluation depends on nothing but the trace. */
export function replayError(main: Checked, { verdict, engine, solver }: Checked, options: Options): Checked | null {
  const { model, problem } = main;
  if (problem === null || !isCounterexample(verdict)) return null;
  if (!canSample(problem) || !isResumable(problem) || checkAssumptions(problem) !== null) return null;
  const { trace } = fitTrace(problem.program, reviveTrace(verdict.trace));
  const replayed = trace && verdictOfTrace(problem, trace);
  if (replayed?.kind !== "error") return null;
  const error = replayed.verdict;
  if (options.undefinedValues === "skip" && isAboutUndefined(error)) return null;
  const states = error.trace.states.map(({ values }) => values);
  const depth = states.length - 1;
  // a replay accepts a last state outside the constraints, which a search checks but does not expand
  const judge = new Judge(problem, createEvaluator(problem.program));
  const isExpanded = (): boolean =>
    judge.allowsState(states[depth], () => {}) &&
    (depth === 0 || judge.allowsStep(states[depth - 1], states[depth], () => {}));
  if (error.kind !== "violated" && !isExpanded()) return null;
  const evidence = { ...evidenceOf([error]), depth, engine, solver, stats: main.stats };
  const { diagnostics } = pose(model, checkAbilities);
  return checked(main.command, model, problem, evidence, diagnostics, begin({}), { isShortest: depth === 0 });
}
