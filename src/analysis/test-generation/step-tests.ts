// Tests whether a step covers a branch or a formula. A step of the breadth-first search gets an exact answer. For an
// observed step, each wide set stands for the values that the step has chosen.
import type { Expr, Program } from "../../core/ir/ir.ts";
import { makeTuple } from "../../core/value/index.ts";
import { hashOf, sameState, StateMap } from "../../core/value/state-map.ts";
import { readsLevel } from "../../engines/simulation/is-resumable.ts";
import { createAfterAssumptions, type Levelled, type Successor, truthOf } from "../../semantics/evaluator/index.ts";
import { spend, ticks, tuning } from "../../runtime/index.ts";
import type { Goal as Formula } from "../goals/index.ts";
import type { Branch } from "./branches.ts";
import { CandidateSampler } from "./samplers.ts";
import { argumentsOf, type Edge, isCallOf, type StateNode, wideChoices } from "./state-graph.ts";

/** May throw `EvaluationError`. */
export type StepTest = (edge: Edge) => boolean;

/** A step covers a branch if it disappears, with its arguments, when the branch is disabled. */
export function branchTest({ goal, without }: Branch, next: Expr): StepTest {
  const sampler = new CandidateSampler(1);
  let exact: Levelled | undefined;
  let sampled: Levelled | undefined;
  let last: { readonly from: StateNode; readonly byHash: ReadonlyMap<number, readonly Successor[]> } | undefined;
  const successorsBy = ({ evaluator, atLevel }: Levelled, from: StateNode): readonly Successor[] => {
    atLevel(from.depth + 1);
    const steps = evaluator.successors(next, from.values);
    spend(steps.length * ticks.state);
    return steps;
  };
  const remaining = ({ from, to }: Edge): readonly Successor[] => {
    if (to.observed !== undefined) {
      sampled ??= createAfterAssumptions(without, { sampler });
      sampler.begin(tuning.guided.maxChoices, wideChoices(to));
      return successorsBy(sampled, from);
    }
    exact ??= createAfterAssumptions(without);
    if (last?.from !== from)
      last = { from, byHash: Map.groupBy(successorsBy(exact, from), ({ values }) => hashOf(values)) };
    return last.byHash.get(hashOf(to.values)) ?? [];
  };
  const disappears: StepTest = (edge) => {
    const { action, to } = edge;
    const [steps, args] = [remaining(edge), argumentsOf(action)];
    spend(steps.length * ticks.variable);
    return !steps.some((step) => isCallOf(step.action, action.name, args) && sameState(step.values, to.values));
  };
  const known = new StateMap<boolean>(); // walks repeat their steps
  return (edge) => {
    const { from, action, to } = edge;
    if (to.observed === undefined) return disappears(edge);
    if (!to.observed.visited.has(goal.span)) return false;
    const level = readsLevel(without, next) ? from.depth : 0;
    const key = [
      level,
      action.name,
      makeTuple(to.observed.choices.values),
      makeTuple(argumentsOf(action)),
      ...from.values,
      ...to.values,
    ];
    const isCovered = known.get(key) ?? disappears(edge);
    known.set(key, isCovered);
    return isCovered;
  };
}

/** Returns `e` for `~e`; null for any other expression. */
function negated(expr: Expr): Expr | null {
  const [operand] = expr.kind === "builtin" && expr.operator === "~" ? expr.arguments : [];
  return operand === undefined || operand.kind === "lambda" ? null : operand;
}

/** Returns the part of Next that a goal stands for; null if the goal is a predicate. */
export function actionOf({ kind, call, negations }: Formula): Expr | null {
  return kind === "action" || call !== undefined ? negated(negations[0].expr) : null;
}

/** Evaluates the goals that are formulas: witnesses, premises, and actions that may be taken under another label. */
export class FormulaTests {
  readonly #program: Program;
  readonly #labels: readonly string[];
  readonly #levelled: Levelled;

  /** `labels` names the actions that label all their steps. */
  constructor(program: Program, labels: ReadonlySet<string>) {
    this.#program = program;
    this.#labels = [...labels];
    this.#levelled = createAfterAssumptions(program, { enumerationSeconds: tuning.tests.enumeration });
  }

  /** The first step of a behaviour also covers what its initial state does. */
  of(formula: Formula): StepTest {
    const call = formula.kind === "action" ? { name: formula.name, arguments: [] } : formula.call;
    if (call !== undefined) return (edge) => this.#mayMake(call, edge) && this.holds(formula, edge.from, edge.to);
    return ({ from, to }) => this.holds(formula, from, to) || (from.depth === 0 && this.holds(formula, null, from));
  }

  /** The formula of a call also holds on any other step with the same successor, which would not test the call. This
   *  rules out such a step by its label, or else by its route if it was observed. */
  #mayMake(call: NonNullable<Formula["call"]>, { from, action, to }: Edge): boolean {
    const isCalled = (name: string): boolean => name === call.name || name.endsWith(`!${call.name}`);
    if (isCalled(action.name)) {
      const args = call.arguments.map((argument) => this.#levelled.evaluator.step(argument, from.values, to.values));
      return isCallOf(action, action.name, args);
    }
    if (this.#labels.some(isCalled)) return false;
    const isCall = (e: Expr): boolean => e.kind === "apply" && isCalled(this.#program.definitions[e.definition].name);
    return to.observed?.route.some(({ expr }) => isCall(expr)) ?? true;
  }

  /** Whether a step reaches the goal, or an initial state if `from` is null. */
  holds({ name, span, negations }: Formula, from: StateNode | null, to: StateNode): boolean {
    const { evaluator, atLevel } = this.#levelled;
    return negations.some(({ about, expr }) => {
      if (about === (from === null ? "step" : "initial state")) return false;
      const [state, next] = from !== null && about === "step" ? [from, to.values] : [to, null];
      // the values of a step are tried only for an \E that is not negated
      const operand = negated(expr);
      const witnesses = next === null ? undefined : to.observed?.choices.values;
      atLevel(state.depth + 1);
      const truth = truthOf(evaluator, { name, span, expr: operand ?? expr }, state.values, next, witnesses);
      if (typeof truth !== "boolean") throw truth;
      return truth === (operand !== null);
    });
  }
}
