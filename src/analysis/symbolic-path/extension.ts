// The formulas of a path and some further moves, in a machine of their own. It decides what evaluation errors and the
// limits of the encoding mean for the path.
import type { Failure } from "../../../encodings/tla/context.ts";
import { createMachine, decode, exceededBy, type Machine } from "../../../encodings/tla/index.ts";
import { anyOf, isUndefined } from "../../../encodings/tla/undefined-values.ts";
import { isLimit } from "../../../encodings/tla/unwinding.ts";
import { merge } from "../../../encodings/tla/values/merge.ts";
import { mostComposites } from "../../../encodings/unrolling/create-machine.ts";
import { Feasibility } from "../../../encodings/unrolling/feasibility.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Program } from "../../core/ir/ir.ts";
import { perProgram } from "../../core/ir/per-program.ts";
import type { UnwindingLimits } from "../../engines/bmc/raise-limits.ts";
import { isUnlistable } from "../../semantics/evaluator/index.ts";
import { constantValues } from "../../semantics/problem/constant-values.ts";
import { FALSE, not, type Term, TRUE } from "../../solver/term/term-table.ts";
import { Circuit, type Input, type Valuation } from "./circuit.ts";
import { checkOf } from "./conditions.ts";
import { type EncodedMove, encodeMove } from "./encode-move.ts";
import type { Move } from "./move.ts";
import { satisfy } from "./satisfy.ts";
import { copied, type Frontier } from "./simplify.ts";
import type { Decision, Solving } from "./solving.ts";
import { type Appended, decoded, evaluatorOf, replayFrom } from "./witness.ts";

/** The elements of a set or sequence that is chosen from infinitely many, as in the bounded search. */
const maxChosenElements = 4;

/** The reason why a path may lack behaviours. `error` is an evaluation error that the explicit evaluator has confirmed. */
export interface Doubt {
  readonly reason: string;
  readonly error?: Diagnostic;
}

/** The part of a path that an extension continues. */
export interface Start {
  readonly program: Program;
  readonly frontier: Frontier;
  /** Satisfies the constraints, with all `guesses` false. */
  readonly model: Valuation;
  /** The inputs that, if true, let a step give any value to an undefined expression; see NOTE(guessed steps). */
  readonly guesses: readonly Input[];
}

const constantsOf = perProgram((program) => constantValues(program));

export class Extension {
  readonly machine: Machine;
  readonly circuit: Circuit;
  /** For each move so far, the state that it appends; null for an assumption. */
  readonly appended: (Appended | null)[] = [];
  /** The constraints of these moves. */
  readonly added: Term[] = [];
  readonly guesses: Input[];
  /** Why the moves may lack behaviours. */
  doubt: Doubt | null = null;
  /** A failed `Assert` or the like, in a program that skips undefined values. */
  fatal: Doubt | null = null;
  states: Frontier["states"];
  readonly #inherited: readonly Term[];
  readonly #model: Valuation;
  #length: number;
  #feasibility: Feasibility | null = null;

