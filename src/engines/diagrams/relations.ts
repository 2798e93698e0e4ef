// Translates the terms of a circuit into relations between states, for one order of the slots.
//
// The slot at a position has these levels in a formula: the inputs that belong to it, its current value,
// and its next value. The last one is 0 for "unchanged", and otherwise the new value plus 1. No step satisfies both
// spellings of "unchanged", so that level is never redundant, and a formula without it leaves the slot alone.
import { invariant } from "../../base/invariant.ts";
import { remember } from "../../base/remember.ts";
import { spend, ticks } from "../../runtime/index.ts";
import { FALSE, nodeKind, not, type Term, TRUE } from "../../solver/term/term-table.ts";
import type { Circuit, Condition, Transition } from "./circuit.ts";
import type { Slot } from "../../../encodings/finite-domains/domains.ts";
import { AND, Formulas, OR } from "./formulas.ts";
import { ONE, ZERO } from "./node-table.ts";

const levelsPerSlot = 2 ** 16;
const readLevel = (position: number): number => (position + 1) * levelsPerSlot - 2;

/** A relation that neither reads nor writes the slots above `position`. */
export interface Relation {
  readonly formula: number;
  readonly position: number;
  /** The cache of `Relations.moves`. */
  readonly moves: (readonly Move[] | null)[];
}

/** The slot gets this value, and the slots below it follow `rest`. */
export interface Move {
  readonly value: number;
  readonly rest: Relation;
}

/** The levels of the inputs of one transition, by their nodes, and the formulas of the terms that have inputs. */
interface TransitionInputs {
  readonly levels: Map<number, number>;
  readonly formulas: Map<Term, number>;
}

const bytesPerRelation = 300;

