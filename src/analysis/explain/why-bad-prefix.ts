// Explains a finite violation of a temporal property, by a minimal set of facts about its states that settle it.
import { remember } from "../../base/remember.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import type { Expr, Problem, Program } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/index.ts";
import { abandonAfter, spend, ticks, tuning } from "../../runtime/index.ts";
import { createLevelled } from "../../semantics/evaluator/index.ts";
import { type Atom, isBadPrefix, type Lasso, prefixEvaluator } from "../../semantics/lasso/index.ts";
import { conclusionOf } from "../../semantics/temporal/conclusion-of.ts";
import { because } from "./because.ts";
import type { Reason } from "./reason.ts";
import { makeScene } from "./scene.ts";

/** A part of the property that holds or fails at one place, such as "in state 2". */
export interface PrefixFact {
  readonly where: string;
  readonly reason: Reason;
}

/** The truth of an atom in the state with the index `place`, or in the step from it. */
interface Fact extends Atom {
  readonly place: number;
  readonly truth: boolean;
}

/** Whether finitely many steps of the counterexample violate the property. Fairness could then only hide the fault. */
export function hasBadPrefix(problem: Problem, trace: Trace, property: string): boolean {
  return falsified(problem, trace, property) !== undefined;
}

/** Returns facts that make the property false whatever follows, in the order of the trace; none if finding them takes too
 *  long. Null without a bad prefix. */
export function whyBadPrefix(
  problem: Problem,
  trace: Trace,
  property: string,
  sources: Sources,
): readonly PrefixFact[] | null {
  const formula = falsified(problem, trace, property);
  if (formula === undefined) return null;
  const indices = visitedStates(trace);
  const states = indices.map((index) => trace.states[index].values);
  const facts = abandonAfter(tuning.budgets.starvation, () => neededFacts(problem.program, states, formula)) ?? [];
  return facts.map(({ part, isStep, place, truth }) => {
    const scene = makeScene(problem.program, sources, states[place], isStep ? states[place + 1] : null, place + 1);
    const [from, to] = [indices[place] + 1, indices[place + 1] + 1];
    const where = isStep ? `in the step from state ${from} to state ${to}` : `in state ${from}`;
    const round = place < trace.states.length ? "" : ", after the loop back";
    return { where: where + round, reason: because(scene, part, truth) };
  });
}

/** The indices of the states in the longest prefix that matters: after two rounds, each state of a loop has followed
 *  each other one. */
function visitedStates({ states, loop }: Trace): readonly number[] {
  const indices = [...states.keys()];
  return loop === undefined ? indices : [...indices, ...indices.slice(loop), loop];
}

/** Returns the conjunct of the property that has a bad prefix in this trace. */
function falsified(problem: Problem, trace: Trace, property: string): Expr | undefined {
  const prefix = { ...trace, states: visitedStates(trace).map((index) => trace.states[index]) };
  // a finite counterexample to `Fairness => F` is a bad prefix of F
  const subjectOf = (expr: Expr): Expr =>
    (trace.loop === undefined && conclusionOf(problem.program, expr)?.expr) || expr;
  return problem.liveness
    .flatMap(({ name, expr }) => (name === property ? [subjectOf(expr)] : []))
    .find((expr) => isBadPrefix(problem, prefix, expr) === true);
}

/** Notes the facts that the evaluation of a false formula reads, and then forgets all that it stays false without. */
function neededFacts(program: Program, states: Lasso["states"], formula: Expr): Fact[] {
  const { evaluator, atLevel } = createLevelled(program);
  const known = new Set<Fact>();
  let isNoting = true;
  const truthOfFormula = prefixEvaluator(states, formula, program, evaluator, atLevel, (atom, truthAt) => {
    const factAt = remember((place: number): Fact | null => {
      const truth = isNoting ? truthAt(place) : null;
      if (truth === null) return null;
      const fact = { ...atom, place, truth };
      known.add(fact);
      return fact;
    });
    return (place) => {
      if (place >= states.length) return truthAt(place); // only a constant has a value after the prefix
      const fact = factAt(place);
      return fact !== null && known.has(fact) ? fact.truth : null;
    };
  });
  truthOfFormula();
  isNoting = false;
  const forget = (facts: readonly Fact[]): void => {
    spend(facts.length * ticks.element);
    for (const fact of facts) known.delete(fact);
    if (truthOfFormula() === false) return;
    for (const fact of facts) known.add(fact);
    const half = facts.length >> 1;
    if (half > 0) for (const some of [facts.slice(0, half), facts.slice(half)]) forget(some);
  };
  forget([...known]);
  return [...known].sort((a, b) => a.place - b.place);
}
