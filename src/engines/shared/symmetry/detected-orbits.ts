import { mayHaveOther } from "../../../core/ir/effects.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import { mayCreateModelValue } from "../../../core/ir/may-create-model-value.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import { modelValue } from "../../../core/value/construct.ts";
import { exchangesOf, swap } from "./exchanges-of.ts";
import { generateGroup, type PermutationGroup } from "./generate-group.ts";

/** Disjoint sets of model values, by name. They stand for all permutations that map each set to itself. */
export type Orbits = readonly (readonly string[])[];

/** Each thread enumerates the group, so a larger one is cut down to a subgroup. */
const maxGroupSize = 5040;

const hasEffect = mayHaveOther(["assert", "outside"]);
const composes = reaches((e) => e.kind === "builtin" && e.operator === "\\cdot");

/**
 * Returns the orbits, largest first, by which an explicit search may reduce a problem that declares no SYMMETRY. The
 * search must evaluate as NOTE(hidden-errors) says.
 *
 * There are none if anything could observe the reduction or the further evaluations: a VIEW, a POSTCONDITION, TLCGet,
 * Print or another effect. Temporal properties need all states anyway.
 */
export function detectedOrbits(problem: Problem): Orbits {
  const { program, init, next, checks, liveness, symmetry, view, postcondition, periodic } = problem;
  if (init === null || next === null || liveness.length > 0 || program.skipsUndefined === true) return [];
  if ([symmetry, view, postcondition, periodic].some((part) => part !== null)) return [];
  const searched = [init, next, ...checks.map(({ expr }) => expr)];
  if (searched.some((e) => hasEffect(program, e) || composes(program, e) || mayCreateModelValue(program, e))) return [];
  const orbits: string[][] = [];
  for (const { values } of exchangesOf(problem).toSorted((a, b) => b.values.length - a.values.length)) {
    const names = values.map(({ name }) => name);
    while (groupSize([...orbits, names]) > maxGroupSize) names.pop();
    if (names.length > 1) orbits.push(names);
  }
  return orbits;
}

/** Returns the number of permutations, including the identity. */
export const groupSize = (orbits: Orbits): number =>
  orbits.flatMap((names) => names.map((_, i) => i + 1)).reduce((product, factor) => product * factor, 1);

/** Enumerates the permutations. */
export function groupOfOrbits(orbits: Orbits): PermutationGroup {
  return generateGroup(
    orbits.flatMap(([first, ...others]) => others.map((other) => swap(modelValue(first), modelValue(other)))),
  );
}