export class Relations {
  readonly circuit: Circuit;
  readonly order: readonly Slot[];
  /** The steps of each transition that stay within the constraints and the domains. */
  readonly steps: readonly Relation[];
  readonly #formulas = new Formulas();
  readonly #positions: number[] = [];
  readonly #relations = new Map<number, Relation>();
  readonly #ofTerms = new Map<Term, number>([
    [TRUE, ONE],
    [FALSE, ZERO],
  ]);

  /** Precondition: the domains have not grown since the circuit was encoded. */
  constructor(circuit: Circuit, order: readonly Slot[]) {
    this.circuit = circuit;
    this.order = order;
    for (const [position, { id }] of order.entries()) this.#positions[id] = position;
    const steps = circuit.transitions
      .filter(({ writes }) => writes.size > 0)
      .map((transition) => this.stepsWhere(transition, TRUE));
    this.steps = [...new Set(steps)].filter(({ position }) => position < order.length);
  }

  get bytes(): number {
    return this.#formulas.bytes + this.#relations.size * bytesPerRelation;
  }

  /** Returns the identity relation on the states that satisfy the condition. */
  test({ term, transition }: Condition): Relation {
    const scope = this.#scopeOf(transition);
    const [a, b] = [term, transition?.guard ?? TRUE].map((one) => this.#translate(one, scope));
    return this.#relationOf(this.#formulas.join(AND, a, b));
  }

  /** Returns those steps of a transition in `steps` that satisfy a term. */
  stepsWhere(transition: Transition, term: Term): Relation {
    return this.#stepsWhere(transition)(term);
  }

  /** Returns the relation of the slots below `position`, for the steps that change its slot in this way. */
  follow(relation: Relation, position: number, from: number, to: number): Relation {
    return this.moves(relation, position, from).find(({ value }) => value === to)?.rest ?? this.#relationOf(ZERO);
  }

  /** Whether the relation has this step. */
  relates(relation: Relation, from: readonly number[], to: readonly number[]): boolean {
    spend(this.order.length * ticks.element);
    let rest = relation;
    for (const [position, { id }] of this.order.entries()) {
      if (rest.formula === ZERO) break;
      rest = this.follow(rest, position, from[id] ?? 0, to[id] ?? 0);
    }
    return rest.formula === ONE;
  }

  /** Returns the moves of a relation from one value of the slot at `position`, which is not below its own. */
  moves(relation: Relation, position: number, value: number): readonly Move[] {
    if (relation.position > position) return [{ value, rest: relation }];
    return relation.moves[value] ?? this.#expand(relation, value);
  }

  #expand({ formula, position, moves }: Relation, value: number): readonly Move[] {
    spend(ticks.diagramMove);
    const formulas = this.#formulas;
    const level = readLevel(position);
    const read = formulas.cofactor(formula, level, value);
    const found: Move[] = [];
    const last = formulas.level(read) === level + 1 ? moves.length : 0;
    for (let written = 0; written <= last; written++) {
      const rest = this.#relationOf(formulas.cofactor(read, level + 1, written));
      if (rest.formula !== ZERO) found.push({ value: written === 0 ? value : written - 1, rest });
    }
    moves[value] = found;
    return found;
  }

  /** Quantifies the inputs at the top of a formula, and skips the slots that it only leaves unchanged. */
  readonly #relationOf: (formula: number) => Relation = remember((formula: number) => {
    spend(ticks.diagramMove);
    if (formula === ZERO || formula === ONE) return { formula, position: this.order.length, moves: [] };
    const level = this.#formulas.level(formula);
    const position = Math.floor(level / levelsPerSlot);
    const cofactor = (value: number): number => this.#formulas.cofactor(formula, level, value);
    if (level < readLevel(position)) return this.#relationOf(this.#formulas.join(OR, cofactor(0), cofactor(1)));
    const { labels } = this.order[position];
    if (level > readLevel(position) && labels.every((_, value) => cofactor(value + 1) === ZERO))
      return this.#relationOf(cofactor(0));
    return { formula, position, moves: labels.map(() => null) };
  }, this.#relations);

  readonly #stepsWhere = remember((transition: Transition) => {
    const all = this.#step(transition);
    return remember((term: Term) =>
      this.#relationOf(this.#formulas.join(AND, all, this.#translate(term, this.#scopeOf(transition)))),
    );
  });

  #step(transition: Transition): number {
    const { guard, isKept, overflow, writes } = transition;
    const formulas = this.#formulas;
    const scope = this.#scopeOf(transition);
    const guards = [guard, isKept, not(overflow)].flatMap((term) => this.circuit.conjuncts(term));
    const assignments = [...writes].map(([slot, conditions]) => {
      const cases = conditions.map((term, value) =>
        term === FALSE ? ZERO : formulas.join(AND, this.#translate(term, scope), this.#assignment(slot)(value)),
      );
      return formulas.joinAll(OR, cases);
    });
    return formulas.joinAll(AND, [...guards.map((term) => this.#translate(term, scope)), ...assignments]);
  }

  readonly #assignment = remember(({ id, labels: { length } }: Slot) =>
    remember((value: number) => {
      const level = readLevel(this.#positions[id]);
      const [unchanged, changed] = [0, value + 1].map((written) =>
        this.#formulas.literal(level + 1, length + 1, written),
      );
      return this.#formulas.node(level, length, (old) => (old === value ? unchanged : changed));
    }),
  );

  readonly #scopeOf = remember((transition: Transition | undefined): TransitionInputs => {
    const scope: TransitionInputs = { levels: new Map(), formulas: new Map() };
    const writes = [...(transition?.writes ?? [])].map(([{ id }, terms]) => ({
      position: this.#positions[id],
      inputs: this.circuit.inputsOf(terms),
    }));
    // an input belongs to the slot that has the fewest others, such as the element of a set that it selects
    writes.sort((a, b) => a.inputs.length - b.inputs.length || a.position - b.position);
    for (const { position, inputs } of writes) for (const input of inputs) levelOfInput(scope, input, position);
    return scope;
  });

  #translate(term: Term, scope: TransitionInputs): number {
    const known = this.#ofTerms.get(term) ?? scope.formulas.get(term);
    if (known !== undefined) return known;
    spend(ticks.diagramMove);
    const formula = this.#gate(term >> 1, (term & 1) === 0, scope);
    (this.circuit.inputsOf([term]).length === 0 ? this.#ofTerms : scope.formulas).set(term, formula);
    return formula;
  }

  /** Translates a node or its negation, in negation normal form. */
  #gate(node: number, isPositive: boolean, scope: TransitionInputs): number {
    const { terms, state } = this.circuit;
    const formulas = this.#formulas;
    const kind = terms.kind(node);
    if (kind === nodeKind.variable) {
      const atom = state.atoms.get(node);
      if (atom === undefined) return formulas.literal(levelOfInput(scope, node, 0), 2, 1, isPositive);
      return formulas.literal(
        readLevel(this.#positions[atom.slot.id]),
        atom.slot.labels.length,
        atom.value,
        isPositive,
      );
    }
    const signed = (term: Term): Term => (isPositive ? term : not(term));
    const join = (connective: number, a: Term, b: Term): number =>
      formulas.join(connective, this.#translate(a, scope), this.#translate(b, scope));
    const [first, second] = [terms.first(node), terms.second(node)];
    if (kind === nodeKind.and) return join(isPositive ? AND : OR, signed(first), signed(second));
    const [ifTrue, ifFalse] = kind === nodeKind.xor ? [not(second), second] : [second, terms.third(node)];
    return formulas.join(OR, join(AND, first, signed(ifTrue)), join(AND, not(first), signed(ifFalse)));
  }
}

/** Returns the level of an input. A new one is placed above the slot at `position`. */
function levelOfInput({ levels }: TransitionInputs, input: number, position: number): number {
  invariant(levels.size < readLevel(0), "the inputs of a transition fit between two slots");
  const level = levels.get(input) ?? position * levelsPerSlot + levels.size;
  levels.set(input, level);
  return level;
}
