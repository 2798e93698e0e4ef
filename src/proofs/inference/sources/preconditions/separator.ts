import { abandonAfter, type Budget, checkpoint, every, spend, ticks, tuning } from "../../../../runtime/index.ts";
import { elementsOf, holds, lookUp, valueOf } from "../../logic/evaluate.ts";
import { constantOf, contains, type Node, same, use, type Variable, variableOf } from "../../logic/node.ts";
import { withoutCalls } from "../../logic/rewrite.ts";
import type { Reach, Sample, State } from "../../sample/sample.ts";
import { type Closure, closureOf, tagsOf } from "./closure.ts";
import { costs } from "../cost.ts";
import type { Cube, Literal } from "./cube.ts";
import { HittingSets, type Item } from "./hitting-set.ts";

/** The candidates for one lemma, and the nodes of a quick and of a thorough search for the cheapest. */
const separation = { rounds: 1500, quickNodes: 30, nodes: 1500 } as const;

/** Some literals of a cube that no sampled state satisfies. */
export interface Separation {
  readonly literals: readonly Node[];
  readonly cost: number;
}

/** A mask has a bit for each variable. */
const maxVariables = 30;
/** The values that an index variable is given, to see which literals it can satisfy. */
const indices = [1, 2, 3, 4, 5];
/** After so many rounds without a result, it is tested whether the whole precondition is reachable. */
const roundsBeforeDoubt = 150;

/**
 * Finds the cheapest parts of a cube that no sampled state satisfies under any values of the variables. That is an
 * implicit hitting set problem: each state that satisfies a candidate gives a row, the literals that it falsifies, and
 * the next candidate must have one of those.
 */
export class Separator {
  /** A sampled state that satisfies the whole precondition, once one is known. No part of the cube is a lemma then. */
  reached: State | undefined;
  readonly #cube: Cube;
  readonly #sample: Sample;
  readonly #reach: Reach;
  readonly #variables: readonly Variable[];
  readonly #tags: ReadonlyMap<Variable, Node>;
  readonly #items: readonly (Literal & Item)[];
  readonly #choices: HittingSets;
  #hasTestedWhole = false;

