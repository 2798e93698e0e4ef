// Induction over unbounded integers, sets and sequences. The quantifier-free check finds counterexamples, but covers
// collections only up to a size; its parts are then truncated. A proof for any size needs first-order logic.
import { plural } from "../../base/format-count.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { createEvaluator } from "../../semantics/evaluator/index.ts";
import { NotLifted } from "../../../encodings/first-order/lifted.ts";
import { mentionsWideSet } from "../../../encodings/first-order/unenumerated.ts";
import { type Budget, timeoutSignal, tuning, workwatch } from "../../runtime/index.ts";
import { QuantifiedPool } from "../../solver/index.ts";
import { assumedBy, untypedVariables } from "./candidate-states.ts";
import type { InductOptions, Part, Parts } from "./check-inductive.ts";
import { firstOrderObligations, type ObligationGroup } from "./first-order-obligations.ts";
import { GoalProver } from "./goal-prover.ts";
import { joinProofs, needsSteps, withFailures } from "./join-proofs.ts";
import {
  isOpen,
  isPrerequisite,
  isSettled,
  isSpent,
  keyOf,
  noDeadlock,
  type Obligation,
  type Question,
  type Selection,
} from "./obligation.ts";
import { restarts } from "./quantified-prover.ts";
import type { SmallSearch } from "./small-search.ts";

/** Decides the obligations up to a size. See `InductOptions` for `refuted` and `skipped`. */
type Pass = (
  size: number,
  budget: Budget,
  refuted: readonly Obligation[],
  skipped: ReadonlySet<string>,
) => Promise<Parts>;

/** The obligations, and what the cross-check has tested; see `InductReport`. */
export interface Decision {
  readonly obligations: readonly Obligation[];
  readonly crossCheckedActions?: number | undefined;
}

/**
 * Returns the obligations, given the quantifier-free results for the `smallest` size. Those that are undecided, or
 * decided only up to a size, are first tried in first-order logic with arithmetic. If no proof is found soon,
 * `partsWith` looks for larger counterexamples. The faster search `small` precedes both.
 *
 * The first-order proof has its own list of obligations, because a truncated part omits the actions and errors that
 * need larger values.
 */
export async function decideUnbounded(
  problem: Problem,
  options: InductOptions,
  smallest: Parts,
  partsWith: Pass,
  small: SmallSearch | null,
): Promise<Decision> {
  const { program, init, next } = problem;
  const { budget, length } = options;
  const evaluator = createEvaluator(program);
  const assumed = assumedBy(options);
  const claims = [...options.safety, ...(options.properties ?? [])];
  const formulas = [assumed.expr, init, next, ...claims.map(({ expr }) => expr)].filter((e) => e !== null);
  const isEncodable = (): boolean =>
    untypedVariables(program, assumed).length === 0 && formulas.some(mentionsWideSet(evaluator));
  const search = new SizeSearch(options, smallest, partsWith, small);
  if (!smallest.some((part) => part.isTruncated) && !isEncodable()) return { obligations: search.obligations() };
  const worked = workwatch();
  await search.withSmallIntegers(tuning.integerProofs.firstSearch, tuning.integerProofs.firstConflicts);
  // without the first-order proof, the obligations behind an obstacle would have no status
  if (hasFailure(smallest) || (search.isRefuted() && search.obligations().every((o) => o.obstacle === undefined))) {
    // the exact search takes longer than that one, and tells nothing if it is cut short
    if (2 * worked() < tuning.integerProofs.furtherExactSearch) await search.enlarge();
    return { obligations: search.withoutVacuous(search.obligations()) };
  }
  const unproved = (reason: string | null): Decision => ({
    obligations: search.obligations().map((o) => (isOpen(o) ? { ...o, reason } : o)),
  });
  if (budget.spent() !== null) return unproved(budget.spent());
  // the pool watches only a signal, and a query of a restart may take minutes
  const { signal } = options.only?.persists ? budget.child({ signal: timeoutSignal(budget.deadline.left()) }) : budget;
  const pool = new QuantifiedPool(signal, options.workers ?? 1, options.secondsAlone ?? 0);
  try {
    const only = options.only && selectedGoals(options.only, search.parts, length);
    const proof = firstOrderObligations(problem, { ...options, only }, evaluator);
    const groups = proof.groups.filter(({ section }) => isNeeded(section, search.parts, length));
    const prover = new GoalProver({ problem, options, evaluator, pool, proof, groups });
    const obligations = await proveOrRefute(prover, search, options);
    if (!obligations.every(isSettled)) return { obligations: search.withoutVacuous(obligations) };
    return { obligations, crossCheckedActions: await prover.crossCheck(search.parts.flatMap((part) => part.models)) };
  } catch (error) {
    if (!(error instanceof NotLifted)) throw error;
    // the cross-check did not finish, so the proof does not count
    return unproved(budget.spent() ?? error.message);
  } finally {
    pool.dispose();
  }
}

