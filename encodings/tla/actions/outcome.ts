import { atMostOne } from "../../cardinality/index.ts";
import type { Span } from "../../../src/base/span.ts";
import { TRUE, type Term } from "../../../src/solver/term/term-table.ts";
import type { Context } from "../context.ts";
import { type Chosen, joinChosen } from "./first-choice.ts";
import { isInfinite } from "../values/infinite.ts";
import { mergeAll } from "../values/merge.ts";
import { mostElements } from "../values/most-elements.ts";
import { emptyPath, assume, type Path } from "../path.ts";
import type { Guarded, Sym } from "../values/sym.ts";
import type { SymTable } from "../values/sym-table.ts";
import type { Range } from "../../../src/solver/term/range.ts";
import type { Chooser } from "../../../src/core/ir/positive-binders.ts";
import { isHuge } from "../operators/intervals.ts";

/** The action that an outcome belongs to, with guarded arguments. */
export interface LabelSym {
  readonly name: string;
  readonly arguments: readonly { readonly name: string; readonly value: Sym }[];
  readonly span: Span;
  /** The last of `Machine.innerActions` that the outcome has entered. */
  readonly inner?: string;
}

/** One way through an action (or through Init): the condition for it, and what it has assigned so far, by
 *  VariableId. */
export interface Outcome {
  readonly path: Path;
  readonly values: readonly (Sym | null)[];
  readonly labels: readonly Guarded<LabelSym | null>[];
  /** Which way was taken at each branch so far; only where the order of evaluation matters (`enabled.ts`). */
  readonly turns?: readonly number[];
  /** What \E has chosen so far, in this step and before; see NOTE(precedence). */
  readonly chosen?: Chosen | undefined;
  /** How many shared inputs it has taken; see NOTE(shared inputs). */
  readonly inputs?: number;
  /** The bits of the number of ways in which its guards are true, if these are counted and may be several. */
  readonly ways?: readonly Term[];
}

/** The outcome on the `i`-th way of a branch. */
export function turn(o: Outcome, i: number): Outcome {
  return o.turns === undefined ? o : { ...o, turns: [...o.turns, i] };
}

/** From which sets inputs choose; the others are listed. `subsets`: all subsets of a set that depends on the state, where
 *  these may be many. Huge intervals are never listed. */
export type InputSets = "any" | "infinite" | "subsets" | "subsets or infinite";

type FreshInteger = ReturnType<SymTable["integers"]["fresh"]>;

const mostListed = 256; // subsets

/** Collects the free inputs of a step and what restricts them. Without inputs (null in `ActionContext`) every choice is
 *  listed. */
export class Inputs {
  readonly #m: SymTable;
  /** Conditions that inputs keep; satisfiable whatever the state is. */
  readonly constraints: Term[] = [];
  /** The values of each choice, on all branches: the witnesses of a replay. */
  readonly chosen = new Map<Chooser, Set<Sym>>();
  /** A choice left elements of its set out. */
  cut = false;

  /** All that `fresh` has made, in order. */
  readonly made: Term[] = [];
  /** Integers that were chosen besides. */
  integers = 0;
  /** A choice was from Nat or Int. */
  isInfinite = false;

  readonly #from: InputSets;
  readonly #shared: Term[] = [];
  readonly #sharedIntegers = new Map<string, FreshInteger>();
  #next = 0; // of the shared ones
  #isApart = false;

  constructor(m: SymTable, from: InputSets = "any") {
    this.#m = m;
    this.#from = from;
  }

  /** Is as much as possible listed? */
  get sparing(): boolean {
    return this.#from !== "any";
  }

