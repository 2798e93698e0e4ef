import { type Diagnostic, sortDiagnostics, type Sources } from "../../core/diagnostic/index.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { abandonAfter } from "../../runtime/index.ts";
import { accidentalGuards } from "./accidental-guards.ts";
import { type Context, SiteCollector } from "./collect-sites.ts";
import { Interpreter } from "./interpreter.ts";
import { mismatchedShapes } from "./mismatched-shapes.ts";
import { missingStrings } from "./missing-strings.ts";
import { selfComparisons } from "./self-comparisons.ts";
import { swallowedItems } from "./swallowed-items.ts";

/**
 * Warns of comparisons that can never be true (W360 to W362), such as `pc = "Dnoe"`, in the formulas of a problem and
 * in `others`, of assignments that parse as guards (W363), of items that a quantifier swallows (W365), and of
 * comparisons of an expression with itself (W368). Reports only the last two if the analysis exceeds the limits of
 * `tuning.valueFlow`. Its work is not charged to a budget, so it changes no verdict.
 */
export function impossibleTests(
  problem: Problem,
  sources: Sources,
  others: readonly Expr[] = [],
): readonly Diagnostic[] {
  const { program, init, next, checks, liveness, fairness } = problem;
  if (init === null || next === null) return [];
  const formulas = [init, next, ...[...checks, ...liveness].map(({ expr }) => expr), ...fairness, ...others];
  const swallowed = swallowedItems(program, formulas, sources);
  const trivial = selfComparisons(program, [...checks.filter(({ role }) => role === "required"), ...liveness], sources);
  const interpreter = new Interpreter(program);
  const sites = new SiteCollector(interpreter);
  const walk = (e: Expr, assigns: Context["assigns"], property: string | null): void =>
    sites.walk(e, null, { assigns, property, polarity: "positive" });
  const found = abandonAfter(Infinity, () => {
    // collect the assignments and comparisons
    walk(init, "unprimed", null);
    const initial = sites.assignments.length;
    walk(next, "primed", null);
    const changed = new Set(sites.assignments.slice(initial).map(({ variable }) => variable));
    const kept = [...sites.kept];
    for (const { expr, name, role } of checks) walk(expr, null, role === "restriction" ? null : name);
    for (const { expr, name } of liveness) walk(expr, null, name);
    for (const e of [...fairness, ...others]) walk(e, null, null);
    // apply the assignments until no variable gains a possible value
    for (let hasGrown = true; hasGrown;) {
      hasGrown = false;
      for (const { variable, flow } of sites.assignments) if (interpreter.assign(variable, flow())) hasGrown = true;
    }
    const { comparisons } = sites;
    return [
      ...missingStrings(interpreter, comparisons, sources),
      ...mismatchedShapes(interpreter, comparisons),
      ...accidentalGuards(interpreter, kept, changed, sources),
    ];
  });
  return sortDiagnostics([...(found ?? []), ...swallowed, ...trivial]);
}
