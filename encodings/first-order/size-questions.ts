// The proof obligations of an inductive invariant, as first-order queries. Each query encodes the negation of its claim
// with a fresh vocabulary, and the claim is proved if the solver finds that unsatisfiable.
import { remember } from "../../src/base/remember.ts";
import { createEvaluator, type Evaluator } from "../../src/semantics/evaluator/index.ts";
import type { Expr, NamedExpr, Problem, VariableId } from "../../src/core/ir/ir.ts";
import { makeSet } from "../../src/core/value/index.ts";
import { encodableAssumption } from "./encodable-assumption.ts";
import { formulaFailures } from "./failures.ts";
import { hasFiniteStates } from "./finite-states.ts";
import { all, any, type Formula, no, not, yes } from "./formula.ts";
import { ground, same } from "./lifted.ts";
import { Lifter, type FirstOrderScope } from "./lifter.ts";
import {
  type IntegerConstant,
  integersAmong,
  type OpenConstant,
  setsAmong,
  withOpenIntegers,
} from "./open-constants.ts";
import type { ExcludedString } from "./open-sets.ts";
import type { Refuted } from "./quorum-axioms.ts";
import { Vocabulary } from "./sorts.ts";
import { StateSketch } from "./state-sketch.ts";
import { type States, take } from "./take.ts";

const emptyScope: FirstOrderScope = { locals: new Map(), now: [], next: [], primed: false };

/** A predicate to prove. If it is `primed`, it is about the state after the step. */
export interface Claimed extends NamedExpr {
  readonly primed: boolean;
  /** Set only if the claim holds before the step: the variables that it reads. A step that changes none preserves
   *  it. */
  readonly frame?: readonly VariableId[] | null;
}

/** A hypothesis. Each predicate of `selected` is assumed only where its formula is true, which yields unsat cores. */
export type Known =
  Expr | { readonly kind: "selected"; readonly always: Expr; readonly selected: ReadonlyMap<Formula, Expr> };

/** The facts about the open sets that a proof assumes, besides their `minSize`. */
export interface SizePremises {
  /** The names of listed quorums. They may be any sets that intersect as the configured ones do. */
  readonly quorums: readonly string[];
  /** The model values that stay in their sets. */
  readonly elements: readonly string[];
  /** The strings that stay outside them. */
  readonly excluded: readonly ExcludedString[];
}

/** Proof queries about a problem with unbounded integers, sets and sequences, for a solver of quantified formulas. Each
 *  method returns whether its claim was proved, so false also means unknown. Throws `NotLifted` for an expression
 *  without a first-order encoding. */
export class SizeQuestions {
  readonly #problem: Problem;
  readonly #open: readonly OpenConstant[];
  readonly #evaluator: Evaluator;
  /** The evaluator without the values of the open integers. */
  readonly #opened: Evaluator;
  readonly #refuted: Refuted;
  readonly #isOver: () => boolean;
  readonly #hasFiniteStates: boolean;
  readonly #isTextRefuted: (text: string) => Promise<boolean>;
  readonly #quorums = new Set<string>();
  readonly #elements = new Set<string>();
  readonly #excluded: ExcludedString[] = [];
  /** See `excluding`. */
  #path: readonly Expr[] | null = null;
  /** See `sketchFirstState`. */
  #onState: ((lifter: Lifter, states: States) => void) | null = null;

  /** The `open` constants have any values that meet their conditions, and the others their configured ones. Once `isOver`
   *  is true, nothing more is proved; it is polled because encoding a query may take a second. `refutesArithmetic` gets
   *  the queries that justify the axioms of quorums. */
  constructor(
    problem: Problem,
    open: readonly OpenConstant[],
    evaluator: Evaluator,
    refuted: Refuted,
    isOver: () => boolean = () => false,
    refutesArithmetic: Refuted = refuted,
  ) {
    this.#isOver = isOver;
    this.#problem = problem;
    this.#open = open;
    this.#hasFiniteStates = knownFinite(problem);
    this.#evaluator = evaluator;
    this.#opened = withoutValues(evaluator, integersAmong(open));
    this.#refuted = refuted;
    this.#isTextRefuted = remember((text: string) => refutesArithmetic([text]));
  }

  /** The premises of the queries so far. */
  get premises(): SizePremises {
    return { quorums: [...this.#quorums], elements: [...this.#elements], excluded: [...this.#excluded] };
  }

  /** Returns queries that encode the same formulas and axioms, but whose methods say whether these exclude a state, or
   *  a step. `path` has a predicate for each of its states. A sound encoding excludes no real path. */
  excluding(path: readonly Expr[]): SizeQuestions {
    const queries = new SizeQuestions(this.#problem, this.#open, this.#evaluator, this.#refuted, this.#isOver);
    queries.#path = path;
    return queries;
  }

  /** Has the next query describe its first state, and passes that description on before the solver is called. */
  sketchFirstState(onSketch: (sketch: StateSketch) => void): void {
    this.#onState = ({ vocabulary }, { now }) => {
      this.#onState = null;
      const assigned = this.#problem.program.variables.flatMap(({ id, name }) => {
        const value = now[id];
        return value === undefined ? [] : [[name, value] as const];
      });
      onSketch(new StateSketch(vocabulary, setsAmong(this.#open), new Map(assigned)));
    };
  }

  /** Whether the constant predicate holds. */
  holds(constant: NamedExpr): Promise<boolean> {
    return this.#isRefuted((lifter) => {
      const expr =
        this.#open.length === 0 ? constant.expr : encodableAssumption(lifter, constant.expr, setsAmong(this.#open));
      return violates(lifter, { ...constant, expr }, emptyScope);
    });
  }

  /** Whether the claim holds in all initial states. */
  holdsAtFirst(claim: NamedExpr): Promise<boolean> {
    const { init } = this.#problem;
    const mode = { assigns: "now", orFails: true, isPositive: true } as const;
    return this.#isRefuted((lifter) =>
      init === null
        ? "false"
        : take(lifter, init, emptyScope, mode, (states) =>
            this.#goal(lifter, violates(lifter, claim, scopeOf(states)), states),
          ),
    );
  }

