// Temporal properties on the diagram of all reachable states; docs/internals/decision-diagrams.md describes the method.
import { invariant } from "../../../base/invariant.ts";
import { noSpan } from "../../../base/span.ts";
import type { Diagnostic } from "../../../core/diagnostic/diagnostic.ts";
import type { NamedExpr, Problem } from "../../../core/ir/ir.ts";
import type { Trace } from "../../../core/trace/trace.ts";
import { sameState, StateMap } from "../../../core/value/state-map.ts";
import { EvaluationError } from "../../../semantics/evaluator/index.ts";
import { confirmLasso } from "../../../semantics/lasso/index.ts";
import { actionOfStep } from "../../../semantics/problem/action-of-step.ts";
import { isUnsupported, Unsupported } from "../../../../encodings/tla/index.ts";
import { alternativesOf, type Conditions } from "../../../semantics/temporal/conditions.ts";
import { atomsOf, type Formula } from "../../../semantics/temporal/formula.ts";
import { NotCheckable } from "../../../semantics/temporal/quantifier-scopes.ts";
import { holds } from "../../../semantics/temporal/tableau.ts";
import { Translator } from "../../../semantics/temporal/translate.ts";
import { withoutStuttering } from "../../../semantics/temporal/without-stuttering.ts";
import { limitOrError } from "../../../semantics/verdict/limit-verdict.ts";
import type { Unknown, Verdict } from "../../../semantics/verdict/verdict.ts";
import type { State } from "../../shared/states/expander.ts";
import { FALSE, not, TRUE } from "../../../solver/term/term-table.ts";
import type { ConcreteSteps } from "../../shared/states/concrete-steps.ts";
import { pathToError } from "../find-errors.ts";
import { ZERO } from "../node-table.ts";
import type { Reachability } from "../reachability.ts";
import { crossCheckAtoms, truthOn } from "./concrete-atoms.ts";
import { acceptanceOf, fairHull } from "./fair-hull.ts";
import { findLasso, type Lasso, stutteringHull } from "./find-lasso.ts";
import { Predicates } from "./predicates.ts";
import { automatonOf, initialRegion, productOf, reachableRegion, staying } from "./product.ts";
import { pruneEdges } from "./prune-edges.ts";
import { type Edge, type Pausable, Workspace } from "./workspace.ts";

/** A predicate cannot be evaluated on the last step of this path. */
class PredicateFails extends Error {
  readonly diagnostic: Diagnostic;
  readonly path: readonly State[];
  constructor(diagnostic: Diagnostic, path: readonly State[]) {
    super(diagnostic.message);
    this.diagnostic = diagnostic;
    this.path = path;
  }
}

/**
 * Searches for a fair behaviour that violates a temporal property. The formulas mean what they mean in the explicit
 * search: every state may stutter, a behaviour stays within the constraints, and ENABLED ignores them.
 *
 * Precondition: the diagram is validated, and has no error. The methods throw `LimitReached`.
 */
export class LivenessSearch {
  readonly space: Workspace;
  readonly #problem: Problem;
  readonly #seed: number;
  readonly #concrete: ConcreteSteps;
  readonly #model: Pick<Reachability, "domains" | "initial">;
  readonly #translator: Translator;
  readonly #predicates: Predicates;
  /** Stuttering, and each transition. */
  readonly #steps: readonly Edge[];
  /** Those that may lie on a cycle. */
  #cyclic: readonly Edge[] | undefined;
  /** The predicates that have a value on all steps, and those that have one on the steps that may lie on a cycle. */
  readonly #evaluated = { everywhere: new Set<Formula>(), onCycles: new Set<Formula>() };

  constructor({ best, domains, initial }: Reachability, concrete: ConcreteSteps, memoryBytes: number, seed: number) {
    const { problem, evaluator } = concrete.tools;
    const { circuit } = best.sets.relations;
    this.space = new Workspace(best, memoryBytes);
    this.#problem = problem;
    this.#seed = seed;
    this.#concrete = concrete;
    this.#model = { domains, initial };
    this.#translator = new Translator(problem.program, evaluator, problem.next);
    this.#predicates = new Predicates(circuit, this.#translator);
    const changing = circuit.transitions.filter(({ writes }) => writes.size > 0);
    this.#steps = [null, ...changing].map((transition) => ({ from: 0, to: 0, transition, term: TRUE }));
  }

