import type { HintPath } from "../../../core/trace/hint-path.ts";
import type { Verdict } from "../../../semantics/verdict/verdict.ts";
import { abandonAfter, type Budget, tuning, workwatch } from "../../../runtime/index.ts";
import { Minimizer } from "../minimize.ts";
import type { Path, Violation } from "../path.ts";
import type { Stepper } from "../stepper.ts";
import { HintedWalker } from "./hinted-walker.ts";

export interface HintSearch {
  /** Counterexamples and witnesses, the latest first. */
  readonly traces: readonly HintPath[];
  /** Those of them to search around, after the replay. */
  readonly varied: readonly HintPath[];
  /** Paths to rare states. They are only replayed. */
  readonly paths: readonly HintPath[];
  /** The greatest number of steps; it may be `Infinity`. */
  readonly length: number;
  /** The work for each phase: the traces, the paths, and the search around them. */
  readonly workSeconds: number;
  readonly budget: Budget;
}

type Walk = () => Path | Violation | null;

/** Yields the errors that hints lead to, briefly shortened and confirmed on the original Init and Next. After the
 *  violation of a check it goes on with the others; any other error ends it. Throws `LimitReached`. */
export async function* searchHints(stepper: Stepper, search: HintSearch): AsyncGenerator<Verdict> {
  const { traces, paths, length, workSeconds, budget } = search;
  const start = abandonAfter(workSeconds, () => stepper.random(null, 0, tuning.guided.maxChoices));
  // the ordinary search finds an error in an initial state at once
  if (start?.kind !== "path") return;
  const walker = new HintedWalker(stepper, start, length, () => budget.look(0));
  const violated = new Set<string>();
  stepper.checker.watch = { isOpen: ({ name }) => !violated.has(name) };
  const phases: readonly Iterable<Walk>[] = [
    traces.map((trace) => () => walker.replayAndExpand(trace)),
    paths.map((path) => () => walker.replay(path)),
    walksAround(walker, search),
  ];
  for (const walks of phases) {
    const worked = workwatch();
    for (const walk of walks) {
      if (worked() >= workSeconds) break;
      const attempt = (): ReturnType<Walk> | undefined => abandonAfter(workSeconds, walk);
      // one hint may violate several checks
      for (let end = attempt(); end?.kind === "violation"; end = attempt()) {
        yield await shortened(stepper, end, budget);
        if (end.claim.kind !== "violated" || end.loop !== undefined) return;
        violated.add(end.claim.check.name);
      }
      if (budget.due) await budget.pause(0);
    }
  }
}

/** Yields variations of the traces, half of them of the latest, and some guided walks from the replayed states. Their
 *  number follows the length of the traces, so a small model is not held up. */
function* walksAround(walker: HintedWalker, { varied: traces, length }: HintSearch): Iterable<Walk> {
  const { roundsPerStep, guidedEvery } = tuning.hints.variation;
  const longest = Math.max(0, ...traces.map((trace) => trace.length));
  for (let round = 1; round <= roundsPerStep * longest; round++) {
    yield () => walker.vary(traces[0]);
    yield () => walker.vary(traces[round % traces.length]);
    if (round % guidedEvery === 0) yield () => walker.guided.walk(Math.min(length, 2 * longest));
  }
}

async function shortened(stepper: Stepper, found: Violation, budget: Budget): Promise<Verdict> {
  const minimizer = new Minimizer(stepper, budget, found, new Set());
  await minimizer.reduce(tuning.hints.seconds.shorten);
  return minimizer.verdict() ?? stepper.replayer.verdictOf(found);
}
