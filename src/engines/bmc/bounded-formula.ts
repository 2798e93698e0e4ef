import { noSpan } from "../../base/span.ts";
import { type Machine, type StateSym, evaluateBool, rootContext } from "../../../encodings/tla/index.ts";
import type { Failure } from "../../../encodings/tla/context.ts";
import { equal } from "../../../encodings/tla/values/equal.ts";
import { isLimit } from "../../../encodings/tla/unwinding.ts";
import { FALSE, TRUE, type Term, not } from "../../solver/term/term-table.ts";
import { type Formula, isTail } from "../../semantics/temporal/formula.ts";
import type { Atom } from "../../semantics/temporal/translate.ts";

/** Atoms over the states of an unrolled behaviour, each evaluated once for each place. */
export class SymbolicAtoms {
  readonly #machine: Machine;
  readonly #atoms: readonly Atom[];
  readonly #known = new Map<string, Term>();
  /** When some atom has no value at a place where it was evaluated. */
  failing: Term = FALSE;
  /** The failures behind `failing` that are limits of Talus. */
  readonly limits: Failure[] = [];

  constructor(machine: Machine, atoms: readonly Atom[]) {
    this.#machine = machine;
    this.#atoms = atoms;
  }

  isOfStep(atom: number): boolean {
    return this.#atoms[atom].ofStep;
  }

  /** The atom at a place; `next` is the state of the place that follows, which only an atom over steps looks at. */
  at(atom: number, place: number, state: StateSym, next: StateSym, key: string): Term {
    const { expr, ofStep } = this.#atoms[atom];
    const name = `${atom} ${place}${ofStep ? ` ${key}` : ""}`;
    const known = this.#known.get(name);
    if (known !== undefined) return known;
    const cx = rootContext(this.#machine, state, ofStep ? next : null);
    const term = evaluateBool(cx, expr);
    this.#machine.onPredicate({ expr, state, next: cx.next, holds: term, failures: cx.failures });
    const { terms } = this.#machine.m;
    this.failing = terms.or(this.failing, terms.any(cx.failures.map((f) => f.guard)));
    this.limits.push(...cx.failures.filter(isLimit));
    this.#known.set(name, term);
    return term;
  }
}

/** The ways in which a behaviour of so many states may go on forever. */
export interface Closing {
  /** `loops[l]`: the last state is the same as state l, and the states between are repeated. Where none is true, the
   *  last state stays. */
  readonly loops: readonly Term[];
  /** At most one of them is true, and each says so rightly. */
  readonly valid: Term;
  /** The place is one of those that are repeated. */
  readonly repeated: readonly Term[];
  /** Where comparing the states exceeds a limit, so that loops may be missing; see NOTE(unwinding). */
  readonly limits: readonly Failure[];
}

/** Unless it `stutters`, the last state stays only by a loop. A loop that no behaviour closes is FALSE.
 *  Precondition: each query about the result includes the current assertions. */
export function closingOf(machine: Machine, states: readonly StateSym[], stutters = true): Closing {
  const { m } = machine;
  const { terms } = m;
  const last = states.length - 1;
  const loops: Term[] = [];
  const repeated: Term[] = [];
  const limits: Failure[] = [];
  let valid: Term = TRUE;
  let begun: Term = FALSE;
  for (let l = 0; l < last; l++) {
    repeated.push(begun);
    const cx = rootContext(machine, states[last], null);
    const same = terms.all(
      states[l].map((value, v) => equal(cx, value ?? m.ground(false), states[last][v] ?? m.ground(false), noSpan)),
    );
    limits.push(...cx.failures.filter(isLimit));
    const loop = machine.feasible([same], true) ? terms.fresh(`back to ${l}`) : FALSE;
    valid = terms.and(valid, terms.and(terms.implies(loop, same), not(terms.and(loop, begun))));
    begun = terms.or(begun, loop);
    loops.push(loop);
  }
  repeated.push(TRUE);
  return { loops, valid: stutters ? valid : terms.and(valid, begun), repeated, limits };
}

/** When the behaviour that goes on as `closing` says satisfies the formula (Latvala, Biere, Heljanko, Junttila,
 *  FMCAD'04): size linear in the number of states for each subformula, since what is true in the end is asked once for
 *  all places. */
export function formulaTerm(
  f: Formula,
  machine: Machine,
  states: readonly StateSym[],
  closing: Closing,
  atoms: SymbolicAtoms,
): Term {
  return new BoundedFormula(machine, states, closing, atoms, false).terms(f)[0];
}

/** Like `formulaTerm`, but it is also true if inserting stuttering steps can make the behaviour satisfy the formula. It
 *  is an over-approximation: `[]` ignores those steps. */
export function termWithStuttering(
  f: Formula,
  machine: Machine,
  states: readonly StateSym[],
  closing: Closing,
  atoms: SymbolicAtoms,
): Term {
  return new BoundedFormula(machine, states, closing, atoms, true).orOnStuttering(f)[0];
}

/** When the states show that the formula holds, whatever follows them. They never show that of `[]F`, nor of an action at
 *  the last state. */
export function prefixTerm(f: Formula, machine: Machine, states: readonly StateSym[], atoms: SymbolicAtoms): Term {
  return new BoundedFormula(machine, states, null, atoms, false).terms(f)[0];
}

class BoundedFormula {
  readonly #machine: Machine;
  readonly #states: readonly StateSym[];
  /** Null: the states are a prefix, and a term says that the formula holds for all its continuations. */
  readonly #closing: Closing | null;
  readonly #atoms: SymbolicAtoms;
  readonly #insertsStuttering: boolean;
  readonly #known = new Map<Formula, readonly Term[]>();

