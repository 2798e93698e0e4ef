// Extends a proof for the configured constants to sets of any size.
import { invariant } from "../../base/invariant.ts";
import { certifiedSafety } from "../certify.ts";
import { untypedVariables } from "../induction/candidate-states.ts";
import { recheckInModel } from "../certificate/validate/recheck-in-model.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { printValue } from "../../core/value/index.ts";
import { choosesQuorums, type FreeSet, freeSets } from "../../../encodings/first-order/free-sets.ts";
import { infinityAsLimit } from "../../semantics/verdict/limit-verdict.ts";
import { silentReporter } from "../../semantics/verdict/report.ts";
import { type AnySize, countOpenSets, isCounterexample, type SizeObstacle } from "../../semantics/verdict/verdict.ts";
import { tuning, workwatch } from "../../runtime/index.ts";
import { Pipeline } from "../provers/pipeline.ts";
import type { ProofResult, ProofTask } from "../task.ts";
import { readBack } from "./read-back.ts";
import { generalCertificate } from "./general-certificate.ts";
import { type ProvedSizes, provedSizes, shareOfRun, type SizeOptions } from "./proved-sizes.ts";
import { withNeighbouringSizes } from "./neighbouring-sizes.ts";
import { formulasOf, noSize, notTried, tiedConstants } from "./obstacles.ts";
import { integerSizes, type OpenConstant, setsAmong } from "../../../encodings/first-order/open-constants.ts";
import { proofIn } from "../../semantics/verdict/evidence.ts";

const isRefuted = ({ findings }: ProofResult): boolean => findings.some(isCounterexample);

/** Returns the number of constants that a claim leaves open. */
const countOpen = ({ claim, integers }: AnySize): number =>
  (claim?.sets.length ?? 0) + (integers?.values.length ?? 0) + (integers?.sets.length ?? 0);

const clausesOf = ({ details }: ProofResult): number => details.certificate?.clauses ?? 0;

/**
 * Finds the other sizes of constants for which a proof holds. If Next chooses quorums, IC3 searches once more, with
 * guards and Houdini's lemmas. The proof itself stands whenever the budget ends. `isForAll`: only a proof for any size
 * is of use, so that search is not limited further. With the advice "basic", only sets get another invariant.
 */
export async function generalize(task: ProofTask, report: ProofResult, isForAll: boolean): Promise<ProofResult> {
  if (proofIn(report)?.anySize !== undefined) return isForAll ? report : withIntegers(task, report);
  const { run, options } = task;
  const { readableClauses, generalizing } = tuning.prove;
  const worked = workwatch();
  const searchWithGuards = async (): Promise<ProofResult | null> => {
    const hasBeenCostly = worked() > 1.5 * generalizing.attempt && !isForAll;
    if (options.profile === true || hasBeenCostly) return null;
    const budget = run.budget.child(isForAll ? {} : { workSeconds: generalizing.attempt });
    const found = await new Pipeline().inSpecTerms({ ...task, run: { ...run, budget } });
    // an invariant over Nat ends this search, which must not refute the proof
    return found && infinityAsLimit(found);
  };
  // IC3's clauses usually list the quorums, and Z3 would spend the budget on them. So that search comes first.
  const isLong = clausesOf(report) > readableClauses;
  const { program, next } = task.problem;
  const mayListQuorums = (isLong || report.engine === "ic3") && next !== null && choosesQuorums(program, next);
  const brief = { ...task, run: { ...run, budget: shareOfRun(run.budget, generalizing.outlook) } };
  const outlook = mayListQuorums ? await sizesOf(brief, report, { provesNothing: true, isOnlySets: true }) : null;
  // the verdict for a larger model waits for this claim, and needs only its sets
  const from = (first: ProofResult, searchAgain: () => Promise<ProofResult | null>): Promise<ProofResult> =>
    generalizeFrom(task, first, searchAgain, { isOnlySets: isForAll });
  if (outlook === null || outlook.possible.length === 0) return from(report, searchWithGuards);
  const guarded = await searchWithGuards();
  if (guarded !== null && isRefuted(guarded)) return guarded;
  return guarded !== null &&
    proofIn(guarded) !== undefined &&
    clausesOf(guarded) <= Math.max(readableClauses, clausesOf(report))
    ? from(guarded, async () => (isLong ? null : report))
    : from(report, async () => guarded);
}

/** Extends the claim of the strategy `smaller`, which is only about sets, to the integers that give a size. */
async function withIntegers(task: ProofTask, report: ProofResult): Promise<ProofResult> {
  const { problem } = task;
  const before = proofIn(report)?.anySize;
  const sizes = integerSizes(problem.program, formulasOf(problem)).length === 0 ? null : await sizesOf(task, report);
  const keepsSets = JSON.stringify(sizes?.anySize.claim?.sets) === JSON.stringify(before?.claim?.sets);
  return sizes !== null && keepsSets ? withSize(problem, report, sizes) : report;
}