  constructor(cube: Cube, sample: Sample, reach: Reach) {
    this.#cube = cube;
    this.#sample = sample;
    this.#reach = reach;
    this.#variables = [...cube.variables.keys()].slice(0, maxVariables);
    this.#tags = tagsOf(cube);
    const tags = [...this.#tags.values()];
    this.#items = [
      ...cube.literals.filter(({ formula }) => !tags.some((tag) => same(tag, formula))),
      ...tags.map((formula): Literal => ({ formula, cost: costs.tag, origin: "text" })),
    ]
      .filter(({ formula }) => formula.free.every((x) => this.#variables.includes(x)))
      .map((literal) => ({ ...literal, variables: this.#maskOf(literal.formula.free) }))
      .sort((a, b) => a.cost - b.cost);
    this.#choices = new HittingSets(this.#items);
  }

  /** Returns the formula that some values of the variables satisfy these literals. */
  close(literals: readonly Node[]): Closure {
    return closureOf(this.#cube, this.#tags, literals);
  }

  /** Like `close`, but without the tag of each message whose kind does not matter in the sample, and whose other kinds
   *  have the fields that the literals read. */
  forMostKinds(literals: readonly Node[]): Node {
    const tags = new Map(this.#tags);
    for (const [x, tag] of this.#tags) {
      const place = this.#cube.placeOf(use(x));
      const isMissing = ({ op, parts: [record, key] }: Node): boolean =>
        op === "apply" &&
        variableOf(record) === x &&
        place?.values.some((value) => lookUp(value, constantOf(key)) === undefined) === true;
      const isNeeded = literals.some((literal) => same(literal, tag) || contains(withoutCalls(literal), isMissing));
      tags.delete(x);
      const isUnreached = (): boolean =>
        this.#sample.find(closureOf(this.#cube, tags, literals).formula, this.#reach) === undefined;
      if (isNeeded || abandonAfter(tuning.inference.withoutTag, isUnreached) !== true) tags.set(x, tag);
    }
    return closureOf(this.#cube, tags, literals).formula;
  }

  /** Yields separations in about the order of their cost. */
  async *separations(budget: Budget): AsyncGenerator<Separation, void, void> {
    const { rounds, quickNodes, nodes } = separation;
    const isPauseDue = every();
    let effort: number = quickNodes;
    for (let round = 0; round < rounds && budget.spent() === null; round++) {
      if (isPauseDue()) await checkpoint(budget.signal);
      const choice = this.#choices.cheapest(effort);
      if (choice === null) break;
      const literals = choice.items.map((item) => this.#items[item].formula);
      const { formula, variables } = this.close(literals);
      let state = this.#sample.findRecent(formula, this.#reach);
      // a scan of the whole sample is worth a longer search for the best candidate
      effort = state === undefined && !choice.isOptimal && effort === quickNodes ? nodes : quickNodes;
      if (effort !== quickNodes) continue;
      state ??= this.#sample.find(formula, this.#reach);
      const isGuess = choice.items.some((item) => this.#items[item].origin === "guess");
      if (state !== undefined) this.#choices.addRow(this.#falsifiedIn(state, variables, choice.items));
      if ((state === undefined ? isGuess : round >= roundsBeforeDoubt) && this.#isWholeReached()) return;
      if (state !== undefined) continue;
      yield { literals, cost: choice.cost };
      this.#choices.ban(choice.items);
    }
    if (budget.spent() === null) this.#isWholeReached(true);
  }

  /** Until the search `isFinal`, it looks only once, and only among common states. */
  #isWholeReached(isFinal = false): boolean {
    if (this.#hasTestedWhole && !isFinal) return false;
    this.#hasTestedWhole = true;
    const text = this.#items.flatMap(({ formula, origin }) => (origin === "text" ? [formula] : []));
    const whole = this.close(text).formula;
    this.reached = isFinal ? this.#sample.find(whole, this.#reach) : this.#sample.findCommon(whole, this.#reach);
    return this.reached !== undefined;
  }

  #maskOf(variables: readonly Variable[]): number {
    return variables.reduce((mask, x) => mask | (1 << this.#variables.indexOf(x)) | this.#maskOf(this.#needs(x)), 0);
  }

  /** Returns the variables on which the range of a variable depends. */
  #needs(x: Variable): readonly Variable[] {
    const range = this.#cube.variables.get(x);
    return range === undefined || range.isIndex ? [] : range.set.free;
  }

  /** Gives the `witnessed` variables their witnesses, and the others greedily the values that satisfy the most. Returns
   *  the items that stay false, since the fewer they are, the more candidates their row rules out. */
  #falsifiedIn(state: State, witnessed: readonly Variable[], chosen: readonly number[]): readonly number[] {
    const variables = this.#variables;
    const original = variables.map(({ value }) => value);
    for (const x of variables) x.value = witnessed.includes(x) ? x.witness : undefined;
    const others = variables.filter((x) => !witnessed.includes(x));
    const independent = others.filter((x) => !variables.some((y) => this.#needs(y).includes(x)));
    let bound = witnessed.reduce((mask, x) => mask | (1 << variables.indexOf(x)), 0);
    for (const x of [...others, ...independent]) {
      const bit = 1 << variables.indexOf(x);
      this.#assignBest(
        x,
        state,
        this.#items.filter((item) => (item.variables & bit) !== 0 && (item.variables & ~(bound | bit)) === 0),
      );
      if (x.value !== undefined) bound |= bit;
    }
    const row = [...this.#items.keys()].filter((i) => {
      const item = this.#items[i];
      return !chosen.includes(i) && ((item.variables & ~bound) !== 0 || !holds(item.formula, state));
    });
    for (const [i, x] of variables.entries()) x.value = original[i];
    return row;
  }

  #assignBest(x: Variable, state: State, items: readonly (Literal & Item)[]): void {
    const [range, tag] = [this.#cube.variables.get(x), this.#tags.get(x)];
    const values = range === undefined || range.isIndex ? indices : elementsOf(valueOf(range.set, state));
    spend(this.#items.length + 2 * values.length * items.length * ticks.lemmaBinding);
    let best: Variable["value"];
    let bestScore = -1;
    for (const value of values) {
      x.value = value;
      if (tag !== undefined && !holds(tag, state)) continue;
      let score = 0;
      for (const { formula, cost } of items) if (holds(formula, state)) score += 1 / cost;
      if (score > bestScore) [best, bestScore] = [value, score];
    }
    x.value = best;
  }
}
