import { hiddenInput } from "../../search/hidden-input.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";
import { mapVerdicts } from "../../eval/verdict/result.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { PlainAnswer } from "../result.ts";

/** Whether the engine enumerates states. The symbolic ones model the level exactly, and reject other hidden inputs. */
export const isEnumerating = (engine: string | null): boolean =>
  engine === "explicit" || engine === "depth-first" || engine === "random-walks";

/**
 * Withdraws every claim of completeness from an enumeration that was only a sample. That is the case if the spec reads
 * a hidden input, which is something besides its state, such as a random value or a TLC register.
 *
 * Counterexamples stay. A search still succeeds, as in TLC, but a proof becomes `unknown`.
 */
export function markSampled<A extends PlainAnswer>(answer: A, problem: Problem): A {
  if (!isEnumerating(answer.engine)) return answer;
  const { generated, distinct } = answer.stats;
  const sampled = hiddenInput(problem, generated !== undefined && generated === distinct);
  if (sampled === null) return answer;
  const unknown = (detail: string): Verdict => ({ kind: "unknown", depth: -1, reason: "incomplete", detail });
  const mark = (verdict: Verdict): Verdict => {
    // E538 says that nothing satisfies a _POSSIBLE predicate
    if (verdict.kind === "assumption" && verdict.diagnostic.code === "E538")
      return unknown(`no visited state or step makes ${verdict.name} true, but the spec depends on ${sampled}`);
    if (verdict.kind === "unknown")
      return { ...verdict, sampled, ...(verdict.otherwise === undefined ? {} : { otherwise: "no error up to depth" }) };
    if (verdict.kind !== "holds") return verdict;
    return answer.command === "prove"
      ? unknown(`the spec depends on ${sampled}`)
      : { ...verdict, complete: false, sampled };
  };
  // a sample cannot show that an action is never taken (W603)
  const { untaken: _, ...details } = answer.details;
  return {
    ...mapVerdicts(answer, mark),
    warnings: answer.warnings.filter(({ code }) => code !== "W603"),
    details,
  };
}
