import type { Checked, CommandName } from "../../answer/index.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import type { Run } from "./options.ts";
import { withQuintAdvice } from "./quint-wording.ts";
import { evidenceOf } from "../../eval/verdict/evidence.ts";
import { answerOf } from "../obligations/answer-of.ts";

/** Returns the answer for a model that has errors and cannot be checked. */
export function refused(command: CommandName, model: Model, diagnostics: readonly Diagnostic[], run: Run): Checked {
  return answerOf(
    withQuintAdvice({
      ...evidenceOf([{ kind: "error", diagnostics }]),
      kind: "checked",
      command,
      model,
      problem: null,
      warnings: diagnostics,
      stats: run.measured({ solverSeconds: 0, terms: 0 }),
      shown: (trace) => trace,
    }),
  );
}
