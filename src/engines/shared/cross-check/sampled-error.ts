import { checksOf } from "../../../core/ir/checks-of.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import type { Wrong } from "../../../core/ir/wrong.ts";
import { abandonAfter, tuning } from "../../../runtime/index.ts";
import { confirm, ReplayRefused } from "../../../semantics/verdict/confirm.ts";
import { type Counterexample, isCounterexample } from "../../../semantics/verdict/verdict.ts";
import { Probe } from "./probe.ts";
import type { Walk } from "./probe-walk.ts";
import { sampleOf } from "./sample.ts";

/** Returns the shortest prefix of a walk of `sampleOf` that violates an invariant or ends in a deadlock, once it is
 *  replayed. Returns null if there is none, or if its replay is costly or depends on more than the states. */
export function sampledError(problem: Problem): Counterexample | null {
  const probe = new Probe(problem);
  const [first] = sampleOf(problem)
    .walks.flatMap((walk) => errorIn(walk, problem, probe) ?? [])
    .sort((a, b) => a.states.length - b.states.length);
  return first === undefined ? null : replayedWalk(problem, first.states, first.claim);
}

/** Returns the counterexample that a sampled walk is claimed to be. Returns null if its replay is costly, meets another
 *  error first, or depends on more than the states. No encoding has produced the walk, so a refusal refutes none. */
export function replayedWalk(problem: Problem, states: Walk["states"], claim: Wrong): Counterexample | null {
  const trace = { variables: problem.program.variables.map(({ name }) => name), states };
  try {
    const verdict = abandonAfter(tuning.prove.errors.replay, () => confirm(problem, trace, claim));
    return verdict !== undefined && isCounterexample(verdict) ? verdict : null;
  } catch (error) {
    if (error instanceof ReplayRefused) return null;
    throw error;
  }
}

function errorIn(
  { states, end }: Walk,
  problem: Problem,
  probe: Probe,
): { readonly states: Walk["states"]; readonly claim: Wrong } | null {
  const invariants = checksOf(problem, "required", "state");
  for (const [i, { values }] of states.entries()) {
    for (const check of invariants) {
      const truth = probe.truth(check, i + 1, values);
      if (truth === false) return { states: states.slice(0, i + 1), claim: { kind: "violated", check } };
      if (truth !== true) return null; // a search would not get past this state
    }
  }
  return end === "deadlock" && problem.checkDeadlock ? { states, claim: { kind: "deadlock" } } : null;
}
