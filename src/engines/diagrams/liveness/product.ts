// The product of the reachable states with a tableau. The tableau stays explicit: each of its states has a diagram.
import { noSpan } from "../../../base/span.ts";
import { Unsupported } from "../../../../encodings/tla/index.ts";
import type { Formula } from "../../../semantics/temporal/formula.ts";
import { Tableau } from "../../../semantics/temporal/tableau.ts";
import { tuning } from "../../../runtime/index.ts";
import { TRUE } from "../../../solver/term/term-table.ts";
import { ZERO } from "../node-table.ts";
import type { Vector } from "../state-sets.ts";
import type { Predicates } from "./predicates.ts";
import { validateClosure } from "./validate-fixpoint.ts";
import type { Edge, Pausable, Workspace } from "./workspace.ts";

/** A transition of the tableau, which reads a step and the state before it. */
export interface Arc {
  readonly from: number;
  readonly to: number;
  readonly guard: Formula;
}

/** A tableau with all its transitions. Its initial state is 0. */
export interface Automaton {
  readonly tableau: Tableau;
  readonly arcs: readonly Arc[];
  /** For each state, the cases that it distinguishes. Each is a conjunction, in the order of evaluation. */
  readonly cases: readonly (readonly Formula[])[];
}

/** Expands the tableau of a formula, for the cases that reachable states may have. Throws `Unsupported`. */
export function* automatonOf(formula: Formula, predicates: Predicates, space: Workspace): Pausable<Automaton> {
  const { table, atoms } = predicates;
  const tableau = new Tableau(formula, (atom) => atoms[atom].ofStep);
  const isPossible = (answers: Answers): boolean => {
    const ofState = table.and(literalsOf(answers).filter((f) => !predicates.isOfStep(f)));
    const test = space.relationOf({ transition: null, term: predicates.encode(ofState, null).holds });
    return space.sets.enables(space.reachable, test);
  };
  const literalsOf = (answers: Answers): readonly Formula[] =>
    [...answers].map(([f, isTrue]) => (isTrue ? f : table.negated(f)));
  const arcs: Arc[] = [];
  const cases: Formula[][] = [];
  for (let from = 0, count = 0; from < tableau.size; from++) {
    const found: { readonly guard: Formula; readonly targets: readonly number[] }[] = [];
    const open: Answers[] = [new Map()];
    for (const answers of open) {
      if (++count > tuning.diagrams.liveness.maxCases) throw new Unsupported("its tableau is too large", noSpan);
      const targets = tableau.successorsBy(from, (predicate) => {
        const known = answers.get(predicate);
        if (known !== undefined) return known;
        const possible = [true, false].filter((isTrue) => isPossible(new Map(answers).set(predicate, isTrue)));
        if (possible.length > 1) open.push(new Map(answers).set(predicate, false));
        answers.set(predicate, possible[0]);
        return possible[0];
      });
      found.push({ guard: table.and(literalsOf(answers)), targets });
      yield* space.pause();
    }
    for (const to of new Set(found.flatMap(({ targets }) => targets))) {
      const guards = found.filter(({ targets }) => targets.includes(to)).map(({ guard }) => guard);
      arcs.push({ from, to, guard: guards.length === found.length ? table.true : table.or(guards) });
    }
    cases.push(found.map(({ guard }) => guard));
  }
  return { tableau, arcs, cases };
}

/** The truth values of predicates, in the order in which the tableau has asked for them. */
type Answers = Map<Formula, boolean>;

/** Returns the edges of the product, for some steps of the spec. */
export function productOf(steps: readonly Edge[], { arcs }: Automaton, predicates: Predicates): readonly Edge[] {
  return arcs.flatMap(({ from, to, guard }) =>
    predicates.restrict(steps, guard).map((step) => ({ ...step, from, to })),
  );
}

export function initialRegion({ cases }: Automaton, initial: readonly Vector[], { sets }: Workspace): number[] {
  return cases.map((_, at) => (at === 0 ? sets.of(initial) : ZERO));
}

/** Returns the reachable part of the product, which is validated. `edges` is the product of all steps. */
export function* reachableRegion(
  automaton: Automaton,
  edges: readonly Edge[],
  initial: readonly Vector[],
  space: Workspace,
): Pausable<number[]> {
  const region = initialRegion(automaton, initial, space);
  // the tableau of `<>F` can wait in its initial state, whatever happens
  if (automaton.arcs.some(({ from, to, guard }) => from === 0 && to === 0 && guard.kind === "true"))
    region[0] = space.reachable;
  const all = region.map(() => space.reachable);
  yield* space.close(region, edges, all);
  validateClosure(space, staying([0]), initialRegion(automaton, initial, space), region, all);
  validateClosure(space, edges, region, region, all);
  return region;
}

/** Returns the identity on some states of the tableau, as edges. */
export const staying = (states: readonly number[]): readonly Edge[] =>
  states.map((at) => ({ from: at, to: at, transition: null, term: TRUE }));
