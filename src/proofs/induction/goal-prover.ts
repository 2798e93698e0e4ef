import type { Problem } from "../../core/ir/ir.ts";
import type { Evaluator } from "../../semantics/evaluator/index.ts";
import { freeSets } from "../../../encodings/first-order/free-sets.ts";
import { NotLifted, tooLarge } from "../../../encodings/first-order/lifted.ts";
import type { OpenConstant } from "../../../encodings/first-order/open-constants.ts";
import { SizeQuestions } from "../../../encodings/first-order/size-questions.ts";
import { every, stopwatch } from "../../runtime/index.ts";
import type { QuantifiedPool, QuantifiedSolver } from "../../solver/index.ts";
import { assumedBy } from "./candidate-states.ts";
import type { InductOptions } from "./check-inductive.ts";
import { crossCheckFirstOrder, type Path, type QueryGroup } from "./cross-check-first-order.ts";
import {
  type FirstOrderObligations,
  type Goal,
  goalsOf,
  type Hypothesis,
  type ObligationGroup,
} from "./first-order-obligations.ts";
import type { FirstOrderResults } from "./join-proofs.ts";
import { asInProofs, type GoalProof, type GoalTask, QuantifiedProver, type Round } from "./quantified-prover.ts";
import type { Subject } from "./proof-cache.ts";
import {
  describe,
  fromCache,
  jointSupport,
  type Obligation,
  type Question,
  type Refusal,
  supportOf,
  undecided,
} from "./obligation.ts";

/** The work between two partial results of a first-order proof. */
const progressSeconds = 1;

/** The inputs of a `GoalProver`. */
export interface GoalContext {
  readonly problem: Problem;
  readonly options: InductOptions;
  readonly evaluator: Evaluator;
  readonly pool: QuantifiedPool;
  readonly proof: FirstOrderObligations;
  /** The groups of `proof` that need to be proved. */
  readonly groups: readonly ObligationGroup[];
}

const noHypothesis: Hypothesis = { types: [], lemmas: [] };

type Outcome = Omit<Obligation, keyof Question>;

/** Proves the first-order goals of the configured model. Invariant: the outcome of a goal depends only on its own queries
 *  and on whether its action can be evaluated, not on the order in which the pool runs them. */
export class GoalProver {
  readonly #cx: GoalContext;
  readonly #prover: QuantifiedProver;
  readonly #outcomes = new Map<Goal, Outcome>();
  #rounds = 0;
  readonly #proofs = new Map<Goal, readonly GoalProof[]>();

