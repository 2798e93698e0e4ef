// The oracle for symmetry reduction in the explicit search: the same search without SYMMETRY.
import { expect } from "vitest";
import type { Problem } from "../../src/core/ir/ir.ts";
import { makeTuple, printValue, type Value } from "../../src/core/value/index.ts";
import { explore } from "../with-verdict.ts";
import { silentReporter } from "../../src/semantics/verdict/report.ts";
import type { Verdict } from "../../src/semantics/verdict/verdict.ts";
import { permute, symmetryGroup } from "../../src/engines/shared/symmetry/symmetry.ts";
import { plainOptions } from "../engines/bfs/plain-options.ts";

export interface SymmetricSearch {
  readonly verdict: Verdict["kind"];
  /** The construct for which SYMMETRY was dropped. */
  readonly culprit: string | null;
  /** Whether the search with SYMMETRY kept fewer states. */
  readonly isReduced: boolean;
}

/** Searches with and without SYMMETRY, and expects the same verdict and trace length. A complete search that keeps the
 *  symmetry must find one state of each orbit of the reachable states; one that drops it must find them all.
 *  `message` is shown if an expectation fails. */
export async function searchWithAndWithout(problem: Problem, message?: string): Promise<SymmetricSearch> {
  const states: Value[] = [];
  const onState = (state: readonly Value[]): void => void states.push(makeTuple([...state]));
  const plain = await explore({ ...problem, symmetry: null }, { ...plainOptions, onState }, silentReporter);
  const reduced = await explore(problem, plainOptions, silentReporter);
  const { verdict, warnings, details } = reduced;
  expect(outcomeOf(verdict), message).toEqual(outcomeOf(plain.verdict));
  // W607 reports that SYMMETRY was dropped, and why
  const warning = warnings.find(({ code }) => code === "W607");
  const { distinct } = details.search;
  if (verdict.kind === "holds")
    expect(distinct, message).toBe(warning === undefined ? countOrbits(states, problem) : states.length);
  const culprit = warning === undefined ? null : (/that (.*) distinguishes/.exec(warning.message)?.[1] ?? "");
  return { verdict: verdict.kind, culprit, isReduced: distinct < states.length };
}

/** Expects that symmetry detection changes neither the outcome nor the warnings.
 *  Returns the verdict, and the size of the group if one was used. A declared SYMMETRY is ignored. */
export async function searchWithDetection(given: Problem, message?: string): Promise<string> {
  const problem = { ...given, symmetry: null };
  const plain = await explore(problem, plainOptions, silentReporter);
  const options = { ...plainOptions, detectsSymmetry: "eager" } as const;
  const { verdict, warnings, details } = await explore(problem, options, silentReporter);
  const { distinct, depth, detectedPermutations: size = 1 } = details.search;
  expect([outcomeOf(verdict), warnings], message).toEqual([outcomeOf(plain.verdict), plain.warnings]);
  if (verdict.kind === "holds") {
    expect(distinct * size, message).toBeGreaterThanOrEqual(plain.details.search.distinct);
    expect(depth, message).toBeLessThanOrEqual(plain.details.search.depth);
  }
  return size === 1 ? verdict.kind : `${verdict.kind} under ${size}`;
}

const outcomeOf = (verdict: Verdict): unknown => [
  verdict.kind,
  "trace" in verdict ? verdict.trace.states.length : null,
];

/** Counts the orbits by brute force: each state is represented by the least text among its permutations. */
function countOrbits(states: readonly Value[], problem: Problem): number {
  const { elements } = symmetryGroup(problem);
  const least = (state: Value): string => [state, ...elements.map((p) => permute(state, p))].map(printValue).sort()[0];
  return new Set(states.map(least)).size;
}
