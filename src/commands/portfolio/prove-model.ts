// Plans and runs the provers for a model, and then generalizes the proof to other sizes of its constants.
import { proverNames } from "../answer/engine-names.ts";
import { freeSets } from "../../../encodings/first-order/free-sets.ts";
import { assumesInvariants } from "../../semantics/problem/assumes-invariants.ts";
import { proofIn } from "../../semantics/verdict/evidence.ts";
import { countOpenSets, isCounterexample } from "../../semantics/verdict/verdict.ts";
import { proofModule } from "../../proofs/inference/proof-module.ts";
import { generalize, withObstacles } from "../../proofs/sizes/generalize.ts";
import { hasWideIntegers, startsWide } from "../../proofs/has-wide-integers.ts";
import type { LivenessTask } from "../../proofs/liveness/prove-liveness.ts";
import { Pipeline } from "../../proofs/provers/pipeline.ts";
import { proveSmaller } from "../../proofs/provers/smaller.ts";
import { sizeBudget } from "../../proofs/sizes/proved-sizes.ts";
import type { ProofResult } from "../../proofs/task.ts";
import { tuning } from "../../runtime/index.ts";
import { heapForHelper } from "../../runtime/memory.node.ts";
import type { Request } from "./executors.ts";
import { type Options, plainOptions } from "../task/options.ts";
import { proverRequest, runProofPortfolio } from "./proof-portfolio.ts";
import { shorterProof } from "./shorter-proof.ts";
import { strategyOf } from "./strategies/prover.ts";
import { type Row, strategies } from "./strategies.ts";
import type { Subject } from "./strategy.ts";

/** A model to prove. `options.workers` is the number of threads that the proof may use; default 1. */
export type ModelTask = Subject & { readonly options: Options };

/** Runs the provers on the model, and finds out for which other sizes of constants the proof holds. `isForAll`: the
 *  model stands in for a larger one, so only a proof for any size is of use. */
export async function proveModel(
  task: ModelTask,
  { isForAll = false, onKnown }: { readonly isForAll?: boolean; readonly onKnown?: (report: ProofResult) => void } = {},
): Promise<ProofResult> {
  const { options } = task;
  const { besideOthers, strategies: named, profile } = options;
  const looksForErrors = besideOthers !== true && named === undefined && profile !== true && !isForAll;
  const early = looksForErrors ? await errorFirst(task) : "none";
  if (early !== null && early !== "none") return early;
  const planned = await requestsOf(task, isForAll);
  const pipeline = new Pipeline();
  const requests = early === null ? [...planned, errorsRequest(options)] : planned;
  const first = await runProofPortfolio(task, requests, onKnown, pipeline);
  const report = besideOthers === true ? first : await shorterProof(task, first, planned, pipeline);
  if (options.besideOthers === true) return report; // `check` does not wait for other sizes
  if (task.run.advice === "none" && !isForAll) return report;
  const general = await mostGeneral(task, report, planned, isForAll);
  return isForAll ? general : withObstacles(task, general);
}

/** Returns the proof with the most sizes that it, or another invariant, is found to cover. */
async function mostGeneral(
  task: ModelTask,
  report: ProofResult,
  planned: readonly Request[],
  isForAll: boolean,
): Promise<ProofResult> {
  const { problem, run } = task;
  const { all, allSmaller, attempt } = tuning.prove.generalizing;
  const whole = isForAll ? run.budget.child({ workSeconds: allSmaller }) : sizeBudget(run, all);
  // the verdict for a larger model needs this claim, so it is not advice
  const limited = { ...task, run: { ...run, budget: whole, ...(isForAll && { advice: "full" as const }) } };
  const best = await generalize(limited, report, isForAll);
  // If the invariants were inductive as written (the engine "induction"), an inferred invariant may hold for more
  // sizes, so the other provers get a turn.
  const requests = planned.filter(({ candidates }) => candidates !== "invariants" && candidates !== "bits");
  const countSets = (found: ProofResult): number => countOpenSets(proofIn(found)?.anySize);
  const coversAllSets = countSets(best) === freeSets(problem.program).length;
  if (report.engine !== "induction" || coversAllSets || requests.length === 0 || hasWideIntegers(problem)) return best;
  const budget = limited.run.budget.child(isForAll ? {} : { workSeconds: attempt });
  const second = await runProofPortfolio({ ...task, run: { ...run, budget } }, requests);
  const inferred = await generalize(limited, second, isForAll);
  return countSets(inferred) > countSets(best) || inferred.findings.some(isCounterexample) ? inferred : best;
}

