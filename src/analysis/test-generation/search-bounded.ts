// Finds the goals and outcomes that need exact data, by bounded model checking. It only proposes behaviours: each is
// taken again with the spec's own Next, and the tracker decides what it covers.
import { noSpan as span } from "../../base/span.ts";
import { call, junction, literal, prime, variable } from "../../core/ir/build.ts";
import type { Check, Expr, Problem, Program, VariableId } from "../../core/ir/ir.ts";
import { verdictOf } from "../../semantics/verdict/conclude.ts";
import type { Evidence } from "../../semantics/verdict/evidence.ts";
import { silentReporter } from "../../semantics/verdict/report.ts";
import { LimitReached, tuning } from "../../runtime/index.ts";
import { type Goal as Formula, predicateGoal, problemOfGoals, withinConstraints } from "../goals/index.ts";
import type { Generation } from "./generation.ts";
import type { WithNext } from "./goal.ts";
import { scopeOf } from "./path-condition.ts";
import { actionOf } from "./step-tests.ts";
import { targetSteps, type Target } from "./target-steps.ts";

/** A behaviour must reach a formula, or end with a step of an action that implies Next. */
type Query = { readonly formula: Formula; readonly action: null } | { readonly action: Expr };

/** Searches for all formulas and targets at once, until the budget is spent. */
export async function searchBounded(
  generation: Generation,
  formulas: readonly Formula[],
  targets: readonly Target[],
): Promise<void> {
  const { problem, budget } = generation;
  const scope = scopeOf(problem.program, problem.next);
  const queries = formulas.map((formula): Query => {
    const action = actionOf(formula);
    return action === null ? { formula, action } : { action };
  });
  let { program } = problem;
  for (const target of targets) {
    if (budget.spent() !== null) return;
    const steps = targetSteps(scope, program, problem.next, target);
    if (steps === null) continue;
    program = steps.program;
    queries.push({ action: steps.action });
  }
  try {
    await solve({ ...generation, problem: { ...problem, program } }, queries);
  } catch (error) {
    if (!(error instanceof LimitReached)) throw error;
  }
}

/** A query that cannot be evaluated or encoded ends the search for all, so the open ones are then split in halves. */
async function solve(generation: Generation, queries: readonly Query[]): Promise<void> {
  const { problem, tracker, stepper, length, seed, budget } = generation;
  if (queries.length === 0 || budget.spent() !== null) return;
  const open = new Set(queries);
  const goesOn = (found: Evidence): boolean => {
    const verdict = verdictOf(found);
    if (verdict.kind !== "violated") return false;
    const query = queries[Number(verdict.property)];
    const states = verdict.trace.states.map((state) => ({ ...state, values: state.values.slice(0, -1) }));
    for (const edge of stepper.retakeVia(states, problem.program, query.action)) tracker.recordStep(edge);
    open.delete(query);
    return open.size > 0;
  };
  const options = {
    length: Math.min(length, tuning.tests.bounded.length),
    budget,
    seed,
    goesOn,
    maxErrors: 1,
    view: null,
    solver: "auto",
    encoding: "auto",
    crossCheck: false,
  };
  const { checkBounded } = await import("../../engines/bmc/index.ts");
  const evidence = await checkBounded(problemOfQueries(problem, queries), options, silentReporter);
  if (open.size > 0) goesOn(evidence); // a search of a rewritten problem returns its first counterexample
  if (verdictOf(evidence).kind === "holds" || queries.length === 1) return;
  const half = Math.ceil(open.size / 2);
  await solve(generation, [...open].slice(0, half));
  await solve(generation, [...open].slice(half));
}

/**
 * Returns a problem with checks that are named after the indices of the queries. Each action becomes a disjunct of Next,
 * since a trace has the choices of Next, but not those of a check. It writes its index to one more variable, and a
 * constraint ends the behaviour there.
 */
function problemOfQueries(problem: WithNext, queries: readonly Query[]): Problem {
  const { variables } = problem.program;
  const marker = { id: variables.length as VariableId, name: "(query)", span }; // ids are indices
  const program: Program = { ...problem.program, variables: [...variables, marker] };
  const none = -1;
  const isAt = (index: number): Expr => call("=", variable(marker), literal(index));
  const marked = (action: Expr, index: number): Expr =>
    junction("and", [action, call("=", prime(variable(marker)), literal(index))]);
  const checks = queries.flatMap((query, i) => {
    const name = String(i);
    const goal = query.action === null ? query.formula : predicateGoal({ name, span, about: "state", expr: isAt(i) });
    return withinConstraints(problem, goal).negations.map((one): Check => ({ ...one, name, span, role: "required" }));
  });
  const isUnmarked: Check = { name: marker.name, span, about: "state", role: "restriction", expr: isAt(none) };
  const lastSteps = queries.flatMap(({ action }, i) => (action === null ? [] : marked(action, i)));
  return {
    ...problemOfGoals(problem, [...checks, isUnmarked]),
    program,
    init: junction("and", [problem.init, isAt(none)]),
    next: junction("or", [marked(problem.next, none), ...lastSteps]),
  };
}
