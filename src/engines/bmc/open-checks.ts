import { plural } from "../../base/format-count.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { checksOf, withoutNamed } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Wrong } from "../../core/ir/wrong.ts";
import { isUnsupported, locationOf, type Target } from "../../../encodings/tla/index.ts";
import type { Omission } from "../../semantics/verdict/omission.ts";
import { subjectOf } from "./subject.ts";
import { tuning, workwatch } from "../../runtime/index.ts";
import type { IntegerTable } from "../../solver/term/integer-table.ts";

/** The checks that a search has left undecided so that it can continue with the others. Once a check is open, the
 *  search can still find a violation, but no further depth counts as complete. */
export class OpenChecks {
  /** The problem without the checks that were dropped. */
  rest: Problem;
  /** The names of the violated checks that the search has gone on without. */
  readonly violated: string[] = [];
  /** The counterexamples that were neither confirmed nor refuted, as warnings. */
  readonly unconfirmed: Diagnostic[] = [];
  readonly #reasons: Omission[] = [];
  /** The descriptions of the queries that ran out of budget. */
  readonly #postponed = new Set<string>();
  readonly #attempt: number;
  readonly #worked = workwatch();
  /** The work of the search when it postponed its first query. */
  #workBeforePostponing: number | undefined;
  /** How often a query without nonlinear arithmetic was postponed. */
  #linearPostponed = 0;
  /** Whether the search has left out the behaviours that exceed a limit. */
  #omitsBehaviours = false;

  /** `attempt` is the number of earlier searches, each of which was restarted because it postponed a query. */
  constructor(problem: Problem, attempt: number) {
    this.#attempt = attempt;
    this.rest = problem;
  }

  get isEmpty(): boolean {
    return this.#reasons.length === 0;
  }

  /** Whether a search without a budget could decide more. */
  get hasPostponed(): boolean {
    return this.#postponed.size > 0;
  }

  /** Whether all checks were dropped, so that there is no reason to continue. */
  get #areAllDropped(): boolean {
    const { checkDeadlock, liveness } = this.rest;
    return !this.isEmpty && !checkDeadlock && liveness.length + checksOf(this.rest, "required").length === 0;
  }

  /** Whether the search should end: no check is left, or it is time for the next attempt. */
  get endsSearch(): boolean {
    return this.#areAllDropped || this.#linearPostponed >= tuning.integers.maxPostponed;
  }

  /** Returns the work seconds after which a query is postponed, or undefined for no limit. Only integer queries have a
   *  limit, and linear ones only in the first attempt. Postponing makes the search start again, so a query may take as
   *  long as that would. */
  budget({ variables, isNonlinear }: IntegerTable): number | undefined {
    const { firstAttempt, nonlinearGrowth } = tuning.integers;
    if (variables === 0 || (this.#attempt > 0 && !isNonlinear)) return undefined;
    return Math.max(firstAttempt * nonlinearGrowth ** this.#attempt, this.#workBeforePostponing ?? this.#worked());
  }

  /** Skips a query that has spent its budget; the check is tried again at the next depth. */
  postpone(claim: Wrong, { isNonlinear }: IntegerTable): void {
    this.#workBeforePostponing ??= this.#worked();
    if (!isNonlinear) this.#linearPostponed++;
    this.#postponed.add(subjectOf(claim).about);
    this.#reasons.push({ reason: "undecided", detail: `the solver did not decide ${subjectOf(claim).about}` });
  }

  /** Whether the claim was decided for all shorter behaviours, so that a counterexample to it is a shortest one. */
  isShortest(claim: Wrong): boolean {
    return !this.#omitsBehaviours && !this.#postponed.has(subjectOf(claim).about);
  }

  /** Records that the search goes on without the behaviours that exceed a limit. */
  omit(reason: Omission): void {
    this.#reasons.push(reason);
    this.#omitsBehaviours = true;
  }

  /** Drops a check for all further depths. */
  drop(claim: Wrong, reason: Omission): void {
    this.#reasons.push(reason);
    if (claim.kind === "deadlock") this.rest = { ...this.rest, checkDeadlock: false };
    else if (checksOf(this.rest, "required").some((check) => check === claim.check))
      this.rest = { ...this.rest, checks: this.rest.checks.filter((check) => check !== claim.check) };
  }

  /** Drops the checks of this name, which is decided. */
  dropViolated(name: string): void {
    this.violated.push(name);
    this.rest = withoutNamed(this.rest, [name]);
  }

  /** Whether the claim is about a check that `dropViolated` has dropped. */
  isDecided(claim: Wrong): boolean {
    return claim.kind !== "deadlock" && claim.check?.role === "required" && this.violated.includes(claim.check.name);
  }

  /** Returns the targets (the formulas for an error) of the remaining checks. A check that cannot be encoded is
   *  dropped. */
  encode(targetsOf: (problem: Problem) => readonly Target[]): Target[] {
    const checks = (["state", "initial state", "step"] as const).flatMap((about) =>
      checksOf(this.rest, "required", about),
    );
    return checks.flatMap((check) => {
      try {
        return targetsOf({ ...this.rest, checks: [check] });
      } catch (error) {
        if (!isUnsupported(error)) throw error;
        this.drop({ kind: "violated", check }, { reason: "unsupported", detail: error.message, ...locationOf(error) });
        return [];
      }
    });
  }

  /** Returns what is open. All checks were decided up to `depth`, and the remaining ones up to `searched`. */
  omissions(depth: number, searched: number): readonly Omission[] {
    const distinct = this.#reasons.filter(
      ({ detail }, i) => this.#reasons.findIndex((other) => other.detail === detail) === i,
    );
    const hasGoneOn = !this.#areAllDropped && !this.#omitsBehaviours && searched > Math.max(1, depth);
    const rest = hasGoneOn ? `; the other checks found no error in ${plural(searched, "step")}` : "";
    return distinct.map((one, i) => ({ ...one, depth, detail: one.detail + (i === distinct.length - 1 ? rest : "") }));
  }
}
