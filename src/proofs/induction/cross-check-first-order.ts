// Cross-checks a first-order proof. Its queries are posed again, with all their axioms, for concrete states that the
// explicit evaluator has confirmed. A query that the solver still refutes has excluded a real state or step.
import { remember } from "../../base/remember.ts";
import { noSpan as span } from "../../base/span.ts";
import { call, junction, literal, select } from "../../core/ir/build.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { domainList, isFunction, makeSet, rangeList, type Value } from "../../core/value/index.ts";
import { hashOf } from "../../core/value/state-map.ts";
import { EvaluationError } from "../../semantics/evaluator/index.ts";
import { NotLifted } from "../../../encodings/first-order/lifted.ts";
import type { SizeQuestions } from "../../../encodings/first-order/size-questions.ts";
import { type Budget, tuning, workwatch } from "../../runtime/index.ts";
import { Disagreement, pathsIn, Probe, type Sample, smallChoices } from "../../engines/shared/cross-check/index.ts";
import type { Goal, Hypothesis, ObligationGroup } from "./first-order-obligations.ts";

type State = readonly Value[];

/** One state, or the two states of a step. */
export type Path = readonly State[];

/** The queries about Init, about single states, or about the steps of one action. */
export interface QueryGroup extends Pick<ObligationGroup, "section" | "together"> {
  readonly evaluable: Pick<Goal, "action"> | null;
}

/** A successful induction, and the part of it that was proved in first-order logic. */
export interface FirstOrderProof {
  readonly problem: Problem;
  /** With the predicate that chooses the constants. It holds in the sample, since all obligations hold. */
  readonly candidate: NamedExpr;
  readonly groups: readonly QueryGroup[];
  readonly hypothesis: Hypothesis;
  readonly sample: Sample;
  /** Steps that the solver of the quantifier-free check has found. They need not be real. */
  readonly models: readonly Path[];
}

/** Throws `Disagreement` if the encoding excludes a real path, or proves a lemma in a state where it is false. Each
 *  group gets one path, and more while the work stays small. Returns the groups for which a path was tested. */
export async function crossCheckFirstOrder(
  proof: FirstOrderProof,
  queries: SizeQuestions,
  budget: Budget,
): Promise<readonly QueryGroup[]> {
  const { paths: maxPaths, workSeconds } = tuning.crossCheck.firstOrder;
  const worked = workwatch();
  const states = new ConcreteStates(proof);
  const assumed = { ...proof.hypothesis, selectors: null };
  const tested = new Set<QueryGroup>();
  const pending = proof.groups.map((group) => ({ group, paths: states.pathsFor(group) }));
  for (let round = 0; round < maxPaths; round++) {
    for (const { group, paths } of pending) {
      const path = !tested.has(group) || worked() < workSeconds ? paths.next().value : undefined;
      if (path === undefined) continue;
      const pinned = queries.excluding(path.map((state) => isState(proof.problem, state)));
      const isExcluded = await group.together(pinned, assumed).catch(unlessNotLifted);
      if (isExcluded === true)
        throw disagreement(proof, "the first-order encoding excludes real states or steps", path);
      if (isExcluded === false && budget.spent() === null) tested.add(group);
    }
    const violation = round === 0 || worked() < workSeconds ? states.nextViolation() : null;
    if (violation === null) continue;
    const { state, lemmas } = violation;
    const known = junction("and", [...proof.hypothesis.types, isState(proof.problem, state)]);
    const violated = lemmas.map(({ expr }) => expr);
    const someHolds = { ...lemmas[0], expr: junction("or", violated) };
    if ((await queries.follows(known, someHolds).catch(unlessNotLifted)) === true)
      throw disagreement(proof, "the first-order encoding proves a lemma in a state where it does not hold", [state]);
  }
  return [...tested];
}

/** The states on which a proof is tested: those of the walks, those of the solver, and mixtures of them. */
class ConcreteStates {
  readonly #proof: FirstOrderProof;
  readonly #probe: Probe;
  /** Reachable states, by whether they are early in their walk. Those are small, and are tried first. */
  readonly #early: readonly State[];
  readonly #late: readonly State[];
  /** States that take each variable from another one. Most are unreachable, and many violate a lemma. */
  readonly #mixed: State[];

  readonly #takeable = remember((action: Expr) => smallChoices(this.#proof.problem.program, action));

