import { hashValue } from "../../core/value/hash.ts";
import { abandonAfter, type Budget, LimitReached, tuning, workwatch } from "../../runtime/index.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import { type Cause, causeOf } from "./cause-of.ts";
import type { GuidedWalker } from "./guided-walk.ts";
import { mix } from "./mix.ts";
import { type Path, prefixesOf, type Step, type Violation } from "./path.ts";
import type { Stepper } from "./stepper.ts";

/** The search ends after this many consecutive failures per step of the trace: a short trace has little to gain. */
const attemptsPerStep = 30;

/** A computation that yields between small pieces of work, so that the caller can check its limits. */
type Pieces = Generator<void, void>;

const depthOf = ({ path }: Violation): number => path?.depth ?? 0;

/** Shortens a counterexample on a counted budget. Invariant: `best` is a behaviour that ends in the same error as the
 *  first one, because every candidate is executed. A time limit or Ctrl-C leaves the best so far. */
export class Minimizer {
  best: Violation;
  readonly #found: Violation;
  readonly #stepper: Stepper;
  readonly #budget: Budget;
  readonly #known: ReadonlySet<Cause>;

  /** `known`: the causes of earlier errors, which a shorter trace must not have. */
  constructor(stepper: Stepper, budget: Budget, found: Violation, known: ReadonlySet<Cause>) {
    this.#known = known;
    this.#stepper = stepper;
    this.#budget = budget;
    this.best = this.#found = found;
  }

  /** Cuts loops and drops steps. */
  reduce(workSeconds: number = tuning.minimize.reduce): Promise<void> {
    return this.#run(this.#reduce(this.best), workSeconds);
  }

  /** Searches below the best length, until many walks and mutations in a row have found no shorter trace. */
  searchAgain(walker: GuidedWalker): Promise<void> {
    return this.#run(this.#search(walker), tuning.minimize.search);
  }

  /** Returns the replayed verdict of `best`; undefined if that is a shorter trace whose replay takes too long. The replay
   *  evaluates all of Next in its states, and a candidate only one action. */
  verdict(): Verdict | undefined {
    const replay = (): Verdict => this.#stepper.replayer.verdictOf(this.best);
    return this.best === this.#found ? replay() : abandonAfter(tuning.minimize.reduce, replay);
  }

  /** Runs the pieces for at most these work seconds. It stops earlier if the trace has not become shorter for a
   *  while. */
  async #run(pieces: Pieces, seconds: number): Promise<void> {
    const workSeconds = workwatch();
    const maxStall = this.best.loop === undefined ? tuning.minimize.maxStall : tuning.minimize.maxLassoStall;
    let depth = depthOf(this.best);
    let improvedAt = 0;
    try {
      while (workSeconds() < Math.min(seconds, improvedAt + maxStall)) {
        // a candidate may lead to a state that no search has expanded, and that takes forever
        const piece = abandonAfter(tuning.minimize.maxStall, () => this.#stepper.tools.muted(() => pieces.next()));
        if (piece?.done !== false) return;
        if (depthOf(this.best) < depth) {
          depth = depthOf(this.best);
          improvedAt = workSeconds();
        }
        if (this.#budget.due) await this.#budget.pause(0);
      }
    } catch (error) {
      if (!(error instanceof LimitReached)) throw error;
    }
  }

  /** Alternates between a guided walk that is shorter than the best trace and a mutation of that trace. */
  *#search(walker: GuidedWalker): Pieces {
    // a deadlock or an error of Next shows only when the last state is expanded
    const extraStep = Number(this.best.claim.kind === "deadlock" || this.best.failing !== undefined);
    for (let failures = 0; failures < attemptsPerStep * depthOf(this.best); failures++) {
      const depth = depthOf(this.best);
      const found = walker.walk(depth - 1 + extraStep);
      if (this.#accept(found) && depthOf(found) < depth) yield* this.#reduce(found);
      this.#accept(this.#mutate(this.best));
      if (depthOf(this.best) < depth) failures = 0;
      yield;
    }
  }

  /** Delta debugging on the steps, in chunks of halving size, until no single step can be dropped. */
  *#reduce(found: Violation): Pieces {
    const prefixes = prefixesOf(found.path);
    if (prefixes.length < 2) return;
    this.#accept(this.#execute(prefixes[0], withoutLoops(prefixes)));
    for (let size = Math.max(1, depthOf(this.best) >> 1); size > 0;) {
      const depth = depthOf(this.best);
      for (let at = depth - size; at >= 0; at = Math.min(at, depthOf(this.best)) - size) {
        const all = prefixesOf(this.best.path);
        this.#accept(this.#execute(all[at], all.slice(at + 1 + size)));
        yield;
      }
      if (size > 1 || depthOf(this.best) === depth) size >>= 1;
    }
  }

