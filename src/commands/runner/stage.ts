// The protocol between a stage and the runner. A stage poses queries, and says how their evidence joins. It reads no
// clock and builds no verdict: `run-plan.ts` divides the time, passes on partial results and concludes. A
// stage that adds no evidence is written with `advisory.ts`.
import type { Checked, CommandName, EngineName } from "../answer/index.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import type { Strategy } from "../portfolio/strategy.ts";
import type { Budget } from "../../runtime/index.ts";
import type { Options } from "../task/options.ts";
import type { Unconcluded } from "./answer/answer-of.ts";

/** Answers one query, with a portfolio or a single engine. */
export type Search = (model: Model, options: Options) => Promise<Checked>;

export interface Command {
  readonly name: CommandName;
  /** Answers the queries of the last stage. */
  readonly search: Search;
  /** Loads an engine for the goals. A parameter, since the library for browsers has only the bounded search. */
  readonly loadEngine?: (name: EngineName) => Promise<Strategy>;
}

export interface Query {
  readonly model: Model;
  /** The runner replaces the time limits and the listeners for partial results. */
  readonly options: Options;
  /** The part of the available time that it gets. Default: all. */
  readonly timeShare?: number | undefined;
  /** Answers this query directly. Default: the later stages do. */
  readonly search?: Search;
}

/** Returns the part that a stage plays in answering a query; null if it has none. */
export type Stage = (query: Query, command: Command) => Part | Rejection | null;

/** The query has errors, so nothing is searched. `model` has the sources that they quote. */
export interface Rejection {
  readonly model: Model;
  readonly errors: readonly Diagnostic[];
}

/** The runner calls `before`, has the later stages answer the *main query*, and then calls `after`. A part keeps the
 *  results of its work in its closure, where `join` reads them. */
export interface Part {
  /** Default: the query that the stage was given. */
  readonly mainQuery?: Query;
  /** Gets `tuning.stages.before` of a time limit. The main query gets whatever it leaves. */
  readonly before?: Work | undefined;
  /** Runs once in this thread if the main query takes long, see `tuning.stages.during`. A `report` follows it. */
  readonly during?: Work | undefined;
  /** Returns the answer to the main query that `before` has come upon, if any. */
  readonly early?: () => EarlyAnswer | undefined;
  /** Returns the work that the answer to the main query calls for, or null. It gets all the time that is left. */
  readonly after?: (main: Checked) => Work | null;
  /** The time that the main query must leave to `after`. Default: none. */
  readonly reserve?: Reserve | undefined;
  /** Joins the results so far with an answer to the main query, partial or final. The run may end after any call, so
   *  the evidence must claim only what is established. */
  readonly join: (main: Checked) => Unconcluded;
  /** Takes each partial result of the main query that the client gets. The process may be killed after any of them. */
  readonly onDraft?: (main: Checked) => void;
  /** Whether a joined partial result would mislead, and is not to be passed on. */
  readonly withholds?: (partial: Checked) => boolean;
  /** The name under which `stats` has the seconds of its work. */
  readonly statistic?: string | undefined;
}

export interface EarlyAnswer {
  readonly answer: Checked;
  /** The main query is not asked. Otherwise this is its first partial result. */
  readonly isFinal: boolean;
}

export interface Reserve {
  /** A fraction of what the earlier stages have left of `tuning.stages.reserve`, and at most `max` seconds. */
  readonly share: number;
  readonly max?: number;
  /** `after` checks a variant that must pass too. A main query that has passed up to its bound then stops looking for
   *  a complete answer after half of the time. */
  readonly isVariant?: boolean;
}

export type Work = (turn: Turn) => Promise<void>;

/** The runner's services during one `Work`. */
export interface Turn {
  readonly budget: Budget;
  /** Answers a query within the budget. `onPartial` takes each partial result, and a `report` follows it. */
  readonly ask: (query: Query, onPartial?: (partial: Checked) => void) => Promise<Checked>;
  /** Passes on the result of `join` as a partial result. It does nothing before the main query has an answer. */
  readonly report: () => void;
}
