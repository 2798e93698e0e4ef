import { spend, ticks } from "../../runtime/index.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import { Expander, type State, type Visitor } from "../shared/states/expander.ts";
import type { Claim } from "../shared/states/finding.ts";
import { concludePath } from "../shared/states/rebuild-trace.ts";
import type { SearchTools } from "../shared/states/search-tools.ts";
import { type Cause, causeAt } from "./cause-of.ts";

/** Takes random walks through the states of a spec. All successors of a state on the way are judged; one of those within
 *  the constraints is gone to, all with the same chance. */
export class RandomWalker implements Visitor {
  readonly expander: Expander;
  /** The causes of earlier errors. A successor with such an error is dropped, or it would hide its siblings. */
  known: ReadonlySet<Cause> = new Set();
  readonly #tools: SearchTools;
  readonly #random: () => number;
  readonly #look: () => void;
  #starts: readonly State[] | null = null;
  #way: State[] = [];
  /** Of the successor with a new error, since a dropped one may fail the same check. */
  #hash: number | undefined;
  /** What may follow. */
  #kept: State[] = [];
  /** The same by action, if an action is chosen first. */
  readonly #byAction: Map<number, State[]> | null;

  /** `look` is called for each state of a walk, and now and then while states are listed; it may throw.
   *  `isByAction`: each enabled action has the same chance, as in TLC, however many successors it has. */
  constructor(tools: SearchTools, random: () => number, look: () => void, isByAction = false) {
    this.#byAction = isByAction ? new Map() : null;
    this.expander = new Expander(tools, this, look);
    this.#tools = tools;
    this.#random = random;
    this.#look = look;
  }

  /** Initial states that a walk can begin in; null before the first. */
  get starts(): number | null {
    return this.#starts === null ? null : this.#starts.length;
  }

  /** Steps of the walk so far. */
  get steps(): number {
    return Math.max(0, this.#way.length - 1);
  }

  /** One walk of up to `length` steps, or until `isOver`; returns what was wrong. */
  walk(length: number, isOver?: () => boolean): Verdict | null {
    spend(ticks.state);
    const { facts } = this.#tools;
    this.#way = [];
    if (this.#starts === null) {
      const wrong = this.#list(() => this.expander.start());
      if (wrong !== null) return wrong;
      this.#starts = this.#kept;
    }
    for (let at = this.#pick(this.#starts); at !== null; at = this.#pick(this.#candidates())) {
      this.#way.push(at);
      if (isOver?.() === true || this.steps === length) return null;
      facts.diameter = Math.max(facts.diameter, this.#way.length);
      const state = at;
      const wrong = this.#list(() => this.expander.expand(state, this.#way.length));
      if (wrong !== null) return wrong;
      this.#look();
    }
    return null;
  }

  enter(): boolean {
    return true;
  }

  keep(state: State, label: number): void {
    const copy = state.slice();
    this.#kept.push(copy);
    if (this.#byAction?.has(label) === false) this.#byAction.set(label, []);
    this.#byAction?.get(label)?.push(copy);
  }

  readonly drops: Visitor["drops"] = (state, check, error) => {
    if (this.known.size > 0) this.#hash = this.#tools.identity.hashOfState(state);
    return this.known.has(causeAt(error?.diagnostic.span ?? check.name));
  };

  way(): readonly State[] {
    return this.#way;
  }

  #list(search: () => Claim | null): Verdict | null {
    this.#kept = [];
    this.#byAction?.clear();
    const claim = search();
    return claim === null ? null : concludePath(this.#way, claim, this.#tools, this.#hash);
  }

  #candidates(): readonly State[] {
    return this.#byAction === null ? this.#kept : (this.#pick([...this.#byAction.values()]) ?? []);
  }

  #pick<T>(states: readonly T[]): T | null {
    return states.length === 0 ? null : states[Math.floor(this.#random() * states.length)];
  }
}
