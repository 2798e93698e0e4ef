// The only place that says "no error". A verdict is a view of evidence, and no evidence can hold a success, so no
// verdict is ever the input of another. The type `Earned` and `test/tidy/verdicts.test.ts` enforce this.
import { remember } from "../../base/remember.ts";
import { type Coverage, decides, obligationsIn, reachOf, scopeOf, strongest } from "./coverage.ts";
import { type Evidence, refutedIn, withGaps, withOmissions } from "./evidence.ts";
import {
  evaluation,
  isAboutBehaviours,
  isSafety,
  isSame,
  type Obligation,
  type ObligationId,
  type ObligationResult,
  unmet,
} from "./obligation.ts";
import { notChecked, type Omission, omitsBehaviours } from "./omission.ts";
import { restrictionText } from "./restriction.ts";
import {
  type Claim,
  type Earned,
  isCounterexample,
  isError,
  isSuccess,
  type Success,
  type Unknown,
  type Verdict,
  unknownVerdict,
} from "./verdict.ts";
import { cutOffIn, factsIn, isCutOff } from "./fact.ts";

/** Everything that a run was asked. */
export interface Question {
  /** Their results are ignored, except for the reason of one that stays unchecked. */
  readonly obligations: readonly Obligation[];
  /** The user's length. A success is then `holds`, either complete or at most at this depth. */
  readonly bound?: number | undefined;
  /** The omissions of the model's translation. No limit needs them as a further reason. */
  readonly untranslated?: readonly Omission[] | undefined;
  /** Other engines work on the same problem, so an obligation that the evidence does not mention is left to them. */
  readonly isPartial?: boolean | undefined;
  /** A temporal property may hold because the constraints cut off every fair behaviour. */
  readonly acceptsVacuity?: boolean | undefined;
}

export interface Conclusion {
  /** An error outweighs an `unknown`, and that outweighs a success. */
  readonly verdict: Verdict;
  /** Further counterexamples and reasons, and the success of the other checks if only named ones are open. */
  readonly others: readonly Verdict[];
  /** Everything that the run was asked to check, each with its result; absent if the model has errors. */
  readonly obligations?: readonly Obligation[];
}

/**
 * Returns the evidence with its verdict and the result of each obligation. The verdict is a success only if there is no
 * finding and no omission, and a finished search or a proof covers every required obligation. It reaches as far as the
 * weakest coverage. An obligation that nothing has mentioned becomes an omission.
 */
export function conclude<E extends Evidence<unknown>>(question: Question, earlier: E): E & Required<Conclusion> {
  const { bound, untranslated = [], isPartial = false, acceptsVacuity = false } = question;
  const given = { ...earlier, omissions: earlier.omissions.filter(({ reason }) => reason !== "vacuous") };
  const decided = (of: Evidence<unknown>): readonly Obligation[] => question.obligations.map((one) => decide(one, of));
  const isClaimed = !isPartial && isSuccess(verdictOf(given));
  const open = isClaimed ? notChecked([...new Set(unmet(decided(given)).map(({ name }) => name))]) : [];
  const hasError = !isPartial && given.findings.some(isCounterexample); // other checks may be covered beside it
  const hasProof = !isPartial && given.covered.some(({ basis }) => basis.kind === "certificate");
  const translated = isClaimed || hasError || hasProof ? withGaps(given, untranslated) : given;
  const vacuous = isPartial || acceptsVacuity ? [] : vacuityIn(given);
  const whole = { ...translated, omissions: [...translated.omissions, ...open, ...vacuous] };
  const evidence = bound === undefined ? whole : cutAt(bound, whole);
  // the coverage of a vacuous check stays in the result, since a later conclusion may accept it
  const counted = { ...withOmissions(evidence, vacuous), omissions: evidence.omissions };
  const [first, ...rest] = verdictsOf(counted);
  const [verdict, ...others] =
    first.kind === "proved" && bound !== undefined ? [asHolds(first, bound), first] : [first, ...rest];
  const hasOwnDepth = verdict.kind === "holds" && (!verdict.complete || verdict !== first);
  const depth = hasOwnDepth ? verdict.depth : evidence.depth;
  return { ...evidence, depth, verdict, others, obligations: decided(counted) };
}

/** Returns the omission of the temporal properties that no behaviour within the constraints could have violated. */
function vacuityIn(evidence: Evidence<unknown>): readonly Omission[] {
  const names = cutOffIn(evidence);
  const vacuous = obligationsIn(evidence.covered).filter(
    ({ kind, name }) => kind === "temporal" && names.includes(name),
  );
  const within = factsIn(evidence).find(isCutOff)?.within;
  return notChecked(vacuous.map(({ name }) => name)).map((omission) => ({
    ...omission,
    reason: "vacuous",
    detail: `no fair behaviour stays within ${within}, so ${omission.detail}`,
  }));
}

