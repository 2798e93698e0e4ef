import { abandonAfter, optionalBytes, tuning, type WorkLimit, workwatch } from "../../../runtime/index.ts";
import { Expander, type State, type Visitor } from "./expander.ts";
import type { Claim } from "./finding.ts";
import { type SearchTools, searchTools } from "./search-tools.ts";
import { SharedSearch } from "./shared-search.ts";
import { concludePath } from "./rebuild-trace.ts";
import { invariant } from "../../../base/invariant.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import { equalValues } from "../../../core/value/compare.ts";
import { sameState } from "../../../core/value/state-map.ts";
import { isUnlistable } from "../../../semantics/evaluator/index.ts";
import { randomFrom } from "../../../semantics/evaluator/runtime/random.ts";
import type { Verdict } from "../../../semantics/verdict/verdict.ts";
import { Unsupported } from "../../../../encodings/tla/index.ts";
import { noSpan } from "../../../base/span.ts";
import type { Domains } from "../../../../encodings/finite-domains/domains.ts";

/** One state of a walk may take the work of all walks. A state whose successors are needed gets this many times more. */
const sourceFactor = 20;

/** The initial states or the successors of a state that satisfy the constraints, up to the first error. */
export interface Expansion {
  readonly states: readonly State[];
  /** Those that a constraint excludes. */
  readonly excluded: readonly State[];
  readonly error: Claim | null;
}

/** The settings of `ConcreteSteps.widen`. */
export interface Walks {
  /** The work seconds if no value is new, and if new values keep coming. */
  readonly min: number;
  readonly max: number;
  /** The budget of the search, which limits the work for one state. */
  readonly memoryBytes?: number;
  /** Further states at which walks may restart. */
  readonly restarts?: readonly State[];
  /** Whether the domains must also cover the successors that a constraint excludes. */
  readonly coversExcluded?: boolean;
  /** Called after each expansion that has widened the domains, with the successors that may be expanded. */
  readonly onWidened?: (states: readonly State[]) => void;
}

/** Expands single states with the explicit evaluator. */
export class ConcreteSteps implements Visitor {
  readonly tools: SearchTools;
  readonly random: () => number;
  /** Whether a walk has met an error, which the diagram will reach too. */
  hasMetError = false;
  readonly #expander: Expander;
  readonly #maxEnumerated: number;
  #states: State[] = [];
  #excluded: State[] = [];
  #checksInvariants = true;

  constructor(problem: Problem, seed: number, maxEnumerated: number = tuning.diagrams.maxEnumerated) {
    this.#maxEnumerated = maxEnumerated;
    this.tools = searchTools(problem, { mode: "bfs", shared: new SharedSearch(1), seed });
    this.random = randomFrom(seed);
    this.#expander = new Expander(this.tools, this, () => {});
  }

  /** Whether a constraint has excluded a state or a step so far. */
  get hasCut(): boolean {
    return this.#expander.tally.cut;
  }

