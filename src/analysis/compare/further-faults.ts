import type { Problem } from "../../core/ir/ir.ts";
import { ReplayRefused } from "../../semantics/verdict/confirm.ts";
import type { Finding } from "./enumerate.ts";
import { faultText } from "./fault.ts";
import { nearest, type Party } from "./party.ts";
import { faultPoint, partyPoints } from "./party-points.ts";
import { type Point, refusedPoint } from "./point.ts";

/** The checkers' results on one problem. */
export interface CheckerResults {
  /** The result of each checker. */
  readonly parties: readonly Party[];
  /** All errors at the least depth that has one. */
  readonly findings: readonly Finding[];
}

/** Compares the errors that the first one hides. Every search stops at its first error, so the checkers run again
 *  without the checks that have failed, until they find nothing. Returns one point (a row of the comparison table) for
 *  each round, named like `apart from Small, Odd`. */
export async function furtherPoints(
  problem: Problem,
  findings: readonly Finding[],
  runCheckers: (problem: Problem) => Promise<CheckerResults>,
): Promise<readonly Point[]> {
  const points: Point[] = [];
  const removed: string[] = [];
  let failures = nearest(findings);
  let remaining = withoutFailedChecks(problem, failures);
  while (remaining !== null) {
    removed.push(...failures.map(nameOf));
    const what = `apart from ${removed.join(", ")}`;
    try {
      const results = await runCheckers(remaining);
      points.push({ what, ...mergePoints(partyPoints(results.parties)) });
      failures = nearest(results.findings);
    } catch (error) {
      if (!(error instanceof ReplayRefused)) throw error;
      return [...points, refusedPoint(what, error)];
    }
    remaining = withoutFailedChecks(remaining, failures);
  }
  return points;
}

/** Returns the name of the failed check, or a description of an error that belongs to no check. */
function nameOf({ wrong: fault }: Finding): string {
  return "property" in fault && fault.property !== null ? fault.property : faultText(fault);
}

/** Removes the failed checks from a problem. Null if none failed, if a failure is not a removable check (such as an
 *  assertion), or if no check would remain. */
function withoutFailedChecks(problem: Problem, failures: readonly Finding[]): Problem | null {
  const names = new Set<string>();
  let { checkDeadlock } = problem;
  for (const { wrong: fault } of failures) {
    if (fault.kind === "deadlock") checkDeadlock = false;
    else if (fault.kind === "assert" || fault.property === null) return null;
    else names.add(fault.property);
  }
  const checks = problem.checks.filter(({ role, name }) => role !== "required" || !names.has(name));
  const isReduced = checks.length < problem.checks.length || checkDeadlock !== problem.checkDeadlock;
  const hasChecksLeft = checkDeadlock || checks.some(({ role }) => role === "required");
  return isReduced && hasChecksLeft ? { ...problem, checks, checkDeadlock } : null;
}

/** Merges the points of one round: the reported errors, and the first disagreement or open result. */
function mergePoints(points: readonly Point[]): Omit<Point, "what"> {
  const differing = points.filter((p) => p.agree === false);
  const open = points.filter((p) => p.agree === null);
  const [first] = [...differing.filter((p) => p.note !== null), ...differing, ...open];
  const { said } = points.find(({ what }) => what === faultPoint) ?? points[0];
  return { said, agree: first === undefined ? true : first.agree, note: first?.note ?? null };
}
