import { expect } from "vitest";
import type { Problem } from "../../src/core/ir/ir.ts";
import { makeTuple, printValue, type Value } from "../../src/core/value/index.ts";
import { explore } from "../../src/engines/bfs/explore.ts";
import type { ExploreResult } from "../../src/engines/bfs/explore-options.ts";
import { silentReporter } from "../../src/eval/verdict/report.ts";
import type { Verdict } from "../../src/eval/verdict/verdict.ts";
import { permute, symmetryGroup } from "../../src/transforms/symmetry/symmetry.ts";
import { plainOptions } from "../engines/bfs/plain-options.ts";
import { told } from "../engines/bfs/told.ts";

export interface SymmetricSearch {
  readonly verdict: Verdict["kind"];
  /** The construct for which SYMMETRY was dropped. */
  readonly culprit: string | null;
  readonly isReduced: boolean;
}

/**
 * Searches with and without SYMMETRY, and expects the same verdict and trace length. A complete search that keeps the
 * symmetry must find one state of each orbit of the reachable states; one that drops it must find them all.
 * Learned steps must not change the result: a hit must not skip the comparison of candidates.
 */
export async function searchWithAndWithout(problem: Problem, message?: string): Promise<SymmetricSearch> {
  const states: Value[] = [];
  const onState = (state: readonly Value[]): void => void states.push(makeTuple([...state]));
  const unlearned = { ...plainOptions, learning: "off" } as const;
  const plain = await explore({ ...problem, symmetry: null }, { ...unlearned, onState }, silentReporter);
  const reduced = await explore(problem, unlearned, silentReporter);
  const learned = await explore(problem, { ...plainOptions, learning: "eager" }, silentReporter);
  expect(summaryOf(learned), message).toEqual(summaryOf(reduced));
  const { verdict, warnings, details } = reduced;
  expect(outcomeOf(verdict), message).toEqual(outcomeOf(plain.verdict));
  const warning = warnings.find(({ code }) => code === "W607");
  const { distinct } = details.search;
  if (verdict.kind === "holds")
    expect(distinct, message).toBe(warning === undefined ? countOrbits(states, problem) : states.length);
  const culprit = warning === undefined ? null : (/that (.*) distinguishes/.exec(warning.message)?.[1] ?? "");
  return { verdict: verdict.kind, culprit, isReduced: distinct < states.length };
}

const outcomeOf = (verdict: Verdict): unknown => [
  verdict.kind,
  "trace" in verdict ? verdict.trace.states.length : null,
];

const summaryOf = (result: ExploreResult): unknown => [told(result), result.warnings.map(({ code }) => code)];

function countOrbits(states: readonly Value[], problem: Problem): number {
  const { elements } = symmetryGroup(problem);
  const least = (state: Value): string => [state, ...elements.map((p) => permute(state, p))].map(printValue).sort()[0];
  return new Set(states.map(least)).size;
}
