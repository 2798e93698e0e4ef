import { checksOf } from "../../core/ir/checks-of.ts";
import type { LocalId, Problem } from "../../core/ir/ir.ts";
import { problemDifference } from "../../core/ir/problem-difference.ts";
import { ProgramComparison } from "../../core/ir/program-comparison.ts";
import type { Lowered } from "../../frontend/lower/lowered.ts";
import type { Monitor } from "./monitor.ts";

/** Says how the module of a monitor, parsed again as `watched` and `read`, differs from the posed problem; null if it does
 *  not. The pieces cover Init, Next, fairness and the property. A fault in the reduction itself is not detected. */
export function monitorDifference(posed: Problem, monitor: Monitor, watched: Problem, read: Lowered): string | null {
  const comparison = new ProgramComparison(posed.program, watched.program);
  for (const { name, parameters, expr } of monitor.pieces) {
    const definition = read.find(name);
    if (definition === null || definition.parameters.length !== parameters.length) return `${name} is not defined`;
    const locals = new Map<LocalId, LocalId>(parameters.map((p, i) => [p.id, definition.parameters[i].id]));
    const found = comparison.difference(expr, definition.body, locals);
    if (found !== null) return `${found.definition ?? name} differs`;
  }
  return problemDifference(unchangedPart(posed), unchangedPart(watched));
}

/** The variables, assumptions and constraints, which a monitor takes over. */
function unchangedPart(problem: Problem): Problem {
  const checks = checksOf(problem, "restriction");
  return { ...problem, init: null, next: null, fairness: [], liveness: [], checks, checkDeadlock: false };
}
