import { explainBriefly } from "../../analysis/explain/index.ts";
import { problemOfObligation } from "./problem-of-obligation.ts";
import type { Suggestions } from "../answer/answer.ts";
import { remember } from "../../base/remember.ts";
import { Probe } from "../../engines/shared/cross-check/probe.ts";
import type { Obligation } from "../../proofs/induction/obligation.ts";
import type { ResultCache } from "../../proofs/induction/result-cache.ts";
import type { Expr, NamedExpr, Problem, VariableId } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { mentionedVariables } from "../../core/ir/mentioned-variables.ts";
import type { Model } from "../../frontend/model/index.ts";
import { type Budget, checkpoint, tuning } from "../../runtime/index.ts";
import { mineCandidates } from "../../proofs/integers/mine-candidates.ts";
import type { Row } from "../../proofs/integers/scopes.ts";
import { badVariants } from "../../proofs/lemmas/bad-variants.ts";
import type { Conjecture, LemmaMiner, Penalty } from "../../proofs/lemmas/lemma-miner.ts";
import { spread } from "../../proofs/lemmas/vocabulary.ts";
import { proofModule } from "../../proofs/candidates/proof-module.ts";
import { typeInvariant } from "../../proofs/integers/type-invariant.ts";
import { withLengths } from "../../proofs/candidates/search-types.ts";
import { type Learner, sufficientLemmas } from "./sufficient-lemmas.ts";
import type { InductionTask } from "./pose-induction.ts";
import { WorkShare } from "./work-share.ts";
import { type Conjectures, type Failed, keptConjectures } from "./kept-conjectures.ts";
import { minerFor, namesFor, sampledTypes, specPrinter } from "../../proofs/candidates/lemma-module.ts";

/**
 * The miner prefers cheap formulas; a comparison costs 1. Linear inequalities may compare unrelated numbers, so they
 * are priced to win only if no clause of two literals does as well.
 */
const linearCost = 2.6;
const maxLiterals = 4;
/** An atom about a variable that the counterexample does not read costs as much as two other atoms. */
const unreadCost = 1;

/** Lemmas that demand further messages soon exclude all states with only a few, and then merely seem to suffice. */
const witnessPenalty: Penalty = (e) => (e.kind === "exists" && e.body.kind !== "forall" ? 3 : 0);

/** In a generated type, each UNION is a set of partial functions, which are too many to enumerate. */
function withLazyUnions(type: Expr): Expr {
  const e = mapParts(type, withLazyUnions);
  return e.kind === "builtin" && e.operator === "UNION" ? { ...e, isLazy: true } : e;
}

/** Returns conjectures that exclude the first states of the counterexamples to induction, and hold in a sample of the
 *  reachable states; undefined if a complete search finds none. */
export async function suggestLemmas(
  model: Model,
  task: InductionTask,
  obligations: readonly Obligation[],
  sample: () => readonly Row[],
  budget: Budget,
  cache: ResultCache,
): Promise<Suggestions | undefined> {
  const { problem, candidate } = task;
  const failed = obligations.flatMap((obligation) => {
    const state = firstState(obligation, problem);
    return state === null ? [] : [{ obligation, state }];
  });
  if (failed.length === 0 || budget.spent() !== null) return undefined;
  const samples = sample();
  if (samples.length === 0) return undefined;
  const print = specPrinter(model, problem);
  const probe = new Probe(problem, undefined, Infinity);
  const truth = (expr: Expr, state: Row): unknown => probe.truth({ ...candidate, expr }, 1, state);
  const isPlausible = (e: Expr): boolean => print(e) !== null && samples.every((state) => truth(e, state) === true);
  const { found, isCutShort } = await keptConjectures(problem.program, cache, failed, isPlausible, () =>
    mineLemmas(model, task, failed, samples, budget),
  );
  const names = namesFor(model, problem.program);
  let number = 0;
  const nextName = (): string => (names.mayBind(`Lemma${++number}`) ? `Lemma${number}` : nextName());
  const lemmas = found.map((expr) => ({
    name: nextName(),
    text: print(expr) ?? "",
    excludes: failed
      .filter(({ state }) => truth(expr, state) === false)
      .map(({ obligation: { conjunct, action } }) => ({ conjunct: conjunct.name, action })),
  }));
  if (isCutShort) return { sampledStates: samples.length, lemmas, isCutShort };
  return lemmas.length === 0 ? undefined : { sampledStates: samples.length, lemmas };
}

