import { editDistance } from "../../../base/nearest.ts";
import type { Span } from "../../../base/span.ts";
import type { Diagnostic } from "../../../core/diagnostic/diagnostic.ts";
import { applyFunction, isFunction } from "../../../core/value/apply.ts";
import type { Value } from "../../../core/value/value.ts";
import { evaluationDiagnostic } from "../catalogue.ts";
import { Failure, show } from "./failure.ts";

/** Returns W501 for the first key of `path` that is outside its function's domain, with the field that was meant. */
export function exceptWarning(f: Value, [key, ...rest]: readonly Value[], span: Span): Diagnostic {
  const inner = rest.length > 0 ? definedValueAt(f, key) : undefined;
  if (inner !== undefined) return exceptWarning(inner, rest, span);
  const warning = evaluationDiagnostic("W501", { function: show(f), argument: show(key) }, span);
  if (typeof key !== "string" || typeof f !== "object" || f.kind !== "record") return warning;
  // The field is known to be wrong, so a suggestion may be further off than that for a name.
  const [near] = f.fields
    .filter((field) => editDistance(key, field) <= Math.max(key.length, field.length) / 2)
    .sort((a, b) => editDistance(key, a) - editDistance(key, b));
  const advice = near === undefined ? ", and EXCEPT adds none" : `; did you mean '${near}'?`;
  return { ...warning, hint: `the record has no field '${key}'${advice}` };
}

/** A function may compute its values on demand, and a warning must not turn one that is undefined into an error. */
function definedValueAt(f: Value, key: Value): Value | undefined {
  try {
    return isFunction(f) ? applyFunction(f, key) : undefined;
  } catch (error) {
    if (error instanceof Failure) return undefined;
    throw error;
  }
}
