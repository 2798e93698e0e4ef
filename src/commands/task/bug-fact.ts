import { isDisagreement } from "../../engines/shared/cross-check/disagreement.ts";
import { isRefusedReplay } from "../../semantics/verdict/confirm.ts";
import type { Fact } from "../../semantics/verdict/fact.ts";

/** Returns the fact behind an exception of an engine or a stage: either the explicit evaluator has refuted its encoding,
 *  or it has merely crashed. An engine catches the failed replays of its approximations itself. */
export function bugFact(engine: string, message: string, mayEncode: boolean): Fact {
  const isRefuted = mayEncode && (isRefusedReplay(message) || isDisagreement(message));
  return { kind: isRefuted ? "refuted encoding" : "crash", engine, message };
}