/** See `errorAtOnce`. */
async function errorFirst(task: ModelTask): Promise<ProofResult | "none" | null> {
  const { problem } = task;
  if (tuning.prove.errors.seconds <= 0 || problem.init === null || problem.next === null) return "none";
  return (await import("./short-errors.ts")).errorAtOnce(task);
}

/** Returns the request for the search for errors. It ends soon, so it shares a further thread with another prover. */
function errorsRequest({ seed, workers = 1 }: Options): Request {
  const request = proverRequest("errors", plainOptions({ seed, workers: 1 }));
  return workers === 1 ? request : { ...request, heap: heapForHelper(), ...tuning.prove.errors.inWorker };
}

/** The prover that runs all provers on a model with smaller constants. */
export const proveBySmallerModel = (task: ModelTask): Promise<ProofResult | null> => proveSmaller(task, proveModel);

/** Returns the provers that the user has named, or else those that apply. Houdini starts at once on given lemmas,
 *  and the test of the invariants goes first if Init assumes them. */
async function requestsOf({ model, problem, options }: ModelTask, isForAll: boolean): Promise<readonly Request[]> {
  const { strategies: named, workers = 1, lemmas = [] } = options;
  const isWide = hasWideIntegers(problem);
  const hasWideQuorums =
    isWide && (await import("../../proofs/inference/lemma-module.ts")).hasQuorums(proofModule(model, problem));
  const traits = { isWide, startsWide: isWide && startsWide(problem), hasWideQuorums };
  const applies = (row: Row): boolean =>
    !(isForAll && row.candidates === "bits") && row.applies?.(problem, options) !== false;
  const names = proverNames.filter((name) => named?.includes(name) ?? applies(strategies[name]));
  const isInduction = assumesInvariants(problem) && names.some((name) => strategies[name].candidates === "invariants");
  const inWorkers = names.filter((name, i) => i > 0 && strategies[name].isIndependent).slice(0, workers - 1);
  // the portfolio applies these options itself
  const shared = { ...options, timeoutSeconds: undefined, profile: undefined, strategies: undefined };
  return names.map((name) => {
    const request = proverRequest(name, plainOptions({ ...shared, workers: 1, isChosen: named !== undefined }));
    const allotment = tuning.prove.strategies[name];
    const delay =
      request.wideIf && traits[request.wideIf] && "wideDelay" in allotment ? allotment.wideDelay : allotment.delay;
    const heap = inWorkers.includes(name) ? heapForHelper() : undefined;
    if (isInduction)
      return {
        ...request,
        heap,
        delay: request.candidates === "invariants" ? 0 : Math.max(delay, tuning.asWritten.othersDelay),
      };
    return { ...request, heap, delay: request.candidates === "stated" && lemmas.length > 0 ? 0 : delay };
  });
}

/** Returns the function that runs the two searches for the invariant of a liveness monitor, as IC3 and Houdini. */
export function monitorPortfolio({ model, run }: Subject): LivenessTask["runSearches"] {
  return (problem, limits, searches) => {
    const names = ["ic3", "houdini"] as const;
    const requests = names.map((name) => ({ ...proverRequest(name), load: async () => strategyOf(searches[name]) }));
    return runProofPortfolio({ model, problem, run: { ...run, ...limits } }, requests);
  };
}