  constructor(context: GoalContext) {
    this.#cx = context;
    this.#prover = new QuantifiedProver(
      context.problem,
      context.evaluator,
      () => context.options.budget.spent() !== null,
    );
    for (const goal of context.groups.flatMap(goalsOf)) {
      const support = goal.question.kind === "initiation" ? null : context.options.cache?.lookUp(subjectOf(goal));
      if (support != null) this.#outcomes.set(goal, fromCache(support));
    }
  }

  /** Encodes the open groups without a solver, and returns why the first that has no encoding is rejected; else null. */
  async refusal(): Promise<Refusal | null> {
    const { groups, proof, options } = this.#cx;
    const queries = this.#queries([], async () => true);
    try {
      for (const group of groups.filter((one) => !goalsOf(one).every((goal) => this.#isProved(goal)))) {
        const { types } = group.section === "initiation" ? noHypothesis : await proof.hypothesis();
        await group.together(queries, { types, lemmas: [], selectors: null });
      }
      return null;
    } catch (error) {
      if (!(error instanceof NotLifted)) throw error;
      // the goals of a group may be small enough one by one
      if (error.message === tooLarge || options.budget.spent() !== null) return null;
      return { reason: error.message, ...(error.span && { span: error.span }) };
    }
  }

  /** Tries all open goals in parallel, and calls `onProgress` periodically. */
  async round(name: Round, onProgress: () => void): Promise<void> {
    const { groups, pool, options } = this.#cx;
    const isDue = every(progressSeconds);
    const attempt = ++this.#rounds;
    const tryAll = (goals: readonly Goal[]): Promise<void> =>
      pool.each(
        goals.filter((goal) => !this.#isProved(goal) && options.budget.spent() === null),
        async (goal, solver) => {
          options.onGoal?.(goal.question, attempt);
          const outcome = await this.#prove(goal, [name], solver);
          this.#outcomes.set(goal, outcome);
          if (outcome.support !== undefined) options.cache?.record([{ ...subjectOf(goal), support: outcome.support }]);
          if (isDue() && options.budget.spent() === null) onProgress();
        },
      );
    if (options.budget.spent() === null) onProgress();
    // the goals of an action count only if it can be evaluated, so that is proved first
    await tryAll(groups.flatMap((group) => group.evaluable ?? []));
    await tryAll(groups.flatMap((group) => (this.#isProved(group.evaluable) ? group.goals : [])));
  }

  /** Tries each group as a whole, then goal by goal. Returns false at the first goal without a proof. */
  async untilFailure(): Promise<boolean> {
    let isComplete = true;
    await this.#cx.pool.each([this.#cx.groups], async (groups, solver) => {
      for (const group of groups) {
        const shared = await this.#together(group, solver);
        for (const goal of goalsOf(group)) {
          const outcome = shared?.(goal) ?? (await this.#prove(goal, ["short", "usual"], solver));
          this.#outcomes.set(goal, outcome);
          isComplete = this.#isProved(goal);
          if (!isComplete) return;
        }
      }
    });
    return isComplete;
  }

  /** Adds its model to the first goal that has saturated. */
  async sketchFirst(): Promise<void> {
    const first = this.#cx.groups.flatMap(goalsOf).filter((goal) => this.#outcomes.get(goal)?.sketch !== undefined);
    await this.#cx.pool.each(first.slice(0, 1), async (goal, solver) => {
      const sketch = (await this.#prover.sketch(await this.#taskFor(goal), solver)) ?? [];
      const outcome = this.#outcomes.get(goal);
      if (outcome !== undefined) this.#outcomes.set(goal, { ...outcome, sketch });
    });
  }

  isComplete(): boolean {
    return this.#cx.groups.flatMap(goalsOf).every((goal) => this.#isProved(goal));
  }

  /** Cross-checks the sections that are proved, and returns the number of actions that were tested; undefined if there
   *  is no sample, or no action is among them. Precondition: the induction has succeeded. */
  async crossCheck(models: readonly Path[]): Promise<number | undefined> {
    const { problem, options, pool, proof } = this.#cx;
    const { sample, budget } = options;
    const open = this.#cx.groups.filter((group) => !goalsOf(group).every((goal) => this.#isProved(goal)));
    const groups = this.#cx.groups.filter(({ section }) => !open.some((group) => group.section === section));
    if (sample === undefined || groups.length === 0) return undefined;
    const isInitiation = groups.every(({ section }) => section === "initiation");
    const hypothesis = isInitiation ? noHypothesis : await proof.hypothesis();
    const proved = { problem, candidate: assumedBy(options), groups, hypothesis, sample: await sample(), models };
    const proofsOf = (group: ObligationGroup): readonly GoalProof[] =>
      goalsOf(group).flatMap((goal) => this.#proofs.get(goal) ?? []);
    // a goal that was proved for any size rests on that encoding, so it is tested too
    const general = groups.filter((group) => proofsOf(group).some((one) => one.open.length > 0));
    let tested: readonly QueryGroup[] = [];
    await pool.each([proved], async (_, solver) => {
      const refutes = asInProofs(groups.flatMap(proofsOf), solver);
      tested = await crossCheckFirstOrder(proved, this.#queries([], refutes), budget);
      if (general.length === 0) return;
      const queries = this.#queries(freeSets(problem.program), refutes);
      const testedInGeneral = await crossCheckFirstOrder({ ...proved, groups: general }, queries, budget);
      const untested = new Set<QueryGroup>(general.filter((group) => !testedInGeneral.includes(group)));
      tested = tested.filter((group) => !untested.has(group));
    });
    const isAction = ({ evaluable }: QueryGroup): boolean => evaluable !== null;
    return groups.some(isAction) ? tested.filter(isAction).length : undefined;
  }

  /** Returns the obligations so far. One of them states that all actions can be evaluated. */
  results(): FirstOrderResults {
    const { groups, options } = this.#cx;
    const spent = options.budget.spent();
    const outcome = (goal: Goal): Outcome => {
      const found = this.#outcomes.get(goal) ?? { ...undecided, reason: null };
      return found.answer === "holds" ? found : { ...found, reason: spent ?? found.reason };
    };
    const results: { -readonly [S in keyof FirstOrderResults]: Obligation[] } = {};
    for (const { section, evaluable, goals } of groups) {
      const obstacle = evaluable === null || this.#isProved(evaluable) ? null : { ...outcome(evaluable), seconds: 0 };
      (results[section] ??= []).push(...goals.map((goal) => ({ ...goal.question, ...(obstacle ?? outcome(goal)) })));
    }
    const actions = groups.flatMap((group) => group.evaluable ?? []);
    if (actions.length === 0) return results;
    // merge the goals "this action can be evaluated" into one obligation
    const outcomes = actions.map(outcome);
    const shown = outcomes.find((o) => o.isCached) ?? outcomes[0];
    const merged = outcomes.find((o) => o.answer !== "holds") ?? { ...shown, support: jointSupport(outcomes) };
    results.steps?.push({
      ...actions[0].question,
      ...merged,
      seconds: outcomes.reduce((sum, o) => sum + o.seconds, 0),
    });
    return results;
  }

  #isProved(goal: Goal | null): boolean {
    return goal === null || this.#outcomes.get(goal)?.answer === "holds";
  }

  /** Tries all goals of a group in one query. Returns the outcome for each of them; null if there is no proof. */
  async #together(group: ObligationGroup, solver: QuantifiedSolver): Promise<((goal: Goal) => Outcome) | null> {
    const goals = goalsOf(group);
    const elapsed = stopwatch();
    try {
      const posed = { proves: group.together, hypothesis: await this.#hypothesisFor(goals[0]), open: [] };
      const proof = await this.#prover.together(posed, solver);
      const seconds = elapsed() / goals.length;
      return proof && ((goal) => provedBy(goal, [proof], seconds));
    } catch (error) {
      if (error instanceof NotLifted) return null;
      throw error;
    }
  }

  async #prove(goal: Goal, rounds: readonly Round[], solver: QuantifiedSolver): Promise<Outcome> {
    const { options } = this.#cx;
    const elapsed = stopwatch();
    const seconds = (): number => elapsed() + (this.#outcomes.get(goal)?.seconds ?? 0);
    let reason = `Talus did not prove ${describe(goal.question, options.candidate.name)}`;
    // no lemma can help with the initial states
    const hint = goal.question.kind === "initiation" ? "it is probably false" : "the invariant probably lacks a lemma";
    if (goal.claim === null) reason += ` for ${goal.action?.name}`;
    try {
      const proofs = await this.#prover.prove(await this.#taskFor(goal), rounds, solver);
      if (proofs === "saturated") return { ...undecided, seconds: seconds(), reason: `${reason}; ${hint}`, sketch: [] };
      if (typeof proofs !== "string") {
        this.#proofs.set(goal, proofs);
        return provedBy(goal, proofs, seconds());
      }
    } catch (error) {
      if (!(error instanceof NotLifted)) throw error;
      reason = error.message;
    }
    return { ...undecided, seconds: seconds(), reason };
  }

  /**
   * The goal may be proved for parameter sets of any size. That covers the configured model: its sets are not empty and
   * have the named elements, the axioms of listed quorums are read off its own, and no ASSUME is used.
   */
  async #taskFor(goal: Goal): Promise<GoalTask> {
    const hypothesis = await this.#hypothesisFor(goal);
    return { goal, hypothesis, open: [], wider: freeSets(this.#cx.problem.program), findsSupport: true };
  }

  async #hypothesisFor({ question }: Goal): Promise<Hypothesis> {
    return question.kind === "initiation" ? noHypothesis : this.#cx.proof.hypothesis();
  }

  #queries(open: readonly OpenConstant[], refutes: (lines: readonly string[]) => Promise<boolean>): SizeQuestions {
    const { problem, evaluator, options } = this.#cx;
    return new SizeQuestions(problem, open, evaluator, refutes, () => options.budget.spent() !== null);
  }
}

function provedBy({ question }: Goal, proofs: readonly GoalProof[], seconds: number): Outcome {
  const proved = { answer: "holds", seconds, counterexamples: [], reason: null } as const;
  const used = [...new Set(proofs.flatMap(({ lemmas }) => lemmas))];
  return question.kind === "initiation" ? proved : { ...proved, support: supportOf(question, used) };
}

function subjectOf({ question, claim, action }: Goal): Subject {
  const reads = [claim, action?.expr].filter((e) => e != null);
  return { method: "first-order", question: { ...question, action: action?.name ?? null }, reads, size: null };
}
