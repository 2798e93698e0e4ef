import { isInfiniteValue } from "../explicit/evaluation-error.ts";
import { allUnchecked } from "./obligation.ts";
import { allVerdicts, mapVerdicts, type Result } from "./result.ts";
import type { Verdict } from "./verdict.ts";

/** Turns each error about enumerating an infinite set or function, or about a variable without a set, into `unknown`.
 *  TLC stops there, but the spec is not wrong. `depth` is the number of steps that were searched completely. */
export function infinityAsLimit<R extends Result<unknown>>(result: R, depth = -1): R {
  const changed = mapVerdicts(result, (verdict) => asLimit(verdict, depth) ?? verdict);
  if (allVerdicts(changed).every((verdict, i) => verdict === allVerdicts(result)[i])) return result;
  const { verdict, obligations } = changed;
  if (verdict.kind !== "unknown") return changed;
  // a real error among the other verdicts becomes the main one
  const error = changed.others.find(({ kind }) => kind !== "unknown" && kind !== "holds" && kind !== "proved");
  if (error !== undefined)
    return { ...changed, verdict: error, others: allVerdicts(changed).filter((other) => other !== error) };
  return {
    ...changed,
    depth,
    ...(obligations === undefined ? {} : { obligations: allUnchecked(obligations, verdict.detail) }),
  };
}

/** Returns the `unknown` that replaces the verdict; null if the verdict is not about infinity. */
function asLimit(verdict: Verdict, depth: number): Verdict | null {
  if (verdict.kind !== "evaluation-error" && verdict.kind !== "assumption") return null;
  const { code, message, hint, span } = verdict.diagnostic;
  const isUnbounded = code === "E522"; // as in `\E x : P`
  if (!isUnbounded && !isInfiniteValue(verdict.diagnostic)) return null;
  const detail = isUnbounded && hint !== undefined ? `${message}; ${hint}` : message;
  return { kind: "unknown", depth, reason: "incomplete", detail, span };
}
