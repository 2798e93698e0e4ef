import { invariant } from "../../base/invariant.ts";
import { noSpan } from "../../base/span.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { type Branch, nextBranches } from "../../../encodings/tla/actions/step.ts";
import {
  evaluate,
  listSets,
  type Machine,
  predicate,
  restrictions,
  rootContext,
  type StateSym,
  stateTargets,
  stepTargets,
  type Target,
  Unsupported,
} from "../../../encodings/tla/index.ts";
import type { Sym } from "../../../encodings/tla/values/sym.ts";
import { mostComposites } from "../../../encodings/unrolling/create-machine.ts";
import type { Omission } from "../../semantics/verdict/omission.ts";
import { spend, ticks } from "../../runtime/index.ts";
import { disjuncts } from "../../solver/term/disjuncts.ts";
import { FALSE, nodeKind, not, type Term, type TermTable, TRUE } from "../../solver/term/term-table.ts";
import { proofMachine } from "../../../encodings/finite-domains/proof-machine.ts";
import type { Domains, Slot } from "../../../encodings/finite-domains/domains.ts";
import { SymbolicState, type Update } from "../../../encodings/finite-domains/symbolic-state.ts";

/** One branch through Next. Its terms are over the current state and over inputs, which stand for its choices. */
export interface Transition extends Branch, Pick<Update, "writes"> {
  /** The step and its successor satisfy the constraints. */
  readonly isKept: Term;
  /** The successor is outside the domains. */
  readonly overflow: Term;
  readonly constraintErrors: readonly Target[];
}

/** Holds in a state if some inputs satisfy the term, together with the guard of the transition if there is one. */
export interface Condition {
  readonly term: Term;
  readonly transition?: Transition;
}

/** A predicate as terms. `holds` means nothing where its evaluation `fails`. */
export interface Encoded {
  readonly holds: Term;
  readonly fails: Term;
}

/**
 * Next and the checks, as the symbolic evaluator encodes them for an arbitrary state of the domains. Encoding throws
 * `Unsupported`. Precondition: the terms are only applied to states that satisfy CONSTRAINT.
 */
export class Circuit {
  readonly terms: TermTable;
  readonly state: SymbolicState;
  readonly transitions: readonly Transition[];
  readonly #problem: Problem;
  readonly #machine: Machine;
  readonly #fails: Term;
  #errors: readonly Condition[] | undefined;
  readonly #slots: readonly Slot[];
  readonly #inputs: number[] = [];
  /** The inputs of the transitions are the nodes before this one. */
  readonly #nodesOfNext: number;
  /** For each node, one bit for each slot that it depends on, and then one for each input. */
  readonly #supports: bigint[] = [0n];

  constructor(problem: Problem, domains: Domains) {
    const { next } = problem;
    invariant(next !== null, "there is a next-state relation");
    const machine = proofMachine(problem.program, { composites: mostComposites, outcomes: Infinity });
    const { terms } = machine.m;
    this.#problem = problem;
    this.#machine = machine;
    this.#slots = [...domains.slots];
    this.terms = terms;
    this.state = new SymbolicState(machine, domains);
    const { values } = this.state;
    const { branches, fails } = nextBranches(machine, next, values);
    this.#fails = fails;
    // a conjunct of CONSTRAINT that a step leaves alone still holds, and testing it would make the step global
    const known = new Set(this.conjuncts(terms.all(restrictions(machine, problem, values, null).holds)));
    this.transitions = branches.map((branch) => {
      const state = listSets(machine, branch.state);
      const { writes, overflows } = this.state.updateTo(state.filter((value) => value !== null));
      const limits = [restrictions(machine, problem, state, null), restrictions(machine, problem, values, state)];
      const required = limits.flatMap(({ holds }) => holds).flatMap((term) => this.conjuncts(term));
      const isKept = terms.all(required.filter((term) => !known.has(term)));
      const constraintErrors = limits.flatMap(({ targets }) => targets);
      return { ...branch, state, writes, isKept, overflow: terms.any(overflows), constraintErrors };
    });
    this.#nodesOfNext = terms.size;
  }

  get omissions(): readonly Omission[] {
    return this.#machine.omissions;
  }

  /** The conditions for all errors but deadlock, in a state or in its steps. They are encoded on demand. */
  get errors(): readonly Condition[] {
    this.#errors ??= this.#encodeErrors();
    return this.#errors;
  }