/**
 * Returns the verdicts of evidence about only the obligations that it mentions, the weightiest first. Schedulers and
 * provers read them to choose their next step; an answer needs `conclude`.
 */
export const verdictsOf: (evidence: Evidence<unknown>) => readonly Verdict[] = remember((evidence) => {
  const { covered, findings, omissions } = evidence;
  const errors = findings.filter(isError);
  const limits = findings.filter((finding) => finding.kind === "unknown");
  const success = successOf(covered, findings.length + omissions.length > 0);
  // an unmet _POSSIBLE is not an error of a behaviour
  const isClear = errors.every((error) => error.kind === "assumption" && error.of === "possible");
  const partial = isClear && success !== null ? [success] : [];
  if (errors.length > 0) return [...errors, ...limits, ...partial];
  const missed = omissions.filter(omitsBehaviours);
  // a limit that ended the run explains it better than the behaviours that it had left out before
  const showsMissed = missed.length > 0 && (limits.length === 0 || covered.some(({ hasGaps }) => hasGaps));
  const groups = [
    ...(showsMissed ? [missed] : []),
    ...omissions.filter((one) => !omitsBehaviours(one)).map((one) => [one]),
  ];
  const verdicts = [
    ...limits.map((limit): Unknown => ({ ...limit, ...reachedBy(covered) })),
    ...groups.map((group) => unknownFor(group, evidence)),
    ...(missed.length === 0 ? partial : []),
  ];
  return verdicts.length > 0
    ? verdicts
    : [{ ...unknownVerdict("no engine decided this model"), ...reachedBy(covered) }];
}, new WeakMap());

/** Returns the first of `verdictsOf`. */
export const verdictOf = (evidence: Evidence<unknown>): Verdict => verdictsOf(evidence)[0];

/** Returns the verdict of the evidence if it is `unknown`. */
export function unknownIn(evidence: Evidence<unknown> | null | undefined): Unknown | undefined {
  const verdict = evidence && verdictOf(evidence);
  return verdict?.kind === "unknown" ? verdict : undefined;
}

const earn = (claim: Claim): Success => claim as Success;

function decide(obligation: Obligation, evidence: Evidence<unknown>): Obligation {
  const result = resultOf(obligation, evidence);
  if (obligation.kind !== "deadlock" || result.status !== "holds") return { ...obligation, result };
  const coverage = strongest(evidence.covered, obligation);
  if (coverage?.isExhausted === true) return { ...obligation, result };
  // The deepest states are checked but not expanded, so one of them may be a deadlock.
  if (result.depth > 0) return { ...obligation, result: { ...result, depth: result.depth - 1 } };
  // A search that was asked to end at the initial states was not asked for deadlocks.
  const required = obligation.required && coverage?.extent === "stopped";
  return { ...obligation, required, result: { status: "unchecked", reason: "no state was expanded" } };
}

function resultOf(obligation: Obligation, evidence: Evidence<unknown>): ObligationResult {
  if (refutedIn(evidence).some((id) => isSame(id, obligation))) return { status: "violated" };
  const coverage = strongest(evidence.covered, obligation);
  if (coverage === undefined || !decides(coverage, obligation))
    return obligation.result.status === "unchecked"
      ? obligation.result
      : { status: "unchecked", reason: "no engine decided it" };
  if (!isAboutBehaviours(obligation))
    return { status: "proved", within: coverage.isDepthFirst === true ? ["a depth-first search"] : [] };
  const within = [
    ...coverage.within.map((one) => restrictionText([one])),
    ...(coverage.sampled === undefined ? [] : ["the visited states"]),
  ];
  const depth = Math.max(0, coverage.depth);
  return coverage.extent === "all" ? { status: "proved", within } : { status: "holds", depth, within };
}

/**
 * Returns the success of the covered obligations; null unless all are finished. The coverage of `evaluation` gives its
 * form. Beside an open check, a temporal property with less coverage is left out instead of weakening the claim.
 */
function successOf(covered: readonly Coverage[], isBesideOpen: boolean): Success | null {
  const main = strongest(covered, evaluation);
  if (main === undefined) return null;
  const used = obligationsIn(covered)
    .filter(isAboutBehaviours)
    .map((id) => ({ id, ...(strongest(covered, id) ?? main) }))
    .filter((one) => isSafety(one.id) || (decides(one, one.id) && (!isBesideOpen || reachOf(one) >= reachOf(main))));
  if (used.some((one) => one.extent === "stopped" || !decides(one, one.id))) return null;
  const reach = Math.min(...used.map(reachOf));
  const temporal = used.filter(({ id }) => id.kind === "temporal");
  const named = (key: string, list: typeof used): object =>
    list.length === 0 ? {} : { [key]: list.map(({ id }) => id.name) };
  const byDiagram = temporal.filter(({ basis }) => basis.kind === "diagram");
  const scope = { ...named("byDiagram", byDiagram), ...scopeFields(used) };
  if (reach === Infinity && main.basis.kind === "certificate") {
    const certified = temporal.filter(({ basis }) => basis.kind === "certificate");
    const searched = temporal.filter((one) => !certified.includes(one));
    return earn({
      ...main.basis,
      kind: "proved",
      ...named("temporal", certified),
      ...named("byStateGraph", searched),
      ...scope,
    });
  }
  return earn({
    kind: "holds",
    depth: reach === Infinity ? main.depth : reach,
    complete: reach === Infinity,
    ...(reach === Infinity && main.basis.kind === "fixpoint" ? { isProved: true } : {}),
    ...(main.extent === "exit" ? { isExit: true } : {}),
    ...(main.isDepthFirst === true ? { isDepthFirst: true } : {}),
    ...named("temporal", temporal),
    ...scope,
  });
}

