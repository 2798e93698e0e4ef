import { remember } from "../../base/remember.ts";
import { type Answer, budgetSpent } from "../../solver/solver.ts";
import { blastingSolver, inconclusive } from "../../solver/blasting-solver.ts";
import { smallSolver } from "../../proofs/induction/small-search.ts";
import type { Expr } from "../../core/ir/ir.ts";
import { decodeState } from "../../../encodings/tla/index.ts";
import { type Budget, tuning } from "../../runtime/index.ts";
import type { Term } from "../../solver/term/term-table.ts";
import type { Row } from "../../proofs/integers/scopes.ts";
import type { Conjecture } from "../../proofs/lemmas/lemma-miner.ts";
import type { Workbench } from "./explain-failure.ts";
import { type FailureFormulas, failureFormulas } from "./failure-formulas.ts";
import { type Failed, noConjectures, type Ranking } from "./kept-conjectures.ts";
import { WorkShare } from "./work-share.ts";

/** The source of conjectures. */
export interface Learner {
  /** The conjectures against the first counterexamples. */
  readonly first: readonly Expr[];
  /** Yields conjectures that exclude the first of these states, and at least `minExcluded` in all. */
  readonly against: (bad: readonly Row[], minExcluded: number) => Iterator<Conjecture, void>;
  /** Returns the conjuncts that such a state must satisfy. */
  readonly types: () => readonly Expr[];
}

/** The conjectures that are assumed together, and the most of them that are worth showing. */
const maxAssumed = 14;
const maxNeeded = 3;
/** The search for one conjecture ends after so many that suffice, but need further lemmas themselves. */
const maxUnpreserved = 3;

/**
 * Returns a few conjectures with which the first failed obligation seems to hold; none if it finds none. It prefers one
 * that every step preserves, and that repairs the other obligations too. A minimized counterexample is often excluded for
 * a trivial reason, so the SAT solver supplies others, as in counterexample-guided inductive synthesis.
 */
export async function sufficientLemmas(
  bench: Workbench,
  failed: readonly Failed[],
  learner: Learner,
): Promise<Ranking> {
  const { budget } = bench;
  const { sufficient: seconds, conflicts } = tuning.lemmas.suggest;
  let share = new WorkShare(budget, tuning.lemmas.suggest.encoding);
  const formulas = failureFormulas(bench, () => share.isOver());
  if (formulas === undefined) return { ...noConjectures, isUnranked: share.isSpent };
  share = new WorkShare(budget, seconds);
  const types = share.encode(() => learner.types().map(formulas.before));
  const failures = share.encode(() => failed.map(({ obligation }) => formulas.fails(obligation)));
  if (types === undefined || failures === undefined) return { ...noConjectures, isUnranked: share.isSpent };
  const { machine, state, before } = formulas;
  const solver = smallSolver(machine.m.terms, conflicts);
  const check = async (lemmas: readonly Expr[], more: () => readonly Term[]): Promise<Answer> => {
    const query = share.encode(() => [...lemmas.map(before), ...more()]);
    return query === undefined ? budgetSpent : solver.check(query, { budget });
  };
  const bad = [failed[0].state];
  const isPreserved = remember(async (e: Expr) => (await check([e], () => formulas.breaks(e))).kind === "unsat");
  const searchAgainst = (fails: Term): Search => ({
    async test(lemmas) {
      const answer = await check(lemmas, () => [fails]);
      if (answer.kind === "sat") bad.unshift(decodeState(machine.m, state, null, answer.model).values);
      return answer.kind;
    },
    isPreserved,
    conjectures(excluded) {
      const found = learner.against([...bad], excluded === "all" ? bad.length : 0);
      return () => share.run(() => found.next().value?.expr);
    },
  });
  try {
    for (const t of [formulas.hypothesis, ...types]) solver.assert(t);
    let found = await bestLemmas(searchAgainst(failures[0]), learner.first);
    const isUnranked = found.length === 0 && share.isSpent;
    if (found.length === 1 && failed.length > 1) {
      const search = searchAgainst(machine.m.terms.any(failures));
      const general = (await search.test(found)) === "sat" ? await oneLemma(search) : undefined;
      if (general !== undefined && (await isPreserved(general))) found = [general];
    }
    share = new WorkShare(budget, tuning.lemmas.suggest.confirmation);
    const assumed = found.length === 0 ? undefined : share.encode(() => found.map(before));
    const suffices = assumed !== undefined && (await excludesAll(formulas, failures[0], assumed, budget));
    return { found, sufficient: suffices ? found.length : 0, isForSmallStates: !formulas.isExact(), isUnranked };
  } finally {
    solver.dispose();
  }
}

/** Whether the obligation fails in some states with small integers, and in none of those in which the lemmas hold. Unlike
 *  the queries of the search, these assume no sampled types, and a spent limit does not count as a refutation. */
async function excludesAll(
  { machine, hypothesis }: FailureFormulas,
  fails: Term,
  lemmas: readonly Term[],
  budget: Budget,
): Promise<boolean> {
  const solver = blastingSolver(machine.m.terms, "small");
  const limits = { budget, workSeconds: tuning.lemmas.suggest.confirmation };
  try {
    for (const t of [hypothesis, fails]) solver.assert(t);
    return (await solver.check(lemmas, limits)) === inconclusive && (await solver.check([], limits)).kind === "sat";
  } finally {
    solver.dispose();
  }
}

interface Search {
  /** Whether a counterexample satisfies the lemmas. If so, it is remembered. */
  test(lemmas: readonly Expr[]): Promise<Answer["kind"]>;
  isPreserved(lemma: Expr): Promise<boolean>;
  /** Returns a source of conjectures against the remembered counterexamples, the best first. */
  conjectures(excluded: "latest" | "all"): () => Expr | undefined;
}

/** Returns one conjecture that leaves no counterexample if there is one, and else several. */
async function bestLemmas(search: Search, first: readonly Expr[]): Promise<readonly Expr[]> {
  const several = await severalLemmas(search, first);
  if (several.length === 1 && (await search.isPreserved(several[0]))) return several;
  const one = await oneLemma(search);
  return one === undefined ? several : [one];
}

/** Adds conjectures until no counterexample is left, and then drops those that are not needed. */
async function severalLemmas(search: Search, first: readonly Expr[]): Promise<readonly Expr[]> {
  let lemmas = first;
  for (let answer = await search.test(lemmas); answer !== "unsat"; answer = await search.test(lemmas)) {
    const lemma = answer === "sat" && lemmas.length < maxAssumed ? search.conjectures("latest")() : undefined;
    if (lemma === undefined) return [];
    lemmas = [...lemmas, lemma];
  }
  for (const lemma of lemmas.toReversed()) {
    const others = lemmas.filter((other) => other !== lemma);
    if ((await search.test(others)) === "unsat") lemmas = others;
  }
  return lemmas.slice(-maxNeeded);
}

/** Returns a conjecture that leaves no counterexample, and prefers one that every step preserves. */
async function oneLemma(search: Search): Promise<Expr | undefined> {
  const sufficient: Expr[] = [];
  let next = search.conjectures("all");
  while (sufficient.length < maxUnpreserved) {
    const lemma = next();
    if (lemma === undefined) break;
    const answer = await search.test([lemma]);
    if (answer === "sat") next = search.conjectures("all");
    if (answer !== "unsat") continue;
    if (await search.isPreserved(lemma)) return lemma;
    sufficient.push(lemma);
  }
  return sufficient.at(0);
}
