import { tuning, workwatch } from "../../runtime/index.ts";
import { Expander, type State, type Visitor } from "../../search/expander.ts";
import type { Claim } from "../../search/finding.ts";
import { type SearchTools, searchTools } from "../../search/search-tools.ts";
import { SharedSearch } from "../../search/shared-search.ts";
import { concludePath } from "../../search/rebuild-trace.ts";
import { invariant } from "../../base/invariant.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { sameState } from "../../core/value/state-map.ts";
import { isUnlistable } from "../../eval/explicit/index.ts";
import { randomFrom } from "../../eval/explicit/runtime/random.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";
import { Unsupported } from "../../eval/symbolic/index.ts";
import { noSpan } from "../../base/span.ts";
import type { Domains } from "./domains.ts";

/** The initial states or the successors of a state that satisfy the constraints, up to the first error. */
export interface Expansion {
  readonly states: readonly State[];
  readonly error: Claim | null;
}

/** Expands single states with the explicit evaluator. */
export class ConcreteSteps implements Visitor {
  readonly tools: SearchTools;
  readonly random: () => number;
  /** Whether a walk has met an error, which the diagram will reach too. */
  hasMetError = false;
  readonly #expander: Expander;
  #states: State[] = [];
  #checksInvariants = true;

  constructor(problem: Problem, seed: number) {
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
    this.#checksInvariants = checksInvariants;
    const error = state === null ? this.#expander.start() : this.#expander.expand(state, 1);
    return { states: this.#states, error };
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
   *  A walk prefers a successor with a new value, and may restart at any such state. */
  widen(domains: Domains, from: readonly State[]): void {
    const { random } = this;
    const { min, max, length } = tuning.diagrams.walks;
    const oneOf = (states: readonly State[]): State | undefined => states[Math.floor(random() * states.length)];
    const starts = [...from];
    const unexpanded = [...from];
    const worked = workwatch();
    let state: State | undefined;
    for (let end: number = min; worked() < end; ) {
      state = unexpanded.pop() ?? (random() * length < 1 ? undefined : state) ?? oneOf(starts) ?? from[0];
      const { states, error } = this.expand(state, false);
      const known = starts.length;
      for (const successor of states) {
        if (!domains.add(successor)) continue;
        starts.push(successor);
        unexpanded.push(successor);
        end = Math.min(max, min + 2 * worked());
      }
      // beyond an error, values often grow without bound
      const isWrong = error !== null || (starts.length > known && this.expand(state).error !== null);
      this.hasMetError ||= isWrong;
      if (isWrong && starts.length > from.length) return;
      state = oneOf(states);
    }
  }

  enter(state: State): boolean {
    if (this.#states.push(state.slice()) > tuning.diagrams.maxEnumerated)
      throw new Unsupported("there are too many initial states or successors to enumerate", noSpan);
    return this.#checksInvariants;
  }

  keep(): void {}

  way(): readonly State[] {
    return [];
  }
}
