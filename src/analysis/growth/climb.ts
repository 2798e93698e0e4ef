// Hill climbing on each measure. A uniform walk is not enough: it drains a queue as fast as it fills it, or terminates.
import type { Path } from "../../engines/simulation/path.ts";
import type { Stepper } from "../../engines/simulation/stepper.ts";
import { tuning } from "../../runtime/index.ts";
import type { Measure, Measures } from "./measures.ts";

/** Whether recent walks have still raised the maximum. */
export const isRising = ({ failures }: Measure): boolean => failures < tuning.diagnosis.maxFailures;

/** Takes walks that try to raise the measures, until each has stalled or has risen often enough. `admits` gets every
 *  step, and may reject it. The caller limits the work. */
export function climb(stepper: Stepper, measures: Measures, admits: (path: Path) => boolean): void {
  const { firstWalks, walkLength } = tuning.diagnosis;
  const { sampler, actions } = stepper;
  const take = (from: Path | null, action: number): Path | null => {
    const stepped = stepper.random(from, action, from === null ? tuning.guided.maxChoices : undefined);
    if (stepped?.kind !== "path" || !admits(stepped)) return null;
    measures.add(stepped);
    return stepped;
  };
  const step = (from: Path, weights: readonly number[]): Path | null => {
    const delays = weights.map((weight) => sampler.below(1024) / weight);
    for (const action of [...actions.keys()].sort((a, b) => delays[a] - delays[b])) {
      const next = take(from, action);
      if (next !== null) return next;
    }
    return null;
  };
  const walk = (from: Path | null, length: number, weights: readonly number[]): void => {
    let path = from ?? take(null, 0);
    for (let i = 0; i < length && path !== null; i++) path = step(path, weights);
  };
  // as in swarm testing, each walk favours some actions
  const randomWeights = (): readonly number[] => actions.map(() => 8 ** sampler.below(3));
  const successfulWeights = new Map<Measure, readonly number[]>();

  for (let i = 0; i < firstWalks; i++) walk(null, walkLength, randomWeights());
  for (;;) {
    const open = measures.all.filter((one) => one.raises > 0 && !hasRisenEnough(one) && isRising(one));
    if (open.length === 0) return;
    const draw = (): Measure => open[sampler.below(open.length)];
    const [measure] = [draw(), draw()].sort((a, b) => promiseOf(b) - promiseOf(a));
    const weights = (measure.failures === 0 && successfulWeights.get(measure)) || randomWeights();
    // the state with the maximum may be a dead end
    const back = sampler.below(1 + measure.failures ** 2);
    measure.failures++;
    walk(ancestorOf(measure.path, back), walkLength + 2 * back, weights);
    if (measure.failures === 0) successfulWeights.set(measure, weights);
  }
}

/** Arithmetic on huge numbers is slow, so these stop early. */
function hasRisenEnough({ raises, max }: Measure): boolean {
  const { minRaises, maxRaises } = tuning.diagnosis;
  return raises >= (max > Number.MAX_SAFE_INTEGER ? minRaises : maxRaises);
}

/** A measure that has risen often and recently goes first, until it has shown that it grows. */
function promiseOf({ raises, failures }: Measure): number {
  return raises > 2 * tuning.diagnosis.minRaises ? failures : raises / (1 + failures);
}

function ancestorOf(path: Path, steps: number): Path | null {
  let ancestor: Path | null = path;
  for (let i = 0; i < steps && ancestor !== null; i++) ancestor = ancestor.prefix;
  return ancestor;
}
