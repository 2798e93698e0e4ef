import type { Argument, Problem, Program, VariableId } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import type { Evaluator } from "../../semantics/evaluator/index.ts";
import { NotLifted, tooLarge } from "../../../encodings/first-order/lifted.ts";
import { SizeQuestions } from "../../../encodings/first-order/size-questions.ts";
import { every, stopwatch, tuning } from "../../runtime/index.ts";
import type { QuantifiedPool, QuantifiedSolver } from "../../solver/index.ts";
import { assumedBy } from "./candidate-states.ts";
import type { InductOptions } from "./check-inductive.ts";
import { crossCheckFirstOrder, type Path, type QueryGroup } from "./cross-check-first-order.ts";
import {
  type FirstOrderObligations,
  type Goal,
  goalsOf,
  type Hypothesis,
  type Lemma,
  type ObligationGroup,
} from "./first-order-obligations.ts";
import type { FirstOrderResults } from "./join-proofs.ts";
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

/** The settings of one query for a goal. */
interface Attempt {
  /**
   * The hypotheses: "own" is the claim itself, and "related" the lemmas that read only variables of the claim and the
   * action.
   */
  readonly lemmas: "own" | "related" | "all";
  readonly seconds: number;
  /** Whether each lemma gets a selector. That yields an unsat core, but keeps Z3 from simplifying with the lemma. */
  readonly hasCore: boolean;
}

const ownLemmaOnly = (): Attempt => ({ lemmas: "own", seconds: tuning.integerProofs.shortQuery, hasCore: false });
const allLemmas = (): Attempt => ({ lemmas: "all", seconds: tuning.z3.quantifiedQuery, hasCore: false });
/** The attempts of each round. Later rounds retry the goals that are still open, with more work. */
const rounds = {
  short: () => [
    ownLemmaOnly(),
    { lemmas: "related", seconds: tuning.integerProofs.shortQuery, hasCore: true },
    { lemmas: "all", seconds: tuning.integerProofs.shortQuery, hasCore: true },
  ],
  usual: () => [{ lemmas: "related", seconds: tuning.z3.quantifiedQuery, hasCore: true }, allLemmas()],
  long: () => [
    { lemmas: "related", seconds: tuning.integerProofs.longQuery / 2, hasCore: true },
    { lemmas: "all", seconds: tuning.integerProofs.longQuery, hasCore: false },
  ],
} as const satisfies Record<string, () => readonly Attempt[]>;

const noHypothesis: Hypothesis = { types: [], lemmas: [] };

type Outcome = Omit<Obligation, keyof Question>;

/** Proves first-order goals, trying few lemmas first. Invariant: the outcome of a goal depends only on its own queries
 *  and on whether its action can be evaluated, not on the order in which the pool runs them. */
export class GoalProver {
  readonly #cx: GoalContext;
  readonly #outcomes = new Map<Goal, Outcome>();

  constructor(context: GoalContext) {
    this.#cx = context;
    for (const goal of context.groups.flatMap(goalsOf)) {
      const support = goal.question.kind === "initiation" ? null : context.options.cache?.lookUp(subjectOf(goal));
      if (support != null) this.#outcomes.set(goal, fromCache(support));
    }
  }