/** Completes the reasons why a proof covers no further sizes. */
export async function withObstacles(task: ProofTask, report: ProofResult): Promise<ProofResult> {
  const { problem, run } = task;
  const { certificate } = report.details;
  const proof = proofIn(report);
  if (certificate === undefined || proof === undefined) return report;
  const sized = (anySize: AnySize): ProofResult => withSize(problem, report, { anySize });
  const { anySize } = proof;
  if (anySize?.obstacles === undefined) {
    const sizes = [...freeSets(problem.program), ...integerSizes(problem.program, formulasOf(problem))];
    const tied = tiedConstants(problem, []);
    if (sizes.length === 0) return sized({ sets: [], quorums: [], obstacles: tied.length === 0 ? [noSize] : tied });
    const fault = certificate.length === 1 ? "is too long" : "is not inductive in one step";
    return sized(notTried(`the invariant that was found ${fault}`));
  }
  const read = anySize.obstacles.some(({ kind }) => kind === "open")
    ? await readBack(task.model, task.problem, certificate)
    : null;
  if (read === null) return report;
  const { obstacles = [] } = await withNeighbouringSizes(anySize, { ...read, run });
  // the spec may be right at that size, with another invariant
  const remedy = run.advice === "basic" ? '; the advice "full" searches longer' : "";
  const ofFound = (o: SizeObstacle): SizeObstacle => {
    if (o.kind === "open") return { ...o, reason: o.reason + remedy };
    if (o.kind !== "not-inductive") return o;
    return { ...o, reason: `the invariant that was found does not carry over: ${o.reason}${remedy}` };
  };
  return sized({ ...anySize, obstacles: obstacles.map(ofFound) });
}

/** Tries the invariant of the report as it is, then a generalization of it, and then the one of `searchAgain`. */
async function generalizeFrom(
  task: ProofTask,
  report: ProofResult,
  searchAgain: () => Promise<ProofResult | null>,
  options: Pick<SizeOptions, "isOnlySets">,
): Promise<ProofResult> {
  if (report.engine === "samples" && clausesOf(report) > tuning.clauses.maxGeneralized) return report;
  const { problem, run } = task;
  const sizes = await sizesOf(task, report, options);
  if (sizes === null) return report;
  const sized = withSize(problem, report, sizes);
  const namedSets = sizes.isOpen ? setsNamedBy(report, problem) : [];
  const isBasic = run.advice === "basic";
  const possible = [...namedSets, ...(isBasic ? setsAmong(sizes.possible) : sizes.possible)];
  if (isBasic ? possible.length <= countOpenSets(sizes.anySize) : possible.length === countOpen(sizes.anySize))
    return sized;
  const names = possible.map(({ name }) => name);
  run.reporter.note(`Proved. Looking for an invariant for other sizes of ${names.join(" and ")}.`);
  const ifMoreGeneral = async (found: ProofResult | null): Promise<ProofResult | null> => {
    const foundSizes = found === null ? null : await sizesOf(task, found, options);
    if (found === null || foundSizes === null) return null;
    const keepsSets = countOpenSets(foundSizes.anySize) >= countOpenSets(sizes.anySize);
    return keepsSets && countOpen(foundSizes.anySize) > countOpen(sizes.anySize)
      ? withSize(problem, found, foundSizes)
      : null;
  };
  const generalizeInvariant = async (
    from: ProofResult,
    open: readonly OpenConstant[] = possible,
  ): Promise<ProofResult | null> => ifMoreGeneral(await withGeneralInvariant(task, from, open));
  // if the invariant names elements of a set, the second search comes first, and its invariant is generalized instead
  const generalized = namedSets.length > 0 ? null : await generalizeInvariant(report);
  if (generalized !== null) return generalized;
  // an invariant that fits only the configured integers may still generalize to the sets
  const sets = setsAmong(possible);
  const lacksSets = sets.length > countOpenSets(sizes.anySize);
  const forSets =
    lacksSets && sets.length < possible.length && namedSets.length === 0
      ? await generalizeInvariant(report, sets)
      : null;
  if (forSets !== null || !lacksSets) return forSets ?? sized;
  const second = sizes.isOpen ? await searchAgain() : null;
  if (second === null) return sized;
  if (isRefuted(second)) return second;
  return (
    (await ifMoreGeneral(second)) ?? (namedSets.length > 0 ? await generalizeInvariant(second, sets) : null) ?? sized
  );
}

/** Generalizes the invariant of `report` to any size of these sets, and validates it. Returns null if that fails. */
async function withGeneralInvariant(
  { model, problem, run }: ProofTask,
  report: ProofResult,
  sets: readonly OpenConstant[],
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
export function withSize(
  problem: Problem,
  report: ProofResult,
  { anySize, stats }: Pick<ProvedSizes, "anySize" | "stats">,
): ProofResult {
  const restsOn = proofIn(report)?.restsOn;
  const { certificate } = report.details;
  invariant(certificate !== undefined && proofIn(report) !== undefined, "only a proof holds for other sizes");
  return {
    ...report,
    covered: [certifiedSafety(problem, certificate, { anySize, ...(restsOn && { restsOn }) })],
    stats: { ...report.stats, ...stats },
  };
}

/** Returns the sizes for which a report's proof holds; null unless its invariant is inductive in one step. */
export async function sizesOf(
  task: ProofTask,
  report: ProofResult,
  options: Pick<SizeOptions, "provesNothing" | "isOnlySets"> = {},
): Promise<ProvedSizes | null> {
  const { certificate } = report.details;
  if (certificate?.length !== 1 || proofIn(report) === undefined) return null;
  const read = await readBack(task.model, task.problem, certificate);
  if (read === null) return null;
  const { lowered, problem, candidate } = read;
  const [types] = read.claims;
  // invariants as written, and mined ones, may spread the types over several conjuncts
  const hasSpreadTypes = untypedVariables(problem.program, types).length > 0;
  return provedSizes(lowered, problem, candidate, task.run, {
    posed: task.problem.program,
    types: hasSpreadTypes ? candidate : types,
    named: certificate.constants.map(({ value }) => value.name),
    ...options,
  });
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
