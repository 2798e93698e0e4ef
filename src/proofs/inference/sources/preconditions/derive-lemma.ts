// From a counterexample to induction to a lemma that excludes it.
import { checksOf } from "../../../../core/ir/checks-of.ts";
import { abandonAfter, type Budget, tuning } from "../../../../runtime/index.ts";
import type { Lemma } from "../../lemma-pool.ts";
import { not } from "../../logic/connectives.ts";
import { holds } from "../../logic/evaluate.ts";
import { constant, type Frame, isFormula, type Node } from "../../logic/node.ts";
import { rewrite } from "../../logic/rewrite.ts";
import { whyUndefined } from "../../logic/undefinedness.ts";
import { sampleAround, searchNear } from "../../sample/local-search.ts";
import { type Reach, type State, successorsOf } from "../../sample/sample.ts";
import { preconditionOf, type Violation } from "./precondition.ts";
import { strongest } from "./strongest.ts";
import { Separator } from "./separator.ts";
import type { LemmaSources } from "../../lemma-sources.ts";

/** A step that breaks a goal. The goal null is that no error occurs: the step may then lack its second state. */
export interface Failure {
  readonly goal: Lemma | null;
  readonly action: string | undefined;
  readonly at: Frame;
}

/** The separations of one cube that are tried. */
const maxSeparations = 20;

/**
 * Returns a new lemma that is false in the first state of the failure, and adds it to the pool. Returns null if it finds
 * none, or if the states that it samples on the way refute the goal.
 */
export async function deriveLemma(
  sources: LemmaSources,
  failure: Failure,
  reach: Reach,
  budget: Budget,
): Promise<Lemma | null> {
  const { sample, pool, survey, next, relations } = sources;
  const { goal, at, action } = failure;
  const rules = pool.rules();
  const cube = abandonAfter(tuning.inference.precondition, () => {
    const violation = violationIn(sources, failure);
    return violation && preconditionOf(violation, at, { next, survey, rules, relations });
  });
  if (cube == null) return null;
  const separator = new Separator(cube, sample, reach);
  const isUnreached = (literals: readonly Node[]): boolean =>
    sample.find(separator.close(literals).formula, reach) === undefined;
  let tried = 0;
  for await (const { literals: found, cost } of separator.separations(budget)) {
    if (++tried > maxSeparations) break;
    for (const literals of new Set([strongest(cube, found, isUnreached), found])) {
      const about = { cost, reach, source: "precondition", ...(action && { action }) } as const;
      const lemma = sources.derived(separator.forMostKinds(literals), about);
      if (lemma === null || !pool.isNew(lemma.key) || !holds(lemma.bad, at)) continue;
      const weaker = literals.map((dropped) => separator.close(literals.filter((other) => other !== dropped)).formula);
      const refuter = searchNear(sample, lemma.bad, weaker, reach);
      if (refuter === undefined) {
        pool.add(lemma);
        return lemma;
      }
      admitRefuters(sources, [refuter]);
      if (goal !== null && !pool.has(goal)) return null;
    }
  }
  if (separator.reached !== undefined) {
    const successors = successorsOf(separator.reached);
    for (const state of successors) sample.add(state);
    admitRefuters(sources, successors.filter((state) => goal !== null && holds(goal.bad, state)).slice(0, 2));
  }
  return null;
}

/** States that the sample has missed have neighbours that it has missed too. */
function admitRefuters(sources: LemmaSources, states: readonly State[]): void {
  for (const state of states) {
    sources.sample.add(state);
    sources.sample.noteRefuter(state);
    sampleAround(sources.sample, state, tuning.inference.sample.walksAroundRefuter);
  }
  sources.admit();
}

/** Returns null if our evaluator sees nothing wrong. */
function violationIn(sources: LemmaSources, { goal, at }: Failure): Violation | null {
  const after = { values: at.next ?? [], constants: at.constants };
  const wrongIn = (bad: Node, frame: Frame): Node | null => (holds(bad, frame) ? bad : whyUndefined(bad, frame));
  if (goal !== null) {
    const formula = wrongIn(goal.bad, at.next === undefined ? at : after);
    return formula && { formula, about: at.next === undefined ? "state" : "successor" };
  }
  const { problem, next } = sources;
  const formulasOf = (
    ...kind: Parameters<typeof checksOf> extends [unknown, ...infer Rest] ? Rest : never
  ): readonly Node[] => checksOf(problem, ...kind).flatMap(({ expr }) => sources.formulaOf(expr) ?? []);
  const before = { values: at.values, constants: at.constants };
  const isStuck = not(enabled(next));
  const found: readonly (readonly [Node | null, Violation["about"]])[] = [
    ...[...formulasOf("restriction", "state"), next].map((f) => [whyUndefined(f, before), "state"] as const),
    ...(at.next === undefined ? [] : formulasOf("required", "step")).map((f) => [wrongIn(not(f), at), "step"] as const),
    ...(at.next === undefined ? [] : formulasOf("required", "state")).map(
      (f) => [wrongIn(not(f), after), "successor"] as const,
    ),
    [holds(isStuck, before) ? isStuck : null, "state"],
  ];
  return found.flatMap(([formula, about]) => (formula === null ? [] : [{ formula, about }]))[0] ?? null;
}

/** Returns the guards of an action, as if each of its assignments could be made. */
const enabled = (action: Node): Node =>
  rewrite(action, (n) => {
    if (!n.isPrimed) return n;
    return isFormula(n) && !["and", "or", "some", "all"].includes(n.op) ? constant(true) : undefined;
  });