  /** Encodes the open groups without a solver, and returns why the first that has no encoding is rejected; else null. */
  async refusal(): Promise<Refusal | null> {
    const { groups, proof, options } = this.#cx;
    const queries = this.#queries(async () => true);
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
  async round(name: keyof typeof rounds, onProgress: () => void): Promise<void> {
    const { groups, pool, options } = this.#cx;
    const isDue = every(tuning.integerProofs.progress);
    const tryAll = (goals: readonly Goal[]): Promise<void> =>
      pool.each(
        goals.filter((goal) => !this.#isProved(goal) && options.budget.spent() === null),
        async (goal, solver) => {
          const outcome = await this.#prove(goal, rounds[name](), solver);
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
        const goals = goalsOf(group);
        const whole = await this.#prove({ ...goals[0], proves: group.together }, [allLemmas()], solver);
        const isDecided = whole.answer === "holds" || goals.length === 1;
        for (const goal of goals) {
          const shared = { ...whole, seconds: whole.seconds / goals.length };
          const outcome = isDecided ? shared : await this.#prove(goal, [ownLemmaOnly(), allLemmas()], solver);
          this.#outcomes.set(goal, outcome);
          isComplete = this.#isProved(goal);
          if (!isComplete) return;
        }
      }
    });
    return isComplete;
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
    let tested: readonly QueryGroup[] = [];
    await pool.each([proved], async (_, solver) => {
      const queries = this.#queries((lines) => solver.refutes(lines, tuning.crossCheck.firstOrder.query));
      tested = await crossCheckFirstOrder(proved, queries, budget);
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

  /** Runs the attempts in order until one proves the goal. */
  async #prove(goal: Goal, attempts: readonly Attempt[], solver: QuantifiedSolver): Promise<Outcome> {
    const { problem, proof, options } = this.#cx;
    const elapsed = stopwatch();
    const seconds = (): number => elapsed() + (this.#outcomes.get(goal)?.seconds ?? 0);
    let reason = `Z3 did not prove ${describe(goal.question, options.candidate.name)}`;
    if (goal.claim === null) reason += ` for ${goal.action?.name}`;
    try {
      const hypothesis = goal.question.kind === "initiation" ? noHypothesis : await proof.hypothesis();
      const posed = attempts.map((attempt) => ({
        attempt,
        lemmas: lemmasFor(problem.program, goal, hypothesis, attempt),
      }));
      for (const [i, { attempt, lemmas }] of posed.entries()) {
        // the sets of lemmas are nested, and a later attempt has at least the budget of an earlier one
        const isRepeated = posed[i + 1]?.lemmas.length === lemmas.length;
        if (isRepeated || options.budget.spent() !== null) continue;
        const support = await this.#runAttempt(goal, { ...hypothesis, lemmas }, attempt, solver);
        if (support === null) continue;
        const proved = { answer: "holds", seconds: seconds(), counterexamples: [], reason: null } as const;
        return goal.question.kind === "initiation" ? proved : { ...proved, support };
      }
    } catch (error) {
      if (!(error instanceof NotLifted)) throw error;
      reason = error.message;
    }
    return { ...undecided, seconds: seconds(), reason };
  }

  /** Runs one attempt. Returns the names of the lemmas that its proof uses, or null if it finds no proof. */
  async #runAttempt(
    goal: Goal,
    { types, lemmas }: Hypothesis,
    { seconds, hasCore }: Attempt,
    solver: QuantifiedSolver,
  ): Promise<readonly string[] | null> {
    const selectors = hasCore && lemmas.length > 0 ? lemmas.map((_, i) => `lemma${i}`) : null;
    let used = selectors === null ? lemmas : []; // the formula may be false without any query
    const queries = this.#queries(async (lines) => {
      if (selectors === null) return solver.refutes(lines, seconds);
      const declared = selectors.map((name) => `(declare-const ${name} Bool)`);
      const core = await solver.unsatCore([...declared, ...lines], selectors, seconds);
      used = lemmas.filter((_, i) => core?.includes(selectors[i]));
      return core !== null;
    });
    const isProved = await goal.proves(queries, { types, lemmas, selectors });
    return isProved ? supportOf(goal.question, used) : null;
  }

  #queries(refutes: (lines: readonly string[]) => Promise<boolean>): SizeQuestions {
    const { problem, evaluator, options } = this.#cx;
    return new SizeQuestions(problem, [], evaluator, refutes, () => options.budget.spent() !== null);
  }
}

function subjectOf({ question, claim, action }: Goal): Subject {
  const reads = [claim, action?.expr].filter((e) => e != null);
  return { method: "first-order", question: { ...question, action: action?.name ?? null }, reads, size: null };
}

/** Returns the lemmas that an attempt assumes. */
export function lemmasFor(
  program: Program,
  goal: Goal,
  { lemmas }: Hypothesis,
  attempt: Pick<Attempt, "lemmas">,
): readonly Lemma[] {
  if (attempt.lemmas === "all") return lemmas;
  if (attempt.lemmas === "own") return lemmas.filter(({ name }) => name === goal.question.conjunct.name);
  const read = new Set([goal.claim, goal.action?.expr].flatMap((e) => (e == null ? [] : readVariables(program, e))));
  return lemmas.filter(({ variables }) => variables.every((v) => read.has(v)));
}

/** The variables that `e` mentions outside UNCHANGED. */
function readVariables(program: Program, e: Argument): readonly VariableId[] {
  const parts = reachable(e, (part) => (part.kind === "unchanged" ? [] : evaluatedParts(part, program)));
  return [...parts].flatMap((part) => (part.kind === "variable" ? [part.variable] : []));
}
