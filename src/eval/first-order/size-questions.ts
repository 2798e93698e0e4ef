import { remember } from "../../base/remember.ts";
import type { Evaluator } from "../explicit/index.ts";
import type { Expr, NamedExpr, Problem, VariableId } from "../../core/ir/ir.ts";
import { failures } from "./failures.ts";
import { hasFiniteStates } from "./finite-states.ts";
import { all, any, type Formula, no, not } from "./formula.ts";
import type { FreeSet } from "./free-sets.ts";
import { Lifter, type Scope } from "./lifter.ts";
import { type Refuted, Vocabulary } from "./sorts.ts";
import { type States, take } from "./take.ts";

const emptyScope: Scope = { locals: new Map(), now: [], next: [], primed: false };

/** A predicate to prove. If it is `primed`, it is about the state after the step. */
export interface Claimed extends NamedExpr {
  readonly primed: boolean;
  /** Set only if the claim holds before the step: the variables that it reads. A step that changes none preserves
   *  it. */
  readonly frame?: readonly VariableId[];
}

/** A hypothesis. Each predicate of `selected` is assumed only where its formula is true, which yields unsat cores. */
export type Known =
  Expr | { readonly kind: "selected"; readonly always: Expr; readonly selected: ReadonlyMap<Formula, Expr> };

/** Proof queries about a problem whose parameter sets have any non-zero size, for a solver of quantified formulas. Each
 *  method returns whether its claim was proved, so false also means unknown. Throws `NotLifted` for an expression
 *  without a first-order encoding. */
export class SizeQuestions {
  readonly #problem: Problem;
  readonly #open: readonly FreeSet[] | "arithmetic";
  readonly #evaluator: Evaluator;
  readonly #refuted: Refuted;
  readonly #isOver: () => boolean;
  readonly #hasFiniteStates: boolean;
  readonly #isTextRefuted: (text: string) => Promise<boolean>;
  readonly #quorums = new Set<string>();

  /** `open` are the parameter sets, or "arithmetic" for the configured constants with unbounded integers, sets and
   *  sequences in the state. Once `isOver` is true, nothing more is proved; it is polled because encoding a query may
   *  take a second. */
  constructor(
    problem: Problem,
    open: readonly FreeSet[] | "arithmetic",
    evaluator: Evaluator,
    refuted: Refuted,
    isOver: () => boolean = () => false,
  ) {
    this.#isOver = isOver;
    this.#problem = problem;
    this.#open = open;
    this.#hasFiniteStates = open === "arithmetic" && hasFiniteStates(problem);
    this.#evaluator = evaluator;
    this.#refuted = refuted;
    this.#isTextRefuted = remember((text: string) => refuted([text]));
  }

  /** The listed quorums that the queries so far have used. They may be any sets that intersect as the configured ones
   *  do. */
  get quorums(): readonly string[] {
    return [...this.#quorums];
  }

  /** Whether the constant predicate holds. */
  holds(constant: NamedExpr): Promise<boolean> {
    return this.#isRefuted((l) => violates(l, constant, emptyScope));
  }

  /** Whether the claim holds in all initial states. */
  holdsAtFirst(claim: NamedExpr): Promise<boolean> {
    const { init } = this.#problem;
    const mode = { assigns: "now", orFails: true, isPositive: true } as const;
    return this.#isRefuted((l) =>
      init === null ? "false" : take(l, init, emptyScope, mode, (states) => violates(l, claim, scopeOf(states))),
    );
  }

  /** Whether `known` implies the claim. */
  follows(known: Known, claim: NamedExpr): Promise<boolean> {
    return this.#isRefuted((l) => assumed(l, known, (states) => violates(l, claim, scopeOf(states))));
  }

  /** Whether all claims hold for each step of `action` from a state that satisfies `known`. With `orFails`, it also
   *  proves that the action can be evaluated there; without it, the answer counts only if another query has proved
   *  that. */
  holdsAfter(known: Known, action: Expr, claims: readonly Claimed[], orFails = true): Promise<boolean> {
    return this.#isRefuted((l) =>
      assumed(l, known, (before) =>
        take(l, action, scopeOf(before), { assigns: "next", orFails, isPositive: true }, (states) =>
          any(claims.map((c) => (isFramed(c, states) ? no : violates(l, c, { ...scopeOf(states), primed: c.primed })))),
        ),
      ),
    );
  }

  /** Whether every state that satisfies `known` has a successor. */
  hasSuccessor(known: Known): Promise<boolean> {
    const { next } = this.#problem;
    const mode = { assigns: "next", orFails: false, isPositive: false } as const;
    return this.#isRefuted((l) =>
      assumed(l, known, (states) => (next === null ? "true" : not(take(l, next, scopeOf(states), mode, () => "true")))),
    );
  }

  async #isRefuted(formula: (lifter: Lifter) => Formula): Promise<boolean> {
    if (this.#isOver()) return false;
    const vocabulary = new Vocabulary(this.#open === "arithmetic");
    const open = this.#open === "arithmetic" ? [] : this.#open;
    const text = formula(new Lifter(this.#evaluator, open, vocabulary, this.#isOver, this.#hasFiniteStates));
    vocabulary.listed.forEach((name) => this.#quorums.add(name));
    const axioms = await vocabulary.axioms((lines) => this.#isTextRefuted(lines.join("\n"))); // which also says whether there are quorums
    return text === "false" || this.#refuted([...vocabulary.lines, ...axioms, `(assert ${text})`]);
  }
}

const violates = (lifter: Lifter, { expr }: NamedExpr, scope: Scope): Formula =>
  any([failures(lifter, expr, scope), not(lifter.truth(expr, scope))]);

const scopeOf = (states: States): Scope => ({ ...emptyScope, ...states });

const isFramed = ({ frame }: Claimed, { now, next }: States): boolean =>
  frame?.every((v) => now[v] !== undefined && now[v] === next[v]) ?? false;

function assumed(lifter: Lifter, known: Known, then: (states: States) => Formula): Formula {
  if (known.kind !== "selected")
    return take(
      lifter,
      known,
      emptyScope,
      { assigns: "now", orFails: false, isPositive: true, isFinite: lifter.hasFiniteStates },
      then,
    );
  return assumed(lifter, known.always, (states) =>
    all([...[...known.selected].map(([on, e]) => any([not(on), lifter.truth(e, scopeOf(states))])), then(states)]),
  );
}