/** Returns the first-order goals on which the selected obligations depend; see `joinProofs`. */
function selectedGoals(only: Selection, parts: Parts, length: number): Selection {
  const listed = parts.flatMap((part) => part.obligations);
  const keys = new Set(listed.map(keyOf));
  const isComplete = parts.every((part) => !part.isTruncated && part.result !== null);
  // the methods may name an action differently
  const mayBeAlias = (goal: Question): boolean =>
    isComplete && !keys.has(keyOf(goal)) && listed.some((o) => isOpen(o) && o.conjunct.name === goal.conjunct.name);
  const has = (goal: Question): boolean =>
    goal.kind === "initiation"
      ? only.has(goal) && !needsSteps(parts, length)
      : only.has(goal) || isPrerequisite(goal, only) || (goal.action !== null && mayBeAlias(goal));
  return { ...only, has };
}

/** Alternates between the first-order proof and the search for larger counterexamples, and merges their results. */
async function proveOrRefute(
  prover: GoalProver,
  search: SizeSearch,
  { length, onDecided, triesAll, only, isSizeChosen }: InductOptions,
): Promise<readonly Obligation[]> {
  const refusal = triesAll === true ? await prover.refusal() : null;
  const joined = (): readonly Obligation[] => {
    const all = search.withFailures(joinProofs(search.parts, prover.results(), length));
    return refusal === null ? all : all.map((o) => (isOpen(o) ? { ...o, refusal } : o));
  };
  const onProgress = (): void => onDecided?.(joined());
  if (triesAll === true) {
    // after a counterexample, the round only gives the other obligations a status, and must not delay the verdict
    await prover.round(search.isRefuted() ? "brief" : "short", onProgress);
    const { earlySearch, earlyConflicts } = tuning.integerProofs;
    const isUndecided = (): boolean => !prover.isComplete() && !search.isRefuted();
    if (isUndecided()) await search.withSmallIntegers(earlySearch, earlyConflicts, provedSteps(joined()));
    if (isUndecided()) await search.enlarge(earlySearch, provedSteps(joined()));
    // after a refusal, only a counterexample can decide the induction
    if (search.isRefuted() || (refusal !== null && isSizeChosen !== true)) return joined();
    for (const round of refusal === null ? (["usual", "long"] as const) : []) await prover.round(round, onProgress);
  } else if (!(await prover.untilFailure())) {
    await search.enlarge();
    return joined();
  }
  const { steps = [] } = prover.results();
  const mayFail =
    only === undefined ? steps.length === 0 || steps.some((o) => o.answer !== "holds") : joined().some(isOpen);
  if (mayFail) await search.enlarge(Infinity, provedSteps(joined()));
  if (only?.persists === true && refusal === null && !search.isRefuted())
    for (const round of restarts) await prover.round(round, onProgress);
  if (!search.isRefuted() && triesAll === true) await prover.sketchFirst();
  return joined();
}

