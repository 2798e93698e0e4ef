import { noSpan } from "../../src/base/span.ts";
import { invariant } from "../../src/base/invariant.ts";
import type { Problem } from "../../src/core/ir/ir.ts";
import { decodeState } from "../tla/values/decode.ts";
import {
  type Machine,
  type StateSym,
  type Step,
  type Target,
  Unsupported,
  expansionTargets,
  stateTargets,
  stepTargets,
} from "../tla/index.ts";
import { FALSE, TRUE, type Term, not } from "../../src/solver/term/term-table.ts";
import type { GenericStep } from "./generic-step.ts";
import { extractBits } from "./state-bits.ts";
import type { BadTerm, StateBit, TransitionSystem } from "./transition-system.ts";

/** The transition system over the bits of `generic`, whose shapes cover the initial states and what each of its steps
 *  leads to. */
export function assemble(machine: Machine, problem: Problem, initial: Step, generic: GenericStep): TransitionSystem {
  const { shapes, state, values, step, limits } = generic;
  const { m } = machine;
  const { terms } = m;
  const bits: readonly StateBit[] = state.flatMap((g) => g.bits);
  const initialBits = shapes.flatMap((shape, v) => extractBits(m, shape, known(initial.state[v])));
  const next = shapes.flatMap((shape, v) => extractBits(m, shape, known(step.state[v])));
  invariant(
    initialBits.length === bits.length && next.length === bits.length,
    "every bit has an initial and a next value",
  );
  const bad = badTerms(machine, problem, generic);
  return {
    table: terms,
    bits,
    initial: { conditions: [...initial.inputs, initial.taken].filter((t) => t !== TRUE), values: initialBits },
    next,
    inputs: step.inputs,
    step: [...limits.constraints, step.taken].filter((t) => t !== TRUE),
    kept: limits.kept.filter((t) => t !== TRUE),
    labels: step.labels,
    wellFormed: state.flatMap((g) => g.wellFormed).filter((t) => t !== TRUE),
    bad: bad.filter((b) => b.term !== FALSE),
    states: { initial: initial.state, current: values, next: step.state },
    shapes,
    decode: (model) => decodeState(m, values, null, model),
  };
}

function known(s: StateSym[number]): NonNullable<StateSym[number]> {
  invariant(s !== null, "all variables are assigned");
  return s;
}

function badTerms(machine: Machine, problem: Problem, generic: GenericStep): readonly BadTerm[] {
  const { values: state, step, limits } = generic;
  const { terms } = machine.m;
  const bad = (about: BadTerm["about"], where: Term, targets: readonly Target[]): readonly BadTerm[] =>
    targets.flatMap(({ claim, term, endless = FALSE }) => [
      { wrong: claim, about, term: terms.all([where, term, not(endless)]) },
      { wrong: "endless", about, term: terms.and(where, endless) },
    ]);
  // no state of the system stands for one that is reached only by a step outside of ACTION_CONSTRAINT
  const outside = not(terms.all(limits.kept));
  const all = [
    ...bad("state", TRUE, stateTargets(machine, problem, state, false)),
    ...bad("step", TRUE, stepTargets(machine, problem, state, step.state)),
    ...(outside === FALSE ? [] : bad("step", outside, stateTargets(machine, problem, step.state, false))),
    ...bad("state", TRUE, limits.wrong.state),
    ...bad("step", TRUE, limits.wrong.step),
    ...bad("state", terms.all(limits.constraints), expansionTargets(machine, problem, step, false)),
  ];
  if (problem.checkDeadlock && step.enabledIsDoubtful)
    throw new Unsupported(
      "whether a state is a deadlock depends on a choice from an infinite or very large set",
      problem.next?.span ?? noSpan,
    );
  return all;
}
