import { IntList } from "../../../base/int-list.ts";
import { createAfterAssumptions, EvaluationError, type Levelled } from "../../../semantics/evaluator/index.ts";
import type { NamedExpr, Problem } from "../../../core/ir/ir.ts";
import type { ActionLabel, Trace, TraceState } from "../../../core/trace/trace.ts";
import type { Value } from "../../../core/value/value.ts";
import { actionOfStep } from "../../../semantics/problem/action-of-step.ts";
import { confirmLasso } from "../../../semantics/lasso/index.ts";
import { limitOrError, limitVerdict } from "../../../semantics/verdict/limit-verdict.ts";
import { asksForQueue } from "../../shared/states/facts.ts";
import { DiskFailure } from "../disk/disk.ts";
import { Moments } from "./moments.ts";
import type { StateGraph } from "../store/state-graph.ts";
import { type Budget, every, LimitReached, tuning } from "../../../runtime/index.ts";
import { nothingFair } from "../../../semantics/verdict/no-states.ts";
import type { CycleProgress } from "../../../semantics/verdict/report.ts";
import type { Verdict } from "../../../semantics/verdict/verdict.ts";
import { alternativesOf, type Conditions } from "../../../semantics/temporal/conditions.ts";
import { type Acceptance, acceptanceOf } from "./acceptance.ts";
import { findLasso, hasFairCycle } from "./find-lasso.ts";
import { mayEndEarly } from "./may-end-early.ts";
import type { Pace } from "./pace.ts";
import type { NodeLasso } from "../../../semantics/temporal/without-stuttering.ts";
import { atomsOf, type Formula } from "../../../semantics/temporal/formula.ts";
import { Product } from "./product.ts";
import { Tableau } from "../../../semantics/temporal/tableau.ts";
import { NotCheckable } from "../../../semantics/temporal/quantifier-scopes.ts";
import type { Translator } from "../../../semantics/temporal/translate.ts";
import type { AtomPlan } from "./atom-plan.ts";
import type { LivenessFormulas } from "./formulas.ts";
import { AtomFails, Valuation } from "./valuation.ts";
import { cover, idsOf, type Reach } from "../../../semantics/verdict/coverage.ts";
import { type Evidence, evidenceOf } from "../../../semantics/verdict/evidence.ts";

/** States that there are when the graph is looked at first, and how many times more there are each next time. */
const firstLook = 1 << 14;
const growth = 4;
/** How many times more states are searched for something wrong with a state, which is easier to understand, after a
 *  behaviour was found. */
const patience = 2;

interface Searched {
  readonly rest: Formula;
  readonly product: Product;
}

/** Checks the properties about whole behaviours that a problem has, under its fairness (Lichtenstein and Pnueli, POPL'85;
 *  Manna and Pnueli, 1995): is there a fair behaviour that satisfies the negation of one? The graph may still be growing.
 *  `violated` comes with a lasso that was judged by the definition of its formulas. */
export class LivenessSearch {
  readonly #problem: Problem;
  readonly #levelled: Levelled;
  readonly #graph: StateGraph;
  readonly #moments: Moments;
  readonly #budget: Budget;
  readonly #seed: number;
  readonly #formulas: LivenessFormulas;
  readonly #translator: Translator;
  readonly #valuation: Valuation;
  /** Of the properties. */
  readonly names: readonly string[];
  /** What a behaviour that violates a property satisfies, once it is known. */
  readonly #negated = new Map<NamedExpr, readonly Conditions[] | null>();
  /** The conditions that `#evaluateEverywhere` has evaluated. */
  readonly #evaluated = new Set<Formula>();
  /** The product that was used last: alternatives of one property often share it. */
  #last: Searched | null = null;
  /** Returns the memory of the search that builds the graph, with that of the graph. */
  readonly #searchBytes: () => number;
  readonly #report: (progress: CycleProgress) => void;
  readonly #isReportDue = every(tuning.progress);
  #progress: CycleProgress | null = null;
  readonly #pace: Pace = {
    isDue: () => this.#budget.due,
    pause: (bytes) => {
      if (this.#progress !== null && this.#isReportDue()) this.#report(this.#progress);
      return this.#budget.pause(this.#bytes + bytes);
    },
    check: (bytes) => this.#budget.check(this.#bytes + bytes),
    room: () => this.#budget.memoryBytes - this.#bytes,
  };
  /** States that the graph has when it is looked at next. */
  #next: number;
  /** A violation among the behaviours so far, if one is known. */
  found: Verdict | null = null;

