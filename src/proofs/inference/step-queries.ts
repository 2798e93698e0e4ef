import {
  decodeState,
  isUnsupported,
  type Machine,
  predicate,
  type StateSym,
  type Step,
  sideMachine,
} from "../../../encodings/tla/index.ts";
import { type Budget, tuning, workwatch } from "../../runtime/index.ts";
import type { Answer, Solver } from "../../solver/solver.ts";
import { FALSE, not, type Term } from "../../solver/term/term-table.ts";
import { autoSolver } from "../../solver/auto-solver.ts";
import { isInfinite } from "../induction/candidate-states.ts";
import { columnOf } from "../induction/induction.ts";
import type { IntegerSystem } from "./steps/integer-system.ts";
import type { Row } from "./sources/templates/scopes.ts";
import type { Lemma } from "./lemma-pool.ts";
import { cutChoices } from "./sample/cut-integers.ts";

/** One step from an arbitrary small state, as terms of a solver. */
export interface StepFormulas {
  readonly machine: Machine;
  readonly before: StateSym;
  readonly after: StateSym;
  /** What is known of the first state, and the condition that the second one is its successor. */
  readonly hypothesis: Term;
  readonly isTaken: Term;
  /** The steps of each action. Together they are all steps. */
  readonly actions: ReadonlyMap<string, Term>;
  /** The initial states; null if lemmas are tested only on the sampled ones. */
  readonly initial: { readonly state: StateSym; readonly when: Term } | null;
  readonly createSolver: () => Solver;
}

export function formulasOf({ machine, current, next, initial, steps }: IntegerSystem): StepFormulas {
  return {
    ...{ machine, initial, before: current.state, after: next.state, hypothesis: current.when, isTaken: next.when },
    actions: actionsOf(machine, steps.next),
    createSolver: () => autoSolver(machine.m.terms, {}),
  };
}

/** Returns the steps of each action. Those without a label count as Next. */
export function actionsOf({ m: { terms } }: Machine, { labels }: Step): StepFormulas["actions"] {
  const guards = Map.groupBy(labels, ({ value }) => columnOf(value));
  const actions = new Map([...guards].map(([name, own]) => [name, terms.any(own.map(({ guard }) => guard))]));
  return actions.set("Next", terms.or(actions.get("Next") ?? FALSE, not(terms.any([...actions.values()]))));
}

/** What a goal needs: that a condition is false wherever the lemmas hold. */
export interface Obligation {
  readonly goal: Lemma | null;
  readonly action: string | undefined;
  /** Returns the conjuncts of the condition; null if they cannot be encoded. */
  readonly failsIf: () => readonly Term[] | null;
  /** Whether a counterexample may have a second state. */
  readonly hasStep: boolean;
}

export type Outcome =
  | { readonly kind: "holds"; readonly support: readonly Lemma[] }
  | { readonly kind: "fails"; readonly before: Row; readonly after: Row | undefined }
  | { readonly kind: "unknown" };

/** Encodes lemmas for the states of a step, each once, and decides obligations under them. */
export class StepQueries {
  readonly #formulas: StepFormulas;
  readonly #budget: Budget;
  readonly #encoded = new Map<StateSym, Map<Lemma, Term | null>>();
  /** It shares the terms of the step's machine, but no memo that an overrun could spoil. */
  #side: Machine | undefined;
  #isOverrun = (): boolean => false;
  #solver: Solver | undefined;
  #encodings = 0;

  constructor(formulas: StepFormulas, budget: Budget) {
    this.#formulas = formulas;
    this.#budget = budget;
  }

  /** Returns the obligations that each action preserves a lemma. */
  preservationOf(goal: Lemma): readonly Obligation[] {
    const { actions, isTaken, after } = this.#formulas;
    const failsIf = (guard: Term): readonly Term[] | null => {
      const holds = this.#encode(goal, after);
      return holds === null ? null : [isTaken, guard, not(holds)];
    };
    return [...actions].map(([action, guard]) => ({ goal, action, failsIf: () => failsIf(guard), hasStep: true }));
  }

