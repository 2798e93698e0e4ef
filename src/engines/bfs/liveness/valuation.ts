import { InternalError, invariant } from "../../../base/invariant.ts";
import { type Budget, spend, ticks } from "../../../runtime/index.ts";
import { EvaluationError, evaluationDiagnostic, type Evaluator } from "../../../semantics/evaluator/index.ts";
import { readsChangingRegister } from "../../../core/ir/changing-registers.ts";
import type { Expr } from "../../../core/ir/ir.ts";
import { printValue } from "../../../core/value/print.ts";
import type { Value } from "../../../core/value/value.ts";
import { atomsOf, type Formula } from "../../../semantics/temporal/formula.ts";
import type { AtomPlan } from "./atom-plan.ts";
import { AtomSummary } from "./atom-summary.ts";
import { LazyTruths } from "./lazy-truths.ts";
import type { StateGraph } from "../store/state-graph.ts";
import { holds, type Truth } from "../../../semantics/temporal/tableau.ts";
import type { Atom } from "../../../semantics/temporal/translate.ts";

/** Thrown where an atom has no value: where it was looked at. */
export class AtomFails extends Error {
  readonly error: EvaluationError;
  readonly node: number;
  readonly target: number | null;
  readonly atom: Expr;
  constructor(error: EvaluationError, node: number, target: number | null, atom: Expr) {
    super(error.message);
    this.atom = atom;
    this.error = error;
    this.node = node;
    this.target = target;
  }
}

/** The factor between the nodes of `checkSample`. Each costs a compilation for each family. */
const sampleGrowth = 16;

/** The truth of atoms over a state graph. One that the search has not decided (NOTE(atoms)) is evaluated when it is
 *  first asked for, once for a state or for a step. */
export class Valuation {
  /** For one set of edges at a time. */
  readonly summary: AtomSummary;
  readonly #graph: StateGraph;
  readonly #plan: AtomPlan;
  readonly #atoms: readonly Atom[];
  readonly #evaluator: Evaluator;
  readonly #enter: (node: number) => void;
  /** By atom. */
  readonly #known: readonly LazyTruths[];
  readonly #source: Value[] = [];
  readonly #target: Value[] = [];
  #loadedSource = -1;
  #loadedTarget = -1;
  #evaluatedNodes = 0;
  #node = -1;
  #edge: number | null = null;
  readonly #here: Truth = (atom) => this.#truth(atom, this.#node, this.#edge);

  /** `enter` is told the node before something is evaluated there. */
  constructor(graph: StateGraph, plan: AtomPlan, evaluator: Evaluator, enter: (node: number) => void) {
    this.summary = new AtomSummary(graph, plan);
    this.#graph = graph;
    this.#enter = enter;
    this.#plan = plan;
    this.#atoms = plan.formulas.translator.atoms;
    this.#known = this.#atoms.map(() => new LazyTruths());
    this.#evaluator = evaluator;
  }

  get bytes(): number {
    return this.#known.reduce((sum, known) => sum + known.bytes, 0);
  }

  /** The truths at a node, from which the edge is taken; null: whatever step follows, which no atom may look at then.
   *  To be used before the next call. */
  at(node: number, edge: number | null): Truth {
    this.#node = node;
    this.#edge = edge;
    return this.#here;
  }

  holds(f: Formula, node: number, edge: number | null): boolean {
    return holds(f, this.at(node, edge));
  }

