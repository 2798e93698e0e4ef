// Runs one strategy as a command. This is where its evidence becomes answers, and reaches the released callbacks.
import type { Checked, CommandName } from "../answer/index.ts";
import { type Model, pose } from "../frontend/model/index.ts";
import type { Options } from "./options.ts";
import { checked } from "./run/checked.ts";
import { begin } from "./run/options.ts";
import { refused } from "./run/refused.ts";
import { isAtBound } from "./strategies/length-bound.ts";
import type { Row } from "./strategies.ts";
import type { Result, Strategy } from "./strategy.ts";

/** Runs a strategy in this thread, and returns its answer. `bound` is the length that the user has given to `check`. */
export async function runAlone(
  command: CommandName,
  strategy: Strategy,
  given: Model,
  options: Options = {},
  bound?: number,
): Promise<Checked> {
  const run = begin(options);
  const model = await withExpressions(given, options);
  const posed = (strategy.pose ?? ((own: Model) => pose(own)))(model, options);
  const { problem, diagnostics } = posed;
  if (problem === null) return refused(command, model, diagnostics, run);
  const answer = (result: Result, isPartial = run.isPartial): Checked => {
    const [first] = result.findings;
    return result.engine === null && first?.kind === "error"
      ? refused(command, model, first.diagnostics, run)
      : checked(command, model, problem, result, diagnostics, { ...run, isPartial }, result.details, bound);
  };
  const { onBound, onFound, onDraft } = options;
  const emit = (partial: Result): void => {
    if (command === "explore" && isAtBound(partial)) onBound?.(answer(partial, true));
    else if (onFound !== undefined) onFound(answer(partial));
    else onDraft?.(answer(partial), run.budget.millisecondsLeft());
  };
  return answer(await strategy.run({ model, posed, problem, options, run, emit, reportsBound: onBound !== undefined }));
}

/** Runs one row of the table of `check` alone, and answers as its own command does. */
export const runRow = async (
  { command, load }: Pick<Row, "command" | "load">,
  model: Model,
  options: Options,
): Promise<Checked> => runAlone(command, await load(), model, options);

/** Returns the model with the `view` and the `lemmas` of the options in scope. Only those load the parser. */
export async function withExpressions(model: Model, { view, lemmas = [] }: Options): Promise<Model> {
  if (view === undefined && lemmas.length === 0) return model;
  const { givenFor, including } = await import("../frontend/model/read-model.ts");
  return including(model, [givenFor("--view", view === undefined ? [] : [view]), givenFor("--lemma", lemmas)]);
}
