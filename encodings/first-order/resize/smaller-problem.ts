import type { DefId, Problem } from "../../../src/core/ir/ir.ts";
import { reachable } from "../../../src/core/ir/reachable.ts";
import { makeSet, printValue, type Value } from "../../../src/core/value/index.ts";
import { type FreeSet, haveCommonMembers, listedQuorums, mentions } from "../free-sets.ts";
import { withValues } from "./with-values.ts";

export interface Smaller {
  readonly problem: Problem;
  /** The definitions that have changed. */
  readonly values: ReadonlyMap<DefId, Value>;
}

/**
 * Returns the problem in which each of the sets keeps only its first `size` elements, 3 or 4. Listed quorums over such
 * a set become its subsets that lack one element.
 *
 * Returns null unless the listed quorums intersect pairwise, and no other definition names a dropped element. Only an
 * inductive invariant carries over to the original problem, and it must be validated there.
 */
export function smallerProblem(problem: Problem, sets: readonly FreeSet[], size: number): Smaller | null {
  const quorums = listedQuorums(problem.program, sets);
  if (quorums.some((a) => quorums.some((b) => !haveCommonMembers(a.elements, b.elements)))) return null;
  const kept = ({ elements }: FreeSet): readonly Value[] => elements.slice(0, size);
  const majorities = (set: FreeSet): readonly Value[] =>
    kept(set).map((absent) => makeSet(kept(set).filter((member) => member !== absent)));
  const values = new Map([
    ...sets.map((set) => [set.definition, makeSet(kept(set))] as const),
    ...quorums.map(({ definition, of }) => [definition, makeSet(majorities(of))] as const),
  ]);
  const program = withValues(problem.program, values);
  const dropped = new Set(sets.flatMap(({ elements }) => elements.slice(size)));
  const parts = program.definitions.flatMap(({ body }) => [...reachable(body)]);
  if (parts.some((e) => e.kind === "literal" && mentions(e.value, dropped))) return null;
  const names = new Set([...dropped].map(printValue));
  const modelValues = program.modelValues.filter((name) => !names.has(name));
  return { problem: { ...problem, program: { ...program, modelValues } }, values };
}