function scopeFields(covered: readonly Coverage[]): Pick<Unknown, "within" | "sampled"> {
  const { within, ...sampled } = scopeOf(covered);
  return { ...(within.length === 0 ? {} : { within }), ...sampled };
}

/** Returns the depth up to which all safety properties hold, and the scope of that claim. */
function reachedBy(covered: readonly Coverage[], allowsGaps = false): Pick<Unknown, "depth" | "within" | "sampled"> {
  const usable = covered.map((one) => (one.hasGaps === true && !allowsGaps ? { ...one, depth: -1 } : one));
  // a proof has the depth 0, so a search beside it may be deeper
  const deepest = (id: ObligationId): Coverage | undefined =>
    usable.filter(({ obligations }) => obligations.some((one) => isSame(id, one))).sort((a, b) => b.depth - a.depth)[0];
  const each = [evaluation, ...obligationsIn(covered).filter(isSafety)].map(deepest);
  const depth = Math.min(...each.map((coverage) => coverage?.depth ?? -1));
  return { depth, ...scopeFields(each.filter((coverage) => coverage !== undefined)) };
}

const causes: Readonly<Partial<Record<Omission["reason"], Unknown["cause"]>>> = {
  unchecked: "skipped",
  formula: "formula",
  vacuous: "vacuous",
};

/** Returns the `unknown` that reports a group of omissions, and how far the rest of the run got. */
function unknownFor(group: readonly Omission[], { covered }: Evidence<unknown>): Unknown {
  const [{ reason, span, limit }] = group;
  const reached = reachedBy(covered, true);
  const safety = obligationsIn(covered)
    .filter(isSafety)
    .flatMap((id) => strongest(covered, id) ?? []);
  const isFinished = safety.every(({ extent }) => extent !== "stopped") || covered.some(({ hasGaps }) => hasGaps);
  const claimsRest = reached.depth >= 0 && isFinished && group.every(({ depth }) => depth === undefined);
  const otherwise = safety.every(({ extent }) => extent === "all") ? "no error" : "no error up to depth";
  const cause = causes[reason];
  return {
    kind: "unknown",
    reason: limit ?? "incomplete",
    ...(cause === undefined ? {} : { cause }),
    detail: [...new Set(group.map(({ detail }) => detail))].join("; "),
    ...(span === undefined ? {} : { span }),
    ...(claimsRest ? { otherwise } : {}),
    ...reached,
  };
}

/** Lowers a bounded success, with the coverage of its obligations, to the bound. A sample keeps its depth. */
function cutAt<E extends Evidence<unknown>>(bound: number, evidence: E): E {
  const verdict = verdictOf(evidence);
  if (verdict.kind !== "holds" || verdict.complete || verdict.sampled !== undefined) return evidence;
  const cut = (one: Coverage): Coverage => (one.extent === "all" ? one : { ...one, depth: Math.min(one.depth, bound) });
  return { ...evidence, covered: evidence.covered.map(cut) };
}

function asHolds({ temporal, within }: Extract<Success, { kind: "proved" }>, depth: number): Success {
  return earn({ kind: "holds", depth, complete: true, isProved: true, temporal, within });
}

/** The success of a drop-in, which, like TLC and Apalache, also reports it after random runs without an error. */
export type NoError = Success | (Unknown & Earned);

/** Returns the success that a drop-in may report for an answer, or null. `earlier` are the omissions of the searches
 *  that this one stands in for. `endings` are the ends of a partial search that the replaced tool counts as a success. */
export function noErrorIn(
  answer: Evidence<unknown> & Conclusion,
  earlier: readonly Omission[] = [],
  endings: readonly ("walks" | "exit")[] = ["walks"],
): NoError | null {
  const { verdict, others, omissions } = answer;
  const isClean = (one: Verdict): boolean =>
    isSuccess(one) || (one.kind === "unknown" && endings.some((ending) => ending === one.cause));
  return omissions.length + earlier.length === 0 && [verdict, ...others].every(isClean) ? (verdict as NoError) : null;
}