  /** Returns an error or an `unknown`; null if the property holds, provided that `crossCheck` passes afterwards. */
  *decide(property: NamedExpr): Pausable<Verdict | null> {
    const { table } = this.#translator;
    const { name } = property;
    const unknown = (reason: string, span = property.span): Unknown => {
      const detail = `${name} was not checked: ${reason}`;
      return { kind: "unknown", depth: -1, reason: "incomplete", detail, span: span === noSpan ? property.span : span };
    };
    try {
      const fairness = this.#fairness();
      const alternatives = alternativesOf(
        table.and([fairness, this.#translator.translate(property.expr, false)]),
        table,
      );
      if (alternatives === null) return unknown("it and the fairness conditions expand to too many disjuncts");
      // the negation of a tautology has no alternative, but the fairness conditions must still have a value
      if (alternatives.length === 0)
        for (const one of alternativesOf(fairness, table) ?? []) yield* this.#evaluate(one);
      for (const conditions of alternatives) {
        const lasso = yield* this.#search(conditions);
        if (lasso !== null) return confirmLasso(this.#problem, property, this.#lassoTrace(yield* lasso), this.#seed);
      }
      return null;
    } catch (error) {
      if (error instanceof NotCheckable)
        return { ...unknown(`${error.message} cannot be checked`, error.span), cause: "formula" };
      if (isUnsupported(error)) return unknown(error.message);
      if (error instanceof EvaluationError) return limitOrError(error.diagnostic, -1, `${name} was not checked: `);
      if (!(error instanceof PredicateFails)) throw error;
      const { diagnostic, path } = error;
      return { kind: "evaluation-error", in: "property", property: name, diagnostic, trace: this.#trace(path) };
    }
  }

  /** Throws `Disagreement` or `Unsupported`. */
  crossCheck(): Pausable<void> {
    return crossCheckAtoms(this.space, this.#predicates, this.#model.domains, this.#concrete);
  }

  /** Returns null unless no behaviour is fair. `isCut`: a constraint excludes a step. Precondition: a property holds. */
  *vacuity(): Pausable<{ readonly isCut: boolean } | null> {
    const alternatives = alternativesOf(this.#fairness(), this.#translator.table);
    if (alternatives === null || this.#problem.fairness.length === 0) return null;
    try {
      for (const conditions of alternatives) if ((yield* this.#search(conditions)) !== null) return null;
    } catch (error) {
      if (error instanceof PredicateFails || isUnsupported(error)) return null;
      throw error;
    }
    const { sets, reachable } = this.space;
    const isCut = sets.relations.circuit.transitions.some((transition) =>
      sets.enables(reachable, sets.relations.test({ term: not(transition.isKept), transition })),
    );
    return { isCut: isCut || this.#concrete.hasCut };
  }

  #fairness(): Formula {
    return this.#translator.table.and(this.#problem.fairness.map((f) => this.#translator.translate(f, true)));
  }

  /** Returns null if no behaviour satisfies the conditions, and otherwise the computation of one. */
  *#search(conditions: Conditions): Pausable<Pausable<Lasso> | null> {
    const [{ space }, predicates, { initial }] = [this, this.#predicates, this.#model];
    yield* this.#evaluate(conditions);
    const automaton = yield* automatonOf(conditions.rest, predicates, space);
    const edges = productOf(this.#steps, automaton, predicates);
    const region = yield* reachableRegion(automaton, edges, initial, space);
    for (const [at, cases] of automaton.cases.entries())
      for (const f of cases) this.#requireValue(f, region[at], this.#steps);
    const persistent = predicates.table.and(conditions.persistent);
    const cyclic = predicates.restrict(productOf(this.#cyclic ?? this.#steps, automaton, predicates), persistent);
    const acceptance = acceptanceOf(conditions, automaton, predicates);
    const stuttering = stutteringHull(space, region, cyclic, acceptance);
    const hull = stuttering ?? { edges: yield* fairHull(space, region, cyclic, acceptance), region };
    if (hull.region.every((set) => set === ZERO)) return null;
    return findLasso(space, initialRegion(automaton, initial, space), edges, hull, acceptance);
  }

  /**
   * Requires that the conditions have a value wherever the explicit search may evaluate them. That is in every state and
   * step, with two exceptions that it evaluates only on some cycles: fairness of a part of Next, and the action of
   * strong fairness where it is not enabled. An error in these leaves the property open.
   */
  *#evaluate({ recurring, persistent, strong }: Conditions): Pausable<void> {
    const { space } = this;
    const { table, evaluable } = this.#translator;
    const cyclic = (this.#cyclic ??= yield* pruneEdges(space, [space.reachable], this.#steps));
    const fairness = [...recurring, ...strong.map((s) => table.and([s.enabled, s.taken]))];
    const everywhere = new Set([...fairness.filter((f) => !atomsOf(f).every((a) => evaluable.has(a))), ...persistent]);
    for (const f of [...everywhere, ...fairness, ...strong.map(({ taken }) => taken)]) {
      const done = everywhere.has(f) ? this.#evaluated.everywhere : this.#evaluated.onCycles;
      if (done.has(f)) continue;
      try {
        this.#requireValue(f, space.reachable, everywhere.has(f) ? this.#steps : cyclic);
      } catch (error) {
        if (!(error instanceof PredicateFails) || everywhere.has(f)) throw error;
        throw new Unsupported(error.message, error.diagnostic.span);
      }
      done.add(f);
      yield* space.pause();
    }
  }

  /** Throws `PredicateFails` if the predicate cannot be evaluated on a step from the set. */
  #requireValue(f: Formula, set: number, steps: readonly Edge[]): void {
    if (set === ZERO) return;
    const { sets } = this.space;
    const { relations } = sets;
    const { terms } = relations.circuit;
    for (const { transition, term } of this.#predicates.isOfStep(f) ? steps : staying([0])) {
      const { fails } = this.#predicates.encode(f, transition);
      if (fails === FALSE) continue;
      const condition = terms.all([fails, term, transition?.isKept ?? TRUE]);
      const test = relations.test({ term: condition, transition: transition ?? undefined });
      if (!sets.enables(set, test)) continue;
      const failing = sets.image(set, test);
      const path = pathToError(sets, sets.of(this.#model.initial), (some) => sets.intersection(some, failing));
      this.#confirmFailure(
        f,
        path.map((vector) => this.#model.domains.decode(vector)),
      );
    }
  }

  #confirmFailure(f: Formula, path: readonly State[]): never {
    const concrete = this.#concrete;
    const state = path[path.length - 1];
    invariant(concrete.replay(path) === null, "the diagram has no other error");
    for (const next of [state, ...concrete.expand(state).states])
      try {
        holds(f, (atom) => truthOn(concrete.tools.evaluator, this.#predicates.atoms[atom], state, next));
      } catch (error) {
        if (!(error instanceof EvaluationError)) throw error;
        throw new PredicateFails(error.diagnostic, sameState(state, next) ? path : [...path, next]);
      }
    throw new Unsupported("the explicit evaluator does not confirm an error in the diagram", noSpan);
  }

  #lassoTrace({ states: vectors, loop: entry }: Lasso): Trace {
    const all = vectors.map((vector) => this.#model.domains.decode(vector));
    const numbers = new StateMap<number>();
    for (const [i, state] of all.entries()) numbers.set(state, i);
    const { nodes, loop } = withoutStuttering({ nodes: all.map((state, i) => numbers.get(state) ?? i), loop: entry });
    const { variables, states } = this.#trace([...nodes, nodes[loop]].map((node) => all[node]));
    const back = loop === nodes.length - 1 ? null : states[nodes.length].action;
    return { variables, states: states.slice(0, -1), loop, back };
  }

  #trace(path: readonly State[]): Trace {
    const { problem, evaluator } = this.#concrete.tools;
    const states = path.map((values, i) => ({
      values,
      action: i === 0 ? null : actionOfStep(problem.next, evaluator, path[i - 1], values),
    }));
    return { variables: problem.program.variables.map(({ name }) => name), states };
  }
}
