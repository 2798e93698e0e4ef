import { tuning } from "../../runtime/index.ts";
import { withoutChecks } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Ground } from "../../eval/symbolic/sym.ts";
import type { SymTable } from "../../eval/symbolic/sym-table.ts";
import { countBits, grow, sameShape, type Shape } from "../../transforms/finite-domains/shape.ts";
import { TRUE } from "../../solver/term/term-table.ts";
import type { Value } from "../../core/value/value.ts";
import { silentReporter } from "../../eval/verdict/report.ts";
import type { Result } from "../../eval/verdict/result.ts";
import type { ProveOptions } from "./prove-options.ts";
import { hiddenInput } from "../../search/hidden-input.ts";

/** The limits of the sample of reachable states. */
export const maxSampledStates = 150_000;
const maxBytes = 2 ** 28;

/** States this deep mean that something keeps growing, such as a history log. */
const maxSteps = 300;

/** A variable that needs more state bits than this, such as a counter, has too many values for IC3. */
const maxBits = 1000;

export interface SampledDomains {
  readonly shapes: readonly Shape[];
  /** Whether the domains cover all reachable states. */
  readonly isComplete: boolean;
  /** The report of an error, or of a complete search without one; null if there is neither. */
  readonly found: Result | null;
}

/**
 * Widens the finite domains `shapes` to the smallest that cover a breadth-first sample of the reachable states, or all
 * of them if there are few. Any proof must cover all reachable values, so none of this widening is wasted. If the later
 * half of the sample still has new values, they may never end, and `shapes` is returned unchanged.
 */
export async function shapesNearby(
  m: SymTable,
  problem: Problem,
  shapes: readonly Shape[],
  { states = maxSampledStates, seed, budget }: ProveOptions,
): Promise<SampledDomains> {
  const asGiven = { shapes, isComplete: false };
  if (states === 0) return { ...asGiven, found: null };
  const { explore } = await import("../bfs/explore.ts"); // loaded on demand: few proofs need it
  const enough = new AbortController();
  // each value, with the number of the first state that has it
  const values = shapes.map(() => new Map<Ground, number>());
  let count = 0;
  const take = (state: readonly Value[]): void => {
    for (const [v, value] of state.entries()) {
      const ground = m.ground(value);
      if (!values[v].has(ground)) values[v].set(ground, count);
    }
  };
  const report = await explore(
    { ...withoutChecks(problem, "possible"), liveness: [], symmetry: null, view: null, postcondition: null },
    {
      depth: null,
      workers: 1,
      seed,
      budget: budget.child({ workSeconds: tuning.budgets.sampleStates, memoryBytes: maxBytes, signal: enough.signal }),
      now: () => 0,
      onState: (state, steps) => {
        if (++count === states || steps === maxSteps) enough.abort();
        take(state);
      },
      onLeftOut: take,
    },
    silentReporter,
  );
  const { kind } = report.verdict;
  if (kind === "violated" || kind === "deadlock") return { ...asGiven, found: report };
  // for example, a set cannot be enumerated
  if (kind !== "holds" && kind !== "unknown") return { ...asGiven, found: null };
  const found =
    kind === "holds" &&
    hiddenInput(problem, report.details.search.generated === report.details.search.distinct) === null
      ? report
      : null;
  let grewAt = 0;
  const grown: Shape[] = [];
  for (const [v, shape] of shapes.entries()) {
    let wide = shape;
    for (const [value, first] of values[v]) {
      const wider = await grow(m, wide, value, TRUE, () => Promise.resolve(true));
      if (sameShape(wider, wide)) continue;
      if (countBits(wider) > maxBits) return { ...asGiven, found };
      grewAt = Math.max(grewAt, first);
      wide = wider;
    }
    grown.push(wide);
  }
  const isComplete = found !== null;
  return { shapes: isComplete || grewAt * 2 < count ? grown : shapes, isComplete, found };
}
