// Talus measures effort in counted work (ticks) instead of time, so that results do not depend on the machine's load.
import { muteWork, spendSeconds, ticksPerSecond } from "../../../runtime/index.ts";

/** The searches for cycles cost about this fraction of building the graph. */
const graphPass = 0.5;

/** The totals of a search. */
export interface Totals {
  readonly expanded: number;
  readonly generated: number;
}

/** A state is visited when it is generated, and again when it is expanded. */
const visitsOf = ({ expanded, generated }: Totals): number => expanded + generated;

/**
 * Charges a parallel search a fixed amount of work per visit of a state. Timing decides which thread expands a state and
 * what its caches hold, so a thread's counted work varies between runs; the totals after a level do not. Within a level,
 * each state is assumed to have as many successors as those of the level before.
 */
export class FlatRate {
  readonly #ticksPerVisit: number;
  #visitsPerState = 1;
  /** The latest totals that do not depend on timing. */
  #exact: Totals;
  /** The number of visits that have been charged. */
  #paid: number;

  /** The search took `seconds` of work between these totals, and has been charged as usual so far. */
  constructor(seconds: number, from: Totals, to: Totals) {
    this.#ticksPerVisit = Math.ceil((seconds * ticksPerSecond) / Math.max(1, visitsOf(to) - visitsOf(from)));
    this.#exact = from;
    this.#paid = visitsOf(to);
    this.settle(to);
  }

  /** Charges an estimate for all expanded states up to this total. The sum does not depend on the intermediate totals. */
  chargeUpTo(states: number): void {
    this.#charge(visitsOf(this.#exact) + (states - this.#exact.expanded) * this.#visitsPerState);
  }

  /** Corrects the estimate after a level. An excess is credited to the next one. */
  settle({ expanded, generated }: Totals): void {
    const before = this.#exact;
    this.#exact = { expanded, generated };
    if (expanded > before.expanded)
      this.#visitsPerState = (visitsOf(this.#exact) - visitsOf(before)) / (expanded - before.expanded);
    this.chargeUpTo(expanded);
  }

  /** Runs a pass over the whole graph, and charges it a fraction of the search. */
  async pass<T>(work: () => Promise<T>): Promise<T> {
    this.#charge((1 + graphPass) * this.#paid);
    // the pass is paid for, so the work inside it is not counted
    const unmute = muteWork();
    return work().finally(unmute);
  }

  #charge(visits: number): void {
    const unpaid = Math.floor(visits) - this.#paid;
    if (unpaid <= 0) return;
    this.#paid += unpaid;
    spendSeconds((unpaid * this.#ticksPerVisit) / ticksPerSecond);
  }
}
