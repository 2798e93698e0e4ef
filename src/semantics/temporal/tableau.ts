import { spend, ticks } from "../../runtime/index.ts";
import { InternalError } from "../../base/invariant.ts";
import { strongComponents } from "../../base/strong-components.ts";
import { atomsOf, type Formula, subformulasOf } from "./formula.ts";

/** Whether an atom is true at the place in question. */
export type Truth = (atom: number) => boolean;

/** Whether a predicate is true at the place in question. */
export type Test = (predicate: Formula) => boolean;

/** What follows a state of the automaton, by the truths that decide it, in the order in which they are asked for: another
 *  question, or the successors. */
interface Decision {
  readonly atom: number;
  readonly whenTrue: Decision | null;
  readonly whenFalse: Decision | null;
  readonly successors: readonly number[] | null;
}

/** The automaton of a formula (the tableau of Manna and Pnueli, built where it is needed: Gerth, Peled, Vardi, Wolper,
 *  PSTV'95). Its states are sets of formulas that have to hold from the present place on. A run is accepting when each
 *  `<>P` that it ever owes is, again and again, not owed: so every promise is kept. */
export class Tableau {
  readonly initial: number;
  /** The formulas `<>P` that may be owed. */
  readonly promises: readonly Formula[];
  readonly #states: (readonly Formula[])[] = [];
  readonly #numbers = new Map<string, number>();
  readonly #ofStep: boolean[] = [];
  readonly #owesNoPromise: boolean[] = [];
  readonly #decisions: (Decision | null)[] = [];
  /** For each state, its successors at any place so far. */
  readonly #follows: Set<number>[] = [];
  readonly #isStepAtom: (atom: number) => boolean;

  constructor(formula: Formula, isStepAtom: (atom: number) => boolean) {
    this.#isStepAtom = isStepAtom;
    this.promises = subformulasOf(formula).filter((f) => f.kind === "eventually");
    this.initial = this.#state(formula.kind === "true" ? [] : [formula]);
  }

  get size(): number {
    return this.#states.length;
  }

  /** Whether what follows a state depends on the step, and not only on the state that it begins in. */
  looksAtSteps(state: number): boolean {
    return this.#ofStep[state];
  }

  owes(state: number, promise: Formula): boolean {
    return this.#states[state].includes(promise);
  }

  owesNoPromise(state: number): boolean {
    return this.#owesNoPromise[state];
  }

