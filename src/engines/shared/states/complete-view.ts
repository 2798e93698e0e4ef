// NOTE(completed view): a search keeps one state for each value of the VIEW, and loses errors if a guard or a check reads
// what the VIEW omits. So states are identified by the VIEW together with the cone of influence.
//
// The projection on the cone is a spec of its own: reachable states with one projection have the same check results and
// errors, and their successors have the same projections, action by action. A state is dropped only in favour of one with
// its projection. So by induction on the depth, the search visits the projection of every reachable state, at the depth
// at which it is first reached, whatever the VIEW is. Under SYMMETRY, read "projection up to a permutation": the image of
// a reachable state need not be reachable, but it has the renamed steps of that state, which is all the induction uses.
import type { Expr, Problem, Program } from "../../../core/ir/ir.ts";
import { type Part, unfoldFully } from "../../../frontend/config/part.ts";
import { coneOfInfluence } from "../../../semantics/actions/cone/cone-of-influence.ts";

/** Splits the tuples and records of a VIEW into their components. */
export function componentsOf(program: Program, whole: Part): readonly Part[] {
  const part = unfoldFully(program, whole);
  const { expr, frames } = part;
  if (expr.kind !== "tuple" && expr.kind !== "record") return [part];
  const items = expr.kind === "tuple" ? expr.elements : expr.fields.map(({ value }) => value);
  return items.flatMap((item) => componentsOf(program, { expr: item, frames }));
}

/** Returns the variable of each component of the VIEW, or null where it is another expression. */
function listedIn({ program, view }: Problem): readonly (number | null)[] {
  const components = view === null ? [] : componentsOf(program, { expr: view.expr, frames: [] });
  return components.map(({ expr }) => (expr.kind === "variable" ? expr.variable : null));
}

/** Returns the variables that the VIEW must list too, in ascending order. Temporal properties do not count, since they
 *  are checked without the VIEW. */
export function missingFromView(problem: Problem): readonly number[] {
  const listed = listedIn(problem);
  const hidden = problem.program.variables.map(({ id }) => id).filter((id) => !listed.includes(id));
  if (problem.view === null || hidden.length === 0) return [];
  const cone = coneOfInfluence({ ...problem, liveness: [], fairness: [] });
  return hidden.filter((id) => cone.has(id));
}

/** Adds variables to the VIEW, and drops it if it then only lists all variables. Without any, the fingerprints stay
 *  the same. Precondition: `added` includes `missingFromView`. */
export function completeView(problem: Problem, added: readonly number[]): Problem {
  const { program, view } = problem;
  if (view === null) return problem;
  if (added.length === 0) return { ...problem, view: { ...view, isComplete: true } };
  const listed = new Set([...listedIn(problem), ...added]);
  if (!listed.has(null) && listed.size === program.variables.length) return { ...problem, view: null };
  const { span } = view.expr;
  const variables = added.map((i): Expr => ({ kind: "variable", variable: program.variables[i].id, span }));
  const expr: Expr = { kind: "tuple", elements: [view.expr, ...variables], span };
  return { ...problem, view: { ...view, expr, isComplete: true } };
}
