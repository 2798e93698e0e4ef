import { checkAssumptions } from "../../eval/verdict/check-assumptions.ts";
import type { ProofResult } from "../../engines/prover/prove-options.ts";
import { settledAtFirst } from "../../engines/prover/settled-at-first.ts";
import { silentReporter } from "../../eval/verdict/report.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";
import { allVerdicts, mapVerdicts } from "../../eval/verdict/result.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Model } from "../../frontend/model/index.ts";
import type { Run } from "../run/options.ts";
import { proveModel, sizesOf, withSize } from "./prove-model.ts";
import { recheckInModel } from "../../certificate/validate/recheck-in-model.ts";
import { tuning } from "../../runtime/index.ts";
import { largeConstants } from "../../transforms/resize/large-constants.ts";
import { smallerProblem } from "../../transforms/resize/smaller-problem.ts";
import { smallerModel } from "./smaller-model.ts";
import type { Options } from "../options.ts";

/** The set sizes to try, in this order. */
const smallSizes = [3, 4];

/** Proves a large model through a smaller one, whose certificate holds for all sizes or also for the configured one.
 *  Returns null if it finds no such proof. Requires the precondition of `smallerProblem`, and that the assumptions hold
 *  for the configured constants. Only the certificate carries over; see `transferred`. */
export async function proveSmaller(
  model: Model,
  problem: Problem,
  options: Options,
  run: Run,
  workers: number,
): Promise<ProofResult | null> {
  const sized = largeConstants(problem.program);
  if (sized.length === 0) return null;
  if (checkAssumptions(problem) !== null) return null;
  const names = sized.map((c) => c.name);
  let last: ProofResult | null = null;
  for (const size of smallSizes) {
    const smaller = smallerProblem(problem, sized, size);
    if (smaller === null) return null;
    run.reporter.note(`Trying a smaller instance with ${size} elements in ${names.join(" and ")}.`);
    // an error of the smaller instance need not be one of the model
    const note = (text: string): void => run.reporter.note(`Smaller instance: ${text}`);
    const smallerRun = { ...run, reporter: { ...run.reporter, note } };
    last = await proveModel(smallerModel(model, smaller), smaller.problem, options, smallerRun, {
      workers,
      isForAll: true,
    });
    const proof = allVerdicts(last).find((v) => v.kind === "proved");
    if (proof === undefined) return null;
    // the certificate's configuration assigns `I!S` as S; two sets of one name are not free
    const sets = proof.anySize?.sets.map((set) => names.find((name) => name.endsWith(`!${set}`)) ?? set) ?? [];
    if (proof.anySize !== undefined && names.every((name) => sets.includes(name)))
      return transferred(last, { anySize: { ...proof.anySize, sets }, restsOn: "first-order-encoding" });
  }
  if (last?.details.certificate === undefined) return null;
  run.reporter.note("Checking the invariant at the configured size.");
  const limits = { budget: run.budget, crossCheck: run.crossCheck, workers };
  const { proved } = await recheckInModel(last.details.certificate, problem, model, limits, run.reporter);
  if (!proved) return null;
  if (checksOf(problem, "required", "initial state").length > 0) {
    // a certificate does not cover these
    const search = { ...limits, view: null, seed: options.seed ?? 1, solver: "auto", encoding: "auto" };
    if ((await settledAtFirst(problem, search, silentReporter)) !== null) return null;
  }
  const report = transferred(last, {});
  // other sets were generalized with the large ones fixed at the smaller size
  const wasGeneral = allVerdicts(last).some((v) => v.kind === "proved" && (v.anySize?.sets.length ?? 0) > 0);
  const sizes = wasGeneral ? await sizesOf(model, problem, report, tuning.prove.generalizing, run) : null;
  return sizes === null ? report : withSize(report, sizes);
}

/** Strips the smaller model's report of the facts that hold only at its size. For example, an action that is dead there
 *  may be enabled in the configured model. */
function transferred(
  report: ProofResult,
  scope: Pick<Extract<Verdict, { kind: "proved" }>, "anySize" | "restsOn">,
): ProofResult {
  const scoped = (v: Verdict): Verdict =>
    v.kind === "proved" ? { ...v, anySize: { sets: [], quorums: [] }, ...scope } : v;
  return { ...mapVerdicts(report, scoped), warnings: [], details: { certificate: report.details.certificate } };
}
