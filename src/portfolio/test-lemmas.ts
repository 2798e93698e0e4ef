import type { Checked, EngineName, LemmaTest } from "../answer/index.ts";
import { checksOf } from "../core/ir/checks-of.ts";
import type { Check, NamedExpr, Problem } from "../core/ir/ir.ts";
import { isCounterexample } from "../eval/verdict/verdict.ts";
import { type Model, pose } from "../frontend/model/index.ts";
import { tuning } from "../runtime/index.ts";
import { newAttempt, violationsIn } from "./attempt.ts";
import { conclude, hidesStates } from "./conclude.ts";
import { endOfRun } from "./end-of-run.ts";
import { inlineExecutor } from "./executors.ts";
import type { Options } from "./options.ts";
import { optionsOf } from "./plan-check.ts";
import { type Policy, Portfolio } from "./portfolio.ts";
import { strengthOf } from "./rank.ts";
import type { Run } from "./run/options.ts";
import { checkStrategies } from "./strategies.ts";
import { coversBehaviours, coversStates, isProver } from "./traits.ts";

/** Tests state predicates on the reachable states of the problem, with the searches of `check` in this thread. They get
 *  `workSeconds` of counted work, and as much again for the other lemmas after each false one. Precondition: the names
 *  of the lemmas are distinct. */
export async function testLemmas(
  model: Model,
  problem: Problem,
  lemmas: readonly NamedExpr[],
  run: Run,
  workSeconds: number,
): Promise<readonly LemmaTest[]> {
  const tests: LemmaTest[] = [];
  let open = lemmas.map((lemma): Check => ({ ...lemma, role: "required", about: "state" }));
  while (open.length > 0 && run.budget.spent() === null) {
    const answer = await search(model, checking(problem, open), run, workSeconds);
    const { verdict } = answer;
    const lemma = "property" in verdict ? open.find(({ name }) => name === verdict.property) : undefined;
    if (lemma === undefined || !isCounterexample(verdict))
      return [...tests, ...open.map((one) => unrefuted(one, answer))];
    tests.push({ lemma, status: "false", counterexample: verdict });
    open = open.filter((one) => one !== lemma);
  }
  return tests;
}

/** A lemma need not be symmetric or determined by the VIEW, so both are dropped. */
function checking(problem: Problem, lemmas: readonly Check[]): Problem {
  const checks = [...checksOf(problem, "restriction"), ...lemmas];
  const dropped = { view: null, symmetry: null, postcondition: null, periodic: null };
  return { ...problem, ...dropped, checks, liveness: [], fairness: [], checkDeadlock: false };
}

async function search(given: Model, problem: Problem, outer: Run, workSeconds: number): Promise<Checked> {
  const invariants = checksOf(problem, "required").map(({ name }) => name);
  const model: Model = { ...given, request: { ...given.request, invariants, properties: [] }, problem };
  const run: Run = { ...outer, reporter: { step: () => {}, note: () => {} } };
  const { length, headStart, weights } = tuning.counterexamplesToInduction.test;
  const goal = { length, asksFor: "all", hasTimeLimit: true, maxErrors: 1 } as const;
  const policy: Policy<EngineName> = {
    endsAt: ({ attempts }) => {
      const end = endOfRun(attempts, goal);
      const found = violationsIn(attempts).map(({ seconds }) => seconds);
      return Math.min(end, found.length === 0 ? workSeconds : Math.min(...found) + workSeconds / 2);
    },
    weight: (_, name) => weights[name],
    react: () => {},
  };
  const portfolio = new Portfolio(inlineExecutor({ model, problem, run }), policy, 1, run);
  const options: Options = {
    length,
    beyondLength: true,
    diskMegabytes: 0,
    minimize: "quick",
    findVacuous: false,
    crossCheck: run.crossCheck,
  };
  for (const strategy of checkStrategies) {
    const attempt = newAttempt(strategy.name, hidesStates(problem));
    if (isProver(attempt)) continue;
    const delay = coversBehaviours(attempt) ? headStart : 0;
    portfolio.add({ strategy, options: optionsOf(strategy.name, options, 1) }, delay, attempt);
  }
  return conclude(model, pose(model), await portfolio.run(), run);
}

function unrefuted(lemma: NamedExpr, { verdict, depth, details }: Checked): LemmaTest {
  if (isCounterexample(verdict)) return { lemma, status: "untested", error: verdict };
  return {
    lemma,
    status: strengthOf(verdict) === "complete" ? "true" : "unrefuted",
    depth,
    states: details.engines?.find(coversStates)?.states?.distinct ?? 0,
    walks: details.coverage?.walks ?? 0,
    within: "within" in verdict ? (verdict.within ?? []) : [],
  };
}
