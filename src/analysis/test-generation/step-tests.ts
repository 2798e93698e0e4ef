// Tests whether a step covers a branch or a formula. A step of the breadth-first search gets an exact answer. For an
// observed step, each wide set stands for the values that the step has chosen.
import type { Expr, Program } from "../../core/ir/ir.ts";
import { sameState } from "../../core/value/state-map.ts";
import { createLevelled, type Levelled, type Successor, truthOf } from "../../eval/explicit/index.ts";
import { tuning } from "../../runtime/index.ts";
import type { Goal as Formula } from "../goals/index.ts";
import type { Branch } from "./branches.ts";
import { CandidateSampler } from "./samplers.ts";
import { type Edge, type StateNode, wideChoices } from "./state-graph.ts";

/** May throw `EvaluationError`. */
export type StepTest = (edge: Edge) => boolean;

/** A step covers a branch if it disappears when the branch is disabled. */
export function branchTest({ goal, without }: Branch, next: Expr): StepTest {
  const sampler = new CandidateSampler(1);
  let exact: Levelled | undefined;
  let sampled: Levelled | undefined;
  let last: { readonly from: StateNode; readonly steps: readonly Successor[] } | undefined;
  const successorsBy = ({ evaluator, atLevel }: Levelled, from: StateNode): readonly Successor[] => {
    atLevel(from.depth + 1);
    return evaluator.successors(next, from.values);
  };
  const remaining = ({ from, to }: Edge): readonly Successor[] => {
    if (to.observed !== undefined) {
      sampled ??= createLevelled(without, { sampler });
      sampler.begin(tuning.guided.maxChoices, wideChoices(to));
      return successorsBy(sampled, from);
    }
    exact ??= createLevelled(without);
    if (last?.from !== from) last = { from, steps: successorsBy(exact, from) };
    return last.steps;
  };
  return (edge) => {
    const { action, to } = edge;
    if (to.observed?.visited.has(goal.span) === false) return false;
    return !remaining(edge).some((step) => step.action.name === action.name && sameState(step.values, to.values));
  };
}

/** Evaluates the goals that are formulas: witnesses, premises, and actions that may be taken under another label. */
export class FormulaTests {
  readonly #levelled: Levelled;

  constructor(program: Program) {
    this.#levelled = createLevelled(program, { enumerationSeconds: tuning.tests.enumeration });
  }

  /** The first step of a behaviour also covers what its initial state does. */
  of(formula: Formula): StepTest {
    return ({ from, to }) => this.holds(formula, from, to) || (from.depth === 0 && this.holds(formula, null, from));
  }

  /** Whether a step reaches the goal, or an initial state if `from` is null. */
  holds({ name, span, negations }: Formula, from: StateNode | null, to: StateNode): boolean {
    const { evaluator, atLevel } = this.#levelled;
    return negations.some(({ about, expr }) => {
      if (about === (from === null ? "step" : "initial state")) return false;
      const [state, next] = from !== null && about === "step" ? [from, to.values] : [to, null];
      // the values of a step are tried only for an \E that is not negated
      const [operand] = expr.kind === "builtin" && expr.operator === "~" ? expr.arguments : [];
      const isNegation = operand !== undefined && operand.kind !== "lambda";
      const witnesses = next === null ? undefined : to.observed?.choices.values;
      atLevel(state.depth + 1);
      const truth = truthOf(
        evaluator,
        { name, span, expr: isNegation ? operand : expr },
        state.values,
        next,
        witnesses,
      );
      if (typeof truth !== "boolean") throw truth;
      return truth === isNegation;
    });
  }
}
