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

const nothing: Scope = { locals: new Map(), now: [], next: [], primed: false };

/** A predicate of a state, or of a step: `primed`: of the state after it. */
export interface Claimed extends NamedExpr {
  readonly primed: boolean;
  /** Set only if the claim holds before the step: the variables that it reads. A step that changes none preserves it. */
  readonly frame?: readonly VariableId[];
}

/** A hypothesis. Each predicate of `selected` is assumed only where its formula is true, which yields unsat cores. */
export type Known =
  Expr | { readonly kind: "selected"; readonly always: Expr; readonly selected: ReadonlyMap<Formula, Expr> };

/** Questions about a problem with sets of any size, at least one element each, for a solver of quantified formulas. Each
 *  is whether something is shown; false also where that is not known. Throws `NotLifted` for an expression without a counterpart in logic. */
export class SizeQuestions {
  readonly #problem: Problem;
  readonly #open: readonly FreeSet[] | "arithmetic";
  readonly #evaluator: Evaluator;
  readonly #refuted: Refuted;
  readonly #isOver: () => boolean;
  readonly #hasFiniteStates: boolean;
  readonly #ofText: (text: string) => Promise<boolean>;
  readonly #quorums = new Set<string>();

  /** `isOver`: nothing is shown from now on. Writing a question down may take a second. `open`: "arithmetic" for the
   *  configured constants, with unbounded integers, sets and sequences in the state. */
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
    this.#ofText = remember((text: string) => refuted([text]));
  }

  /** Listed quorums that were spoken of so far: they may be any sets that have members in common as these do. */
  get quorums(): readonly string[] {
    return [...this.#quorums];
  }

  /** Does the constant predicate hold? */
  holds(constant: NamedExpr): Promise<boolean> {
    return this.#isRefuted((l) => breaks(l, constant, nothing));
  }

  /** Does it hold in all initial states? */
  holdsAtFirst(claim: NamedExpr): Promise<boolean> {
    const { init } = this.#problem;
    const taking = { assigns: "now", orFails: true, isAsked: true } as const;
    return this.#isRefuted((l) =>
      init === null ? "false" : take(l, init, nothing, taking, (states) => breaks(l, claim, at(states))),
    );
  }

  /** Does it hold wherever `known` does? */
  follows(known: Known, claim: NamedExpr): Promise<boolean> {
    return this.#isRefuted((l) => assumed(l, known, (states) => breaks(l, claim, at(states))));
  }

  /** Do all of them hold of the steps of `action` from where `known` holds? `orFails`: it is also shown that the action
   *  can be evaluated there. Without it, the answer counts only if another query has shown that. */
  holdsAfter(known: Known, action: Expr, claims: readonly Claimed[], orFails = true): Promise<boolean> {
    return this.#isRefuted((l) =>
      assumed(l, known, (before) =>
        take(l, action, at(before), { assigns: "next", orFails, isAsked: true }, (states) =>
          any(claims.map((c) => (isFramed(c, states) ? no : breaks(l, c, { ...at(states), primed: c.primed })))),
        ),
      ),
    );
  }

  /** Is there a successor wherever `known` holds? */
  hasSuccessor(known: Known): Promise<boolean> {
    const { next } = this.#problem;
    const taking = { assigns: "next", orFails: false, isAsked: false } as const;
    return this.#isRefuted((l) =>
      assumed(l, known, (states) => (next === null ? "true" : not(take(l, next, at(states), taking, () => "true")))),
    );
  }

  async #isRefuted(formula: (lifter: Lifter) => Formula): Promise<boolean> {
    if (this.#isOver()) return false;
    const vocabulary = new Vocabulary(this.#open === "arithmetic");
    const open = this.#open === "arithmetic" ? [] : this.#open;
    const text = formula(new Lifter(this.#evaluator, open, vocabulary, this.#isOver, this.#hasFiniteStates));
    vocabulary.listed.forEach((name) => this.#quorums.add(name));
    const axioms = await vocabulary.axioms((lines) => this.#ofText(lines.join("\n"))); // which also says whether there are quorums
    return text === "false" || this.#refuted([...vocabulary.lines, ...axioms, `(assert ${text})`]);
  }
}

const breaks = (lifter: Lifter, { expr }: NamedExpr, scope: Scope): Formula =>
  any([failures(lifter, expr, scope), not(lifter.truth(expr, scope))]);

const at = (states: States): Scope => ({ ...nothing, ...states });

const isFramed = ({ frame }: Claimed, { now, next }: States): boolean =>
  frame?.every((v) => now[v] !== undefined && now[v] === next[v]) ?? false;

function assumed(lifter: Lifter, known: Known, then: (states: States) => Formula): Formula {
  if (known.kind !== "selected")
    return take(
      lifter,
      known,
      nothing,
      { assigns: "now", orFails: false, isAsked: true, isFinite: lifter.hasFiniteStates },
      then,
    );
  return assumed(lifter, known.always, (states) =>
    all([...[...known.selected].map(([on, e]) => any([not(on), lifter.truth(e, at(states))])), then(states)]),
  );
}