/** Mines lemmas against the counterexamples in turn. Returns null if the budget is spent. */
async function mineLemmas(
  model: Model,
  task: InductionTask,
  failed: readonly Failed[],
  samples: readonly Row[],
  budget: Budget,
): Promise<Conjectures | null> {
  const { problem, candidate } = task;
  const limits = tuning.lemmas.suggest;
  const print = specPrinter(model, problem);
  const share = new WorkShare(budget, limits.seconds);
  const prepared = share.run(() => {
    const module = proofModule(model, problem);
    const types = sampledTypes(module.glossary, [...samples, ...failed.map(({ state }) => state)]);
    const linear = mineCandidates(types, spread(samples, 2 * tuning.lemmas.seeds), [], module.glossary, 0);
    const more = linear.slice(0, tuning.integerProofs.candidates).map((expr) => ({ expr, cost: linearCost }));
    const miner = minerFor(module, types, samples, (e) => print(e) !== null, { more, isAdvice: true });
    const unbounded = types.map((type) => withLengths(type, () => undefined));
    return { miner, types: () => typeInvariant(unbounded, module.glossary).map(withLazyUnions) };
  });
  if (budget.spent() !== null) return null;
  if (prepared === undefined) return { found: [], stoppedAfter: share.isSpent ? 0 : null, isCutShort: share.isSpent };
  const { miner, types } = prepared;
  const probe = new Probe(problem);
  const found: Expr[] = [];
  let addressed = 0;
  let stoppedAfter: number | null = null;
  for (const [i, { obligation, state }] of failed.entries()) {
    await checkpoint(budget.signal);
    share.run(() => {
      if (addressed === limits.obligations || found.some((lemma) => !miner.holds(lemma, state))) return;
      // no lemma makes a false conjunct inductive
      if (samples.some((sample) => miner.fails(obligation.conjunct.expr, sample))) return;
      addressed++;
      const isBad = counterexampleTest(problem, candidate, obligation, miner, probe);
      const bad = badVariants(state, samples, isBad, (limit) => probe.sampler.below(limit));
      const conjectures = miner.against(bad, maxLiterals, unreadPenalty(model, problem, obligation));
      for (const lemma of diverseLemmas(problem, conjectures)) found.push(lemma);
    });
    if (addressed === limits.obligations || share.isSpent) stoppedAfter ??= i + 1;
  }
  const against: Learner["against"] = (bad, minExcluded) =>
    miner.against(bad, maxLiterals, witnessPenalty, minExcluded);
  const best = found.length === 0 ? [] : await sufficientLemmas(task, failed, { first: found, against, types }, budget);
  if (budget.spent() !== null) return null;
  const others = found.filter((lemma) => !best.map(print).includes(print(lemma)));
  return { found: [...best, ...others], stoppedAfter, isCutShort: share.isSpent && best.length === 0 };
}

/**
 * Yields the first few conjectures that are about different variables. One that mentions all variables of an earlier
 * one is mostly a rewording or a special case of it.
 */
function* diverseLemmas({ program }: Problem, conjectures: Iterable<Conjecture>): Generator<Expr, void, void> {
  const { count } = tuning.lemmas.suggest;
  const subjects: (readonly VariableId[])[] = [];
  let tried = 0;
  for (const { expr } of conjectures) {
    const subject = [...mentionedVariables(program, expr)];
    if (!subjects.some((earlier) => earlier.every((v) => subject.includes(v)))) {
      yield expr;
      subjects.push(subject);
    }
    if (subjects.length === count || ++tried === 2 * count) return;
  }
}

/** Returns the state before the step of a counterexample to induction; null if the obligation has no such state. */
function firstState({ kind, answer, counterexamples: [verdict] }: Obligation, { program }: Problem): Row | null {
  if (kind === "initiation" || answer !== "fails" || verdict === undefined || !("trace" in verdict)) return null;
  const { variables, states } = verdict.trace;
  const values = program.variables.flatMap(({ name }) => states[0]?.values[variables.indexOf(name)] ?? []);
  return values.length === program.variables.length ? values : null;
}

/**
 * Returns a penalty for formulas about variables that the obligation's counterexample does not read. Minimization gives
 * those their initial values, which contradict the rest of the state by accident.
 */
function unreadPenalty({ sources }: Model, problem: Problem, obligation: Obligation): Penalty {
  const [verdict] = obligation.counterexamples;
  if (verdict.kind !== "violated") return () => 0;
  const { program } = problem;
  const { variables } = explainBriefly(problemOfObligation(problem, obligation, verdict), verdict, sources);
  const isRead = (v: VariableId): boolean => variables.includes(program.variables[v].name);
  return remember((e: Expr) => ([...mentionedVariables(program, e)].every(isRead) ? 0 : unreadCost), new WeakMap());
}

/** Returns a test for whether a state is also a counterexample to the obligation, by any action. */
function counterexampleTest(
  { next }: Problem,
  candidate: NamedExpr,
  { kind, conjunct }: Obligation,
  miner: LemmaMiner,
  probe: Probe,
): (state: Row) => boolean {
  const fails = (state: Row): boolean => miner.fails(conjunct.expr, state);
  return (state) => {
    if (!miner.holds(candidate.expr, state)) return false;
    if (kind === "safety" || next === null) return fails(state);
    const successors = probe.successors(next, state);
    return successors !== undefined && "states" in successors && successors.states.some(fails);
  };
}
