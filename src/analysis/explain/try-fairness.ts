// Looks for fairness conditions under which a violated temporal property holds. Each round adds the condition that the
// last lasso suggests, and checks the property again. No result is evidence about the model itself.
import type { Sources } from "../../core/diagnostic/index.ts";
import { call } from "../../core/ir/build.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Check, Expr, Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/index.ts";
import { checkLiveness, explore } from "../../engines/bfs/explore.ts";
import type { ExploreOptions } from "../../engines/bfs/explore-options.ts";
import type { Evidence } from "../../semantics/verdict/evidence.ts";
import { silentReporter } from "../../semantics/verdict/report.ts";
import type { Restriction } from "../../semantics/verdict/verdict.ts";
import { abandonAfter, type Budget, epochSeconds, tuning } from "../../runtime/index.ts";
import { aspectOf, searchedExpressions } from "../../engines/shared/states/aspect.ts";
import { forbidsSearch } from "./exit-to-goal.ts";
import { missedGoal } from "./starvation.ts";
import { whole } from "./sub-actions.ts";
import { type Loop, loopOf, type Remedy, remediesOf, remedyOf } from "./unfair-actions.ts";
import { lackIn } from "../../semantics/verdict/fact.ts";

/** The result of trying further fairness conditions. `within`: the constraints that have cut the search. */
export type FairnessTrial =
  /** A complete search with these conditions has a fair behaviour, and none that violates the property. */
  | { readonly kind: "holds"; readonly conditions: readonly string[]; readonly within: readonly Restriction[] }
  /** With these conditions, another behaviour violates it. */
  | { readonly kind: "violated"; readonly conditions: readonly string[] }
  /** A complete search has no state with the goal. */
  | {
      readonly kind: "unreachable";
      readonly goal: string;
      readonly deadActions: readonly string[];
      readonly within: readonly Restriction[];
    };

const maxRounds = 8;

/** Tries to repair the violation of `property` by `lasso`, within `tuning.budgets.fairnessTrial`. Null if it has no
 *  result. Precondition: the problem has all behaviours of the model. */
export async function tryFairness(
  given: Problem,
  property: string,
  lasso: Trace,
  sources: Sources,
  parent: Budget,
): Promise<FairnessTrial | null> {
  const liveness = given.liveness.filter(({ name }) => name === property);
  const problem: Problem = { ...aspectOf(given, "behaviours"), liveness, postcondition: null };
  const { program, fairness } = problem;
  const safety = checksOf(given, "required").filter(({ name }) => name === property);
  const named = [...liveness, ...safety, ...program.assumptions].map(({ expr }) => expr);
  if ([...searchedExpressions(problem), ...fairness, ...named].some((e) => forbidsSearch(program, e))) return null;
  const budget = parent.child({ workSeconds: tuning.budgets.fairnessTrial });
  let added: readonly Remedy[] = [];
  let trace = lasso;
  for (let round = 0; round < maxRounds && budget.spent() === null; round++) {
    const missed = missedGoal(problem, trace, property, sources);
    const loop = loopOf(program, trace, sources);
    const { remedies, outlook } = remediesOf(problem, loop, missed?.goal ?? null);
    if (round === 0 && outlook !== "reachable" && missed?.goal != null) {
      const unreachable = await searchGoal(problem, missed.goal, missed.starvation.goal, budget);
      if (unreachable !== null) return unreachable;
    }
    if (outlook === "unreachable") break;
    const remedy = fairnessOfNext(problem, loop) ?? remedies.find(({ unfair }) => !unfair.isStrong) ?? remedies.at(0);
    if (remedy === undefined) break;
    const tried = [...added, remedy];
    const result = await checkWith(problem, tried, budget);
    if (result === null) break;
    if ("within" in result) {
      // the lasso may have ended the run before a violation of the property's safety part
      if (safety.length > 0 && completeWithin(await checkSafety(problem, safety, budget)) === null) return null;
      return { kind: "holds", conditions: textsOf(await needed(problem, tried, budget)), within: result.within };
    }
    added = tried;
    trace = result.lasso;
  }
  return added.length === 0 ? null : { kind: "violated", conditions: textsOf(added) };
}

/** Returns the usual condition for a spec without fairness that just stops. */
function fairnessOfNext({ next, fairness }: Problem, loop: Loop): Remedy | null {
  if (next === null || fairness.length > 0 || loop.states.length > 1) return null;
  const find = (): Remedy | null => remedyOf(loop, whole(next), { expr: next, frames: [] });
  return abandonAfter(tuning.budgets.starvation, find) ?? null;
}

const textsOf = (remedies: readonly Remedy[]): readonly string[] => remedies.map(({ unfair }) => unfair.condition);

const searchOptions = (budget: Budget): ExploreOptions => ({
  depth: null,
  workers: 1,
  compile: "never",
  seed: 1,
  budget: budget.child(),
  now: epochSeconds,
});

/** Returns the restrictions of a search that is complete and has found nothing; null for any other. */
function completeWithin({ findings, omissions, covered }: Evidence<unknown>): readonly Restriction[] | null {
  const isComplete = covered.length > 0 && covered.every(({ extent, hasGaps }) => extent === "all" && hasGaps !== true);
  return isComplete && findings.length === 0 && omissions.length === 0 ? (covered[0].within ?? []) : null;
}

/** Checks the property with further conditions. Null if it is undecided, or holds because no behaviour is fair. */
async function checkWith(
  problem: Problem,
  remedies: readonly Remedy[],
  budget: Budget,
): Promise<{ readonly lasso: Trace } | { readonly within: readonly Restriction[] } | null> {
  if (budget.spent() !== null) return null;
  const fairness = [...problem.fairness, ...remedies.map(({ formula }) => formula)];
  const evidence = await checkLiveness({ ...problem, fairness }, searchOptions(budget));
  const [finding] = evidence.findings;
  if (finding?.kind === "violated") return { lasso: finding.trace };
  const within = completeWithin(evidence);
  return within === null || lackIn(evidence) !== null ? null : { within };
}

/** Drops the conditions that later ones have made redundant, as far as the budget allows. */
async function needed(problem: Problem, sufficient: readonly Remedy[], budget: Budget): Promise<readonly Remedy[]> {
  let kept = sufficient;
  for (const remedy of sufficient.slice(0, -1)) {
    const others = kept.filter((other) => other !== remedy);
    const result = await checkWith(problem, others, budget);
    if (result !== null && "within" in result) kept = others;
  }
  return kept;
}

function checkSafety(problem: Problem, checks: readonly Check[], budget: Budget): Promise<Evidence> {
  const query: Problem = { ...problem, checks: [...problem.checks, ...checks], liveness: [], fairness: [] };
  return explore(query, searchOptions(budget), silentReporter);
}

/** Searches all states for the goal. Null unless it is unreachable. */
async function searchGoal(problem: Problem, goal: Expr, text: string, budget: Budget): Promise<FairnessTrial | null> {
  const never: Check = { name: text, expr: call("~", goal), span: goal.span, about: "state", role: "required" };
  const evidence = await checkSafety(problem, [never], budget);
  const within = completeWithin(evidence);
  if (within === null) return null;
  const dead = (evidence.details.untaken ?? []).filter(({ steps }) => steps === null);
  return { kind: "unreachable", goal: text, deadActions: dead.map(({ name }) => name), within };
}
