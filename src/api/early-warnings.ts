import type { CommandName } from "../answer/index.ts";
import type { Diagnostic } from "../core/diagnostic/index.ts";
import { nothingToCheck } from "../frontend/config/nothing-to-check.ts";
import { isInDoubt } from "../frontend/model/in-doubt.ts";
import { type Model, pose } from "../frontend/model/index.ts";
import { withQuintHint } from "../run/answer/quint-wording.ts";
import type { Options } from "./options.ts";

const searches: readonly CommandName[] = ["check", "prove", "explore", "simulate", "dfs"];

/** Returns the warnings of a command that are known before its search. It returns none if the model has errors, or if
 *  the command will read it again with other formulas or another text. */
export function earlyWarnings(command: CommandName, model: Model, options: Options): readonly Diagnostic[] {
  const { view, lemmas = [], witnesses = [] } = options;
  if (!searches.includes(command) || view !== undefined || lemmas.length > 0 || isInDoubt(model)) return [];
  const abilities = { traceInvariants: true, checks: ["POSTCONDITION", "_POSSIBLE"] } as const;
  const { problem, diagnostics } = pose(model, abilities, witnesses);
  if (problem === null || model.lowered === null) return [];
  const vacuous = witnesses.length > 0 ? [] : nothingToCheck(model.lowered, model.config, problem);
  const warnings = [...diagnostics, ...vacuous].filter(({ severity }) => severity === "warning");
  return model.quint === undefined ? warnings : warnings.map(withQuintHint);
}