  /** Returns the strongly connected components of the transitions that `successors` has found so far, if they have a
   *  cycle. Each comes before those that it leads to. */
  cycles(): readonly (readonly number[])[] {
    return strongComponents(this.#follows.map((targets) => [...targets]))
      .filter(([first, ...others]) => others.length > 0 || this.#follows[first].has(first))
      .reverse();
  }

  /** The states that may follow, at a place with these truths. None: what is owed cannot be had. */
  successors(state: number, truth: Truth): readonly number[] {
    let known = this.#decisions[state];
    while (known !== null && known.successors === null) known = truth(known.atom) ? known.whenTrue : known.whenFalse;
    return known?.successors ?? this.#decide(state, truth);
  }

  #decide(state: number, truth: Truth): readonly number[] {
    const asked = new Map<number, boolean>();
    const recorded: Truth = (atom) => {
      const answer = asked.get(atom) ?? truth(atom);
      asked.set(atom, answer);
      return answer;
    };
    const successors = this.successorsBy(state, (predicate) => holds(predicate, recorded));
    for (const target of successors) this.#follows[state].add(target);
    const leaf: Decision = { atom: -1, whenTrue: null, whenFalse: null, successors };
    this.#decisions[state] = withAnswers(this.#decisions[state], [...asked], leaf);
    return successors;
  }

  /** Like `successors`, but it asks for whole predicates, and caches nothing. */
  successorsBy(state: number, test: Test): readonly number[] {
    const branches: Formula[][] = [];
    this.#expand(this.#states[state], [], test, branches);
    // Many branches end in the same set, and the subsumption test is quadratic.
    const found = [...new Map(branches.map((set) => [keyOf(set), set])).values()];
    const least = found.filter((set) => !found.some((other) => other !== set && isSubset(other, set)));
    return least.map((set) => this.#state(set));
  }

  /** Takes `todo` apart into what holds here and what is left to the next place. */
  #expand(todo: readonly Formula[], later: readonly Formula[], test: Test, found: Formula[][]): void {
    spend(ticks.edge);
    const [f, ...others] = todo;
    if (f === undefined) {
      found.push([...new Set(later)].sort((a, b) => a.id - b.id));
      return;
    }
    if (!f.temporal) {
      if (test(f)) this.#expand(others, later, test, found);
      return;
    }
    switch (f.kind) {
      case "and":
        return this.#expand([...f.items, ...others], later, test, found);
      case "or":
        return this.#expandOr(f.items, others, later, test, found);
      case "always":
        return this.#expand([f.body, ...others], [...later, f], test, found);
      case "eventually": {
        if (!f.body.temporal) return this.#expand(others, test(f.body) ? later : [...later, f], test, found);
        this.#expand([f.body, ...others], later, test, found);
        return this.#expand(others, [...later, f], test, found);
      }
      case "strong":
        return this.#expand([f.meaning, ...others], later, test, found);
      default:
        throw new InternalError("a formula with a temporal operator is of one of these kinds");
    }
  }

  /** A predicate that is true leaves nothing to choose. */
  #expandOr(
    items: readonly Formula[],
    others: readonly Formula[],
    later: readonly Formula[],
    test: Test,
    found: Formula[][],
  ): void {
    for (const item of items) if (!item.temporal && test(item)) return this.#expand(others, later, test, found);
    for (const item of items) if (item.temporal) this.#expand([item, ...others], later, test, found);
  }

  #state(formulas: readonly Formula[]): number {
    const key = keyOf(formulas);
    const known = this.#numbers.get(key);
    if (known !== undefined) return known;
    const number = this.#states.push(formulas) - 1;
    this.#numbers.set(key, number);
    this.#decisions.push(null);
    this.#owesNoPromise.push(!formulas.some((f) => f.kind === "eventually"));
    this.#follows.push(new Set());
    this.#ofStep.push(formulas.some((f) => atomsOf(f).some(this.#isStepAtom)));
    return number;
  }
}

const keyOf = (formulas: readonly Formula[]): string => formulas.map((f) => f.id).join(",");

/** The decisions with one more: `leaf` after these answers. */
function withAnswers(
  known: Decision | null,
  [answer, ...others]: readonly (readonly [number, boolean])[],
  leaf: Decision,
): Decision {
  if (answer === undefined) return leaf;
  const [atom, truth] = answer;
  const question = known ?? { atom, whenTrue: null, whenFalse: null, successors: null };
  return truth
    ? { ...question, whenTrue: withAnswers(question.whenTrue, others, leaf) }
    : { ...question, whenFalse: withAnswers(question.whenFalse, others, leaf) };
}

/** The value of a formula without temporal operators, from left to right. */
export function holds(f: Formula, truth: Truth): boolean {
  switch (f.kind) {
    case "true":
      return true;
    case "false":
      return false;
    case "literal":
      return truth(f.atom) !== f.negated;
    case "and":
      for (let i = 0; i < f.items.length; i++) if (!holds(f.items[i], truth)) return false;
      return true;
    case "or":
      for (let i = 0; i < f.items.length; i++) if (holds(f.items[i], truth)) return true;
      return false;
    default:
      throw new InternalError("a predicate has no temporal operator");
  }
}

function isSubset(a: readonly Formula[], b: readonly Formula[]): boolean {
  spend(ticks.edge);
  return a.every((f) => b.includes(f));
}
