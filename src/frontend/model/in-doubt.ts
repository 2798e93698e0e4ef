// A model is in doubt if a PlusCal algorithm differs from its translation, and the file does not show which of them the
// user means. It then stands for two models, one for each text.
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { assemble, type Assembled } from "../config/assemble.ts";
import type { PlusCalText } from "../module/parse-file.ts";
import { isDoubtful } from "../module/translation-status.ts";
import type { Model } from "./model.ts";
import { overridesOf } from "./overrides-of.ts";

/** Whether the model was read from one text, but stands for the other too. Fairness matters only to liveness. */
export function isInDoubt(model: Model): boolean {
  const { request, divergences = [] } = model;
  if (request.pluscal !== undefined || request.inDoubt !== undefined) return false;
  const doubts = divergences.filter(({ status }) => isDoubtful(status));
  return doubts.some(({ onlyInFairness }) => !onlyInFairness) || (doubts.length > 0 && mayHaveLiveness(model));
}

const mayHaveLiveness = (model: Model): boolean => assembled(model)?.problem?.liveness.length !== 0;

function assembled({ lowered, config, request }: Model): Assembled | null {
  const anyCommand = { traceInvariants: true, checks: ["POSTCONDITION", "_POSSIBLE"] } as const;
  return lowered && assemble(lowered, config, { ...overridesOf(request), ...anyCommand });
}

/** Returns the text that is checked first: the algorithm if nothing in some file speaks for its translation. */
export const likelyText = ({ divergences = [] }: Model): PlusCalText =>
  divergences.some(({ status }) => isDoubtful(status)) && divergences.every(({ status }) => status !== "differs")
    ? "translation"
    : "algorithm";

/** Returns the first error of the spec or of its configuration that stops every command. */
export function loadError(model: Model): Diagnostic | undefined {
  const isError = ({ severity }: Diagnostic): boolean => severity === "error";
  return model.diagnostics.find(isError) ?? assembled(model)?.diagnostics.find(isError);
}
