import { invariant } from "../../base/invariant.ts";
import { Disagreement } from "../shared/cross-check/disagreement.ts";
import { Judge } from "../../semantics/evaluator/index.ts";
import { tuning, workwatch } from "../../runtime/index.ts";
import type { State } from "../shared/states/expander.ts";
import type { ConcreteSteps } from "../shared/states/concrete-steps.ts";
import type { Domains } from "../../../encodings/finite-domains/domains.ts";
import { leadInto } from "./lead-into.ts";
import type { Diagram } from "./state-sets.ts";

/**
 * Validates a diagram of all reachable states in which no error was found, so that saturation need not be trusted: it
 * must contain the initial states and be closed under every step. The explicit evaluator then cross-checks the
 * encoding on uniformly drawn states. Returns their number. Throws `InternalError` or `Disagreement`.
 */
export function validate({ sets, root }: Diagram, domains: Domains, steps: ConcreteSteps): number {
  invariant(leadInto(sets, sets.relations.steps, root, root), "the diagram is closed under every step");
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
