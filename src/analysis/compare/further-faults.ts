import type { Problem } from "../../core/ir/ir.ts";
import { ReplayRefused } from "../../eval/verdict/confirm.ts";
import type { Finding } from "./enumerate.ts";
import { faultText } from "./fault.ts";
import { nearest, type Party } from "./party.ts";
import { faultPoint, partyPoints } from "./party-points.ts";
import { type Point, refusedPoint } from "./point.ts";

/** What the checkers say of a problem. */
export interface Answers {
  readonly parties: readonly Party[];
  /** Everything that is wrong at the least depth. */
  readonly findings: readonly Finding[];
}

/** What else is wrong: every search ends with the first error, so the checkers are asked again and again without what
 *  is known, until they find nothing more. A point for each time, `apart from Small, Odd`. */
export async function furtherPoints(
  problem: Problem,
  findings: readonly Finding[],
  ask: (problem: Problem) => Promise<Answers>,
): Promise<readonly Point[]> {
  const points: Point[] = [];
  const known: string[] = [];
  let found = nearest(findings);
  for (let rest = without(problem, found); rest !== null; rest = without(rest, found)) {
    known.push(
      ...found.map(({ wrong }) => ("property" in wrong && wrong.property !== null ? wrong.property : faultText(wrong))),
    );
    const what = `apart from ${known.join(", ")}`;
    try {
      const answers = await ask(rest);
      points.push({ what, ...together(partyPoints(answers.parties)) });
      found = nearest(answers.findings);
    } catch (error) {
      if (!(error instanceof ReplayRefused)) throw error;
      return [...points, refusedPoint(what, error)];
    }
  }
  return points;
}

/** The problem without what was found; null where nothing was, where it cannot be left out, or where nothing else is
 *  asked for. */
function without(problem: Problem, found: readonly Finding[]): Problem | null {
  const names = new Set<string>();
  let { checkDeadlock } = problem;
  for (const { wrong } of found) {
    if (wrong.kind === "deadlock") checkDeadlock = false;
    else if (wrong.kind === "assert" || wrong.property === null) return null;
    else names.add(wrong.property);
  }
  const checks = problem.checks.filter(({ role, name }) => role !== "required" || !names.has(name));
  const isLess = checks.length < problem.checks.length || checkDeadlock !== problem.checkDeadlock;
  const asksMore = checkDeadlock || checks.some(({ role }) => role === "required");
  return isLess && asksMore ? { ...problem, checks, checkDeadlock } : null;
}

/** One point for several: what is said to be wrong, and the first thing that differs or is open. */
function together(points: readonly Point[]): Omit<Point, "what"> {
  const differing = points.filter((p) => p.agree === false);
  const open = points.filter((p) => p.agree === null);
  const [first] = [...differing.filter((p) => p.note !== null), ...differing, ...open];
  const { said } = points.find(({ what }) => what === faultPoint) ?? points[0];
  return { said, agree: first === undefined ? true : first.agree, note: first?.note ?? null };
}
