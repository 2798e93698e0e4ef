import type { OpenConstant } from "../../../encodings/first-order/open-constants.ts";
import type { SizeObligations } from "./hold-for-all.ts";
import { type SizeSearchTask, searchSizes, sizesText } from "./neighbouring-sizes.ts";
import type { Examine, Failure } from "./size-proof.ts";

/** Returns the examination that gives an open goal one of three answers: it is false at some size; it probably lacks a
 *  lemma, since its instances saturate; or it is undecided. The last two name the sizes that were searched. `openNow`
 *  returns the constants for which the goal was tried. */
export function examineGoal(
  task: SizeSearchTask,
  obligations: SizeObligations,
  openNow: () => readonly OpenConstant[],
): Examine {
  return async (goal, failure, closed) => {
    const results = await searchSizes(task, closed, goal);
    const isRefuted = results.every(({ refutation }) => refutation !== null);
    const sketch = isRefuted ? null : await obligations.sketch(goal, openNow());
    const guess =
      goal.question.kind === "initiation" ? "it is probably" : "the invariant probably lacks a lemma, or is";
    const unrefuted = (constant: OpenConstant, searched: readonly number[]): Failure => {
      const clauses = [
        failure.reason,
        ...(searched.length === 0 ? [] : [`no counterexample was found with ${sizesText(constant, searched)}`]),
        ...(sketch === null ? [] : [`${guess} false at another size`]),
      ];
      return { ...failure, reason: clauses.join("; "), searched, ...(sketch && { sketch }) };
    };
    return new Map(closed.map((c, i) => [c.definition, results[i].refutation ?? unrefuted(c, results[i].searched)]));
  };
}
