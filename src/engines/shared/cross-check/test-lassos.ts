import type { Expr, NamedExpr, Problem } from "../../../core/ir/ir.ts";
import type { Trace } from "../../../core/trace/trace.ts";
import { lassoEvaluator, NoMeaning } from "../../../semantics/lasso/evaluate-lasso.ts";
import { hashOf, sameState } from "../../../core/value/state-map.ts";
import { Disagreement } from "./disagreement.ts";
import { Probe } from "./probe.ts";
import type { Walk } from "./probe-walk.ts";
import { type Sample, statesWithin } from "./sample.ts";

/** Lassos on which temporal properties are evaluated. */
const maxLassos = 48;

type Lasso = Trace & { readonly loop: number };

/**
 * Throws `Disagreement` if a fair lasso among the sampled behaviours violates a temporal property. Fairness and the
 * property are evaluated by their definitions, without a tableau or a monitor. If `stutters` is false, only lassos that
 * a step of Next closes are tested.
 */
export function testLassos(problem: Problem, { walks }: Sample, property: NamedExpr, stutters = true): void {
  const probe = new Probe(problem);
  const satisfies = lassoEvaluator(problem.program, probe.levelled.evaluator, probe.levelled.atLevel);
  const evaluatesTo = ({ states, loop }: Lasso, formula: Expr, truth: boolean): boolean =>
    probe.attempt(formula, () => satisfies({ states: states.map((s) => s.values), loop }, formula)) === truth;
  // Cycles and final states are the likeliest to be fair; stuttering elsewhere is fair only where fairness is missing.
  const stutteringIfAllowed = (walk: Walk): readonly Lasso[] => (stutters ? stutteringLassos(walk) : []);
  const likeliest = walks.flatMap((walk) => [...cyclesOf(walk), ...stutteringIfAllowed(walk).slice(-1)]);
  const lassos = [likeliest, walks.flatMap(stutteringIfAllowed)].flatMap((all) =>
    [...probe.sampler.shuffled(all)].slice(0, maxLassos / 2),
  );
  try {
    for (const lasso of lassos)
      if (evaluatesTo(lasso, property.expr, false) && problem.fairness.every((f) => evaluatesTo(lasso, f, true)))
        throw new Disagreement(`a fair behaviour violates ${property.name}`, lasso);
  } catch (error) {
    if (!(error instanceof NoMeaning)) throw error;
  }
}

/** Returns one lasso for each step back to an earlier state. */
function cyclesOf(walk: Walk): readonly Lasso[] {
  const states = statesWithin(walk);
  const hashes = states.map((s) => hashOf(s.values));
  return states.flatMap(({ values }, end) => {
    const loop = hashes.indexOf(hashes[end]);
    return loop < end && sameState(states[loop].values, values)
      ? [{ ...walk, states: states.slice(0, end), loop }]
      : [];
  });
}

/** Returns, for each state of the walk, the lasso that stutters in it forever. */
function stutteringLassos(walk: Walk): readonly Lasso[] {
  return statesWithin(walk).map((_, loop) => ({ ...walk, states: walk.states.slice(0, loop + 1), loop }));
}
