// Bounded model checking of specs that draw random values, as with `RandomElement`. The spec is rewritten so that each
// draw is a nondeterministic choice; see NOTE(random choices).
import { plural } from "../../base/format-count.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { neverDone, type Reporter } from "../../semantics/verdict/report.ts";
import { errorIn, type Evidence, mapFindings, withdrawn, withOmissions } from "../../semantics/verdict/evidence.ts";
import { isSuccess, type Verdict, unknownVerdict } from "../../semantics/verdict/verdict.ts";
import type { Hoisted } from "../../frontend/generate/index.ts";
import { mayDisable, withRandomChoices } from "../../frontend/generate/random/index.ts";
import type { Omission } from "../../semantics/verdict/omission.ts";
import { verdictOf, verdictsOf } from "../../semantics/verdict/conclude.ts";

/** Runs one search. `isRewritten` means that the problem differs from the original, so the original's lemmas do not
 *  apply and no partial result is final. */
export type DrawSearch = (problem: Problem, reporter: Reporter, isRewritten: boolean) => Promise<Evidence>;

/** The omission of an error that the rewritten problem has, but the original may not. */
const unconfirmed = (detail: string): Omission => ({ reason: "unconfirmed", detail, depth: -1 });

/** Runs a search, and repeats it on the rewritten problem if it fails on a random operator.
 *
 *  A LET definition or an argument may draw its value once, or again at each use. So a counterexample counts only if it
 *  exists with one draw, and a success only if it holds with a draw at each use. */
export async function withDraws(problem: Problem, reporter: Reporter, search: DrawSearch): Promise<Evidence> {
  const plain = await search(problem, reporter, false);
  const isUndecided = verdictsOf(plain).every(
    (v) => v.kind === "unknown" && v.reason === "incomplete" && v.cause !== "walks",
  );
  const drawnOnce = isUndecided ? withRandomChoices(problem, "once") : null;
  if (drawnOnce === null) return plain;
  const found = await searchRewritten(drawnOnce, reporter, search);
  if (!drawnOnce.hasShared || errorIn(found) !== undefined) return found;
  const drawnAtEachUse = withRandomChoices(problem, "each use");
  const atEachUse = drawnAtEachUse === null ? plain : await searchRewritten(drawnAtEachUse, reporter, search);
  if (errorIn(atEachUse) === undefined) return atEachUse;
  const detail = "there is an error only if a LET definition or an argument draws a random value at each use";
  return withOmissions({ ...withdrawn(atEachUse, detail), details: {} }, [unconfirmed(detail)]);
}

/** Searches the rewritten problem. Whatever the rewriting does not preserve becomes `unknown`: temporal properties,
 *  deadlocks that depend on a draw, and errors in an action that the original might not evaluate. */
async function searchRewritten(rewritten: Hoisted, reporter: Reporter, search: DrawSearch): Promise<Evidence> {
  const { problem, hasShared, isEager } = rewritten;
  const skipsDeadlock = problem.checkDeadlock && mayDisable(rewritten);
  const isPartial = skipsDeadlock || hasShared;
  const found = await search(
    { ...problem, checkDeadlock: problem.checkDeadlock && !skipsDeadlock, liveness: [], fairness: [] },
    isPartial ? neverDone(reporter) : reporter,
    true,
  );
  const doubts: Omission[] = [];
  const result = mapFindings(found, (verdict): Verdict => {
    if (isEager && (verdict.kind === "assert" || (verdict.kind === "evaluation-error" && verdict.property === null))) {
      const { message, span } = verdict.diagnostic;
      const detail = `for some random values, an action may fail: ${message}`;
      doubts.push(unconfirmed(detail));
      return { ...unknownVerdict(detail), span };
    }
    return verdict;
  });
  const searched = verdictsOf(result).find(isSuccess) ?? verdictOf(result);
  if (searched.kind !== "holds" && searched.kind !== "unknown") return result;
  const temporal = searched.kind === "holds" && !skipsDeadlock ? problem.liveness : [];
  const weakened = withOmissions(result, [
    ...doubts,
    ...(skipsDeadlock ? [openDeadlock(searched.depth)] : []),
    ...temporal.map(({ name, span }): Omission => {
      const detail = `${name} was not checked: the spec draws random values`;
      return { reason: "unsupported", detail, span, checks: [name], depth: searched.depth };
    }),
  ]);
  const verdict = verdictOf(weakened);
  return verdict.kind === "unknown" ? { ...weakened, depth: verdict.depth } : weakened;
}

/** The omission of the deadlock check by a search that has found no other error in `steps` steps. */
function openDeadlock(steps: number): Omission {
  const rest = `the other checks found no error in ${plural(steps, "step")}`;
  const detail = `whether a state is a deadlock depends on random values (--no-deadlock skips this check); ${rest}`;
  return { reason: "unsupported", detail, depth: -1 };
}