  /** Whether `known` implies the claim. */
  follows(known: Known, claim: NamedExpr): Promise<boolean> {
    return this.#isRefuted((lifter) =>
      assumed(lifter, known, (states) => this.#goal(lifter, violates(lifter, claim, scopeOf(states)), states)),
    );
  }

  /** Whether all claims hold for each step of `action` from a state that satisfies `known`. With `orFails`, it also
   *  proves that the action can be evaluated there; without it, the answer counts only if another query has proved
   *  that. */
  holdsAfter(known: Known, action: Expr, claims: readonly Claimed[], orFails = true): Promise<boolean> {
    const mode = { assigns: "next", orFails, isPositive: true } as const;
    return this.#isRefuted((lifter) => {
      const violatesSome = (states: States): Formula =>
        any(
          claims.map((c) => (isFramed(c, states) ? no : violates(lifter, c, { ...scopeOf(states), primed: c.primed }))),
        );
      return assumed(lifter, known, (before) =>
        all([
          this.#goal(lifter, yes, before),
          take(lifter, action, scopeOf(before), mode, (states) =>
            this.#goal(lifter, violatesSome(states), states, true),
          ),
        ]),
      );
    });
  }

  /** Whether every state that satisfies `known` has a successor. */
  hasSuccessor(known: Known): Promise<boolean> {
    const { next } = this.#problem;
    const mode = { assigns: "next", orFails: false, isPositive: false } as const;
    return this.#isRefuted((lifter) =>
      assumed(lifter, known, (states) =>
        this.#goal(lifter, next === null ? yes : not(take(lifter, next, scopeOf(states), mode, () => yes)), states),
      ),
    );
  }

  /** Returns the formula that a query seeks a model of: the violation, or the first or `primed` state of `#path`. */
  #goal(lifter: Lifter, violation: Formula, states: States, primed = false): Formula {
    this.#onState?.(lifter, states);
    if (this.#path === null) return violation;
    // the path is one of the configured model, so this also tests that its constants meet their conditions
    const configured = integersAmong(this.#open).map((c) =>
      same(lifter.vocabulary.open.valueOf(c), ground(c.kind === "integer" ? c.value : makeSet(c.elements))),
    );
    return all([...configured, lifter.truth(this.#path[primed ? 1 : 0], { ...scopeOf(states), primed })]);
  }

  /** Encodes the formula with a fresh vocabulary, and returns whether the solver proves it unsatisfiable. */
  async #isRefuted(formula: (lifter: Lifter) => Formula): Promise<boolean> {
    if (this.#isOver()) return false;
    const vocabulary = new Vocabulary();
    const text = formula(new Lifter(this.#opened, this.#open, vocabulary, this.#isOver, this.#hasFiniteStates));
    const { open } = vocabulary;
    open.listed.forEach((name) => this.#quorums.add(name));
    open.namedElements.forEach((name) => this.#elements.add(name));
    this.#excluded.push(...open.excluded);
    // even a trivial query needs this call, which throws if the quorums cannot be a sort
    const axioms = await open.axioms((lines) => this.#isTextRefuted(lines.join("\n")));
    return text === "false" || this.#refuted([...vocabulary.lines, ...axioms, `(assert ${text})`]);
  }
}

const knownFinite = remember(hasFiniteStates, new WeakMap());

const openedEvaluators = remember((_: Evaluator) => new Map<string, Evaluator>(), new WeakMap());

/** Returns the evaluator in whose program these constants are variables. The queries of a proof share it, and with it
 *  all that is cached for its program. */
function withoutValues(evaluator: Evaluator, integers: readonly IntegerConstant[]): Evaluator {
  if (integers.length === 0) return evaluator;
  const create = (): Evaluator => createEvaluator(withOpenIntegers(evaluator.program, integers));
  return remember(create, openedEvaluators(evaluator))(integers.map(({ definition }) => definition).join());
}

/** Returns the formula that the predicate is false, or cannot be evaluated. */
const violates = (lifter: Lifter, { expr }: NamedExpr, scope: FirstOrderScope): Formula =>
  any([formulaFailures(lifter, expr, scope), not(lifter.truth(expr, scope))]);

const scopeOf = (states: States): FirstOrderScope => ({ ...emptyScope, ...states });

/** The frame rule: whether the step leaves all variables of the claim unchanged, and so preserves it. */
const isFramed = ({ frame }: Claimed, { now, next }: States): boolean =>
  frame?.every((v) => now[v] !== undefined && now[v] === next[v]) ?? false;

/** Returns the formula that some state satisfies the hypothesis `known`, and `then` holds of it. */
function assumed(lifter: Lifter, known: Known, then: (states: States) => Formula): Formula {
  if (known.kind !== "selected") {
    const mode = { assigns: "now", orFails: false, isPositive: true, isFinite: lifter.hasFiniteStates } as const;
    return take(lifter, known, emptyScope, mode, then);
  }
  return assumed(lifter, known.always, (states) => {
    const guarded = [...known.selected].map(([selector, e]) => any([not(selector), lifter.truth(e, scopeOf(states))]));
    return all([...guarded, then(states)]);
  });
}
