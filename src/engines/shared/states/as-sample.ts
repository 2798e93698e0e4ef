import type { Problem } from "../../../core/ir/ir.ts";
import { hiddenInput } from "./hidden-input.ts";
import type { Finding } from "../../../semantics/verdict/verdict.ts";
import { cover, type Coverage } from "../../../semantics/verdict/coverage.ts";
import { type Evidence, mapFindings } from "../../../semantics/verdict/evidence.ts";
import { evaluation } from "../../../semantics/verdict/obligation.ts";

/**
 * Weakens the evidence of an enumeration if it was only a sample. That is the case if the spec reads a hidden input,
 * which is something besides its state, such as a random value or a TLC register. Counterexamples stay, and a finished
 * search still succeeds, as in TLC.
 */
export function asSample<E extends Evidence>(problem: Problem, evidence: E, isDepthFirst = false): E {
  const { generated, distinct } = evidence.stats;
  const sampled = hiddenInput(problem, generated !== undefined && generated === distinct, isDepthFirst);
  if (sampled === null) return evidence;
  const weakened = (coverage: Coverage): Coverage => ({
    ...coverage,
    ...(coverage.extent === "all" && { extent: "bound", isExhausted: true }),
    sampled,
  });
  const doubted = (finding: Finding): Finding => {
    if (finding.kind !== "assumption" || finding.of !== "possible") return finding;
    const detail = `no visited state or step makes ${finding.name} true, but the spec depends on ${sampled}`;
    return { kind: "unknown", depth: -1, reason: "incomplete", detail };
  };
  // even a run that has covered no depth reports the hidden input
  const nothing = cover([evaluation], { extent: "stopped", depth: -1, within: [] });
  return {
    ...mapFindings(evidence, doubted),
    covered: [...evidence.covered, nothing].map(weakened),
    // a sample cannot show that an action is never taken (W603)
    warnings: evidence.warnings.filter(({ code }) => code !== "W603"),
    details: { ...evidence.details, untaken: undefined },
  };
}
