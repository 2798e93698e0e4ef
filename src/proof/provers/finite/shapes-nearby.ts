// Seeds the prover's finite domains ("shapes", one for each variable) with the values in a sample of reachable states.
import { tuning } from "../../../runtime/index.ts";
import { withoutChecks } from "../../../core/ir/checks-of.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import type { Ground } from "../../../eval/symbolic/values/sym.ts";
import type { SymTable } from "../../../eval/symbolic/values/sym-table.ts";
import { countBits, grow, sameShape, type Shape } from "../../../transforms/finite-domains/shape.ts";
import { TRUE } from "../../../solver/term/term-table.ts";
import type { Value } from "../../../core/value/value.ts";
import { silentReporter } from "../../../eval/verdict/report.ts";
import { errorIn, type Evidence } from "../../../eval/verdict/evidence.ts";
import type { ExploreResult } from "../../../engines/bfs/explore-options.ts";
import type { ProveOptions } from "../../task.ts";
import { strongest } from "../../../eval/verdict/coverage.ts";
import { evaluation } from "../../../eval/verdict/obligation.ts";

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
  readonly found: Evidence | null;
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
  options: ProveOptions,
): Promise<SampledDomains> {
  const asGiven = { shapes, isComplete: false };
  if (options.states === 0) return { ...asGiven, found: null };
  const { report, values, stateCount } = await sampleValues(m, problem, shapes.length, options);
  const kind = errorIn(report)?.kind;
  if (kind === "violated" || kind === "deadlock") return { ...asGiven, found: report };
  // for example, a set cannot be enumerated
  if (kind !== undefined) return { ...asGiven, found: null };
  const isComplete = strongest(report.covered, evaluation)?.extent === "all";
  const found = isComplete ? report : null;
  const widened = await widen(m, shapes, values);
  if (widened === null) return { ...asGiven, found };
  const hasStoppedGrowing = widened.lastGrowth * 2 < stateCount;
  return { shapes: isComplete || hasStoppedGrowing ? widened.shapes : shapes, isComplete, found };
}

/** For each variable: its values, each with the number of the first sampled state that has it. */
type SampledValues = readonly ReadonlyMap<Ground, number>[];

interface Sample {
  readonly report: ExploreResult;
  readonly values: SampledValues;
  readonly stateCount: number;
}

/** Runs a breadth-first search, up to the limits of the sample. */
async function sampleValues(
  m: SymTable,
  problem: Problem,
  variableCount: number,
  { states = maxSampledStates, seed, budget }: ProveOptions,
): Promise<Sample> {
  const { explore } = await import("../../../engines/bfs/explore.ts"); // loaded on demand: few proofs need it
  const enough = new AbortController();
  const values = Array.from({ length: variableCount }, () => new Map<Ground, number>());
  let stateCount = 0;
  const record = (state: readonly Value[]): void => {
    for (const [variable, value] of state.entries()) {
      const ground = m.ground(value);
      if (!values[variable].has(ground)) values[variable].set(ground, stateCount);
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
        if (++stateCount === states || steps === maxSteps) enough.abort();
        record(state);
      },
      onLeftOut: record,
    },
    silentReporter,
  );
  return { report, values, stateCount };
}

/** Widens each domain by the values of its variable. `lastGrowth` is the number of the last state that widened one.
 *  Returns null if a domain needs more than `maxBits`. */
async function widen(
  m: SymTable,
  shapes: readonly Shape[],
  values: SampledValues,
): Promise<{ readonly shapes: readonly Shape[]; readonly lastGrowth: number } | null> {
  let lastGrowth = 0;
  const widened: Shape[] = [];
  for (const [variable, shape] of shapes.entries()) {
    let current = shape;
    for (const [value, firstState] of values[variable]) {
      const wider = await grow(m, current, value, TRUE, () => Promise.resolve(true));
      if (sameShape(wider, current)) continue;
      if (countBits(wider) > maxBits) return null;
      lastGrowth = Math.max(lastGrowth, firstState);
      current = wider;
    }
    widened.push(current);
  }
  return { shapes: widened, lastGrowth };
}