  /** Evaluates a predicate in each state, or in each step if it has a step atom. Throws AtomFails, and LimitReached. */
  evaluateEverywhere(f: Formula, budget: Budget): void {
    const graph = this.#graph;
    const atoms = atomsOf(f);
    const isOfStep = atoms.some((atom) => this.isOfStep(atom));
    const places = atoms.map((atom) => this.#plan.bits[atom]);
    // a fairness condition that has an ENABLED needs the step atom only where that is true
    const isGuarded = places.every((place) => place?.enabled === undefined || atoms.includes(place.enabled));
    const groups = places.reduce((mask, place) => mask | (1 << (place?.group ?? 0)), 0);
    const mayBeDecided = isGuarded && groups !== 0 && !places.includes(undefined);
    for (let node = 0; node < graph.size; node++) {
      if (mayBeDecided && node < graph.stateBits.length && (graph.stateBits.wordOf(node, 0) & groups) === groups)
        continue;
      if (++this.#evaluatedNodes % 1024 === 0) budget.check(graph.bytes + this.bytes);
      if (!isOfStep) this.holds(f, node, null);
      else for (let edge = graph.firstEdge(node); edge < graph.firstEdge(node + 1); edge++) this.holds(f, node, edge);
    }
  }

  /** Returns a quick test for the expanded nodes in which the search has found one of these state atoms true. */
  someDecided(atoms: readonly number[]): (node: number) => boolean {
    const { stateBits } = this.#graph;
    const places = atoms.flatMap((atom) => this.#plan.bits[atom] ?? []);
    // nearly all fairness conditions are in one group
    const group = places.at(0)?.group ?? 0;
    const masks = new Int32Array(stateBits.width);
    for (const { bit } of places.filter((place) => place.group === group)) masks[bit >> 5] |= 1 << bit;
    return (node) => {
      for (let i = 0; i < masks.length; i++)
        if ((stateBits.wordOf(node, i) & masks[i]) !== 0) return stateBits.has(node, group);
      return false;
    };
  }

  /** Whether a step atom is false on every stuttering step, as `<<A>>_v` is. */
  needsChange(atom: number): boolean {
    return this.#atoms[atom].ofStep && this.#atoms[atom].change !== null;
  }

  /** Throws InternalError unless the search has decided a sample of atoms as their own evaluation does. */
  checkSample(): void {
    const graph = this.#graph;
    const { families, steps } = this.#plan;
    for (let node = 1, round = 0; node < graph.size; node *= sampleGrowth, round++)
      for (const { atoms } of families.flat()) {
        const atom = atoms[(atoms.length - 1 + round) % atoms.length];
        const step = this.#checked(atom, node, null) ? steps.get(atom) : undefined;
        for (let edge = graph.firstEdge(node); step !== undefined && edge < graph.firstEdge(node + 1); edge++)
          this.#checked(step, node, edge);
      }
  }

  /** Returns whether the search has found the atom true. */
  #checked(atom: number, node: number, edge: number | null): boolean {
    const decided = this.#decided(atom, node, edge);
    if (decided === undefined) return false;
    const statement = "an atom has the value that the search has found";
    try {
      invariant(decided === this.#evaluate(atom, node, edge === null ? null : this.#graph.targetOf(edge)), statement);
    } catch (error) {
      throw error instanceof AtomFails ? new InternalError(statement) : error;
    }
    return decided;
  }

  #decided(atom: number, node: number, edge: number | null): boolean | undefined {
    const { stateBits, steps } = this.#graph;
    const place = this.#plan.bits[atom];
    if (place === undefined || !stateBits.has(node, place.group)) return undefined;
    if (!this.isOfStep(atom)) return stateBits.has(node, place.bit);
    const isDecided = edge !== null && (place.enabled === undefined || this.#decided(place.enabled, node, null));
    return isDecided ? steps.has(edge, place.bit) !== (place.isNegated === true) : undefined;
  }

  isOfStep(atom: number): boolean {
    return this.#atoms[atom].ofStep;
  }

  #truth(atom: number, node: number, edge: number | null): boolean {
    spend(ticks.atom);
    const decided = this.#decided(atom, node, edge);
    if (decided !== undefined) return decided;
    const { ofStep, change } = this.#atoms[atom];
    const place = ofStep ? (edge ?? -1) : node;
    const target = ofStep ? this.#graph.targetOf(place) : null;
    if (change !== null && target === node) return false;
    if (change === "every" && (target !== null || this.#graph.leads(node))) return true;
    const known = this.#known[atom].get(place);
    if (known !== undefined) return known;
    const truth = this.#evaluate(atom, node, target);
    this.#known[atom].set(place, truth);
    return truth;
  }

  #evaluate(atom: number, node: number, target: number | null): boolean {
    spend(ticks.state);
    const { expr, change } = this.#atoms[atom];
    if (change !== null && target === node) return false;
    if (readsChangingRegister(this.#plan.formulas.problem.program, expr)) {
      const construct = "a register that is written outside the ASSUMEs";
      throw new AtomFails(
        new EvaluationError(evaluationDiagnostic("E532", { construct }, expr.span)),
        node,
        target,
        expr,
      );
    }
    if (this.#loadedSource !== node) this.#graph.read(node, this.#source);
    this.#loadedSource = node;
    if (target !== null && this.#loadedTarget !== target) {
      this.#graph.read(target, this.#target);
      this.#loadedTarget = target;
    }
    this.#enter(node);
    try {
      const value =
        target === null
          ? this.#evaluator.state(expr, this.#source)
          : this.#evaluator.step(expr, this.#source, this.#target);
      if (typeof value === "boolean") return value;
      throw new EvaluationError(
        evaluationDiagnostic("E510", { operator: "a temporal formula", value: printValue(value) }, expr.span),
      );
    } catch (error) {
      throw error instanceof EvaluationError ? new AtomFails(error, node, target, expr) : error;
    }
  }
}
