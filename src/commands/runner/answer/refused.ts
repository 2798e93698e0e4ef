import type { Checked, CommandName } from "../../answer/index.ts";
import type { Diagnostic } from "../../../core/diagnostic/index.ts";
import type { Model } from "../../../frontend/model/index.ts";
import type { Run } from "../../task/run.ts";
import { withQuintAdvice } from "./quint-wording.ts";
import { rejection } from "../../portfolio/strategy.ts";
import { answerOf } from "./answer-of.ts";

/** Returns the answer for a model that has errors and cannot be checked. */
export function refused(command: CommandName, model: Model, diagnostics: readonly Diagnostic[], run: Run): Checked {
  const evidence = rejection(diagnostics);
  const answer = { ...evidence, command, model, problem: null, stats: run.measured(evidence.stats) };
  return answerOf(withQuintAdvice({ ...answer, kind: "checked", shown: (trace) => trace }));
}
