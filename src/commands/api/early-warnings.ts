import type { CommandName } from "../answer/index.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { nothingToCheck } from "../../frontend/config/nothing-to-check.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { isDisputeWarning } from "../../frontend/value-flow/index.ts";
import { withQuintHint } from "../runner/answer/quint-wording.ts";
import { withExpressions } from "../runner/run-alone.ts";
import { textsOf } from "../stages/pluscal-texts.ts";
import type { Options } from "./options.ts";

const searches: readonly CommandName[] = ["check", "prove", "explore", "simulate", "dfs"];

/** Returns the warnings of a command that are known before its search. It returns none if the model has errors. If its
 *  PlusCal is in doubt, they are about the text that is checked first. */
export async function earlyWarnings(
  command: CommandName,
  given: Model,
  options: Options,
): Promise<readonly Diagnostic[]> {
  const { view, lemmas = [], witnesses = [] } = options;
  if (!searches.includes(command)) return [];
  const model = await withExpressions(textsOf(given)[0], options);
  const abilities = { traceInvariants: true, checks: ["POSTCONDITION", "_POSSIBLE"] } as const;
  const { problem, diagnostics } = pose(model, abilities, [
    ...witnesses,
    ...lemmas,
    ...(view === undefined ? [] : [view]),
  ]);
  if (problem === null || model.lowered === null) return [];
  const vacuous = witnesses.length > 0 ? [] : nothingToCheck(model.lowered, model.config, problem);
  const isQuotable = (file: string): boolean => model.sources.get(file) === given.sources.get(file);
  // a warning about a disputed value may be withdrawn
  const warnings = [...diagnostics, ...vacuous].filter(
    (one) => one.severity === "warning" && isQuotable(one.span.file) && !isDisputeWarning(one),
  );
  return model.quint === undefined ? warnings : warnings.map(withQuintHint);
}
