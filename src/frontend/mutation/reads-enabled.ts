import type { Argument, Problem, Program } from "../../core/ir/ir.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { mutableParts } from "./operators.ts";

/** Whether an expression evaluates an ENABLED, other than the one that WF and SF imply. */
export const hasEnabled: (program: Program, e: Argument) => boolean = reaches(
  (e) => e.kind === "enabled",
  (e, program) => (isFairness(e) ? [] : mutableParts(e, program)),
);

const isFairness = (e: Argument): boolean => e.kind === "temporal" && e.operator.endsWith("-fairness");

/**
 * Whether an invariant, constraint or property uses ENABLED. Such a formula can distinguish a mutant from the original
 * even if both have the same behaviours up to stuttering.
 */
export function readsEnabled({ program, checks, liveness }: Problem): boolean {
  return [...checks, ...liveness].some(({ expr }) => hasEnabled(program, expr));
}
