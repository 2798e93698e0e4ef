// Plans and runs the provers for a model, and then generalizes the proof to other sizes of its constants.
import { proverNames } from "../answer/engine-names.ts";
import { freeSets } from "../eval/first-order/free-sets.ts";
import { isCounterexample } from "../eval/verdict/verdict.ts";
import { hasWideIntegers, startsWide } from "../proof/has-wide-integers.ts";
import { proofModule } from "../proof/candidates/proof-module.ts";
import { generalize } from "../proof/generalization/generalize.ts";
import type { LivenessTask } from "../proof/liveness/prove-liveness.ts";
import type { ProofResult } from "../proof/task.ts";
import { tuning } from "../runtime/index.ts";
import type { Subject } from "./strategy.ts";
import { type Options, plainOptions } from "./options.ts";
import { type ProofRequest, runProofPortfolio } from "./proof-portfolio.ts";
import { nothingKnown, type Prover, provers, type Traits } from "./provers.ts";
import { proofIn } from "../eval/verdict/evidence.ts";

/** A model to prove. `options.workers` is the number of threads that the proof may use; default 1. */
export interface ModelTask extends Subject {
  readonly options: Options;
}

interface ProveModelOptions {
  /** The model stands in for a larger one, so only a proof for any size is of use. */
  readonly isForAll?: boolean;
  /** Called with the report of a complete search and with the first proof, before the search for a better answer. */
  readonly onKnown?: (report: ProofResult) => void;
}

/** Runs the provers on the model, and finds out for which other sizes of constants the proof holds. */
export async function proveModel(
  task: ModelTask,
  { isForAll = false, onKnown }: ProveModelOptions = {},
): Promise<ProofResult> {
  const { problem, options, run } = task;
  const planned = requestsOf(task, await traitsOf(task), isForAll);
  const report = await runProofPortfolio(task, { requests: planned, onKnown });
  if (options.besideOthers === true) return report; // `check` does not wait for other sizes
  const { all, allSmaller, attempt } = tuning.prove.generalizing;
  const limited = { ...task, run: { ...run, budget: run.budget.child({ workSeconds: isForAll ? allSmaller : all }) } };
  const best = await generalize(limited, report, isForAll);
  // If the invariants were inductive as written (the engine "induction"), an inferred invariant may hold for more
  // sizes, so the other provers get a turn.
  const requests = planned.filter(({ prover }) => prover.candidates !== "invariants" && mayGeneralize(prover));
  const countSets = (found: ProofResult): number => proofIn(found)?.anySize?.sets.length ?? 0;
  const coversAllSets = countSets(best) === freeSets(problem.program).length;
  if (report.engine !== "induction" || coversAllSets || requests.length === 0 || hasWideIntegers(problem)) return best;
  const budget = limited.run.budget.child(isForAll ? {} : { workSeconds: attempt });
  const second = await runProofPortfolio({ ...task, run: { ...run, budget } }, { requests });
  const inferred = await generalize(limited, second, isForAll);
  return countSets(inferred) > countSets(best) || inferred.findings.some(isCounterexample) ? inferred : best;
}

const mayGeneralize = ({ candidates }: Prover): boolean => candidates !== "bits";

async function traitsOf({ model, problem, options }: ModelTask): Promise<Traits> {
  const hasLemmas = (options.lemmas?.length ?? 0) > 0;
  if (!hasWideIntegers(problem)) return { ...nothingKnown, hasLemmas };
  const { hasQuorums } = await import("../proof/candidates/lemma-module.ts");
  const hasWideQuorums = hasQuorums(proofModule(model, problem));
  return { isWide: true, startsWide: startsWide(problem), hasWideQuorums, hasLemmas };
}

/** Returns the provers that the user has named, or else those that apply. */
function requestsOf({ problem, options }: ModelTask, traits: Traits, isForAll: boolean): readonly ProofRequest[] {
  const { strategies, workers = 1 } = options;
  const applies = (prover: Prover): boolean =>
    (!isForAll || mayGeneralize(prover)) && (prover.applies?.(problem, options) ?? true);
  const names = proverNames.filter((name) => strategies?.includes(name) ?? applies(provers[name]));
  const inWorkers = names.filter((name, i) => i > 0 && provers[name].isIndependent === true).slice(0, workers - 1);
  // the portfolio applies these options itself
  const shared = { ...options, timeoutSeconds: undefined, profile: undefined, strategies: undefined };
  const own = plainOptions({ ...shared, workers: 1, isChosen: strategies !== undefined });
  return names.map((name) => {
    const seat = { ...provers[name].seat(traits), hasWorker: inWorkers.includes(name) };
    return { name, prover: provers[name], seat, options: own };
  });
}

/** Returns the function that runs the two searches for the invariant of a liveness monitor, with the schedule of IC3
 *  and Houdini. */
export function monitorPortfolio({ model, run }: Subject): LivenessTask["runSearches"] {
  return (problem, limits, searches) => {
    const requests = (["ic3", "houdini"] as const).map((name): ProofRequest => {
      const prover: Prover = { ...provers[name], run: searches[name] };
      return { name, prover, seat: prover.seat(nothingKnown), options: {} };
    });
    return runProofPortfolio({ model, problem, run: { ...run, ...limits } }, { requests });
  };
}
