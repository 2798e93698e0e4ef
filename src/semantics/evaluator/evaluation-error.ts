import type { Span } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";

/** An operator that was being evaluated: its name, and the place where it was applied. */
export interface OperatorCall {
  readonly name: string;
  readonly span: Span;
}

/** An expression has no value. `operators` are the operators on the way to the place of the diagnostic, innermost
 *  first; the diagnostic's `related` says the same. */
export class EvaluationError extends Error {
  readonly diagnostic: Diagnostic;
  readonly operators: readonly OperatorCall[];

  constructor(diagnostic: Diagnostic, operators: readonly OperatorCall[] = []) {
    super(diagnostic.message);
    this.name = "EvaluationError";
    this.operators = operators;
    // how the user's text got into a library module
    const entry = isLibrary(diagnostic.span) ? operators.findIndex((f) => !isLibrary(f.span)) : -1;
    const placed =
      entry < 0
        ? diagnostic
        : { ...diagnostic, message: inside(operators[entry].name, diagnostic.message), span: operators[entry].span };
    const related = operators.slice(entry + 1, entry + 11).map((f) => ({ message: `in ${f.name}`, span: f.span }));
    this.diagnostic = related.length === 0 ? placed : { ...placed, related: [...(placed.related ?? []), ...related] };
  }
}

const isLibrary = (span: Span): boolean => span.file.startsWith("<");

const inside = (operator: string, message: string): string =>
  message.startsWith(operator) ? message : `in ${operator}, ${message}`;

/** Whether the elements of a set were asked for that cannot be listed: it is infinite, or too large. Another way to
 *  evaluate the expression may do without them. */
export function isUnlistable({ code }: Diagnostic): boolean {
  return code === "E514" || code === "E517";
}

/** Whether an infinite set or function was enumerated. That is an error in TLC, but the expression may have a value. */
export function isInfiniteValue({ code }: Diagnostic): boolean {
  return code === "E514" || code === "E528";
}

/** Whether the error is that of a failed Assert, which ends a check with its own exit code. */
export function isAssertion(error: Pick<EvaluationError, "diagnostic">): boolean {
  return error.diagnostic.code === "E516";
}

/** Whether the evaluation has overflowed the call stack or outlasted the budget. A second one would be as slow. */
export const isAbandoned = ({ code }: Diagnostic): boolean => ["E518", "E542", "E543"].includes(code);

const undefinedValues = /^E5(0[1-9]|1[0-35]|2[1459]|30)$/;

/** Whether the error only says that TLA+ leaves a value unspecified: an operator is applied outside its domain. */
export const isUndefinedValue = ({ code }: Diagnostic): boolean => undefinedValues.test(code);
