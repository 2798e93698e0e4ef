import type { Checked } from "../answer/index.ts";
import { copyOf, type Model, pose, resolve } from "../../frontend/model/index.ts";
import { loadStrategy, strategies } from "../portfolio/strategies.ts";
import { withinLimits } from "../portfolio/strategy.ts";
import { runAlone, withExpressions } from "../runner/run-alone.ts";
import { checkAbilities } from "../runner/answer/merge-attempts.ts";
import { asksForBound, needingAllStates } from "../runner/answer/needing-all-states.ts";
import { chooseEngines, givenOptions } from "../portfolio/index.ts";
import { runCheck } from "../runner/run-check.ts";
import { spillErrors } from "../task/open-storage.node.ts";
import { begin } from "../task/run.ts";
import { refused } from "../runner/answer/refused.ts";
import { boundOf, type Options } from "../task/options.ts";
import type { InternalOptions } from "../task/internal-options.ts";
import type { OptionsOf, BoundedOptionName } from "./options.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { plans } from "../runner/plans.ts";
import { runPlan } from "../runner/run-plan.ts";

/** The default time limit of `fit`, in seconds. */
const defaultFitSeconds = 60;

export type CheckOptions = OptionsOf<
  | BoundedOptionName
  | "engines"
  | "fit"
  | "keepGoing"
  | "compile"
  | "trustView"
  | "witnesses"
  | "hints"
  | "coverage"
  | "beyondLength"
  | "looksBeyond"
  | "countsValues"
  | "notesSize"
  | "workers"
  | "eagerThreads"
  | "memoryMegabytes"
  | "diskMegabytes"
  | "spillFolder"
>;

/** Runs a portfolio of engines and returns the strongest result: a violation with a shortest trace, no error in any
 *  reachable state, or no error up to `length` steps. `details.engines` has the result of each engine. The policy
 *  decides when the run ends. */
export async function check(model: Model, options: CheckOptions & InternalOptions = {}): Promise<Checked> {
  const timeoutSeconds = options.timeoutSeconds ?? (options.fit === true ? defaultFitSeconds : undefined);
  return runPlan(plans.check, { name: "check", search, loadEngine: loadStrategy }, model, {
    ...options,
    timeoutSeconds,
  });
}

/** Answers one query of `check`, with a portfolio or a single engine. */
async function search(given: Model, options: Options): Promise<Checked> {
  const run = begin(options);
  const { view } = options;
  const model = await withExpressions(given, options);
  const posed = pose(model, checkAbilities, view === undefined ? [] : [view]);
  const { problem } = posed;
  if (problem === null) return refused("check", model, posed.diagnostics, run);
  const { names, warnings } = chooseEngines(options);
  const withWarnings = (answer: Checked): Checked =>
    answer.verdict.kind === "error" ? answer : { ...answer, warnings: [...answer.warnings, ...warnings] };
  const engineOptions: Options = {
    ...options,
    onDraft: options.onDraft && ((partial, timeLeft) => options.onDraft?.(withWarnings(partial), timeLeft)),
  };
  const copy = copyOf(model); // for the workers; null if the model cannot be sent to another thread
  const bound = boundOf(options);
  const isSingleLocalEngine = names.length === 1 && options.elsewhere === undefined;
  if (isSingleLocalEngine || problem.init === null || copy === null) {
    // No portfolio is needed, or none is possible: run the first engine on this thread.
    const row = strategies[names[0]];
    const alone = withinLimits(await row.load());
    const asked = (answer: Checked): Checked =>
      asksForBound(options.length, options.engines) ? answer : needingAllStates(answer);
    const { onDraft } = engineOptions;
    const own: Options = { ...options, bound, onDraft: onDraft && ((partial, left) => onDraft(asked(partial), left)) };
    const answer = await runAlone(row.command, alone, model, own, { bound });
    return withWarnings({ ...asked(answer), command: "check" });
  }
  // Validate the view and the spill folder now, because the engine that reads them may start too late to reject them.
  const viewErrors = model.lowered === null ? [] : resolve(model.lowered, "view", view ?? null).diagnostics;
  const errors = [...viewErrors, ...spillErrors(options)];
  if (errors.length > 0) return refused("check", model, [...posed.diagnostics, ...errors], run);
  return withWarnings(await runCheck({ model, posed, problem, run, copy }, names, engineOptions));
}

/** Whether an option is set that jobs do not support. */
export const needsThisMachine = (options: Options): boolean =>
  givenOptions(options).some(({ name }) => name !== "encoding") ||
  options.keepGoing === true ||
  options.fit === true ||
  options.witnesses !== undefined;

/** Returns the diagnostics that `check` reports about a model before it starts an engine. */
export function diagnose(model: Model): readonly Diagnostic[] {
  return pose(model, checkAbilities).diagnostics;
}
