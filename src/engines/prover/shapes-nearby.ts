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

/** States that are looked at, within these limits. */
export const mostStates = 150_000;
const maxBytes = 2 ** 28;

/** Where states are that far away, something grows, such as a log that has all that happened. */
const mostSteps = 300;

/** State bits of a variable with too many values for IC3, as of a counter. */
const mostBits = 1000;

export interface Nearby {
  readonly shapes: readonly Shape[];
  /** The shapes cover all reachable states. */
  readonly isComplete: boolean;
  /** The report of an error, or of a complete search without one; null if there is neither. */
  readonly found: Result | null;
}

/** The smallest shapes that cover `shapes` and the first reachable states, or all reachable states if there are few. Every
 *  proof has to cover all reachable values, so each of these is needed. If the later half of the states still has new values,
 *  there may be more forever, and the result is `shapes`. */
export async function shapesNearby(
  m: SymTable,
  problem: Problem,
  shapes: readonly Shape[],
  { states = mostStates, seed, budget }: ProveOptions,
): Promise<Nearby> {
  const asGiven = { shapes, isComplete: false };
  if (states === 0) return { ...asGiven, found: null };
  const { explore } = await import("../bfs/explore.ts"); // few proofs need it
  const enough = new AbortController();
  const values = shapes.map(() => new Map<Ground, number>()); // with the number of the first state that has it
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
        if (++count === states || steps === mostSteps) enough.abort();
        take(state);
      },
      onLeftOut: take,
    },
    silentReporter,
  );
  const { kind } = report.verdict;
  if (kind === "violated" || kind === "deadlock") return { ...asGiven, found: report };
  if (kind !== "holds" && kind !== "unknown") return { ...asGiven, found: null }; // perhaps a set has no list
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
      if (countBits(wider) > mostBits) return { ...asGiven, found };
      grewAt = Math.max(grewAt, first);
      wide = wider;
    }
    grown.push(wide);
  }
  const isComplete = found !== null;
  return { shapes: isComplete || grewAt * 2 < count ? grown : shapes, isComplete, found };
}
