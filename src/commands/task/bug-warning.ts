import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { isDisagreement } from "../../engines/shared/cross-check/disagreement.ts";
import { isRefusedReplay } from "../../semantics/verdict/confirm.ts";
import { runDiagnostic } from "./catalogue.ts";

/** Returns the warning for an exception of an engine or a stage: W717 if the explicit evaluator has refuted its encoding,
 *  and otherwise W712. An engine catches the failed replays of its approximations itself. */
export function bugWarning(engine: string, message: string, mayEncode: boolean): Diagnostic {
  const isRefuted = mayEncode && (isRefusedReplay(message) || isDisagreement(message));
  return runDiagnostic(isRefuted ? "W717" : "W712", { engine, message }, noSpan);
}