  /** Encodes a predicate of the current state, or of a step to `next`: this state, or that of a transition. */
  predicate(expr: Expr, next: StateSym | null): Encoded {
    const { holds, fails } = predicate(this.#machine, expr, this.state.values, next);
    this.#requireExact(expr, [holds, fails], next === null || next === this.state.values ? 0 : this.#nodesOfNext);
    return { holds, fails };
  }

  /** Returns the condition under which a state function cannot be evaluated and enumerated. Throws `Unsupported`. */
  failureOf(expr: Expr): Term {
    const context = rootContext(this.#machine, this.state.values, null);
    if (!listSets(this.#machine, [evaluate(context, expr)]).every((value) => value !== null && isListed(value)))
      throw new Unsupported("a value may be infinite, or have an error", expr.span);
    const fails = this.terms.any(context.failures.map(({ guard }) => guard));
    this.#requireExact(expr, [fails], 0);
    return fails;
  }

  conjuncts(term: Term): readonly Term[] {
    return disjuncts(this.terms, not(term)).map(not);
  }

  /** Returns the slots that the terms depend on. */
  slotsOf(terms: readonly Term[]): readonly Slot[] {
    return selected(this.#slots, BigInt.asUintN(this.#slots.length, this.#support(terms)));
  }

  /** Returns the nodes of the inputs that the terms depend on. */
  inputsOf(terms: readonly Term[]): readonly number[] {
    return selected(this.#inputs, this.#support(terms) >> BigInt(this.#slots.length));
  }

  /** A relation quantifies its inputs existentially, so a term that is also negated must have none of its own. */
  #requireExact({ span }: Expr, terms: readonly Term[], firstOwnInput: number): void {
    const { omissions, hasSkippedOperand } = this.#machine;
    if (hasSkippedOperand || omissions.length > 0 || this.inputsOf(terms).some((input) => input >= firstOwnInput))
      throw new Unsupported("the encoding may omit a value or an evaluation error", span);
  }

  #encodeErrors(): readonly Condition[] {
    const [machine, problem, { terms }] = [this.#machine, this.#problem, this];
    const casesOf = (targets: readonly Target[]): readonly Term[] =>
      targets.flatMap(({ term, cases }) => cases?.() ?? disjuncts(terms, term));
    const errorsIn = (state: StateSym): readonly Term[] => casesOf(stateTargets(machine, problem, state, false));
    const ofState = new Set([...errorsIn(this.state.values), ...disjuncts(terms, this.#fails)]);
    const ofSteps = this.transitions.flatMap((transition) => {
      const { state, isKept, constraintErrors } = transition;
      // as in TLC, the invariants also apply to a successor that the constraints exclude
      const outside = isKept === TRUE ? [] : errorsIn(state).filter((term) => !ofState.has(term));
      return [
        ...casesOf([...constraintErrors, ...stepTargets(machine, problem, this.state.values, state)]),
        ...outside.map((term) => terms.and(not(isKept), term)),
      ].map((term) => ({ term, transition }));
    });
    if (machine.hasSkippedOperand) throw new Unsupported("the encoding may omit an evaluation error", noSpan);
    return [...[...ofState].map((term) => ({ term })), ...ofSteps].filter(({ term }) => term !== FALSE);
  }

  #support(roots: readonly Term[]): bigint {
    const [supports, { terms }] = [this.#supports, this];
    for (let node = supports.length; node < terms.size; node++) {
      spend(ticks.term);
      invariant(terms.kind(node) !== nodeKind.atom, "integers are encoded as bits");
      if (terms.kind(node) === nodeKind.variable) {
        const bit = this.state.atoms.get(node)?.slot.id ?? this.#slots.length + this.#inputs.push(node) - 1;
        supports.push(1n << BigInt(bit));
      } else
        supports.push(
          supports[terms.first(node) >> 1] | supports[terms.second(node) >> 1] | supports[terms.third(node) >> 1],
        );
    }
    return roots.reduce((all, term) => all | supports[term >> 1], 0n);
  }
}

/** Whether no part of a value is left to be evaluated on demand. */
function isListed(sym: Sym): boolean {
  if (sym.kind === "union") return sym.alternatives.every(({ value }) => isListed(value));
  if (sym.kind === "set") return sym.cells.every(({ value }) => isListed(value));
  if (sym.kind === "function") return sym.cells.every(({ key, value }) => isListed(key) && isListed(value));
  return sym.kind !== "lazy" && sym.kind !== "pointwise";
}

function selected<T>(items: readonly T[], mask: bigint): readonly T[] {
  if (mask === 0n) return [];
  const digits = mask.toString(2);
  spend(digits.length);
  return items.filter((_, i) => i < digits.length && digits[digits.length - 1 - i] === "1");
}
