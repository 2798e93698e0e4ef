import { junction, literal } from "../../core/ir/build.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Check, Problem } from "../../core/ir/ir.ts";
import { classifyBranches } from "../../frontend/config/classify-property.ts";

/** Returns the problem in which the safety parts of temporal properties are checks, also where constants choose them, as
 *  in `IF N > 1 THEN [][A]_x ELSE []P`. The conditions stay in the checks, so a claim for other sizes covers each branch. */
export function withChosenBranches(problem: Problem): Problem {
  const split = problem.liveness.map((property) => {
    const { classified, diagnostics } = classifyBranches(problem.program, property);
    const { checks, liveness } = classified;
    const gainsChecks = liveness.length === 0 || checks.some(({ about }) => about !== "initial state");
    return gainsChecks && diagnostics.length === 0 ? classified : { checks: [], liveness: [property] };
  });
  const checks = split.flatMap((parts) => parts.checks);
  if (checks.length === 0) return problem;
  // an obligation is known by its name, so the branches become conjuncts of one check
  const added = [...Map.groupBy(checks, ({ name, about }) => `${about} ${name}`).values()].map(joined);
  return { ...problem, checks: [...problem.checks, ...added], liveness: split.flatMap((parts) => parts.liveness) };
}

/** Returns one initial condition for each property with a safety part other than `[]P`, and one action if it has any. Each
 *  has the name of the property. A property without an initial condition gets TRUE, so that it always has an
 *  obligation. */
export function safetyProperties(problem: Problem): readonly Check[] {
  const parts = checksOf(problem, "required").filter(({ about }) => about !== "state");
  return [...Map.groupBy(parts, ({ name }) => name).values()].flatMap((own) => {
    const { initial = [], step = [] } = Object.groupBy(own, ({ about }) => (about === "step" ? "step" : "initial"));
    const always: Check = { ...own[0], expr: literal(true), about: "initial state" };
    return [initial.length === 0 ? always : joined(initial), ...(step.length === 0 ? [] : [joined(step)])];
  });
}

function joined(checks: readonly Check[]): Check {
  const exprs = checks.map(({ expr }) => expr);
  return checks.length === 1 ? checks[0] : { ...checks[0], expr: junction("and", exprs) };
}