  constructor(proof: FirstOrderProof) {
    const { problem, sample, models } = proof;
    this.#proof = proof;
    this.#probe = new Probe(problem);
    const { sampler } = this.#probe;
    const statesIn = (start: number, end?: number): readonly State[] => {
      const walks = sample.walks.map((walk) => ({ ...walk, states: walk.states.slice(0, end) }));
      const found = walks.flatMap((walk) => pathsIn({ ...sample, walks: [walk] }, 1, "anywhere").slice(start));
      return [...sampler.shuffled(distinct(found.map(({ states }) => states[0].values)))];
    };
    const { earlyStates, mixedStates } = tuning.crossCheck.firstOrder;
    this.#early = statesIn(0, earlyStates);
    this.#late = statesIn(earlyStates);
    const sources = [...this.#early, ...models.flat()];
    this.#mixed = Array.from({ length: sources.length === 0 ? 0 : mixedStates }, () =>
      problem.program.variables.map(({ id }) => sources[sampler.below(sources.length)][id]),
    );
  }

  /** Yields real paths that the formulas of the group speak about. */
  *pathsFor({ section, evaluable }: QueryGroup): Generator<Path, undefined> {
    const { problem, sample, models, candidate } = this.#proof;
    const action = evaluable?.action ?? null;
    if (section === "initiation") {
      const sampled = pathsIn(sample, 1, "initial").map(({ states }) => states[0].values);
      for (const state of distinct(sampled)) yield [state];
      return;
    }
    const assumptions = [candidate, ...checksOf(problem, "restriction", "state")];
    const from = (states: readonly State[]): readonly Path[] => states.map((state) => [state]);
    // the copy is evaluated as a predicate, whose cost must not end the search for successors
    const isStep = action === null ? null : { ...action, expr: { ...action.expr } };
    for (const path of [...from(this.#early), ...models, ...from(this.#late)]) {
      const [state, proposed] = path;
      if (models.includes(path) && !assumptions.every((p) => this.#holds(p, state))) continue;
      if (action === null || isStep === null) {
        yield [state];
        continue;
      }
      const isReal = proposed !== undefined && this.#holds(isStep, state, proposed);
      const next = isReal ? proposed : this.#successor(action, state);
      if (next === null) continue;
      if (this.#fails(candidate, next))
        throw disagreement(this.#proof, `${action.name} does not preserve ${candidate.name}`, [state, next]);
      yield [state, next];
    }
  }

  /** Returns another state of the types in which some lemmas do not hold; null if none is left. */
  nextViolation(): { readonly state: State; readonly lemmas: readonly NamedExpr[] } | null {
    const { candidate, hypothesis } = this.#proof;
    for (let state = this.#mixed.pop(); state !== undefined; state = this.#mixed.pop()) {
      const mixed = state;
      if (!hypothesis.types.every((expr) => this.#holds({ ...candidate, expr }, mixed))) continue;
      const lemmas = hypothesis.lemmas.filter((lemma) => this.#fails(lemma, mixed));
      if (lemmas.length > 0) return { state, lemmas };
    }
    return null;
  }

  #successor({ name, expr }: NamedExpr, state: State): State | null {
    const found = this.#probe.successor(this.#takeable(expr), 1, state);
    if (found instanceof EvaluationError) throw disagreement(this.#proof, `in ${name}, ${found.message}`, [state]);
    return found?.values ?? null;
  }

  #holds(predicate: NamedExpr, state: State, next: State | null = null): boolean {
    return this.#probe.truth(predicate, 1, state, next) === true;
  }

  /** Whether the predicate is certainly FALSE, or cannot be evaluated. */
  #fails(predicate: NamedExpr, state: State): boolean {
    const truth = this.#probe.truth(predicate, 1, state);
    return truth !== true && truth !== undefined;
  }
}

const distinct = (states: readonly State[]): readonly State[] => [
  ...new Map(states.map((state) => [hashOf(state), state])).values(),
];

/** Returns the predicate that the variables have these values. */
export const isState = ({ program }: Problem, values: State): Expr =>
  junction(
    "and",
    program.variables.map(({ id }) => hasValue({ kind: "variable", variable: id, span }, values[id])),
  );

/** A literal cannot have the elements of a set of any size as its keys, so a function is described key by key. */
function hasValue(e: Expr, value: Value): Expr {
  if (!isFunction(value) || !hasFunction(value)) return call("=", e, literal(value));
  const [keys, values] = [domainList(value), rangeList(value)];
  const entries = keys.map((key, i) => hasValue(select(e, literal(key)), values[i]));
  return junction("and", [call("=", call("DOMAIN", e), literal(makeSet(keys))), ...entries]);
}

const hasFunction = (value: Value): boolean =>
  isFunction(value) && (value.kind === "function" || rangeList(value).some(hasFunction));

function disagreement({ problem }: FirstOrderProof, reason: string, path: Path): Disagreement {
  const variables = problem.program.variables.map(({ name }) => name);
  const states = path.map((values) => ({ values, action: null }));
  return new Disagreement(`${reason} (the first state may be unreachable)`, { variables, states });
}

/** A rejection handler. The encoding may be unable to compare its states with concrete ones. */
function unlessNotLifted(error: unknown): null {
  if (error instanceof NotLifted) return null;
  throw error;
}
