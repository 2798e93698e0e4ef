// Extends a proof for the configured constants to sets of any size.
import { invariant } from "../../base/invariant.ts";
import { certifiedSafety } from "../certify.ts";
import { untypedVariables } from "../induction/candidate-states.ts";
import { certificateText } from "../certificate/validate/certificate-text.ts";
import { recheckInModel } from "../certificate/validate/recheck-in-model.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { printValue } from "../../core/value/index.ts";
import { choosesQuorums, type FreeSet, freeSets } from "../../../encodings/first-order/free-sets.ts";
import { silentReporter } from "../../semantics/verdict/report.ts";
import { countOpenSets, isCounterexample } from "../../semantics/verdict/verdict.ts";
import type { Lowered } from "../../frontend/lower/lowered.ts";
import { tuning, workwatch } from "../../runtime/index.ts";
import { Pipeline } from "../provers/pipeline.ts";
import type { ProofResult, ProofTask } from "../task.ts";
import { generalCertificate } from "./general-certificate.ts";
import { type ProvedSizes, provedSizes, type SizeOptions } from "./proved-sizes.ts";
import { proofIn } from "../../semantics/verdict/evidence.ts";

const isRefuted = ({ findings }: ProofResult): boolean => findings.some(isCounterexample);

const clausesOf = ({ details }: ProofResult): number => details.certificate?.clauses ?? 0;

/**
 * Finds the other sizes of constants for which a proof holds. If Next chooses quorums, IC3 searches once more, with
 * guards and Houdini's lemmas. The proof itself stands whenever the budget ends. `isForAll`: only a proof for any size
 * is of use, so that search is not limited further.
 */
export async function generalize(task: ProofTask, report: ProofResult, isForAll: boolean): Promise<ProofResult> {
  if (proofIn(report)?.anySize !== undefined) return report;
  const { run, options } = task;
  const { readableClauses, generalizing } = tuning.prove;
  const worked = workwatch();
  const searchWithGuards = async (): Promise<ProofResult | null> => {
    const hasBeenCostly = worked() > 1.5 * generalizing.attempt && !isForAll;
    if (options.profile === true || hasBeenCostly) return null;
    const budget = run.budget.child(isForAll ? {} : { workSeconds: generalizing.attempt });
    return new Pipeline().inSpecTerms({ ...task, run: { ...run, budget } });
  };
  // IC3's clauses usually list the quorums, and Z3 would spend the budget on them. So that search comes first.
  const isLong = clausesOf(report) > readableClauses;
  const { program, next } = task.problem;
  const mayListQuorums = (isLong || report.engine === "ic3") && next !== null && choosesQuorums(program, next);
  const onlyEncode = { provesNothing: true, maxSeconds: generalizing.outlook };
  const outlook = mayListQuorums ? await sizesOf(task, report, onlyEncode) : null;
  if (outlook === null || outlook.possible.length === 0) return generalizeFrom(task, report, searchWithGuards);
  const guarded = await searchWithGuards();
  if (guarded !== null && isRefuted(guarded)) return guarded;
  return guarded !== null &&
    proofIn(guarded) !== undefined &&
    clausesOf(guarded) <= Math.max(readableClauses, clausesOf(report))
    ? generalizeFrom(task, guarded, async () => (isLong ? null : report))
    : generalizeFrom(task, report, async () => guarded);
}

/** Tries the invariant of the report as it is, then a generalization of it, and then the one of `searchAgain`. */
async function generalizeFrom(
  task: ProofTask,
  report: ProofResult,
  searchAgain: () => Promise<ProofResult | null>,
): Promise<ProofResult> {
  if (report.engine === "samples" && clausesOf(report) > tuning.clauses.maxGeneralized) return report;
  const { problem, run } = task;
  const sizes = await sizesOf(task, report);
  if (sizes === null) return report;
  const sized = withSize(problem, report, sizes);
  const namedSets = sizes.isOpen ? setsNamedBy(report, problem) : [];
  const possible = [...namedSets, ...sizes.possible];
  if (possible.length === countOpenSets(sizes.anySize)) return sized;
  const names = possible.map(({ name }) => name);
  run.reporter.note(`Proved. Looking for an invariant for any number of elements in ${names.join(" and ")}.`);
  const ifMoreGeneral = async (found: ProofResult | null): Promise<ProofResult | null> => {
    const foundSizes = found === null ? null : await sizesOf(task, found);
    if (found === null || foundSizes === null) return null;
    return countOpenSets(foundSizes.anySize) > countOpenSets(sizes.anySize)
      ? withSize(problem, found, foundSizes)
      : null;
  };
  const generalizeInvariant = async (from: ProofResult): Promise<ProofResult | null> =>
    ifMoreGeneral(await withGeneralInvariant(task, from, possible));
  // if the invariant names elements of a set, the second search comes first, and its invariant is generalized instead
  const generalized = namedSets.length > 0 ? null : await generalizeInvariant(report);
  if (generalized !== null) return generalized;
  const second = sizes.isOpen ? await searchAgain() : null;
  if (second === null) return sized;
  if (isRefuted(second)) return second;
  return (await ifMoreGeneral(second)) ?? (namedSets.length > 0 ? await generalizeInvariant(second) : null) ?? sized;
}