  constructor(
    machine: Machine,
    states: readonly StateSym[],
    closing: Closing | null,
    atoms: SymbolicAtoms,
    insertsStuttering: boolean,
  ) {
    this.#insertsStuttering = insertsStuttering;
    this.#machine = machine;
    this.#states = states;
    this.#closing = closing;
    this.#atoms = atoms;
  }

  /** The truth of the formula at each place. */
  terms(f: Formula): readonly Term[] {
    const known = this.#known.get(f);
    if (known !== undefined) return known;
    const places = this.#make(f);
    // the last place depends only on the repeated states, so the solver need not encode the others
    const made = isTail(f) ? places.map(() => places[places.length - 1]) : places;
    this.#known.set(f, made);
    return made;
  }

  /** The truth of the formula at each place, or on a stuttering step there. */
  orOnStuttering(f: Formula): readonly Term[] {
    return this.terms(f).map((t, place) => this.#machine.m.terms.or(t, this.#onStuttering(f, place)));
  }

  #onStuttering(f: Formula, place: number): Term {
    if (f.kind === "and" || f.kind === "or") {
      const { terms } = this.#machine.m;
      const items = f.items.map((item) => this.#onStuttering(item, place));
      return f.kind === "and" ? terms.all(items) : terms.any(items);
    }
    if (f.kind !== "literal") return this.terms(f)[place];
    const atom = this.#atoms.at(f.atom, place, this.#states[place], this.#states[place], "stays");
    return f.negated ? not(atom) : atom;
  }

  #make(f: Formula): readonly Term[] {
    const everywhere = (t: Term): readonly Term[] => this.#states.map(() => t);
    const negated = (list: readonly Term[]): readonly Term[] => list.map(not);
    switch (f.kind) {
      case "true":
        return everywhere(TRUE);
      case "false":
        return everywhere(FALSE);
      case "literal": {
        const places = f.negated ? negated(this.#atom(f.atom)) : this.#atom(f.atom);
        return this.#closing === null && this.#atoms.isOfStep(f.atom) ? places.with(-1, FALSE) : places;
      }
      case "and":
      case "or":
        return this.#junction(f.kind, f.items);
      case "eventually":
        return this.#eventually(this.#insertsStuttering ? this.orOnStuttering(f.body) : this.terms(f.body));
      case "always":
        if (this.#closing === null) return everywhere(FALSE);
        return negated(this.#eventually(negated(this.terms(f.body))));
      case "strong":
        return this.terms(f.meaning);
    }
  }

  /** Once a predicate decides the result at every place, the temporal operands after it are skipped, as in a replay. In
   *  `\A x \in S : [](P(x) => []Q(x))`, Q is then evaluated only for the x of which P can hold. Fairness and other tails
   *  are always evaluated, as in TLC. */
  #junction(kind: "and" | "or", operands: readonly Formula[]): readonly Term[] {
    const { terms } = this.#machine.m;
    const deciding = kind === "and" ? FALSE : TRUE;
    const items: (readonly Term[])[] = [];
    let isDecided = false;
    for (const operand of operands) {
      if (isDecided && operand.temporal && !isTail(operand)) continue;
      const item = this.terms(operand);
      items.push(item);
      isDecided ||= !operand.temporal && item.every((t) => t === deciding);
    }
    return this.#states.map((_, i) => {
      const here = items.map((item) => item[i]);
      return kind === "and" ? terms.all(here) : terms.any(here);
    });
  }

  #eventually(body: readonly Term[]): readonly Term[] {
    const { terms } = this.#machine.m;
    let later = terms.any(body.map((t, i) => terms.and(this.#closing?.repeated[i] ?? FALSE, t)));
    const found: Term[] = [];
    for (let i = body.length - 1; i >= 0; i--) {
      later = terms.or(later, body[i]);
      found[i] = later;
    }
    return found;
  }

  #atom(atom: number): readonly Term[] {
    const { terms } = this.#machine.m;
    const last = this.#states.length - 1;
    const at = (place: number, next: number): Term =>
      this.#atoms.at(atom, place, this.#states[place], this.#states[next], next === place ? "stays" : "goes on");
    const found = this.#states.slice(0, last).map((_, i) => at(i, i + 1));
    // The step after the last state is that after the state which the last one is the same as, or none.
    const end = this.#atoms.isOfStep(atom)
      ? (this.#closing?.loops ?? []).reduce((t, loop, l) => terms.ite(loop, found[l], t), at(last, last))
      : at(last, last);
    return [...found, end];
  }
}
