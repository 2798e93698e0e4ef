// A model is in doubt if a PlusCal algorithm differs from its translation, and the file does not show which of them the
// user means. It then stands for two models, one for each text.
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { assemble } from "../config/assemble.ts";
import { moduleDiagnostic } from "../module/catalogue.ts";
import type { Divergence, PlusCalText } from "../module/parse-file.ts";
import { isDoubtful } from "../module/translation-status.ts";
import type { Model } from "./model.ts";
import { overridesOf } from "./overrides-of.ts";

/** Whether the model was read from one text, but stands for the other too. */
export function isInDoubt({ request, divergences = [] }: Model): boolean {
  const isChosen = request.pluscal !== undefined || request.inDoubt !== undefined;
  return !isChosen && divergences.some(({ status }) => isDoubtful(status));
}

const has = ({ divergences = [] }: Model, kind: Divergence["status"]): boolean =>
  divergences.some(({ status }) => status === kind);

/** Returns the text that is checked first: the translation if each one in doubt looks edited, and else the algorithm. */
export const likelyText = (model: Model): PlusCalText =>
  has(model, "looks-edited") && !has(model, "differs") ? "translation" : "algorithm";

/** Whether some of the translations in doubt look edited, and others do not. */
export const hasMixedDoubts = (model: Model): boolean => has(model, "looks-edited") && has(model, "differs");

/** Returns the first error of the spec or of its configuration that stops every command. */
export function loadError({ lowered, config, request, diagnostics }: Model): Diagnostic | undefined {
  const isError = ({ severity }: Diagnostic): boolean => severity === "error";
  if (lowered === null || diagnostics.some(isError)) return diagnostics.find(isError);
  const anyCommand = { traceInvariants: true, checks: ["POSTCONDITION", "_POSSIBLE"] } as const;
  return assemble(lowered, config, { ...overridesOf(request), ...anyCommand }).diagnostics.find(isError);
}

/** Builds the warning that a text is not checked because of this error (W217). */
export function notLoaded(text: PlusCalText, { message }: Diagnostic): Diagnostic {
  return moduleDiagnostic("W217", { text, reason: message }, noSpan);
}
