import type { Answer } from "../answer/index.ts";
import { isSuccess } from "../../semantics/verdict/verdict.ts";
import { pose } from "../../frontend/model/index.ts";

/** Returns why a success does not cover every reachable state within the constraints. Null if it does, and for any
 *  answer that is no success. */
export function whyIncomplete(answer: Answer): string | null {
  if (answer.kind !== "checked" || !isSuccess(answer.verdict)) return null;
  const { verdict, model, problem } = answer;
  if (verdict.kind === "holds" && problem?.init !== null) {
    if (verdict.sampled !== undefined) return `the search is a sample, since it depends on ${verdict.sampled}`;
    if (verdict.isExit === true) return "the spec has ended the search";
    if (!verdict.complete) return "the search is bounded";
  }
  return pose(model, { traceInvariants: true, generators: true }).generated ? "Gen limits the size of values" : null;
}
