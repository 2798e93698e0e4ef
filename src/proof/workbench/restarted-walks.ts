import { Probe } from "../../certificate/cross-check/index.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import { tuning } from "../../runtime/index.ts";
import type { Row } from "../../transforms/integers/scopes.ts";

/**
 * Returns the states of random walks that restart from `initial`, while one variable keeps its value. Each walk starts
 * and ends within the candidate. The states may be unreachable, but an inductive type has to contain them: a counter
 * that only another variable bounds grows with each restart, and so do its copies in messages.
 */
export function restartedWalks(problem: Problem, candidate: NamedExpr, initial: Row): readonly Row[] {
  const { next } = problem;
  if (next === null) return [];
  const { count, length } = tuning.lemmas.restarts;
  const probe = new Probe(problem);
  const mayHold = (state: Row): boolean => (probe.truth(candidate, 1, state) ?? true) === true;
  const walkFrom = (start: Row): readonly Row[] => {
    const walk = [start];
    while (walk.length <= length) {
      const step = probe.successor(next, walk.length, walk[walk.length - 1]);
      if (step == null || !("values" in step)) break;
      walk.push(step.values);
    }
    return walk;
  };
  return initial.flatMap((_, v) => {
    const states: Row[] = [];
    for (let i = 0, start = initial; i < count; i++) {
      const walk = walkFrom(start);
      const last = walk[walk.length - 1];
      if (!mayHold(last)) break;
      states.push(...walk);
      start = initial.with(v, last[v]);
      if (!mayHold(start)) break;
    }
    return states;
  });
}
