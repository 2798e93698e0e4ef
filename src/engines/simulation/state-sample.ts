import { sampleOf } from "../shared/cross-check/index.ts";
import { statesWithin } from "../shared/cross-check/sample.ts";
import { withoutChecks } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { StateMap } from "../../core/value/state-map.ts";
import { silentReporter } from "../../semantics/verdict/report.ts";
import { abandonAfter, ticksPerSecond, ticksSpent, tuning } from "../../runtime/index.ts";
import type { State } from "../shared/states/expander.ts";
import { GuidedWalker } from "./guided-walk.ts";
import { isResumable } from "./is-resumable.ts";
import type { Path } from "./path.ts";
import { sampledError } from "../shared/cross-check/sampled-error.ts";
import { type Counterexample, isCounterexample } from "../../semantics/verdict/verdict.ts";
import { toolsFor } from "./simulate.ts";
import { Stepper } from "./stepper.ts";

/** A growing sample of distinct reachable states within the constraints, from which lemmas are mined. It starts with
 *  the states of the cross-check's walks, and grows by guided search if the spec allows that. Seeds are fixed, so the
 *  sample is the same in every run. */
export class StateSample {
  readonly states: State[] = [];
  readonly #problem: Problem;
  /** The path on which guided search has found each state; null for one of the cross-check's walks. */
  readonly #seen = new StateMap<Path | null>();
  readonly #checked: Problem;
  #walker: GuidedWalker | null = null;
  /** The number of walks since the last new state; Infinity if no further walk is possible. */
  #idleWalks = 0;

  constructor(problem: Problem) {
    this.#checked = problem;
    this.#problem = { ...withoutChecks(problem, "required"), checkDeadlock: false, liveness: [] };
    for (const { values } of sampleOf(problem).walks.flatMap(statesWithin)) this.#add(values, null);
    if (this.states.length === 0 || !isResumable(this.#problem)) this.#idleWalks = Infinity;
  }

  /** Whether further walks are unlikely to find a new state. */
  get isExhausted(): boolean {
    return this.#idleWalks >= tuning.lemmas.idleWalks;
  }

  /** Takes walks for about so many work seconds, or until the sample has `maxStates`. */
  grow(seconds: number, maxStates: number): void {
    const limit = seconds * ticksPerSecond;
    for (let ticksLeft = limit; ticksLeft > 0 && this.states.length < maxStates && !this.isExhausted;) {
      this.#idleWalks++;
      const started = ticksSpent();
      const result = abandonAfter(limit / ticksPerSecond, () => this.#walk());
      if (result !== true) this.#idleWalks = Infinity;
      ticksLeft -= ticksSpent() - started;
    }
  }

  /** Returns the replayed behaviour that leads to a sampled state which violates an invariant; null if there is
   *  none. */
  counterexample(state: State): Counterexample | null {
    const path = this.#seen.get(state);
    if (path == null) return sampledError(this.#checked);
    const problem = { ...this.#checked, liveness: [] };
    const tools = toolsFor(problem, { seed: 1, now: () => 0 }, silentReporter, [], { walks: 0 });
    const stepper = new Stepper(tools, 1);
    // the invariant may be false, or fail to evaluate
    const claim = stepper.checker.check(path);
    const verdict = typeof claim === "boolean" ? null : stepper.replayer.verdictOf({ kind: "violation", path, claim });
    return verdict !== null && isCounterexample(verdict) ? verdict : null;
  }

  /** Takes one walk. Returns false if there is no initial state to start from. */
  #walk(): boolean {
    if (this.#walker === null) {
      const tools = toolsFor(this.#problem, { seed: 1, now: () => 0 }, silentReporter, [], { walks: 0 });
      const stepper = new Stepper(tools, 1, (path) => this.#add(path.state, path));
      const start = stepper.random(null, 0, tuning.guided.maxChoices);
      if (start?.kind !== "path") return false;
      this.#walker = new GuidedWalker(stepper, start, () => undefined);
    }
    this.#walker.walk(tuning.lemmas.length);
    return true;
  }

  /** Adds the state if it is new. It serves as the stepper's `Goal`, where null means "no error". */
  #add(state: State, path: Path | null): null {
    if (this.#seen.get(state) !== undefined) return null;
    this.#seen.set(state, path);
    this.states.push(state);
    this.#idleWalks = 0;
    return null;
  }
}
