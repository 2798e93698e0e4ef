// Earlier releases stored a job's verdicts, and no coverage. This file works out the evidence behind those verdicts.
import type { Details } from "../answer/index.ts";
import { type Omission, omitsBehaviours } from "../../semantics/verdict/omission.ts";
import { isSuccess, type Verdict } from "../../semantics/verdict/verdict.ts";
import { cover, type Coverage, onlyAssumptions, type Reach } from "../../semantics/verdict/coverage.ts";
import { type Evidence, evidenceOf, isPastAssumptions } from "../../semantics/verdict/evidence.ts";
import { distinctIds, evaluation, type ObligationId } from "../../semantics/verdict/obligation.ts";

/** Earlier releases told a false POSTCONDITION or _POSSIBLE from a false ASSUME only by the code of its diagnostic. */
export function migrateVerdict(verdict: Verdict): Verdict {
  if (verdict.kind !== "assumption") return verdict;
  const { code } = verdict.diagnostic;
  return code === "E535" || code === "E538"
    ? { ...verdict, of: code === "E535" ? "postcondition" : "possible" }
    : verdict;
}

/** Returns the findings and omissions behind stored verdicts. `listed` is absent if the release listed no omissions. */
export function migrateFindings(
  verdicts: readonly Verdict[],
  listed?: readonly Omission[],
): Pick<Evidence, "findings" | "omissions"> {
  const omissions = listed ?? verdicts.flatMap((verdict) => omissionsIn(verdict, verdicts.length > 1));
  const reportsOmission = (verdict: Verdict): boolean =>
    verdict.kind === "unknown" && omissions.some(({ detail }) => verdict.detail.includes(detail));
  return {
    findings: evidenceOf(verdicts.filter((one) => !isSuccess(one) && !reportsOmission(one))).findings,
    omissions,
  };
}

/** Returns the values that a stored success has left out, which it named in a field of its own; null if none. */
function leftOutOf(verdict: Verdict): string | null {
  return verdict.kind === "holds" && "except" in verdict ? String(verdict.except) : null;
}

function omissionsIn(verdict: Verdict, hasOthers: boolean): readonly Omission[] {
  const except = leftOutOf(verdict);
  if (except !== null) return [{ reason: "values", detail: `a job did not check ${except}` }];
  if (verdict.kind !== "unknown") return [];
  const { cause, otherwise, detail } = verdict;
  // the names of the checks were not stored; the obligations, which `merge` derives, have them
  if (cause === "skipped") return [{ reason: "unchecked", detail, checks: [] }];
  if (cause === "formula") return [{ reason: "formula", detail, checks: [] }];
  if (otherwise === undefined) return [];
  return [hasOthers ? { reason: "undecided", detail, checks: [] } : { reason: "values", detail }];
}

/** Returns the coverage that stored verdicts claim of the obligations that their job was asked. Each kind of obligation
 *  needs a sign of its own, so a kind that the release did not know is not covered. */
export function migrateCoverage(
  verdicts: readonly Verdict[],
  stored: Evidence<Details>,
  asked: readonly ObligationId[],
): readonly Coverage[] {
  const [main] = verdicts;
  const claim = verdicts.find(isSuccess) ?? main;
  const isPast =
    verdicts.some((one) => !isSuccess(one) && isPastAssumptions(one)) || (stored.details.walks?.generated ?? 0) > 0;
  const assumptions = isPast ? [onlyAssumptions(asked.filter(({ kind }) => kind === "assumption"))] : [];
  if (claim.kind !== "holds" && claim.kind !== "proved" && claim.kind !== "unknown") return assumptions;
  const isClaimed = ({ kind, name }: ObligationId): boolean => {
    if (kind === "assumption") return true;
    if (kind === "temporal") return claim.kind !== "unknown" && (claim.temporal ?? []).includes(name);
    if (kind === "postcondition") return claim.kind !== "unknown" && stored.details.search?.whole === true;
    if (kind === "possible") return main.kind === "holds" && stored.engine !== "random-walks";
    return kind !== "periodic" && kind !== "inductive" && (claim.kind !== "proved" || claim.properties.includes(name));
  };
  const ids = [evaluation, ...distinctIds(asked).filter(isClaimed)];
  const { within = [] } = claim;
  if (claim.kind === "proved") {
    const { invariant, properties, anySize, restsOn, byStateGraph = [] } = claim;
    const reach: Reach = { extent: "all", depth: 0, within };
    const basis = {
      kind: "certificate",
      invariant,
      properties,
      ...(anySize && { anySize }),
      ...(restsOn && { restsOn }),
    } as const;
    return [
      cover(ids, reach, basis),
      cover(
        byStateGraph.map((name) => ({ kind: "temporal", name })),
        reach,
      ),
    ];
  }
  const isComplete = claim.kind === "holds" ? claim.complete : claim.otherwise === "no error";
  const isStopped = claim.kind === "unknown" && claim.otherwise === undefined;
  const hasGaps =
    claim.kind === "holds" ? leftOutOf(claim) !== null : !isStopped && stored.omissions.some(omitsBehaviours);
  const reach: Reach = { extent: isStopped ? "stopped" : isComplete ? "all" : "bound", depth: claim.depth, within };
  const searched = cover(ids, reach, {
    kind: claim.kind === "holds" && claim.isProved === true ? "fixpoint" : "search",
  });
  return [
    { ...searched, ...(claim.sampled && { sampled: claim.sampled }), ...(hasGaps && { hasGaps }) },
    ...assumptions,
  ];
}