  /** `moves` and `length` count the moves and the states so far. */
  constructor({ program, frontier, model, guesses }: Start, moves: number, length: number, limits: UnwindingLimits) {
    this.machine = createMachine(program, "integers", {
      ...limits,
      size: maxChosenElements,
      composites: mostComposites,
    });
    this.machine.constantValue = constantsOf(program);
    this.machine.feasible = (conditions, matters) => this.#isFeasible(conditions, matters);
    this.circuit = new Circuit(this.machine.m, moves);
    ({ states: this.states, constraints: this.#inherited } = copied(frontier, {}, this.circuit));
    this.guesses = [...guesses];
    this.#model = model;
    this.#length = length;
  }

  get frontier(): Frontier {
    return { circuit: this.circuit, states: this.states, constraints: [...this.#inherited, ...this.added] };
  }

  /** Looks for a behaviour that also satisfies `more`. Unless `mayGuess`, it needs no undefined value. */
  *solve(more: readonly Term[], mayGuess: boolean): Solving<Decision> {
    if (more.includes(FALSE)) return "unsat";
    const isReal = mayGuess ? [] : this.guesses.map((guess) => not(this.circuit.term(guess)));
    return yield* satisfy(this.circuit, [...this.frontier.constraints, ...more, ...isReal], this.#model);
  }

  /** Adds a move. Throws `Unsupported`. */
  *add(move: Move): Solving<void> {
    const { machine, circuit } = this;
    const exact = encodeMove(machine, move, this.states, this.#length);
    this.#constrain(exact.inputs);
    const undefinedValues = machine.program.skipsUndefined === true ? exact.failures.filter(isUndefined) : [];
    const others = exact.failures.filter((failure) => !undefinedValues.includes(failure));
    yield* this.#exclude(move, exact, others);
    const isUndefinedSomewhere = anyOf(machine.m.terms, undefinedValues);
    const isDefined = (yield* this.solve([isUndefinedSomewhere], true)) === "unsat";
    const { taken, states } = isDefined ? exact : yield* this.#withGuess(move, exact, isUndefinedSomewhere);
    this.#constrain([taken]);
    this.states = states;
    const { labels, chosen } = exact;
    this.appended.push(move.kind === "assume" ? null : { circuit, state: states.at(-1) ?? [], labels, chosen });
    if (move.kind !== "assume") this.#length++;
    if (machine.omissions.length > 0) this.doubt ??= { reason: machine.omissions[0].detail };
  }

  #constrain(terms: readonly Term[]): void {
    for (const term of terms) {
      this.added.push(term);
      this.#feasibility?.assert(term);
    }
  }

  /** The constraints are never retracted within an extension, so the encoder may prune by them. */
  #isFeasible(conditions: readonly Term[], matters: boolean | undefined): boolean {
    if (conditions.every((term) => term === TRUE || term === FALSE)) return !conditions.includes(FALSE);
    if (this.#feasibility === null) {
      this.#feasibility = new Feasibility(this.machine.m.terms);
      for (const term of this.frontier.constraints) this.#feasibility.assert(term);
    }
    return this.#feasibility.feasible(conditions, matters);
  }

  /** Leaves out the behaviours in which a move fails, and records that if there may be any. */
  *#exclude(move: Move, encoded: EncodedMove, failures: readonly Failure[]): Solving<void> {
    const { machine } = this;
    const fails = anyOf(machine.m.terms, failures);
    const found = yield* this.solve([fails], true);
    if (found === "unsat") return;
    this.#constrain([not(fails)]);
    const doubt = found === "unknown" ? { reason: mayFail } : this.#explained(move, encoded, failures, found);
    this.doubt ??= doubt;
    if (machine.program.skipsUndefined === true && doubt.error !== undefined) this.fatal ??= doubt;
  }

  /** Describes the failure that occurs under a valuation. */
  #explained(move: Move, encoded: EncodedMove, failures: readonly Failure[], values: Valuation): Doubt {
    const { machine, circuit } = this;
    const model = circuit.under(values);
    const limit = failures.find((failure) => isLimit(failure) && model.truth(failure.guard));
    if (limit !== undefined) {
      const exceeded = exceededBy(limit, machine.limits);
      machine.exceeded.add(exceeded.limit);
      return { reason: exceeded.detail };
    }
    const error = this.guesses.some((guess) => values.get(guess)) ? null : this.#errorOf(move, encoded, values);
    if (error === null) return { reason: mayFail };
    return error.limit === true || isUnlistable(error) ? { reason: error.message } : { reason: error.message, error };
  }

  /** Evaluates a move in the concrete state in which its formula fails. */
  #errorOf(move: Move, { chosen }: EncodedMove, values: Valuation): Diagnostic | null {
    const { machine, circuit } = this;
    const model = circuit.under(values);
    const isOfStep = move.kind === "assume" && move.condition.scope === "step";
    const states = this.states
      .slice(isOfStep ? -2 : -1)
      .map((state) => state.map((sym) => decode(circuit.m, sym, model)));
    const expr = move.kind === "step" ? move.action : move.kind === "assume" ? move.condition.expr : undefined;
    if (expr === undefined) return null;
    const { choices } = decoded({ circuit, state: [], labels: [], chosen }, values);
    const check = move.kind === "assume" ? checkOf(expr, move.condition.scope) : null;
    const formulas = check !== null ? {} : states.length === 0 ? { init: expr } : { next: expr };
    const answer = replayFrom(evaluatorOf(machine.program), formulas, states, {
      claim: { kind: "evaluation-error", check },
      level: Math.max(1, this.#length - (isOfStep ? 1 : 0)),
      chosen: [...states.map(() => new Map()), choices],
    });
    return answer.ok ? answer.diagnostic : null;
  }

  /** NOTE(guessed steps): a step that needs an undefined value is skipped, but it may not count as disabled. So the move is
   *  encoded again by NOTE(free choice), and an input, the guess, selects that encoding. A witness has no true guess, and
   *  a refutation covers all of them. Observations usually refute a guess, which then leaves the path. */
  *#withGuess(move: Move, exact: EncodedMove, isUndefined: Term): Solving<Pick<EncodedMove, "taken" | "states">> {
    const { machine, circuit } = this;
    const { m } = machine;
    const freeChoices = { latest: FALSE };
    const memos = createMachine(machine.program, "integers");
    const own = { ...machine, constants: memos.constants, knownIn: memos.knownIn, freeChoices };
    const free = encodeMove(own, move, this.states, this.#length);
    this.#constrain(free.inputs);
    if ((yield* this.solve([anyOf(m.terms, free.failures)], true)) !== "unsat") {
      this.doubt ??= { reason: needsUndefined };
      return exact;
    }
    const guess = m.terms.fresh("guess");
    this.guesses.push(circuit.booleanInput(guess >> 1));
    return {
      taken: m.terms.ite(guess, m.terms.and(isUndefined, free.taken), exact.taken),
      states: exact.states.map((state, i) => state.map((sym, id) => merge(m, guess, free.states[i][id], sym))),
    };
  }
}

const mayFail = "a formula may fail to evaluate";

export const needsUndefined = "the answer depends on an undefined value, such as a function outside its domain";
