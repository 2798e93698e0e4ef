import type { Span } from "../../base/span.ts";
import { call, implication, prime } from "../../core/ir/build.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Check, Expr, Problem } from "../../core/ir/ir.ts";
import { aspectOf } from "../../engines/shared/states/aspect.ts";

/** A predicate that must hold in all initial states, in all states, or on all steps. */
export type Negation = Pick<Check, "about" | "expr">;

/** A state or step to be reached. It is the mirror image of an invariant: it is reached where a negation is violated. */
export interface Goal {
  readonly kind: "premise" | "action" | "witness";
  /** The name of the action or witness, or of the property that has the premise. */
  readonly name: string;
  readonly span: Span;
  readonly negations: readonly Negation[];
  /** The action of Next that a witness names, with closed expressions for its first arguments. */
  readonly call?: { readonly name: string; readonly arguments: readonly Expr[] };
  /** The key of an action that labels steps. */
  readonly label?: string | undefined;
  /** It may also be reached where the negations hold, so it is never reported as unreachable. */
  readonly isPartial?: boolean;
  /** A negation that cannot be evaluated on one step is still tried on the others, and is not reported. */
  readonly skipsErrors?: boolean;
  /** A brief search looks for it only in the first levels, and gives it to no walk or engine. */
  readonly isMinor?: boolean;
}

export type GoalResult =
  /** `depth`: the fewest steps after which it was seen; null if an engine has seen it without recording them. */
  | { readonly status: "reached"; readonly depth: number | null }
  | { readonly status: "unreachable" }
  /** No behaviour of up to `depth` steps reaches it; -1 if nothing is known. */
  | { readonly status: "not reached"; readonly depth: number };

/** Returns the goal of making a predicate true. */
export function predicateGoal({ name, span, about, expr }: Omit<Check, "role">): Goal {
  return { kind: "witness", name, span, negations: [{ about, expr: call("~", expr) }] };
}

/** Restricts a goal to the constraints. Checks are also evaluated on the states and steps that those cut off. */
export function withinConstraints<G extends Goal>(problem: Problem, goal: G): G {
  const constraints = (about: Check["about"]): readonly Expr[] =>
    checksOf(problem, "restriction", about).map(({ expr }) => expr);
  const [states, steps] = [constraints("state"), constraints("step")];
  const onStep = (e: Expr): Negation => ({ about: "step", expr: implication([...states.map(prime), ...steps], e) });
  const negations = goal.negations.flatMap(({ about, expr }): readonly Negation[] => {
    if (about === "step") return [onStep(expr)];
    if (about === "initial state" || steps.length === 0) return [{ about, expr: implication(states, expr) }];
    return [{ about: "initial state", expr: implication(states, expr) }, onStep(prime(expr))];
  });
  return { ...goal, negations };
}

/** Returns a problem with the same behaviours, and only these checks. */
export function problemOfGoals(problem: Problem, checks: readonly Check[]): Problem {
  const behaviours = aspectOf(problem, "behaviours");
  const dropped = { liveness: [], fairness: [], alias: null, postcondition: null, periodic: null };
  return { ...behaviours, ...dropped, checks: [...checks, ...behaviours.checks] };
}
