import type { Verdict } from "../../semantics/verdict/verdict.ts";

/** The result so far of a search that is abandoned. A limit may end the next one before it has got as far. */
export interface Checked {
  /** The steps within which it has checked all states. */
  readonly depth: number;
  /** Whether a constraint has kept it from a state or a step. */
  readonly isCut: boolean;
  /** The violations that it has continued after. */
  readonly violations: readonly Verdict[];
}

/** Combines the results of two searches of the same states. */
export function furthest(a: Checked | null, b: Checked): Checked {
  if (a === null) return b;
  const violations = a.violations.length > b.violations.length ? a.violations : b.violations;
  return { depth: Math.max(a.depth, b.depth), isCut: a.isCut || b.isCut, violations };
}