  /** Null stands for Init. Throws `Unsupported` if there are too many states. */
  expand(state: State | null, checksInvariants = true): Expansion {
    this.#states = [];
    this.#excluded = [];
    this.#checksInvariants = checksInvariants;
    const error = state === null ? this.#expander.start() : this.#expander.expand(state, 1);
    return { states: this.#states, excluded: this.#excluded, error };
  }

  /** Follows a path from an initial state, and returns the first error in one of its states or their successors. */
  replay(path: readonly State[]): Verdict | null {
    for (const [i, state] of [null, ...path].entries()) {
      const { states, error } = this.expand(state);
      if (error !== null) return this.verdictOf(path.slice(0, i), error);
      invariant(
        i === path.length || states.some((next) => sameState(next, path[i])),
        "a path of the diagram is a behaviour",
      );
    }
    return null;
  }

  /** Returns the verdict for an error in the expansion of a path's last state. Throws `Unsupported` if the error is a
   *  limit of the explicit evaluator. */
  verdictOf(path: readonly State[], error: Claim): Verdict {
    const verdict = concludePath(path, error, this.tools);
    invariant(verdict !== null, "an evaluation without effects can be repeated");
    if (verdict.kind === "unknown") throw new Unsupported(verdict.detail, noSpan);
    if (verdict.kind === "evaluation-error" && isUnlistable(verdict.diagnostic))
      throw new Unsupported(verdict.diagnostic.message, noSpan);
    return verdict;
  }

  /** Widens the domains by the successors of some states, and by random walks for as long as these find new values.
   *  A walk prefers a successor with a new value, and may restart at any such state. Returns the error that ended
   *  the walks, if any. A state that takes too long ends them too. */
  widen(domains: Domains, from: readonly State[], walks: Walks): Claim | null {
    const { random } = this;
    const { min, max, memoryBytes = Infinity, restarts = [], coversExcluded = false, onWidened } = walks;
    const starts = [...restarts, ...from];
    const given = starts.length;
    const unexpanded = [...from];
    const needed = new Set(from);
    const worked = workwatch();
    let state: State | undefined;
    let weights = new Map<number, number>();
    for (let end = min; worked() < end;) {
      if (state === undefined || random() * tuning.domains.walkLength < 1) {
        state = starts[Math.floor(random() * starts.length)];
        weights = new Map();
      }
      state = unexpanded.pop() ?? state;
      const seconds = needed.delete(state) ? sourceFactor * max : max;
      const limit = { seconds, bytes: optionalBytes(memoryBytes) };
      const expansion = this.#speculate(state, false, limit);
      if (expansion === undefined) return null;
      const { states, excluded, error } = expansion;
      const { version } = domains;
      const widening = states.filter((successor) => domains.add(successor));
      if (coversExcluded) for (const successor of excluded) domains.add(successor);
      if (domains.version !== version) {
        starts.push(...widening);
        unexpanded.push(...widening);
        end = Math.min(max, min + 2 * worked());
        onWidened?.(widening);
      }
      // beyond an error, values often grow without bound
      const wrong = error ?? (widening.length > 0 ? (this.#speculate(state, true, limit)?.error ?? null) : null);
      this.hasMetError ||= wrong !== null;
      if (wrong !== null && (starts.length > given || unexpanded.length === 0)) return wrong;
      state = this.#draw(state, states, weights);
    }
    return null;
  }

  /** Like `expand`, for a state that a walk may have reached only by passing an error. Undefined: it takes too long. */
  #speculate(state: State, checksInvariants: boolean, limit: WorkLimit): Expansion | undefined {
    return abandonAfter(limit, () => this.expand(state, checksInvariants));
  }

  /** Draws a successor that changes the state. Steps that change the same variables have a common weight, which is
   *  drawn once for each walk (swarm testing). */
  #draw(state: State, successors: readonly State[], weights: Map<number, number>): State | undefined {
    const choices = tuning.guided.weights;
    let drawn: State | undefined;
    let total = 0;
    for (const successor of successors) {
      let changed = 0;
      for (let v = 0; v < state.length; v++)
        if (!equalValues(state[v], successor[v])) changed = (Math.imul(changed, 31) + v + 1) | 0;
      if (changed === 0) continue;
      const weight = weights.get(changed) ?? choices[Math.floor(this.random() * choices.length)];
      weights.set(changed, weight);
      total += weight;
      if (this.random() * total < weight) drawn = successor;
    }
    return drawn;
  }

  enter(state: State): boolean {
    if (this.#states.push(state.slice()) > this.#maxEnumerated)
      throw new Unsupported("there are too many initial states or successors to enumerate", noSpan);
    return this.#checksInvariants;
  }

  leaveOut(state: State): void {
    if (this.#excluded.length < this.#maxEnumerated) this.#excluded.push(state.slice());
  }

  keep(): void {}

  way(): readonly State[] {
    return [];
  }
}
