// Builds the tests of counterfactual.ts, for a step and for the failure at the end of a counterexample.
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { EvaluationError, isUnlistable } from "../../semantics/evaluator/index.ts";
import type { Counterexample } from "../../semantics/verdict/verdict.ts";
import { close, type Part, unfold } from "../../frontend/config/part.ts";
import { spend, ticks } from "../../runtime/index.ts";
import type { Subject } from "./counterfactual.ts";
import type { State } from "./edit-state.ts";
import { readsOf } from "./reads.ts";
import { evaluate, instancesOf, makeScene, type Scene } from "./scene.ts";
import { propertyOf } from "./why.ts";

/** The step of a scene, which starts in the state with index `state`. `parts` are its action and the conditions on its
 *  arguments. Null if they do not hold in the scene itself. */
export function stepSubject(scene: Scene, state: number, parts: readonly Part[]): Subject | null {
  spend(ticks.compilation);
  const formula: Expr = { kind: "and", items: parts.map(close), span: parts[0].expr.span };
  const recurs = (before: State, after: State | null): boolean | null => {
    const outcome = outcomeOf(scene, () => truthOf(scene, formula, before, after));
    return outcome === null ? null : outcome === true;
  };
  return recurs(scene.values, scene.next) === true
    ? { state, before: scene.values, after: scene.next, isAction: true, recurs }
    : null;
}

/** The failure of a counterexample: the same conjunct is false, the same error occurs, or there is no successor. */
export function failureSubject(problem: Problem, verdict: Counterexample): Subject {
  const { states } = verdict.trace;
  const failing = propertyOf(problem, verdict);
  const isStep = failing?.overStep === true && states.length > 1;
  const state = states.length - (isStep ? 2 : 1);
  const { values } = states[state];
  const next = failing?.overStep === true ? states[states.length - 1].values : null;
  const scene = makeScene(problem.program, new Map(), values, next, state + 1);
  const formula = failing && close(falseConjunct(scene, { expr: failing.property.expr, frames: [] }));
  const outcomeIn = (before: State, after: State | null): Outcome =>
    outcomeOf(scene, () =>
      formula === null
        ? problem.next !== null && scene.evaluator.successors(problem.next, before).length > 0
        : truthOf(scene, formula, before, next && (after ?? before)),
    );
  let original: Outcome | undefined;
  const recurs = (before: State, after: State | null): boolean | null => {
    original ??= outcomeIn(values, next);
    const outcome = outcomeIn(before, after);
    return outcome === null ? null : outcome === original;
  };
  return { state, before: values, after: isStep ? next : null, isAction: false, recurs };
}

/** A truth value, or the code and location of an error; null at a limit. */
type Outcome = boolean | string | null;

function outcomeOf(scene: Scene, run: () => boolean): Outcome {
  scene.enter();
  try {
    return run();
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    const { code, span, limit } = error.diagnostic;
    return limit === true || isUnlistable(error.diagnostic) ? null : `${code} ${span.file} ${span.start}`;
  }
}

function truthOf({ evaluator, witnesses }: Scene, formula: Expr, before: State, after: State | null): boolean {
  const value =
    after === null ? evaluator.state(formula, before, witnesses) : evaluator.step(formula, before, after, witnesses);
  return value === true;
}

/** Returns the first false conjunct or instance, so that another violation of the property is not taken for this one. */
function falseConjunct(scene: Scene, part: Part): Part {
  const { expr, frames } = part;
  const unfolded = unfold(scene.program, part);
  if (unfolded !== null) return falseConjunct(scene, unfolded);
  const parts =
    expr.kind === "and"
      ? expr.items.map((item) => ({ expr: item, frames }))
      : expr.kind === "forall"
        ? (instancesOf(scene, expr.bindings, frames, 2000) ?? []).map((i) => ({ expr: expr.body, frames: i.frames }))
        : [];
  const first = parts.find((one) => evaluate(scene, one) !== true);
  if (first === undefined) return part;
  // An instance of a set that the state determines fails only as long as it is a member, so the quantifier stays.
  const isOverState =
    expr.kind === "forall" && expr.bindings.some(({ set }) => readsOf(scene, { expr: set, frames }).length > 0);
  return isOverState ? part : falseConjunct(scene, first);
}
