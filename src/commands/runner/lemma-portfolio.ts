// When an induction fails, its lemmas are either false or too weak. Searching the reachable states tells which.
import type { Checked, LemmaTest } from "../answer/index.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Check, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { createBeforeAssumptions } from "../../semantics/evaluator/index.ts";
import { wrongWith } from "../../semantics/verdict/check-assumptions.ts";
import { constraintsOf } from "../../semantics/verdict/restriction.ts";
import { isCounterexample, type Restriction, isComplete } from "../../semantics/verdict/verdict.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import type { LemmaSearch as Plan } from "../induct/test-failing-lemmas.ts";
import { abandonAfter, tuning } from "../../runtime/index.ts";
import { inlineOptions, type Run } from "../task/run.ts";
import { checkInline } from "./run-check.ts";
import { requestWith } from "../portfolio/index.ts";
import type { Strategy, Subject } from "../portfolio/strategy.ts";
import { unanswered } from "../../semantics/verdict/evidence.ts";
import { checkOf } from "../../proofs/induction/is-property.ts";

/**
 * Tests state predicates and the actions of properties on the reachable states of the problem, with the searches of `check` in this thread. After
 * each false lemma, the searches start again for the remaining ones.
 *
 * Preconditions: the names of the lemmas are distinct, and no ASSUME is false.
 */
export async function testLemmas(given: Subject, lemmas: readonly NamedExpr[], plan: Plan): Promise<LemmaTest[]> {
  const { model, problem, run } = given;
  const { isWithin } = plan;
  const searched = withEvaluableAssumptions(isWithin ? withinActionConstraints(problem) : problem);
  const mayLeaveConstraint = !isWithin && checksOf(problem, "restriction", "step").length > 0;
  const within = isWithin ? constraintsOf(problem) : null;
  const tests: LemmaTest[] = [];
  let open = lemmas.map(checkOf);
  while (open.length > 0 && run.budget.spent() === null) {
    const answer = await search(model, withLemmasAsInvariants(searched, open), run, plan);
    const { verdict } = answer;
    const lemma = "property" in verdict ? open.find(({ name }) => name === verdict.property) : undefined;
    if (lemma === undefined || !isCounterexample(verdict))
      return [...tests, ...open.map((survivor) => unrefuted(survivor, answer, within))];
    tests.push({ lemma, status: "false", counterexample: verdict, mayLeaveConstraint });
    open = open.filter((other) => other !== lemma);
  }
  return tests;
}

function withinActionConstraints(problem: Problem): Problem {
  const { next } = problem;
  const constraints = checksOf(problem, "restriction", "step").map(({ expr }) => expr);
  return { ...problem, next: next && { kind: "and", items: [next, ...constraints], span: next.span } };
}

/** Drops the ASSUMEs that only a solver can decide, at which the searches would stop. The others stay, since they may
 *  set registers. */
function withEvaluableAssumptions(problem: Problem): Problem {
  const { program, checkDeadlock } = problem;
  const { evaluator } = createBeforeAssumptions(program, { deadlock: checkDeadlock });
  const assumptions = program.assumptions.filter((assumption) => wrongWith(assumption, evaluator) === null);
  if (assumptions.length === program.assumptions.length) return problem;
  return { ...problem, program: { ...program, assumptions } };
}

/** Returns the problem with the lemmas as its only invariants. A lemma need not be symmetric or determined by the VIEW,
 *  so SYMMETRY and VIEW are dropped. */
function withLemmasAsInvariants(problem: Problem, lemmas: readonly Check[]): Problem {
  const checks = [...checksOf(problem, "restriction"), ...lemmas];
  const dropped = { view: null, symmetry: null, postcondition: null, periodic: null };
  return { ...problem, ...dropped, checks, liveness: [], fairness: [], checkDeadlock: false };
}

/** Runs the searches of `check`, without the provers, until an invariant is violated or the work is spent. */
async function search(given: Model, problem: Problem, run: Run, { workSeconds }: Plan): Promise<Checked> {
  const invariants = checksOf(problem, "required").map(({ name }) => name);
  const model: Model = { ...given, request: { ...given.request, invariants, properties: [] }, problem };
  const { length, headStart, weights, overrun } = tuning.counterexamplesToInduction.test;
  const options = { ...inlineOptions, length, beyondLength: true, crossCheck: run.crossCheck };
  const requests = (["bounded", "explore", "walks"] as const).map((name) => {
    const request = requestWith(name, options, { weight: weights[name] });
    if (name === "bounded") return { ...request, delay: headStart };
    return { ...request, load: async () => abandonedAfter(await request.load(), overrun * workSeconds) };
  });
  const objective = { options: {}, workSeconds, shortening: workSeconds / 2 };
  return checkInline({ model, posed: pose(model), problem, run }, requests, objective);
}

/** Imposes a hard work limit on a strategy. An explicit search yields only between states or walks, and a lemma over
 *  the subsets of a growing set can take minutes in one of them. */
function abandonedAfter(strategy: Strategy, seconds: number): Strategy {
  const abandoned = unanswered("interrupted", "out of work");
  return {
    ...strategy,
    run: async (task) => (await abandonAfter({ taskSeconds: seconds }, () => strategy.run(task))) ?? abandoned,
  };
}

/** Returns the result for a lemma that the search has not refuted. It is "untested" if another error ended the search. */
function unrefuted(lemma: NamedExpr, answer: Checked, within: readonly Restriction[] | null): LemmaTest {
  const { verdict, depth, details } = answer;
  if (isCounterexample(verdict)) return { lemma, status: "untested", error: verdict };
  return {
    lemma,
    status: isComplete(verdict) ? "true" : "unrefuted",
    depth,
    engine: details.engines?.find((summary) => depth > 0 && summary.depth === depth)?.engine,
    states: details.engines?.find(({ engine }) => engine === "explore")?.states?.distinct ?? 0,
    walks: details.coverage?.walks ?? 0,
    within: within ?? ("within" in verdict ? (verdict.within ?? []) : []),
  };
}
