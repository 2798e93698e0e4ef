import { InternalError } from "../../../base/invariant.ts";
import type { Trace } from "../../../core/trace/trace.ts";
import { statesText } from "../../../semantics/verdict/confirm.ts";

const opening = "the cross-check refutes";

/** Returns the message of a refuted result, by which `isDisagreement` knows it. */
export const refutationOf = (subject: string, reason: string): string => `${opening} ${subject}: ${reason}`;

/** A real behaviour contradicts a symbolic "no error": a bug in Talus, never a success. */
export class Disagreement extends InternalError {
  constructor(reason: string, trace: Trace) {
    super(refutationOf("a symbolic result", `${reason}\n${statesText(trace)}`));
    this.name = "Disagreement";
  }
}

/** Whether a failure is a `Disagreement`, or one of NOTE(audit). Workers and jobs send only the message. */
export const isDisagreement = (message: string): boolean => message.includes(opening);
