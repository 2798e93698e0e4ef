import { remember } from "../../base/remember.ts";
import { type Answer, budgetSpent } from "../../solver/solver.ts";
import { assumedBy, candidateStates } from "../../proofs/induction/candidate-states.ts";
import { evaluable } from "../../proofs/induction/obligation.ts";
import { smallSolver } from "../../proofs/induction/small-search.ts";
import { decodability } from "../../engines/shared/cross-check/index.ts";
import type { Expr } from "../../core/ir/ir.ts";
import { decodeState } from "../../../encodings/tla/index.ts";
import { createMachine } from "../../../encodings/unrolling/create-machine.ts";
import { holdsIn } from "../../../encodings/unrolling/holds-in.ts";
import { type Budget, tuning } from "../../runtime/index.ts";
import { FALSE, not, type Term } from "../../solver/term/term-table.ts";
import { type IntegerSystem, integerSystem } from "../../proofs/integers/integer-system.ts";
import type { Row } from "../../proofs/integers/scopes.ts";
import type { Conjecture } from "../../proofs/lemmas/lemma-miner.ts";
import type { Failed } from "./kept-conjectures.ts";
import type { InductionTask } from "./pose-induction.ts";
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
 * Returns a few conjectures with which the failed obligations seem to hold in all small states, if possible one that every step
 * preserves; none if it finds none. A minimized counterexample is often excluded for a trivial reason, so the SAT solver
 * supplies others, as in counterexample-guided inductive synthesis. Nothing here is a proof.
 */
export async function sufficientLemmas(
  task: InductionTask,
  failed: readonly Failed[],
  learner: Learner,
  budget: Budget,
): Promise<readonly Expr[]> {
  const share = new WorkShare(budget, tuning.lemmas.suggest.sufficient);
  const encoded = share.run(() => encode(task, failed, learner.types()));
  if (encoded === undefined) return [];
  const { machine, current, next } = encoded.system;
  const solver = smallSolver(machine.m.terms, tuning.lemmas.suggest.conflicts);
  const before = remember((e: Expr) => holdsIn(machine, e, current.state));
  const check = async (lemmas: readonly Expr[], more: () => readonly Term[]): Promise<Answer> => {
    const query = share.run(() => [...lemmas.map(before), ...more()]);
    return query === undefined ? budgetSpent : solver.check(query, { budget });
  };
  const bad = failed.map(({ state }) => state);
  const search: Search = {
    async test(lemmas) {
      const answer = await check(lemmas, () => [encoded.fails]);
      if (answer.kind === "sat") bad.unshift(decodeState(machine.m, current.state, null, answer.model).values);
      return answer.kind;
    },
    isPreserved: async (e) =>
      (await check([e], () => [next.when, not(holdsIn(machine, e, next.state))])).kind === "unsat",
    conjectures(excluded) {
      const found = learner.against([...bad], excluded === "all" ? bad.length : 0);
      return () => share.run(() => found.next().value?.expr);
    },
  };
  try {
    solver.assert(current.when);
    const several = await severalLemmas(search, learner.first);
    if (several.length === 1 && (await search.isPreserved(several[0]))) return several;
    const one = await oneLemma(search);
    return one === undefined ? several : [one];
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

/** Encodes a step from the candidate, and the condition that one of the failed conjuncts is violated. */
function encode(
  { problem, candidate, constantInit }: InductionTask,
  failed: readonly Failed[],
  types: readonly Expr[],
): { readonly system: IntegerSystem; readonly fails: Term } | undefined {
  const { size } = tuning.integerProofs;
  const machine = createMachine(problem.program, "mixed", { unwinding: size });
  const { terms } = machine.m;
  const assumed = assumedBy({ candidate, constantInit: constantInit ?? undefined });
  const { step, holds } = candidateStates(machine, assumed, size);
  if (step.taken === FALSE || !step.state.every(decodability(machine))) return undefined;
  const typed = types.map((type) => holdsIn(machine, type, step.state));
  const system = integerSystem(machine, { ...problem, checkDeadlock: false }, step, [...holds, ...typed]);
  if (system.next.when === FALSE) return undefined;
  const violations = failed.map(({ obligation: { kind, conjunct } }) => {
    if (conjunct.name.endsWith(evaluable(""))) return system.bad;
    const { when, state } = kind === "safety" ? system.current : system.next;
    return terms.and(when, not(holdsIn(machine, conjunct.expr, state)));
  });
  return { system, fails: terms.any(violations) };
}
