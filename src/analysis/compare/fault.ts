import { type EvaluationError, isAssertion } from "../../semantics/evaluator/index.ts";
import type { Check } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/trace.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import { placeOfError } from "../../semantics/verdict/verdict-words.ts";

/** What is wrong, in the words of a verdict, apart from where: what two checkers have to say alike of the same state. */
export type Fault = Bare<Extract<Verdict, { readonly trace: Trace }>>;
type Bare<V> = V extends Verdict ? Omit<V, "trace" | "diagnostic" | "conjunct"> : never;

/** One text for each `Fault`, for people and as a key: "invariant Agreement", "deadlock", "Next cannot be
 *  evaluated". */
export function faultText(wrong: Fault): string {
  switch (wrong.kind) {
    case "deadlock":
      return "deadlock";
    case "assert":
      return "Assert fails";
    case "violated":
      return `${wrong.of.replace("-", " ")} ${wrong.property}`;
    case "evaluation-error":
      return `${wrong.property ?? { next: "Next", invariant: "an invariant", property: "a property" }[wrong.in]} cannot be evaluated`;
  }
}

/** What a verdict says is wrong; null where it says nothing of the kind. */
export function faultOf(verdict: Verdict): Fault | null {
  switch (verdict.kind) {
    case "violated":
      return verdict.of === "liveness" ? null : { kind: "violated", of: verdict.of, property: verdict.property };
    case "deadlock":
      return { kind: "deadlock" };
    case "assert":
      return { kind: "assert" };
    case "evaluation-error":
      return { kind: "evaluation-error", in: verdict.in, property: verdict.property };
    default:
      return null;
  }
}

/** What it means that a check, or Init or Next (null), has no value. Throws a limit of Talus on: nothing can be said
 *  then. */
export function faultOfError(check: Check | null, error: EvaluationError): Fault {
  throwLimit(check, error);
  if (isAssertion(error)) return { kind: "assert" };
  return { kind: "evaluation-error", in: placeOfError(check), property: check?.name ?? null };
}

/** Has nothing to say of a check, but throws a limit of Talus on. */
export function throwLimit(_: Check | null, error: EvaluationError | null): void {
  if (error?.diagnostic.limit === true) throw error;
}
