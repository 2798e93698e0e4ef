// Support for searches that continue after a violation, as with TLC's `-continue`.
import type { Verdict } from "../../../semantics/verdict/verdict.ts";
import type { State } from "../../shared/states/expander.ts";
import type { Claim } from "../../shared/states/finding.ts";
import type { StateIdentity } from "../../shared/states/state-identity.ts";

/** A violation after which the search continues. */
export interface Violation {
  /** The position of the state before it; -1 for an initial state. */
  readonly parent: number;
  readonly claim: Extract<Claim, { kind: "violated" }>;
  /** The hash of the violating state, which distinguishes it from the parent's other successors; absent: any. */
  readonly hash?: number;
}

/** Returns the violations followed by the final findings. It lowers the depth of each "unknown" to before the first
 *  violation. */
export function afterViolations(violations: readonly Verdict[], final: readonly Verdict[]): readonly Verdict[] {
  if (violations.length === 0) return final;
  const [first] = violations;
  const depth = "trace" in first ? first.trace.states.length - 2 : -1;
  return [...violations, ...final].map((verdict) => (verdict.kind === "unknown" ? { ...verdict, depth } : verdict));
}

/** Returns a filter that passes the first `max` violations, and beyond them the first of each check. */
export function violationFilter(max: number): (check: number) => boolean {
  const checks = new Set<number>();
  let count = 0;
  return (check) => {
    const passes = count++ < max || !checks.has(check);
    checks.add(check);
    return passes;
  };
}

/** Returns a function that describes the violations of one thread; null for one that is too late to be reported. */
export function violationCollector(
  max: number,
  identity: StateIdentity,
): (parent: number, check: number, state: State) => Violation | null {
  const isReported = violationFilter(max);
  return (parent, check, state) =>
    isReported(check) ? { parent, claim: { kind: "violated", check }, hash: identity.hashOfState(state) } : null;
}
