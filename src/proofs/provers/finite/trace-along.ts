import { equalValues } from "../../../core/value/compare.ts";
import { checkBounded } from "../../../engines/bmc/check-bounded.ts";
import { ConcreteSteps } from "../../../engines/shared/states/concrete-steps.ts";
import { minimizeVerdict } from "../../../engines/simulation/minimize-verdict.ts";
import { isUnsupported } from "../../../../encodings/tla/index.ts";
import { evidenceOf } from "../../../semantics/verdict/evidence.ts";
import { silentReporter } from "../../../semantics/verdict/report.ts";
import { isCounterexample, type Verdict } from "../../../semantics/verdict/verdict.ts";
import { tuning } from "../../../runtime/index.ts";
import type { State } from "../../../engines/shared/states/expander.ts";
import type { ProofResult } from "../../task.ts";
import type { FiniteProof } from "./finite-proof.ts";

/** Returns the counterexample for a path of the transition system that ends in an error, or a shorter one. Returns null
 *  if the explicit evaluator cannot follow the path to an error. */
export async function traceAlong(proof: FiniteProof, path: readonly State[]): Promise<ProofResult | null> {
  const { given, options } = proof;
  const { budget, seed = 1 } = options;
  const replayed = replay(proof, path, seed);
  if (replayed === null || !isCounterexample(replayed)) return null;
  proof.step(0, "looking for a shorter trace");
  proof.reporter.veto(true);
  const verdict = await minimizeVerdict(given, replayed, budget.child(), { mode: "bfs", seed });
  const depth = (isCounterexample(verdict) ? verdict : replayed).trace.states.length - 1;
  const limits = {
    length: depth + 1,
    maxErrors: 1,
    budget: budget.child({ workSeconds: tuning.samples.shortestTrace }),
  };
  const shortest = await checkBounded(
    given,
    { ...options, ...limits, crossCheck: false, unwinds: false },
    silentReporter,
  );
  if (shortest.findings.some(isCounterexample)) return shortest;
  proof.reporter.note("A random walk found the trace. It may not be a shortest one.");
  return { ...evidenceOf([verdict]), depth, engine: "samples", solver: "talus-sat" };
}

/** The path has the held counters' initial values, so each step is matched on the other variables. */
function replay({ given, counters }: FiniteProof, path: readonly State[], seed: number): Verdict | null {
  const steps = new ConcreteSteps({ ...given, view: null, symmetry: null, postcondition: null }, seed);
  const compared = given.program.variables.filter(({ id }) => !counters.has(id));
  const states: State[] = [];
  try {
    for (;;) {
      const { states: successors, error } = steps.expand(states.at(-1) ?? null);
      if (error !== null) return steps.verdictOf(states, error);
      const wanted = path.at(states.length);
      const next = wanted && successors.find((state) => compared.every(({ id }) => equalValues(state[id], wanted[id])));
      if (next === undefined) return null;
      states.push(next);
    }
  } catch (error) {
    if (!isUnsupported(error)) throw error;
    return null;
  }
}
