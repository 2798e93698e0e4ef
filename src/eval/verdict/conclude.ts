// The only place that says "no error". An engine states what it has covered and what it has left out, and gets a
// success only if it has left out nothing. The types enforce this: see `Earned`.
import { type Omission, omitsBehaviours } from "./omission.ts";
import { allVerdicts, type Result, splitVerdicts } from "./result.ts";
import {
  type Claim,
  type Earned,
  isError,
  isSuccess,
  type Success,
  type Unknown,
  type Verdict,
  weightOf,
} from "./verdict.ts";

/** The verdicts and omissions of a search or a proof. */
export interface Evidence {
  /** The verdicts that are due if nothing was left out: the claims that there is no error, with their scope, and the
   *  errors and limits that were met. Not empty. */
  readonly verdicts: readonly (Claim | Verdict)[];
  readonly omissions: readonly Omission[];
}

export type Conclusion = Pick<Result, "verdict" | "others" | "omissions">;

/**
 * Returns the verdicts that the evidence supports, the weightiest first. An error stands whatever was left out.
 * Otherwise each omission gives an `unknown`. A claim then remains, among the `others`, only if every omission is of
 * named checks.
 */
export function conclude<C extends Claim>(evidence: {
  readonly verdicts: readonly [C];
  readonly omissions: readonly [];
}): Conclusion & { readonly verdict: C & Earned };
export function conclude(evidence: Evidence): Conclusion;
export function conclude({ verdicts, omissions }: Evidence): Conclusion {
  const ofBehaviours = omissions.filter(omitsBehaviours);
  const ofChecks = omissions.filter((omission) => !omitsBehaviours(omission));
  const earned = verdicts as readonly Verdict[]; // an unearned success is dropped below
  const supported = ofBehaviours.length === 0 ? earned : earned.filter((verdict) => !needsAllBehaviours(verdict));
  const hasError = supported.some(isError);
  // a limit that ended the run explains it better than the behaviours that it had left out before
  const isWithdrawn = supported.length < earned.length;
  const groups = [...(isWithdrawn ? [ofBehaviours] : []), ...ofChecks.map((omission) => [omission])];
  const unknowns = hasError ? [] : groups.map((group) => unknownFor(group, earned, ofBehaviours));
  const capped = supported.map((verdict) => withinCaps(verdict, ofBehaviours));
  const ordered = [...capped, ...unknowns].sort((a, b) => weightOf(b) - weightOf(a));
  return { ...splitVerdicts(ordered), omissions };
}

/** The conclusion for a model without Init and Next, whose assumptions hold. */
export const noBehaviours = (): Conclusion =>
  conclude({ verdicts: [{ kind: "holds", depth: 0, complete: true }], omissions: [] });

/** Concludes again, from the result's own omissions and these further ones. */
export function withOmissions<R extends Conclusion>(result: R, further: readonly Omission[]): R {
  const verdicts = allVerdicts(result);
  // unless a success leads, the verdicts report the result's omissions of checks already
  const own = isSuccess(result.verdict) ? result.omissions : result.omissions.filter(omitsBehaviours);
  const concluded = conclude({ verdicts, omissions: [...own, ...further] });
  return { ...result, ...concluded, omissions: [...result.omissions, ...further] };
}

/** The success of a drop-in, which, like TLC and Apalache, also reports it after random runs without an error. */
export type NoError = Success | (Unknown & Earned);

/** Returns the success that a drop-in may report for a result, or null. `earlier` are the omissions of the searches
 *  that this one stands in for. `endings` are the ends of a partial search that the replaced tool counts as a success. */
export function noErrorIn(
  result: Conclusion,
  earlier: readonly Omission[] = [],
  endings: readonly ("walks" | "exit")[] = ["walks"],
): NoError | null {
  const { verdict, others, omissions } = withOmissions(result, earlier);
  const isClean = (one: Verdict): boolean =>
    isSuccess(one) || (one.kind === "unknown" && endings.some((ending) => ending === one.cause));
  return omissions.length === 0 && [verdict, ...others].every(isClean) ? (verdict as NoError) : null;
}

/** Whether the verdict speaks of all behaviours. A false POSTCONDITION (E535) and an unmet _POSSIBLE (E538) do. */
const needsAllBehaviours = (verdict: Verdict): boolean =>
  isSuccess(verdict) || (verdict.kind === "assumption" && ["E535", "E538"].includes(verdict.diagnostic.code));

const capsOf = (omissions: readonly Omission[]): readonly number[] => omissions.flatMap(({ depth }) => depth ?? []);

/** Lowers the depth that an `unknown` claims to what the omissions allow. */
function withinCaps(verdict: Verdict, omissions: readonly Omission[]): Verdict {
  const depth = Math.min(...capsOf(omissions));
  return verdict.kind === "unknown" && verdict.depth > depth ? { ...verdict, depth, otherwise: undefined } : verdict;
}

const causes: Readonly<Partial<Record<Omission["reason"], Unknown["cause"]>>> = {
  unchecked: "skipped",
  formula: "formula",
};

/** Returns the `unknown` that reports a group of omissions, and how far the rest of the run got. */
function unknownFor(group: readonly Omission[], verdicts: readonly Verdict[], missed: readonly Omission[]): Unknown {
  const [{ reason, span, limit }] = group;
  const claims = verdicts.filter((verdict) => isSuccess(verdict) || verdict.kind === "unknown");
  const depths = claims.map((claim) => (claim.kind === "proved" ? 0 : claim.depth));
  const caps = capsOf([...group, ...missed]);
  const depth = claims.length === 0 ? -1 : Math.min(...depths, ...caps);
  const isComplete = claims.every((claim) => claim.kind === "proved" || (claim.kind === "holds" && claim.complete));
  const claimsRest = depth >= 0 && caps.length === 0 && (claims.every(isSuccess) || missed.length > 0);
  const within = claims.find((claim) => claim.within !== undefined)?.within;
  const [sampled] = claims.flatMap((claim) => ("sampled" in claim ? (claim.sampled ?? []) : []));
  const cause = causes[reason];
  return {
    kind: "unknown",
    depth,
    reason: limit ?? "incomplete",
    ...(cause === undefined ? {} : { cause }),
    detail: [...new Set(group.map(({ detail }) => detail))].join("; "),
    ...(span === undefined ? {} : { span }),
    ...(claimsRest ? { otherwise: isComplete ? "no error" : "no error up to depth" } : {}),
    ...(within === undefined ? {} : { within }),
    ...(sampled === undefined ? {} : { sampled }),
  };
}