  constructor(
    problem: Problem,
    graph: StateGraph,
    plan: AtomPlan,
    budget: Budget,
    seed: number,
    report: (progress: CycleProgress) => void,
    searchBytes: () => number,
  ) {
    this.#searchBytes = searchBytes;
    this.#next = Math.max(firstLook, growth * graph.searched);
    this.#report = report;
    this.#problem = problem;
    this.#graph = graph;
    this.#moments = new Moments(graph);
    this.#levelled = createAfterAssumptions(problem.program, { seed }, (state) => this.#moments.of(state - 1));
    this.#budget = budget;
    this.#seed = seed;
    const { evaluator, atLevel } = this.#levelled;
    this.#translator = plan.formulas.translator;
    this.#formulas = plan.formulas;
    this.#valuation = new Valuation(graph, plan, evaluator, (node) => atLevel(node + 1));
    this.names = [...new Set(problem.liveness.map((property) => property.name))];
  }

  /** Looks for a violation among the behaviours so far, when the graph has grown enough since the last time: so all looks
   *  together cost little more than the last. Comes back with it some time after it was found. Throws LimitReached.
   *  `expected` is a forecast of the final size of the graph. */
  async look(expected: number): Promise<Verdict | null> {
    const { size } = this.#graph;
    // how many states wait is known when all states are
    if (size < this.#next || asksForQueue(this.#problem)) return null;
    if (this.found !== null) return this.found;
    // `finish` would follow before a lasso is reported, and search again
    const isEndNear = Math.max(expected, size) < patience * this.#next;
    if (expected === size || (isEndNear && !mayEndEarly(this.#problem, this.#budget, this.#searchBytes()))) return null;
    try {
      this.found = (await this.#judge(false)).find((verdict) => verdict.kind !== "unknown") ?? null;
      if (this.found === null) this.#graph.searched = size;
    } catch (error) {
      // the states may still fit, and `finish` also has the memory of their fingerprints
      if (!(error instanceof LimitReached) || error.limit !== "memory" || error instanceof DiskFailure) throw error;
    } finally {
      this.#last = null;
    }
    this.#next = size * (this.found === null ? growth : patience);
    return null;
  }

  /** Checks the graph when it grows no more. Unless the search has reached all states, those that were not expanded
   *  only stutter, and the coverage is of the lassos within its depth. `isCut`: a constraint has kept a state or a step
   *  out. */
  async finish(reach: Reach, isCut: boolean): Promise<Evidence> {
    const { extent, depth } = reach;
    this.#graph.close();
    try {
      const verdicts = await this.#judge(true);
      if (verdicts.length > 0) return evidenceOf(verdicts.map((v) => (v.kind === "unknown" ? { ...v, depth } : v)));
      const mayBeUnfair = isCut || (this.#problem.fairness.length > 0 && this.#graph.size > 0);
      const covered = cover(idsOf("temporal", this.#problem.liveness), reach);
      if (extent !== "all" || !mayBeUnfair || (await this.#hasFairBehaviour())) return evidenceOf([], [covered]);
      return { ...evidenceOf([], [covered]), facts: [nothingFair(this.#problem, this.names, isCut)] };
    } catch (error) {
      if (error instanceof LimitReached) return evidenceOf([this.found ?? error.verdict(depth)]);
      throw error;
    }
  }

  /** Like `finish`, after the spec has ended the search with `exit`. As in TLC, only the behaviours among the expanded
   *  states count, so the coverage decides nothing. */
  async finishAtExit(exit: Verdict, reach: Reach): Promise<Evidence> {
    try {
      const verdicts = await this.#judge(false);
      if (verdicts.length > 0) return evidenceOf(verdicts);
      return evidenceOf([exit], [cover(idsOf("temporal", this.#problem.liveness), { ...reach, extent: "exit" })]);
    } catch (error) {
      if (error instanceof LimitReached) return evidenceOf([error.verdict(-1)]);
      throw error;
    }
  }

  /** The first violation, or a verdict for each property that cannot be decided. `isLast`: the graph grows no more. */
  async #judge(isLast: boolean): Promise<readonly Verdict[]> {
    if (isLast) this.#valuation.checkSample();
    const undecided: Verdict[] = [];
    for (const property of this.#problem.liveness) {
      const verdict = await this.#property(property, isLast);
      if (verdict !== null && verdict.kind !== "unknown") return [verdict];
      if (verdict !== null) undecided.push(verdict);
    }
    return undecided;
  }

  async #property(property: NamedExpr, isLast: boolean): Promise<Verdict | null> {
    const unknown = (detail: string, span = property.span): Extract<Verdict, { kind: "unknown" }> => ({
      kind: "unknown",
      depth: 0,
      reason: "incomplete",
      detail,
      span,
    });
    try {
      const alternatives = this.#negation(property);
      if (alternatives === null)
        return unknown(`${property.name} and the fairness conditions expand to too many disjuncts`);
      const lasso = await this.#lasso(property.name, alternatives);
      // the replay of a lasso may meet an error that the search has not; it is located below
      const verdict = lasso && this.#confirmed(property, lasso);
      if (verdict?.kind === "violated") return verdict;
      // the negation of a tautology has no alternative, but the fairness conditions must still have a value
      const evaluated =
        alternatives.length > 0 ? alternatives : alternativesOf(this.#formulas.fairness(), this.#translator.table);
      if (isLast) evaluated?.forEach((conditions) => this.#evaluateEverywhere(conditions));
      return verdict;
    } catch (error) {
      if (error instanceof NotCheckable)
        return {
          ...unknown(`${property.name} was not checked: ${error.message} cannot be checked`, error.span),
          cause: "formula",
        };
      if (error instanceof AtomFails) return this.#failing(property, error);
      if (!(error instanceof EvaluationError)) throw error;
      return limitOrError(error.diagnostic, 0, `${property.name} was not checked: `);
    }
  }

  /** The search for a cycle evaluates a condition only where the others leave it to. TLC evaluates each in every state
   *  and step, and reports its errors. Throws AtomFails. */
  #evaluateEverywhere({ recurring, persistent, strong }: Conditions): void {
    const { table, evaluable } = this.#translator;
    for (const f of [...recurring, ...persistent, ...strong.map((s) => table.and([s.enabled, s.taken]))]) {
      if (this.#evaluated.has(f)) continue;
      // the search for a cycle evaluates a persistent condition on most steps, and which ones depends on its order
      if (!persistent.includes(f) && atomsOf(f).every((atom) => evaluable.has(atom))) continue;
      this.#evaluated.add(f);
      this.#valuation.evaluateEverywhere(f, this.#budget);
    }
  }

  #confirmed(property: NamedExpr, lasso: NodeLasso): Verdict {
    const moments = lasso.nodes.map((node) => this.#moments.of(node));
    const verdict = confirmLasso(this.#problem, property, this.#traceOf(lasso), this.#seed, moments);
    return verdict.kind === "violated" && asksForQueue({ ...this.#problem, liveness: [property] })
      ? { ...verdict, queue: moments[moments.length - 1].queue }
      : verdict;
  }

  #negation(property: NamedExpr): readonly Conditions[] | null {
    const known = this.#negated.get(property);
    if (known !== undefined) return known;
    const alternatives = alternativesOf(this.#formulas.violationOf(property), this.#translator.table);
    this.#negated.set(property, alternatives);
    return alternatives;
  }

  /** Whether the graph has any fair behaviour; true where that is not known. */
  async #hasFairBehaviour(): Promise<boolean> {
    const alternatives = alternativesOf(this.#formulas.fairness(), this.#translator.table);
    try {
      if (alternatives === null) return true;
      for (const conditions of alternatives)
        if (await hasFairCycle(await this.#acceptance(conditions), this.#pace)) return true;
      return false;
    } catch (error) {
      if (error instanceof LimitReached || error instanceof AtomFails) return true;
      throw error;
    }
  }

  /** A behaviour that satisfies one of the alternatives, or null. */
  async #lasso(property: string, alternatives: readonly Conditions[]): Promise<NodeLasso | null> {
    for (const [done, conditions] of alternatives.entries()) {
      this.#progress = { property, done, total: alternatives.length };
      const lasso = await findLasso(await this.#acceptance(conditions), this.#pace);
      if (lasso !== null) return lasso;
    }
    return null;
  }

  async #acceptance(conditions: Conditions): Promise<Acceptance> {
    return acceptanceOf(await this.#productWith(conditions), conditions);
  }

  async #productWith({ rest }: Conditions): Promise<Product> {
    if (this.#last?.rest === rest) return this.#last.product;
    this.#last = null; // its memory is not needed any more
    const tableau = new Tableau(rest, (atom) => this.#valuation.isOfStep(atom));
    const product = new Product(this.#graph, tableau, this.#valuation);
    await product.explore(this.#pace);
    this.#last = { rest, product };
    return product;
  }

  get #bytes(): number {
    return this.#searchBytes() + this.#valuation.bytes + (this.#last?.product.bytes ?? 0);
  }

  /** The verdict for a part of a formula that has no value: with a way to the place. */
  #failing(property: NamedExpr, { error, node, target }: AtomFails): Verdict {
    const trace = this.#traceOf({
      nodes: [...this.#wayTo(node), ...(target === null || target === node ? [] : [target])],
      loop: 0,
    });
    const { diagnostic } = error;
    const states: Trace = { variables: trace.variables, states: trace.states };
    return (
      limitVerdict(diagnostic, -1) ?? {
        kind: "evaluation-error",
        in: "property",
        property: property.name,
        diagnostic,
        trace: states,
      }
    );
  }

  #wayTo(node: number): readonly number[] {
    const graph = this.#graph;
    const [queue, before] = [new IntList(), new Int32Array(graph.size).fill(-1)];
    for (let initial = 0; initial < graph.initial; initial++) queue.push(initial);
    for (let next = 0; next < queue.length && queue.at(next) !== node; next++) {
      const at = queue.at(next);
      for (let edge = graph.firstEdge(at); edge < graph.firstEdge(at + 1); edge++) {
        const target = graph.targetOf(edge);
        if (target < graph.initial || before[target] >= 0) continue;
        before[target] = at;
        queue.push(target);
      }
    }
    const way = [node];
    for (let at = before[node]; at >= 0; at = before[at]) way.unshift(at);
    return way;
  }

  #traceOf({ nodes, loop }: NodeLasso): Trace {
    const states = nodes.map(
      (node, i): TraceState => ({
        values: this.#stateOf(node),
        action: i === 0 ? null : this.#actionOf(nodes[i - 1], node),
      }),
    );
    const last = nodes.length - 1;
    const back = loop === last ? null : this.#actionOf(nodes[last], nodes[loop]);
    return { variables: this.#problem.program.variables.map((v) => v.name), states, loop, back };
  }

  #stateOf(node: number): readonly Value[] {
    const values: Value[] = [];
    this.#graph.read(node, values);
    return values;
  }

  #actionOf(before: number, after: number): ActionLabel | null {
    const { evaluator, atLevel } = this.#levelled;
    atLevel(before + 1);
    return actionOfStep(this.#problem.next, evaluator, this.#stateOf(before), this.#stateOf(after));
  }
}
