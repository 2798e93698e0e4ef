import { abbreviate } from "../../../base/abbreviate.ts";
import type { Span } from "../../../base/span.ts";
import type { Diagnostic } from "../../../core/diagnostic/diagnostic.ts";
import { printValue } from "../../../core/value/print.ts";
import { KindMismatch } from "../../../core/value/strict.ts";
import { modelType } from "../../../core/value/construct.ts";
import type { Value } from "../../../core/value/value.ts";
import { evaluationDiagnostic } from "../catalogue.ts";
import type { OperatorCall } from "../evaluation-error.ts";

/** The place in the source of an operation of compiled code: an index into the evaluator's list of spans. */
export type Site = number;

/** How compiled code stops; the evaluator turns it into an EvaluationError, because only it knows the spans of sites.
 *  Not an Error: making one is cheap, and no JavaScript stack is of use to anybody. */
export class Failure {
  readonly site: Site;
  readonly diagnose: (span: Span) => Diagnostic;
  readonly frames: OperatorCall[] = [];
  constructor(site: Site, diagnose: (span: Span) => Diagnostic) {
    this.site = site;
    this.diagnose = diagnose;
  }
}

/** Text of a value for a message, cut where it would fill the screen. */
export function show(value: Value): string {
  return abbreviate(printValue(value), 400);
}

export function failKind(site: Site, left: Value, right: Value): never {
  const typed = [left, right].find((v) => typeof v === "object" && v.kind === "model" && modelType(v) !== null);
  if (typed !== undefined) {
    const other = typed === left ? right : left;
    throw new Failure(site, (span) => evaluationDiagnostic("E509", { left: show(typed), right: show(other) }, span));
  }
  throw new Failure(site, (span) => evaluationDiagnostic("E508", { left: show(left), right: show(right) }, span));
}

/** Runs a strict comparison, and says where it happened when it refuses. */
export function comparing<T>(site: Site, compare: () => T): T {
  try {
    return compare();
  } catch (error) {
    if (error instanceof KindMismatch) failKind(site, error.left, error.right);
    throw error;
  }
}

/** An operation without a value, by the code of its message. */
export function failConstruct(code: "E507" | "E522" | "E523" | "E532", construct: string, site: Site): never {
  throw new Failure(site, (span) => {
    switch (code) {
      case "E507":
        return evaluationDiagnostic("E507", undefined as never, span); // this text has no parameters
      case "E523":
        return evaluationDiagnostic("E523", { operator: construct }, span);
      default:
        return evaluationDiagnostic(code, { construct }, span);
    }
  });
}
