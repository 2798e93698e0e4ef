// The two halves of a breadth-first search. `BreadthFirstSearch` keeps the levels, and reports progress and errors. An
// expansion finds the successors: `SearchThreads` with the explicit evaluator, `CompiledExpansion` with a circuit.
import type { LimitReached } from "../../../runtime/index.ts";
import type { Counts, SearchStatistics } from "../../shared/states/counters.ts";
import type { Finding } from "../../shared/states/finding.ts";
import type { SearchTools } from "../../shared/states/search-tools.ts";
import type { CompiledQueue } from "../checkpoint/checkpoint.ts";
import type { FlatRate } from "./flat-rate.ts";
import type { Edges, GraphStates } from "../store/state-graph.ts";
import type { Violation } from "../store/violations.ts";

/** Callbacks from an expansion to its search. */
export interface SearchHooks {
  /** Returns the memory of the whole search. */
  readonly bytes: () => number;
  readonly progress: () => void;
  /** Called now and then while this thread evaluates nothing. It may throw to end the search. */
  readonly betweenStates: () => void;
  readonly note: (text: string) => void;
  /** Called with new violations, after the coordinator has finished a state. */
  readonly violations: (found: readonly Violation[]) => void;
  /** The names of the violated checks that no thread needs to evaluate any more. */
  readonly dropped: readonly string[];
  /** The factor by which the levels have lately grown. */
  readonly growth: () => number;
  /** Whether the round should end, so that the search can pause. */
  readonly isPauseDue: () => boolean;
}

/** Expands the queue of a store in rounds. Between two rounds, the store holds all states. */
export interface Expansion {
  /** The tools whose fingerprints are in the store, and whose facts have the totals. */
  readonly tools: SearchTools;
  /** The flat rate that has replaced the counting of work, if any. */
  readonly rate: FlatRate | null;
  /** The limit that ended the last round between two states. One that leaves a state half expanded is thrown instead. */
  readonly limit: LimitReached | null;
  /** The parts of the counts, such as those of each thread. */
  readonly counts: readonly Counts[];
  /** The states that were queued so far, including those that the store has yet to get. */
  readonly discovered: number;
  readonly diameter: number;
  /** The memory besides the store's. */
  readonly bytes: number;
  /** See `SearchStatistics`. */
  readonly isShared: boolean;
  readonly compiled?: SearchStatistics["compiled"];
  /** Reads the states of a graph, unless the queue has them as packed values. */
  readonly graphStates?: GraphStates;
  /** Absent if the queue has packed values. */
  readonly queue?: CompiledQueue;
  /** The position of the state that this thread expands; -1 within Init. */
  readonly position: number;
  /** Its counted work so far. That of several threads is divided among them, except in a portfolio. */
  readonly seconds: number;
  /** The counted work of expanding one state, on average. */
  readonly secondsPerState: number;
  /** Returns the threads that a level of this size can keep busy. */
  threadsFor(size: number): number;
  /** Whether the next round has a `rate`. */
  readonly usesFlatRate?: boolean;
  /** Queues the initial states. */
  start(): Finding | null;
  /** Expands states from the front of the queue, which are `steps` from an initial state; returns the errors that end
   *  the search. For a graph, passes the edges of the expanded states to `connect`, in their order. */
  expandRound(steps: number, connect: (edges: Edges) => void): Promise<readonly Finding[]>;
  /** Runs work of this search between two levels, such as a search for cycles. */
  betweenLevels<T>(work: () => Promise<T>): Promise<T>;
  /** Lets another search work between two rounds, until the returned function is called. That work is counted, but not as
   *  this one's. Absent if nothing runs during its pauses. */
  suspend?(): () => void;
  /** Stops all threads. */
  end(): Promise<void>;
}
