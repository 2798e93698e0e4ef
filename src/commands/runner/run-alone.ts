// Runs one strategy as a command. This is where its evidence becomes answers, and reaches the released callbacks.
import type { Checked, CommandName, EngineName } from "../answer/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { runOnOpenChecks } from "../portfolio/keep-going.ts";
import type { Options } from "../task/options.ts";
import { checked } from "./answer/checked.ts";
import { begin } from "../task/run.ts";
import { refused } from "./answer/refused.ts";
import { isAtBound } from "../portfolio/strategies/length-bound.ts";
import type { strategies } from "../portfolio/strategies.ts";
import { poseFor, type Strategy } from "../portfolio/strategy.ts";
import type { Result } from "../task/strategy-events.ts";

/** Runs a strategy in this thread, and returns its answer. `bound` is the length that the user has given to `check`. */
export async function runAlone(
  command: CommandName,
  strategy: Strategy,
  given: Model,
  options: Options = {},
  { bound }: Pick<Options, "bound"> = {},
): Promise<Checked> {
  const run = begin(options);
  const model = await withExpressions(given, options);
  const posed = poseFor(strategy, model, options);
  const { problem, diagnostics } = posed;
  if (problem === null) return refused(command, model, diagnostics, run);
  const checkErrors: Result[] = [];
  const question = { bound, checkErrors: options.keepGoing === true ? checkErrors : undefined };
  const answer = (result: Result, isPartial = run.isPartial): Checked => {
    const [first] = result.findings;
    return result.engine === null && first?.kind === "error" && checkErrors.length === 0
      ? refused(command, model, first.diagnostics, run)
      : checked(command, model, problem, result, diagnostics, { ...run, isPartial }, result.details, question);
  };
  const { onBound, onFound, onDraft } = options;
  const emit = (partial: Result): void => {
    if (partial.details.hasKeptGoing === true) checkErrors.push(partial);
    if (command === "explore" && isAtBound(partial)) onBound?.(answer(partial, true));
    else if (onFound !== undefined) onFound(answer(partial));
    else onDraft?.(answer(partial), run.budget.millisecondsLeft());
  };
  const task = { model, posed, problem, options, run, emit, reportsBound: onBound !== undefined };
  return answer(await runOnOpenChecks(strategy, task));
}

/** Runs one row of the table of `check` alone, and answers as its own command does. */
export async function runRow(row: (typeof strategies)[EngineName], model: Model, options: Options): Promise<Checked> {
  return runAlone(row.command, await row.load(), model, options);
}

/** Runs the bounded search alone, without loading the table of all engines. */
export async function runBounded(model: Model, options: Options): Promise<Checked> {
  return runAlone("check", (await import("../portfolio/strategies/bounded.ts")).bounded, model, options);
}

/** Returns the model with the `view` and the `lemmas` of the options in scope. Only those load the parser. */
export async function withExpressions(model: Model, { view, lemmas = [] }: Options): Promise<Model> {
  // a problem of its own would not survive reading the model again
  if ((view === undefined && lemmas.length === 0) || model.problem !== undefined) return model;
  const { givenFor, including } = await import("../../frontend/model/read-model.ts");
  return including(model, [givenFor("--view", view === undefined ? [] : [view]), givenFor("--lemma", lemmas)]);
}
