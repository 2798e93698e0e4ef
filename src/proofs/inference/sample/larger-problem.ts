// A lemma may hold only because the model is small: with two values, "not v1" means "v2". The states of a larger model
// refute it. They only guide the choice of lemmas, so the larger model need not be one that the author has intended.
import { freeSets, listedQuorums } from "../../../../encodings/first-order/free-sets.ts";
import { withValues } from "../../../../encodings/first-order/resize/with-values.ts";
import type { DefId, Problem, Program } from "../../../core/ir/ir.ts";
import { makeSet, modelValue, type Value } from "../../../core/value/index.ts";
import { Probe } from "../../../engines/shared/cross-check/probe.ts";
import { elementsOf } from "../logic/evaluate.ts";

/** Larger sets and numbers stay as they are. */
const maxSize = 4;
const maxNumber = 8;

type Change = readonly (readonly [DefId, Value])[];

/**
 * Returns the problem with one more element in each small constant set, and the problem with each small integer constant
 * raised by one. They are separate, because walks with more nodes rarely get to a further round. Listed quorums become
 * the majorities. A change that breaks an ASSUME is left out.
 */
export const largerProblems = (problem: Problem): readonly Problem[] =>
  [grownSets, raisedIntegers].flatMap((changesOf) => withChanges(problem, changesOf(problem.program)) ?? []);

function withChanges(problem: Problem, changes: readonly Change[]): Problem | null {
  let larger = problem;
  for (const change of changes) {
    const changed = { ...larger, program: withValues(larger.program, new Map(change)) };
    if (satisfiesAssumptions(changed)) larger = changed;
  }
  return larger === problem ? null : larger;
}

function satisfiesAssumptions(problem: Problem): boolean {
  const probe = new Probe(problem);
  return problem.program.assumptions.every(
    ({ expr }) => probe.attempt(expr, () => probe.levelled.evaluator.constant(expr)) === true,
  );
}

function grownSets(program: Program): readonly Change[] {
  const sets = freeSets(program).filter(({ elements }) => elements.length <= maxSize);
  return sets.map((set) => {
    const name = `another ${set.name}`;
    const elements = [...set.elements, typeof set.elements[0] === "string" ? name : modelValue(name)];
    const majority = Math.floor(elements.length / 2) + 1;
    const majorities = subsets(elements).flatMap((some) => (some.length === majority ? [makeSet(some)] : []));
    const quorums = listedQuorums(program, [set]).map(({ definition }) => [definition, makeSet(majorities)] as const);
    return [[set.definition, makeSet(elements)], ...quorums];
  });
}

const subsets = (elements: readonly Value[]): readonly (readonly Value[])[] =>
  elements.reduce<(readonly Value[])[]>((some, added) => some.flatMap((set) => [set, [...set, added]]), [[]]);

/** Raises the integers and extends the sets of integers that the configuration gives. 0 is rarely a size. */
function raisedIntegers({ definitions }: Program): readonly Change[] {
  return definitions.flatMap(({ id, body, span }): readonly Change[] => {
    const isFromSpec = body.span.file === span.file && body.span.start > span.start;
    if (body.kind !== "literal" || isFromSpec) return [];
    const { value } = body;
    if (typeof value === "number") return value >= 1 && value <= maxNumber ? [[[id, value + 1]]] : [];
    const elements = elementsOf(value);
    const last = elements.at(-1);
    const isGrown = typeof elements[0] === "number" && typeof last === "number" && elements.length <= maxSize;
    return isGrown ? [[[id, makeSet([...elements, last + 1])]]] : [];
  });
}
