import type { Expr, VariableId } from "../../../src/core/ir/ir.ts";
import { isName } from "../../../src/core/ir/is-name.ts";
import { type Term, not } from "../../../src/solver/term/term-table.ts";
import { ageOf } from "../../../src/solver/term/younger.ts";
import { type ActionContext, type FailureScope, assigned, explore, guard } from "./action.ts";
import { type Context, derive, mayFail } from "../context.ts";
import { bindArguments, lookup } from "../environment.ts";
import { canEliminate, eliminate } from "./eliminate.ts";
import { Inputs, type Outcome } from "./outcome.ts";
import { doubt } from "./first-choice.ts";
import { ofAllBranches, onlyIf, withoutFailing } from "../undefined-values.ts";

interface Ways {
  readonly outcomes: readonly Outcome[];
  readonly trail: readonly FailureScope[];
}

/** ENABLED e: some way through the action exists. Choices are listed, so that the result is a condition on the state
 *  alone; those among many subsets are made by inputs, which are eliminated. TLC stops at the first way that it finds, and
 *  does not meet the errors on later ones. */
export function enabled(cx: Context, e: Expr): Term {
  const { terms } = cx.m;
  const age = ageOf(terms);
  const inputs = new Inputs(cx.m, cx.machine.limits.unwinding > 0 ? "subsets or infinite" : "subsets");
  const ways = waysThrough(cx, e, inputs);
  if (inputs.made.length + inputs.integers === 0) return enabledBy(cx, ways);
  const conditions = ways.outcomes.map((o) => o.path.term);
  const failures = ways.trail.flatMap((scope) => scope.failures);
  const chosen =
    mayFail(cx, failures) || !canEliminate(cx.machine, inputs)
      ? null
      : eliminate(cx.machine, { conditions, constraints: inputs.constraints, inputs: inputs.made, age });
  return chosen ?? enabledBy(cx, waysThrough(cx, e, null));
}

function waysThrough(cx: Context, e: Expr, inputs: Inputs | null, sorts = false): Ways {
  const { variables, unknowns } = cx.machine.program;
  const values = [...variables, ...unknowns].map(() => null);
  const trail: FailureScope[] = [];
  const order = { sorts, isArbitrary: false };
  if (cx.machine.program.skipsUndefined === true)
    return definedWays({ cx: derive(cx, { next: values, failures: [] }), inputs, init: false }, e, values);
  const ax: ActionContext = { cx: derive(cx, { next: values }), inputs, init: false, trail, order };
  const start: Outcome = { path: cx.path, values, labels: [], turns: [] };
  const outcomes = e.kind === "angle-action" ? changingSteps(ax, e, start) : explore(ax, e, start);
  const failures = order.isArbitrary ? trail.flatMap((scope) => scope.failures) : [];
  return mayFail(cx, failures) ? waysThrough(cx, e, inputs, true) : { outcomes, trail };
}

/** By NOTE(undefined values), a failure counts only where no branch leads to a state, in whatever order they are. */
function definedWays(ax: ActionContext, e: Expr, values: Outcome["values"]): Ways {
  const { m, path, failures } = ax.cx;
  const start: Outcome = { path, values, labels: [] };
  const outcomes =
    e.kind === "angle-action" ? withoutFailing(ax.cx, () => changingSteps(ax, e, start)) : explore(ax, e, start);
  const isDisabled = not(m.terms.any(outcomes.map((o) => o.path.term)));
  return { outcomes, trail: [{ turns: [], failures: [...onlyIf(m.terms, ofAllBranches(failures), isDisabled)] }] };
}

function enabledBy(cx: Context, { outcomes, trail }: Ways): Term {
  const { terms } = cx.m;
  for (const { turns, failures } of trail) {
    if (failures.length === 0) continue;
    const found = terms.any(outcomes.filter((o) => precedes(o, turns)).map((o) => o.path.term));
    for (const f of failures) doubt(cx, cx.machine.exchanges, terms.and(f.guard, found));
    for (const f of failures) cx.failures.push({ ...f, guard: terms.and(f.guard, not(found)) });
  }
  return terms.any(outcomes.map((o) => o.path.term));
}

/** `<<A>>_v` with nothing after it: where A leaves a component of v open, that may change. */
function changingSteps(
  ax: ActionContext,
  e: Extract<Expr, { kind: "box-action" | "angle-action" }>,
  start: Outcome,
): readonly Outcome[] {
  const components = variablesIn(ax, e.subscript);
  const changes: Expr = {
    kind: "builtin",
    operator: "~",
    arguments: [{ kind: "unchanged", body: e.subscript, span: e.span }],
    span: e.span,
  };
  return explore(ax, e.action, start).flatMap((o) =>
    components.some((v) => o.values[v] === null) ? [o] : guard(ax, changes, o),
  );
}

/** The variables that are components of a tuple, or of a tuple in it, through names. */
function variablesIn(ax: ActionContext, e: Expr): readonly VariableId[] {
  const { program } = ax.cx.machine;
  const variable = assigned(ax, e, ax.cx.env, false);
  if (variable !== null) return [variable];
  const inside = (expr: Expr, env: Context["env"]): readonly VariableId[] =>
    variablesIn({ ...ax, cx: derive(ax.cx, { env }) }, expr);
  if (e.kind === "tuple") return e.elements.flatMap((part) => variablesIn(ax, part));
  if (e.kind === "apply" && isName(program, e) && !program.definitions[e.definition].recursive) {
    const { body, parameters } = program.definitions[e.definition];
    return inside(body, bindArguments(null, parameters, e.arguments, ax.cx.env, ax.cx));
  }
  const binding = e.kind === "local" ? lookup(ax.cx.env, e.id, e.name) : null;
  return binding?.kind === "thunk" ? inside(binding.expr, binding.env) : [];
}

/** Is the way of `o` taken before the one of `turns`, where they part? */
function precedes(o: Outcome, turns: readonly number[]): boolean {
  const way = o.turns ?? [];
  const parting = turns.findIndex((t, i) => way[i] !== t);
  return parting >= 0 && parting < way.length && way[parting] < turns[parting];
}
