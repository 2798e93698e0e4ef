// An induction over unbounded values is tried by two methods: a quantifier-free check up to a size, and first-order
// logic. It has three sections: initiation, the steps with safety, and deadlock. This file merges the results.
import type { Parts } from "./check-inductive.ts";
import type { ObligationGroup } from "./first-order-obligations.ts";
import {
  infiniteSet,
  isOpen,
  isSpent,
  jointSupport,
  keyOf,
  nextIsEvaluable,
  noDeadlock,
  type Obligation,
  undecided,
} from "./obligation.ts";

/** The first-order obligations of each section that was tried. An obligation that was not tried has a null reason. */
export type FirstOrderResults = { readonly [S in ObligationGroup["section"]]?: readonly Obligation[] };

/** Merges the first-order results into the obligations of the quantifier-free check. Invariant: all of them hold only
 *  if each section was proved entirely by one of the two methods. The methods name actions differently, and one
 *  obligation may assume another, so a mixture is not a proof. */
export function joinProofs(parts: Parts, results: FirstOrderResults, length: number): readonly Obligation[] {
  const [initiation, ...others] = parts;
  const steps = others.flatMap((part) => part.obligations);
  const isDeadlock = (o: Obligation): boolean => o.conjunct.name === noDeadlock;
  const deadlock = steps.filter(isDeadlock);
  const rest = steps.filter((o) => !isDeadlock(o));
  const isPartial =
    others.some((part) => part.isTruncated || part.result === null) || rest.some((o) => o.reason === infiniteSet);
  const initiationResults = needsSteps(parts, length) && !isProved(results.steps) ? undefined : results.initiation;
  const joined = [
    ...joinSection(initiation.obligations, initiationResults, initiation.result === null),
    ...joinSection(rest, results.steps, isPartial),
    // a state in which Next cannot be evaluated is not counted as a deadlock
    ...joinSection(deadlock, results.deadlock, isPartial || rest.some(isOpen)),
  ];
  return joined.toSorted(byKind);
}

/** Adds failures from another search, each in place of the obligation with its key. */
export function withFailures(listed: readonly Obligation[], failed: readonly Obligation[]): readonly Obligation[] {
  if (failed.length === 0) return listed;
  const replaced = listed.map((o) => (o.answer === "fails" ? o : (failed.find((f) => keyOf(f) === keyOf(o)) ?? o)));
  const keys = new Set(listed.map(keyOf));
  return [...replaced, ...failed.filter((o) => !keys.has(keyOf(o)))].toSorted(byKind);
}

/** Whether a first-order proof of initiation is valid only together with a first-order proof of the steps. */
export const needsSteps = (parts: Parts, length: number): boolean =>
  length > 1 || parts.some((part) => part.assumesLimits);

const kindOrder: readonly Obligation["kind"][] = ["initiation", "consecution", "safety"];
const byKind = (a: Obligation, b: Obligation): number => kindOrder.indexOf(a.kind) - kindOrder.indexOf(b.kind);

const isProved = (results: readonly Obligation[] | undefined): boolean =>
  results?.every((o) => o.answer === "holds") ?? false;

/** Merges the first-order results into one section. `isPartial` means that `listed` may lack obligations. */
function joinSection(
  listed: readonly Obligation[],
  results: readonly Obligation[] | undefined,
  isPartial: boolean,
): readonly Obligation[] {
  if (results === undefined) return listed;
  const hasProgress = results.some((o) => o.answer === "holds");
  // if `nextIsEvaluable` is open, the obligations of its action already show that
  const isWorthListing = (o: Obligation): boolean =>
    o.conjunct.name !== nextIsEvaluable || (o.support?.length ?? 0) > 0;
  const shown = hasProgress ? listed.filter((o) => o.isPlaceholder !== true) : listed;
  const keys = new Set(shown.map(keyOf));
  const unlisted = isPartial ? [] : results.filter((o) => !keys.has(keyOf(o)) && o.answer !== "holds");
  const updated = shown.map((o) => (isOpen(o) ? withFirstOrderResult(o, results, unlisted) : o));
  const missing = isPartial && hasProgress ? results.filter((o) => !keys.has(keyOf(o)) && isWorthListing(o)) : [];
  const placeholder = listed.find((o) => o.isPlaceholder === true);
  const joined = [...updated, ...missing.map((o) => (isOpen(o) ? { ...o, obstacle: placeholder?.obstacle } : o))];
  // If the quantifier-free check did not prove the section and the first-order proof is incomplete, some obligation
  // must stay undecided.
  const obstacle = results.find((o) => o.answer !== "holds");
  const isUnproved = joined.some((o) => isOpen(o) || o.answer === "fails");
  if (obstacle === undefined || isUnproved || !(isPartial || listed.some(isOpen))) return joined;
  return [...joined.filter((o) => keyOf(o) !== keyOf(obstacle)), { ...obstacle, ...undecided }];
}

/** Updates an open obligation from the first-order results that cover it. The `unlisted` ones are unproved and have no
 *  obligation of their own, so their steps may belong to this one. */
function withFirstOrderResult(
  o: Obligation,
  results: readonly Obligation[],
  unlisted: readonly Obligation[],
): Obligation {
  const sameKey = results.filter((result) => keyOf(result) === keyOf(o));
  const sameConjunct = results.filter(({ kind, conjunct }) => kind === o.kind && conjunct.name === o.conjunct.name);
  const exact = sameConjunct.some((result) => unlisted.includes(result)) ? [] : sameKey;
  // the methods may name actions differently, so without an exact match, a wider set of results must all hold
  const narrowest = [exact, sameConjunct].find((matches) => matches.length > 0) ?? results;
  const needed = o.isPlaceholder === true ? results : narrowest;
  const seconds = sameKey.reduce((sum, result) => sum + result.seconds, o.seconds);
  if (isProved(needed)) {
    const { size, obstacle, ...rest } = o;
    const isCached = needed.some((result) => result.isCached) || undefined;
    return { ...rest, answer: "holds", seconds, reason: null, support: jointSupport(needed), isCached };
  }
  const { reason = null, sketch } = needed.find((result) => result.reason !== null) ?? {};
  const open = { ...o, seconds, ...(sketch && { sketch }) };
  if (reason === null || isSpent(reason)) return { ...open, reason: reason ?? o.reason };
  if (isSpent(o.reason)) return open;
  return { ...open, reason: `${o.reason}; it was not proved for arbitrary sizes: ${reason}` };
}