  /** Whether the lemma can be encoded within its budget, and holds in the initial states. */
  async admits(lemma: Lemma): Promise<boolean> {
    const { before, initial, createSolver } = this.#formulas;
    if (this.#encode(lemma, before) === null) return false;
    if (initial === null || initial.when === FALSE) return true;
    const holds = this.#encode(lemma, initial.state);
    if (holds === null || not(holds) === FALSE) return holds !== null;
    const solver = createSolver();
    try {
      return (await solver.check([initial.when, not(holds)], this.#limits())).kind === "unsat";
    } finally {
      solver.dispose();
    }
  }

  async attempt({ failsIf, hasStep }: Obligation, lemmas: readonly Lemma[]): Promise<Outcome> {
    const { machine, before, after, isTaken } = this.#formulas;
    const condition = failsIf();
    if (condition === null) return { kind: "unknown" };
    const assumed = lemmas.flatMap((lemma) => {
      const term = this.#encode(lemma, before);
      return term === null ? [] : [{ lemma, term }];
    });
    const answer = await this.#check([...condition, ...assumed.map(({ term }) => term)]);
    if (answer.kind === "unknown") return answer;
    if (answer.kind === "unsat")
      return {
        kind: "holds",
        support: assumed.flatMap(({ lemma, term }) => (answer.core.includes(term) ? [lemma] : [])),
      };
    const decoded = (state: StateSym): Row => decodeState(machine.m, state, null, answer.model).values;
    return {
      kind: "fails",
      before: decoded(before),
      after: hasStep && answer.model.truth(isTaken) ? decoded(after) : undefined,
    };
  }

  dispose(): void {
    this.#solver?.dispose();
    this.#solver = undefined;
  }

  async #check(assumptions: readonly Term[]): Promise<Answer> {
    if (assumptions.includes(FALSE)) return { kind: "unsat", core: [FALSE] };
    // an old solver would go on assigning the variables of the lemmas that were dropped
    if (this.#encodings > tuning.inference.encodingsPerSolver) this.dispose();
    if (this.#solver === undefined) {
      this.#solver = this.#formulas.createSolver();
      this.#solver.assert(this.#formulas.hypothesis);
      this.#encodings = 0;
    }
    return this.#solver.check(assumptions, this.#limits());
  }

  #limits(): Parameters<Solver["check"]>[1] {
    return { budget: this.#budget, workSeconds: tuning.lemmas.query };
  }

  #encode(lemma: Lemma, state: StateSym): Term | null {
    const known = this.#encoded.get(state) ?? new Map<Lemma, Term | null>();
    this.#encoded.set(state, known);
    if (!known.has(lemma)) known.set(lemma, this.#encodeAnew(lemma, state));
    return known.get(lemma) ?? null;
  }

  #encodeAnew({ expr, source }: Lemma, state: StateSym): Term | null {
    const { machine } = this.#formulas;
    const worked = workwatch();
    const limit = source === "required" ? Infinity : tuning.inference.lemmaEncoding;
    this.#isOverrun = () => worked() > limit || this.#budget.signal.aborted;
    this.#side ??= sideMachine(machine, () => this.#isOverrun() || machine.isOverdue?.() === true);
    this.#encodings++;
    try {
      const cut = cutChoices(machine.program, expr, tuning.inference.maxInteger);
      const { holds, fails, failures } = predicate(this.#side, cut, state, null);
      // a set that cannot be enumerated is left to the validation
      const doubts = failures.filter(isInfinite).map(({ guard }) => guard);
      return machine.m.terms.any([machine.m.terms.and(holds, not(fails)), ...doubts]);
    } catch (error) {
      if (!isUnsupported(error)) throw error;
      this.#side = undefined;
      return null;
    } finally {
      // a lazy value in the shared table may call the side machine later
      this.#isOverrun = () => false;
    }
  }
}