/** The quantifier-free search for counterexamples with ever larger sets and sequences. */
class SizeSearch {
  /** The merged results of all sizes so far. */
  parts: Parts;
  #size: number;
  readonly #maxSize: number;
  readonly #options: InductOptions;
  readonly #partsWith: Pass;
  readonly #small: SmallSearch | null;

  constructor(options: InductOptions, smallest: Parts, partsWith: Pass, small: SmallSearch | null) {
    this.#small = small;
    this.parts = smallest;
    this.#maxSize = options.size ?? 1;
    // if nothing was truncated, a larger size would give the same results
    this.#size = smallest.some((part) => part.isTruncated) ? 1 : this.#maxSize;
    this.#options = options;
    this.#partsWith = partsWith;
  }

  obligations(): readonly Obligation[] {
    return this.withFailures(this.parts.flatMap((part) => part.obligations));
  }

  withFailures(obligations: readonly Obligation[]): readonly Obligation[] {
    return withFailures(obligations, this.#small?.failed ?? []);
  }

  /** Continues the `SmallSearch`, without the obligations whose keys are in `proved`. */
  async withSmallIntegers(
    workSeconds: number,
    conflicts: number,
    proved: ReadonlySet<string> = new Set(),
  ): Promise<void> {
    if (this.#small === null) return;
    const { budget, onDecided } = this.#options;
    const known = this.obligations();
    const failed = known.filter((o) => o.answer === "fails");
    await this.#small.run(
      budget.child({ workSeconds }),
      conflicts,
      failed,
      new Set([...searchedBefore(known), ...proved]),
    );
    if (this.#small.failed.length > 0) onDecided?.(this.obligations());
  }

  isRefuted(): boolean {
    return this.obligations().some((o) => o.answer === "fails");
  }

  /** Returns the actions that no state of this size enables, although a larger one may. */
  #disabled(): readonly string[] {
    const { isTruncated, result } = this.parts[1];
    return isTruncated && result !== null ? result.map(({ name }) => name) : [];
  }

  /** Withdraws the claim that an obligation holds up to a size if its action is never enabled there. */
  withoutVacuous(obligations: readonly Obligation[]): readonly Obligation[] {
    const disabled = this.#disabled();
    return obligations.map((o) => {
      if (o.size === undefined || o.action === null || isSpent(o.reason) || !disabled.includes(o.action)) return o;
      const reason = `${o.action} is never enabled with sets and sequences of up to ${plural(o.size, "element")}`;
      return { ...o, size: undefined, support: undefined, reason };
    });
  }

  /**
   * Raises the size towards the maximum, and beyond it while some action is never enabled. `workSeconds` limits the
   * search for a first counterexample; further ones get a budget of their own. The obligations with the keys in
   * `proved` are skipped.
   */
  async enlarge(workSeconds = Infinity, proved: ReadonlySet<string> = new Set()): Promise<void> {
    const { budget, maxErrors, triesAll = false } = this.#options;
    const limited = (seconds: number): Budget => (seconds < Infinity ? budget.child({ workSeconds: seconds }) : budget);
    const budgetForFirst = limited(workSeconds);
    let budgetForFurther: Budget | undefined;
    let budgetForEnabling: Budget | undefined;
    const { enablingSize, enablingSearch, furtherSearch, furtherExactSearch } = tuning.integerProofs;
    const mayEnable = (): boolean =>
      triesAll && this.#size < enablingSize && !this.isRefuted() && this.#disabled().length > 0;
    while ((this.#size < this.#maxSize || mayEnable()) && budget.spent() === null) {
      const known = this.obligations();
      if (this.#size >= this.#maxSize) budgetForEnabling ??= budgetForFirst.child({ workSeconds: enablingSearch });
      if (this.isRefuted()) budgetForFurther ??= limited(this.#small === null ? furtherSearch : furtherExactSearch);
      const share = budgetForFurther ?? budgetForEnabling ?? budgetForFirst;
      // `induct` raises the size one step at a time: each size costs several times the previous one, and most
      // counterexamples are small
      const larger = triesAll ? this.#size + 1 : this.#maxSize;
      const failed = known.filter((o) => o.counterexamples.length >= maxErrors);
      const skipped = searchedBefore(known);
      const found = await this.#partsWith(larger, share, failed, new Set([...skipped, ...proved]));
      const isCutShort = (share.spent() !== null || hasSkipped(found, skipped)) && budget.spent() === null;
      // keep the size, so that a later call repeats this pass
      if (isCutShort && !this.isRefuted() && !hasFailure(found)) return;
      const wasSkipped = (o: Obligation): boolean => isCutShort || proved.has(keyOf(o));
      this.parts = [
        mergeSizes(this.parts[0], found[0], wasSkipped),
        mergeSizes(this.parts[1], found[1], wasSkipped),
        mergeSizes(this.parts[2], found[2], wasSkipped),
      ];
      this.#size = larger;
      if (isCutShort) return;
    }
  }
}

const hasFailure = (parts: Parts): boolean => parts.some((part) => part.obligations.some((o) => o.answer === "fails"));

/** Returns the keys of the obligations for which an earlier run has already searched for larger counterexamples. Empty
 *  unless some obligation fails, since only then is that search optional. */
function searchedBefore(obligations: readonly Obligation[]): ReadonlySet<string> {
  const isRefuted = obligations.some((o) => o.answer === "fails");
  return new Set(obligations.filter((o) => isRefuted && o.isCached && isOpen(o)).map(keyOf));
}

/** Returns the keys of the consecution obligations that hold at any size, and so have no larger counterexample. */
const provedSteps = (obligations: readonly Obligation[]): ReadonlySet<string> =>
  new Set(obligations.filter((o) => o.kind === "consecution" && o.answer === "holds").map(keyOf));

const hasSkipped = (parts: Parts, skipped: ReadonlySet<string>): boolean =>
  parts.some((part) => part.obligations.some((o) => o.reason === "interrupted" && skipped.has(keyOf(o))));

/** Whether this section of the first-order proof must be tried, given what the quantifier-free check has left open. */
function isNeeded(section: ObligationGroup["section"], parts: Parts, length: number): boolean {
  const [openInitiation, ...others] = parts.map((part) => part.obligations.filter(isOpen));
  if (section === "initiation") return openInitiation.length > 0;
  if (section === "deadlock" || parts.some((part) => part.isTruncated)) return true;
  return (
    others.flat().some((o) => o.conjunct.name !== noDeadlock) ||
    (openInitiation.length > 0 && needsSteps(parts, length))
  );
}

/** Merges the results for two sizes: those of the larger part, unless only the smaller part has decided the obligation.
 *  `wasSkipped` tells whether the larger pass may have left an obligation undecided although the run continues. */
function mergeSizes<T>(smaller: Part<T>, larger: Part<T>, wasSkipped: (o: Obligation) => boolean): Part<T> {
  if (larger.result === null) return smaller;
  const before = new Map(smaller.obligations.map((o) => [keyOf(o), o]));
  // the smaller part omits an obligation that cannot fail at its size
  const isUntried = (o: Obligation): boolean =>
    wasSkipped(o) && larger.isTruncated && smaller.result !== null && isSpent(o.reason) && !before.has(keyOf(o));
  const tried = larger.obligations.filter((o) => !isUntried(o));
  const obligations = tried.map((o) => {
    const known = before.get(keyOf(o));
    if (o.answer !== "unknown" || o.size !== undefined || known === undefined) return o;
    // running out of a share of the budget is not a limit of the whole run
    const isSettled = known.answer !== "unknown" || known.size !== undefined;
    return known.answer === "fails" || (wasSkipped(o) && isSettled) ? known : { ...o, size: known.size };
  });
  return { ...larger, obligations };
}
