import { abandonAfter, Budget, LimitReached } from "../../runtime/index.ts";
import { explore } from "../../engines/bfs/explore.ts";
import { silentReporter } from "../../semantics/verdict/report.ts";
import { mayDraw } from "../../core/ir/effects.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Reachable } from "./found.ts";
import type { WithFacts } from "../../semantics/verdict/fact.ts";

/** The count stops at whichever of these limits it reaches first. */
const maxStates = 10_000;
const maxWorkSeconds = 2;

/** Measures the size of a model for `talus test`: counts its first reachable states breadth-first, ignoring invariants,
 *  VIEW and SYMMETRY. The limits are counts, not times, so the result is the same on every machine. A spec with random
 *  choices is not counted. The `facts` are those of the search. */
export async function countReachable(problem: Problem): Promise<Reachable & WithFacts> {
  const { program, init, next } = problem;
  const checks = checksOf(problem, "restriction");
  const evaluated = [init, next, ...checks.map(({ expr }) => expr)];
  if (evaluated.some((e) => e === null || mayDraw(program, e))) return { within: [], complete: false };
  const ignored = { view: null, symmetry: null, postcondition: null, checkDeadlock: false };
  const within: number[] = []; // the number of distinct states within 0, 1, 2... steps
  let states = 0;
  const onState = (_: unknown, steps: number): void => {
    within[steps] = ++states;
    if (states > maxStates) throw new LimitReached("interrupted");
  };
  const result = await abandonAfter({ taskSeconds: maxWorkSeconds }, () =>
    explore(
      { ...problem, ...ignored, checks, program: { ...program, assumptions: [] } },
      {
        depth: null,
        workers: 1,
        compile: "never",
        seed: 1,
        now: () => 0,
        budget: new Budget(),
        crossCheck: false,
        onState,
      },
      silentReporter,
    ),
  );
  if (result?.findings.length === 0) return { within, complete: true, facts: result.facts };
  return { within: within.slice(0, -1), complete: false }; // the last level may be incomplete
}