/** Generalizes the invariant of `report` to any size of these sets, and validates it. Returns null if that fails. */
async function withGeneralInvariant(
  { model, problem, run }: ProofTask,
  report: ProofResult,
  sets: readonly FreeSet[],
): Promise<ProofResult | null> {
  const { certificate } = report.details;
  if (certificate === undefined) return null;
  const general = await generalCertificate(model, problem, certificate, sets, tuning.prove.generalizing.attempt, run);
  if (general === null) return null;
  const limits = { budget: run.budget, crossCheck: run.crossCheck };
  if (!(await recheckInModel(general, problem, model, limits, silentReporter)).proved) return null;
  return {
    ...report,
    covered: [certifiedSafety(problem, general)],
    details: { ...report.details, certificate: general },
    stats: { ...report.stats, clauses: general.clauses },
  };
}

/** Returns the report with the sets that may have any size. Precondition: `sizesOf` has found them for this report. */
export function withSize(problem: Problem, report: ProofResult, { anySize, stats }: ProvedSizes): ProofResult {
  const { certificate } = report.details;
  invariant(certificate !== undefined && proofIn(report) !== undefined, "only a proof holds for other sizes");
  return {
    ...report,
    covered: [certifiedSafety(problem, certificate, { anySize })],
    stats: { ...report.stats, ...stats },
  };
}

/** Returns the sizes for which a report's proof holds; null unless its invariant is inductive in one step. */
export async function sizesOf(
  { model, problem, run }: ProofTask,
  report: ProofResult,
  options: Pick<SizeOptions, "provesNothing" | "maxSeconds"> = {},
): Promise<ProvedSizes | null> {
  const { certificate } = report.details;
  if (certificate?.length !== 1 || proofIn(report) === undefined) return null;
  const { readCertificate } = await import("../certificate/validate/read-certificate.ts"); // loads the parser
  const read = readCertificate(certificateText(certificate, problem, model), model.host);
  if (read.kind === "rejected" || read.model.lowered === null) return null;
  const { again: parsed, candidate, claims } = read;
  const named = certificate.constants.map(({ value }) => value.name);
  // invariants as written may spread the types over several conjuncts
  const hasSpreadTypes = report.engine === "induction" && untypedVariables(parsed.program, claims[0]).length > 0;
  const maxSeconds = tuning.prove.generalizing.attempt;
  return provedSizes(withoutConstantsOf(candidate.span.file, read.model.lowered), parsed, candidate, run, {
    posed: problem.program,
    types: hasSpreadTypes ? candidate : claims[0],
    named,
    maxSeconds,
    ...options,
  });
}

/** Hides the constants by which a certificate names model values: the user's model does not have them. */
function withoutConstantsOf(file: string, lowered: Lowered): Lowered {
  const own = lowered.program.definitions.filter(({ span }) => span.file === file).map(({ name }) => name);
  return { ...lowered, constants: new Map([...lowered.constants].filter(([, name]) => !own.includes(name))) };
}

/**
 * Returns the spec's constant sets of strings that have an element in the text of the certificate. An
 * invariant that names an element cannot hold for every size of that set.
 */
export function setsNamedBy({ details: { certificate } }: ProofResult, { program }: Problem): readonly FreeSet[] {
  return freeSets(program).filter(({ elements }) =>
    elements.some((v) => typeof v === "string" && certificate?.text.includes(printValue(v))),
  );
}
