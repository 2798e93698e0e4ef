import { type FreeSet, haveCommonMembers, listedQuorums } from "../../eval/first-order/free-sets.ts";
import { checkAssumptions } from "../../eval/verdict/check-assumptions.ts";
import type { ProofResult } from "../../engines/prover/prove-options.ts";
import { settledAtFirst } from "../../engines/prover/settled-at-first.ts";
import { silentReporter } from "../../eval/verdict/report.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";
import { allVerdicts, mapVerdicts } from "../../eval/verdict/result.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Problem, Program } from "../../core/ir/ir.ts";
import { problemDifference } from "../../core/ir/problem-difference.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import type { Run } from "../run/options.ts";
import { proveModel, sizesOf, withSize } from "./prove-model.ts";
import { printValue } from "../../core/value/index.ts";
import { recheckInModel } from "../../certificate/validate/recheck-in-model.ts";
import { tuning } from "../../runtime/index.ts";
import { largeConstants } from "./large-constants.ts";
import type { Options } from "../options.ts";

/** Numbers of elements that are tried, in this order. */
const smallSizes = [3, 4];

/** A proof for a large model by way of a smaller one: its certificate holds for all sizes, or for this one as well.
 *  Null: there is none.
 *
 *  Precondition: the assumptions hold for the configured constants, the smaller model differs only in the resized sets
 *  and keeps every element that the spec names, and listed quorums intersect pairwise in both models. Only the certificate
 *  carries over; see `transferred`. */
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
  const { readModel } = await import("../../frontend/model/read-model.ts"); // with the parser
  const names = sized.map((c) => c.name);
  const resized = new Set([...sized, ...listedQuorums(problem.program, sized)].map((set) => set.definition));
  let last: ProofResult | null = null;
  for (const size of smallSizes) {
    const changed = smallerConstants(problem.program, sized, size);
    if (changed === null) return null;
    const constants = [...(model.request.constants ?? []), ...changed];
    const smaller = readModel({ ...model.request, constants }, model.host);
    const { problem: posed } = pose(smaller);
    if (posed === null || namesDropped(posed.program, sized, size)) return null;
    if (problemDifference(problem, posed, resized) !== null) return null;
    run.reporter.note(`Trying a smaller instance with ${size} elements in ${names.join(" and ")}.`);
    // an error of the smaller instance need not be one of the model
    const note = (text: string): void => run.reporter.note(`Smaller instance: ${text}`);
    const own = { ...run, reporter: { ...run.reporter, note } };
    last = await proveModel(smaller, posed, options, own, { workers, isForAll: true });
    const proof = allVerdicts(last).find((v) => v.kind === "proved");
    if (proof === undefined) return null;
    if (names.every((name) => proof.anySize?.sets.includes(name)))
      return transferred(last, { anySize: proof.anySize, restsOn: "first-order-encoding" });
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

/** The report of a smaller model without what is true at its size only: an action that is dead there may not be in the
 *  configured model. */
function transferred(
  report: ProofResult,
  scope: Pick<Extract<Verdict, { kind: "proved" }>, "anySize" | "restsOn">,
): ProofResult {
  const scoped = (v: Verdict): Verdict =>
    v.kind === "proved" ? { ...v, anySize: { sets: [], quorums: [] }, ...scope } : v;
  return { ...mapVerdicts(report, scoped), warnings: [], details: { certificate: report.details.certificate } };
}

/** Does the smaller program still speak of an element that its sets have lost? What is proved there need not hold where
 *  the element is in its set. */
const namesDropped = ({ modelValues }: Program, sized: readonly FreeSet[], size: number): boolean =>
  sized.some((set) => set.elements.slice(size).some((v) => modelValues.includes(printValue(v))));

/** Names of the first elements. */
function namesOf({ elements }: FreeSet, size: number): readonly string[] {
  return elements.slice(0, size).map((v) => printValue(v));
}

/** The constants with so many elements, and majorities of them in place of listed quorums, all of which have members in
 *  common; null where those of the model have not. */
function smallerConstants(program: Program, sized: readonly FreeSet[], size: number): readonly string[] | null {
  const quorums = listedQuorums(program, sized);
  if (quorums.some((a) => quorums.some((b) => !haveCommonMembers(a.elements, b.elements)))) return null;
  return [
    ...sized.map((c) => `${c.name} = {${namesOf(c, size).join(", ")}}`),
    ...quorums.map(({ name, of }) => {
      const members = namesOf(of, size);
      const without = members.map((_, i) => members.filter((_, j) => j !== i)); // more than half of three or four
      return `${name} = {${without.map((set) => `{${set.join(", ")}}`).join(", ")}}`;
    }),
  ];
}
