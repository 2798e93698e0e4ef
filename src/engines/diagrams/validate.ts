import { invariant } from "../../base/invariant.ts";
import { Disagreement } from "../../certificate/cross-check/disagreement.ts";
import { Judge } from "../../eval/explicit/index.ts";
import { spend, ticks, tuning, workwatch } from "../../runtime/index.ts";
import type { State } from "../../search/expander.ts";
import type { ConcreteSteps } from "./concrete-steps.ts";
import type { Domains } from "./domains.ts";
import { ONE, ZERO } from "./node-table.ts";
import { missing, PairMap } from "./pair-map.ts";
import type { Relation } from "./relations.ts";
import type { Diagram } from "./state-sets.ts";

/**
 * Validates a diagram of all reachable states in which no error was found, so that saturation need not be trusted: it
 * must contain the initial states and be closed under every step. The explicit evaluator then cross-checks the
 * encoding on uniformly drawn states. Returns their number. Throws `InternalError` or `Disagreement`.
 */
export function validate({ sets, root }: Diagram, domains: Domains, steps: ConcreteSteps): number {
  for (const step of sets.relations.steps)
    invariant(isClosedUnder({ sets, root }, step), "the diagram is closed under every step");
  const { problem, evaluator } = steps.tools;
  const refute = (reason: string, ...path: readonly (State | null)[]): never => {
    const states = path.filter((values) => values !== null).map((values) => ({ values, action: null }));
    throw new Disagreement(reason, { variables: problem.program.variables.map(({ name }) => name), states });
  };
  const testSuccessors = (state: State | null): void => {
    const { states, error } = steps.expand(state);
    if (error !== null)
      refute(`the diagram misses an error (${steps.verdictOf(state === null ? [] : [state], error).kind})`, state);
    for (const successor of states) {
      const vector = domains.encode(successor);
      if (vector === null || !sets.has(root, vector)) refute("the diagram misses a state", state, successor);
    }
  };
  testSuccessors(null);
  const judge = new Judge(problem, evaluator);
  const { min, max, work } = tuning.diagrams.samples;
  const wanted = Math.min(max, min * Number(sets.count(root)));
  const worked = workwatch();
  let drawn = 0;
  for (; drawn < min || (drawn < wanted && worked() < work); drawn++) {
    const state = domains.decode(sets.draw(root, steps.random));
    judge.state(state, ({ name }) => refute(`the diagram misses a failure of ${name}`, state));
    testSuccessors(state);
  }
  return drawn;
}

/** It builds no node, so it shares neither operations nor caches with saturation. */
function isClosedUnder({ sets, root }: Diagram, step: Relation): boolean {
  const { nodes, relations } = sets;
  const [pairs, visited] = [new PairMap(), new PairMap()];
  let pairCount = 0;
  const leadsInto = (source: number, relation: Relation, target: number): boolean => {
    if (source === ZERO || (source === target && relation.formula === ONE)) return true;
    if (source === ONE) return false;
    spend(ticks.diagramNode);
    const pair = pairs.get(source, target);
    const id = pair === missing ? pairs.set(source, target, ++pairCount) : pair;
    if (visited.get(id, relation.formula) !== missing) return true; // a failure ends the whole test
    visited.set(id, relation.formula, ONE);
    for (let from = 0; from < nodes.arity(source); from++) {
      const child = nodes.child(source, from);
      if (child === ZERO) continue;
      for (const { value, rest } of relations.moves(relation, nodes.level(source), from))
        if (!leadsInto(child, rest, target === ZERO ? ZERO : nodes.child(target, value))) return false;
    }
    return true;
  };
  return sets.nodesOf(root)[step.position].every((node) => leadsInto(node, step, node));
}