  /** Drops, moves or redraws a few random steps, and executes the result. A trace of equal length is accepted too, so
   *  that the search can escape from local minima. */
  #mutate({ path }: Violation): Violation | null {
    const { sampler, actions } = this.#stepper;
    const prefixes = prefixesOf(path);
    if (prefixes.length < 2) return null;
    const at = sampler.below(prefixes.length - 1);
    const steps: Step[] = prefixes.slice(at + 1);
    for (let index = 0; steps.length > 0; index = sampler.below(steps.length)) {
      const [step] = steps.splice(index, 1);
      // 0: move the step; 1: redraw its choices; 2: redraw its action too; 3: drop it
      const edit = sampler.below(4);
      const action = edit === 1 ? step.action : sampler.below(actions.length);
      if (edit === 0) steps.splice(sampler.below(steps.length + 1), 0, step);
      else if (edit < 3) steps.splice(index, 0, { action, choices: { values: [], branches: [] } });
      if (sampler.below(2) === 0) break;
    }
    return this.#execute(prefixes[at], steps);
  }

  /** Takes the steps after `start`, and skips those that are disabled: they depended on a dropped one. */
  #execute(start: Path, steps: readonly Step[]): Violation | null {
    const { claim, failing } = this.best;
    let path = start;
    for (const step of failing === undefined ? steps : [...steps, failing]) {
      const stepped = this.#stepper.imitate(path, step);
      if (stepped?.kind === "violation") return stepped;
      path = stepped ?? path;
    }
    return claim.kind === "deadlock" ? this.#stepper.deadlock(path) : null;
  }

  /** Makes `found` the best trace if it has the same error and is not longer. Returns whether it did. */
  #accept(found: Violation | null): found is Violation {
    if (found === null || depthOf(found) > depthOf(this.best) || !isSameError(found, this.best)) return false;
    // only a replay shows where a check fails, and whether Next fails on the way
    if (this.#known.size > 0 && this.#known.has(causeOf(this.#stepper.replayer.verdictOf(found)))) return false;
    this.best = found;
    return true;
  }
}

function isSameError(a: Violation, b: Violation): boolean {
  const checkOf = ({ claim }: Violation): unknown => (claim.kind === "deadlock" ? null : claim.check);
  return (
    a.claim.kind === b.claim.kind &&
    checkOf(a) === checkOf(b) &&
    a.failing?.diagnostic.code === b.failing?.diagnostic.code &&
    a.failing?.diagnostic.span.start === b.failing?.diagnostic.span.start
  );
}

/** Returns the steps without those between two visits of a state. The last step stays: it may be the violation. A hash
 *  collision only makes a candidate that fails. */
function withoutLoops(prefixes: readonly Path[]): readonly Step[] {
  const hashes = prefixes.slice(0, -1).map(({ state }) => state.reduce<number>((h, v) => mix(h, hashValue(v)), 0));
  const lastVisit = new Map(hashes.map((hash, i) => [hash, i]));
  const steps: Step[] = [];
  for (let at = 0; at < hashes.length;) {
    at = (lastVisit.get(hashes[at]) ?? at) + 1;
    steps.push(prefixes[at]);
  }
  return steps;
}