  /** Where they are sparing: whether they choose from this set. */
  areFor(set: Sym): boolean {
    if (isHuge(this.#m, set) && !isInfinite(set)) return true;
    if (isInfinite(set)) return this.#from === "infinite" || this.#from === "subsets or infinite";
    if (this.#from === "infinite") return false;
    const isChanging = set.kind === "lazy" && set.set.kind === "powerset" && set.set.base.kind !== "ground";
    return isChanging && mostElements(this.#m, set) > mostListed;
  }

  /** An input that nothing else has. */
  fresh(name: string): Term {
    const input = this.#m.terms.fresh(name);
    this.made.push(input);
    return input;
  }

  /** NOTE(shared inputs): a step takes one of its ways only, so the n-th choice of each way is made by the same inputs.
   *  A value that is built from them is then the same on many ways, and stays one when these are merged. */
  along<T>(o: Outcome, choose: () => T): readonly [T, Outcome] {
    this.#next = o.inputs ?? 0;
    const chosen = choose();
    return [chosen, { ...o, inputs: this.#next }];
  }

  /** The next input of the way that is walked. */
  next(name: string): Term {
    if (this.#isApart) return this.fresh(name);
    const place = this.#next++;
    this.#shared[place] ??= this.fresh(name);
    return this.#shared[place];
  }

  /** Adds a witness to `chosen`. */
  record(chooser: Chooser, value: Sym): void {
    this.chosen.set(chooser, (this.chosen.get(chooser) ?? new Set<Sym>()).add(value));
  }

  /** The next integer input of the branch; branches share it if their ranges agree. */
  nextInteger(range: Range): FreshInteger {
    this.integers++;
    if (this.#isApart) return this.#m.integers.fresh("integer", range);
    const key = `${this.#next++} ${range.low} ${range.high}`;
    const input = this.#sharedIntegers.get(key) ?? this.#m.integers.fresh("integer", range);
    this.#sharedIntegers.set(key, input);
    return input;
  }

  /** Chooses by inputs that no other way has: `constrain` speaks about them wherever the step goes. */
  apart<T>(choose: () => T): T {
    const before = this.#isApart;
    this.#isApart = true;
    const chosen = choose();
    this.#isApart = before;
    return chosen;
  }

  constrain(t: Term): void {
    if (t !== TRUE) this.constraints.push(t);
  }
}

/** A fresh selector for each outcome, of which at most one is true, and only where its outcome's path holds. */
export function selectors(m: SymTable, inputs: Inputs, outcomes: readonly Outcome[], name: string): readonly Term[] {
  const chosen = outcomes.map((_, i) => inputs.fresh(`${name}${i}`));
  chosen.forEach((s, i) => inputs.constrain(m.terms.implies(s, outcomes[i].path.term)));
  inputs.constrain(atMostOne(m.terms, chosen));
  return chosen;
}

/** One outcome in place of several that assign the same variables: which of them it is becomes an input. */
export function joinOutcomes(cx: Context, inputs: Inputs, outcomes: readonly Outcome[]): readonly Outcome[] {
  const groups = Map.groupBy(outcomes, (o) => o.values.map((v) => (v === null ? "0" : "1")).join(""));
  return [...groups.values()].map((group) => (group.length === 1 ? group[0] : joinGroup(cx, inputs, group)));
}

function joinGroup(cx: Context, inputs: Inputs, group: readonly Outcome[]): Outcome {
  const { m } = cx;
  const chosen = selectors(m, inputs, group, "way");
  const path = assume(m.terms, emptyPath, m.terms.any(chosen)) ?? emptyPath;
  const values = group[0].values.map((first, v) => {
    if (first === null) return null;
    return mergeAll(
      m,
      group.map((o, i) => ({ guard: chosen[i], value: o.values[v] ?? first })),
    );
  });
  return {
    path,
    values,
    inputs: Math.max(...group.map((o) => o.inputs ?? 0)),
    chosen: joinChosen(
      cx,
      group.map((o, i) => ({ guard: chosen[i], value: o.chosen })),
    ),
    labels: joinLabels(
      m,
      group.map((o, i) => ({ guard: chosen[i], value: o.labels })),
    ),
  };
}

/** The labels of outcomes, each once: outcomes that are joined again and again have few labels, and many ways to each
 *  one. */
function joinLabels(m: SymTable, outcomes: readonly Guarded<Outcome["labels"]>[]): Outcome["labels"] {
  const ways = new Map<LabelSym | null, Term[]>();
  for (const o of outcomes) {
    for (const { guard, value } of o.value) ways.getOrInsert(value, []).push(m.terms.and(o.guard, guard));
  }
  return [...ways].map(([value, guards]) => ({ guard: m.terms.any(guards), value }));
}
