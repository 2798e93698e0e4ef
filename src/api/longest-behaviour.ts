import { sampleBehaviours } from "../certificate/cross-check/index.ts";
import type { Trace } from "../core/trace/index.ts";
import { type Verdict, unknownVerdict, type Unknown } from "../eval/verdict/verdict.ts";
import { type Model, pose } from "../frontend/model/index.ts";
import { readModel } from "../frontend/model/read-model.ts";
import { bounded } from "../portfolio/strategies/bounded.ts";
import type { Options } from "./options.ts";
import { pastUndefined } from "../portfolio/strategies/past-undefined.ts";

/** `TLCGet("level")` in the scope of any module. */
export const levelText = '(LET Talus_TLC == INSTANCE TLC IN Talus_TLC!TLCGet("level"))';

/**
 * Returns a behaviour of `length` steps or, if there is none, a longest one; it has no states if Init is unsatisfiable.
 * Returns a verdict if that cannot be decided, or if an error prevents it. A random walk usually suffices; otherwise
 * bounded searches bisect the length. Precondition: the model has no errors, and `request.invariants` names its
 * invariants.
 */
export async function longestBehaviour(model: Model, length: number, options: Options): Promise<Trace | Verdict> {
  const { generated } = pose(model, { generators: true, traceInvariants: true });
  const request = { ...model.request, invariants: [], properties: [], deadlock: false };
  const { problem } = pose({ ...model, request }, { undefinedValues: options.undefinedValues });
  let longest: Trace = { variables: [], states: [] };
  const walks = problem === null || generated ? [] : sampleBehaviours(problem, length).walks;
  for (const walk of walks) if (walk.states.length > longest.states.length) longest = walk;
  // Keep the invariants if the spec uses Gen, because its values are inferred from them too.
  const keptInvariants = generated ? (model.request.invariants ?? []) : [];
  // Bisect: a longest behaviour has at least `longest.states.length` states, and at most `maxStates`.
  let maxStates = length + 1;
  let states = maxStates;
  while (longest.states.length < maxStates) {
    // A counterexample to this invariant is a behaviour of exactly `states` states.
    const isShorter = `${levelText} # ${states}`;
    const query = readModel({ ...request, invariants: [isShorter, ...keptInvariants] }, model.host);
    const { verdict } = await pastUndefined(
      query,
      { ...options, length: states - 1, findVacuous: false },
      (searchOptions) => bounded(query, searchOptions),
    );
    if (verdict.kind === "violated" && verdict.property === isShorter) longest = verdict.trace;
    else if (verdict.kind === "holds") maxStates = states - 1;
    else if (verdict.kind === "unknown") return undecided(states - 1, verdict);
    else return verdict;
    states = (longest.states.length + maxStates + 1) >> 1;
  }
  return longest;
}

function undecided(steps: number, { detail, reason }: Unknown): Verdict {
  return unknownVerdict(`could not decide whether any behaviour has ${steps} steps (${detail})`, -1, reason);
}
