// The state that a candidate's types allow, and one step of Next from it, depend on no lemma. They are most of the cost
// of an induction, so they are encoded once, and consecution, safety and the advice borrow them.
//
// NOTE(shared step): borrowers share terms, never assertions. A table of terms only defines formulas, and each borrower
// asserts its own hypothesis in its own solver. What an encoding has left out is recorded in its machine, which is
// shared with it.
import type { Expr, NamedExpr } from "../../core/ir/ir.ts";
import {
  type EncodedPredicate,
  isUnsupported,
  type Machine,
  nextStep,
  type Step,
} from "../../../encodings/tla/index.ts";
import { type CandidateStates, candidateStates, type TypedState, typedState } from "./candidate-states.ts";

/** The inputs of the encoding of a step. */
export interface StepRequest {
  /** An unused machine with the wanted limits. */
  readonly machine: Machine;
  /** The name of the machine's integer encoding. */
  readonly encoding: string;
  readonly candidate: NamedExpr;
  readonly next: Expr;
  /** See `candidateStates`. */
  readonly size: number;
}

/** An encoding, or the `Unsupported` that it has thrown. */
export type Attempt<T> = T | Error;

/** The part of a step that no lemma has touched. */
export interface Transition {
  readonly typed: Attempt<TypedState>;
  readonly next: Attempt<Step>;
}

/** Encodes the typed state and its step with the request's machine. */
export function encodeTransition({ machine, candidate, next, size }: StepRequest): Transition {
  const typed = attempt(() => typedState(machine, candidate, size));
  return { typed, next: typed instanceof Error ? typed : attempt(() => nextStep(machine, next, typed.step.state)) };
}

/** The states of one candidate, and the step from them. */
export class EncodedStep {
  readonly machine: Machine;
  readonly #request: StepRequest;
  readonly #transition: Transition;
  #states: CandidateStates | undefined;
  #predicates: readonly EncodedPredicate[] = [];

  /** Precondition: the request's machine has encoded the transition, or has taken over the tables of one that has. */
  constructor(request: StepRequest, transition: Transition) {
    this.machine = request.machine;
    this.#request = request;
    this.#transition = transition;
  }

  /** Whether it is about this very candidate. */
  isFor({ machine, candidate, next }: StepRequest): boolean {
    const partsOf = (e: Expr): readonly unknown[] => (e.kind === "and" ? e.items : [e]);
    const [own, other] = [partsOf(this.#request.candidate.expr), partsOf(candidate.expr)];
    const isSameSpec = machine.program === this.machine.program && next === this.#request.next;
    return isSameSpec && own.length === other.length && own.every((e, i) => e === other[i]);
  }

  /** Returns the states of the candidate. Each call reports their predicates to the machine's current listener, as if it
   *  had encoded them. Throws `Unsupported`. */
  states(): CandidateStates {
    const { machine, candidate, size } = this.#request;
    const listener = machine.onPredicate;
    if (this.#states === undefined) {
      const predicates: EncodedPredicate[] = [];
      machine.onPredicate = (encoded) => predicates.push(encoded);
      try {
        this.#states = candidateStates(machine, candidate, size, orThrow(this.#transition.typed));
      } finally {
        machine.onPredicate = listener;
      }
      this.#predicates = predicates;
    }
    for (const encoded of this.#predicates) listener(encoded);
    return this.#states;
  }

  /** Returns the step from those states. Throws `Unsupported`. */
  next(): Step {
    return orThrow(this.#transition.next);
  }
}

function attempt<T>(encode: () => T): Attempt<T> {
  try {
    return encode();
  } catch (error) {
    if (isUnsupported(error)) return error;
    throw error;
  }
}

function orThrow<T>(result: Attempt<T>): T {
  if (result instanceof Error) throw result;
  return result;
}
