import type { EngineName } from "../answer/engine-names.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { CircuitSample } from "../../core/trace/hint-path.ts";
import type { GoalWatch } from "../../semantics/verdict/report.ts";
import type { Hints } from "./hints.ts";
import type { PlainOptions } from "./options.ts";
import type { StrategyEvent } from "./strategy-events.ts";

/** The signals with which one part of Talus tells another the role of its query. No flag sets one, and the library's types
 *  have none. */
export interface InternalOptions extends PlainInternalOptions {
  /** Set by the stage `coverage`: returns the goals that a bounded search of this problem decides if it runs alone. */
  readonly watchGoals?: (problem: Problem) => GoalWatch;
  /** Set by the stage `history`: the contents of `hints`. */
  readonly knownHints?: Hints;
  /** Also starts each engine of `check` elsewhere, such as on other machines; the stronger result counts. */
  readonly elsewhere?: StartEngine;
  /** Resolves when this machine is free to run the engines. Default: they start at once. */
  readonly turn?: Promise<void>;
}

/** Those that are plain data. */
export interface PlainInternalOptions {
  // From the runner, its stages and other commands

  /** Set by the runner of stages: after so many seconds, a portfolio ends as soon as it has an answer up to its bound. */
  readonly softTimeoutSeconds?: number;
  /** Set by a stage: false if nobody reads why a query does not finish. Default true. */
  readonly diagnoses?: boolean;
  /** Set by the stage `history`: some progress reports of guided search have `rarePaths`. */
  readonly reportsRarePaths?: boolean;
  /** Set by stages: the sample of an earlier compiled search, and whether `details.search` should have a new one. */
  readonly circuitSample?: CircuitSample | undefined;
  readonly keepsSample?: boolean | undefined;
  /** Set by the stages that warn of them: the compiled search tests these too; see NOTE(watch). */
  readonly watchesPremises?: boolean | undefined;
  readonly watchesDisputes?: boolean | undefined;
  /** False: `check` does not extend its budget for an explicit search that is forecast to end. Default true. */
  readonly waitsForSearch?: boolean;
  /** The explicit search may use a symmetry that the model does not declare. Default: only in the portfolio of `check`. */
  readonly detectsSymmetry?: boolean;

  // From a portfolio to its strategies

  /** Set by a portfolio: other engines run in parallel, so this one may leave checks such as the POSTCONDITION to them.
   *  Default false. */
  readonly besideOthers?: boolean;
  /** Set by a portfolio: the walks run in parallel with a breadth-first search, so `TLCGet("config").mode` is "bfs".
   *  Default false. */
  readonly besideSearch?: boolean;
  /** Set by a portfolio: only an error within this many steps is the verdict. Default: an error at any depth is. */
  readonly bound?: number;
  /** Set by a portfolio, with `keepGoing`: the checks that other strategies have found errors of. */
  readonly failed?: readonly string[];
  /** Set by a portfolio: the maximum number of steps of a walk. Default 100. */
  readonly walkLength?: number;
  /** Set by a portfolio: run this proof strategy without first estimating whether it can help. */
  readonly isChosen?: boolean;

  // From the command lines of other tools

  /** Set by `talus tlc`: no goals are searched, so _POSSIBLE is about the states that the search has seen. */
  readonly answersAsTlc?: boolean;
  /** Set for a model of a manifest: search under the declared VIEW first, and keep those counts. Default: `answersAsTlc`. */
  readonly countsAsTlc?: boolean;
  /** Set by `talus tlc` for `-fp`: selects the fingerprints instead of `seed`. */
  readonly hashSeed?: number | undefined;
  /** Set by `talus tlc`: the interval at which `_PERIODIC` is evaluated. */
  readonly periodicSeconds?: number | undefined;
  /** Set by `talus apalache`, where values are typed: an undefined condition or integer may be any. Default false. */
  readonly choosesUndefined?: boolean;
  /** Set by `talus apalache`: the number of symbolic runs of the bounded search, each with a random action per step. */
  readonly symbolicRuns?: number;
  /** Set by `talus apalache`: false if the bounded search closes a lasso only by a step of Next. Default true. */
  readonly stutters?: boolean;
}

/** Starts an engine outside this process, such as on a queue; returns a function that ends it. */
export type StartEngine = (
  engine: EngineName,
  options: PlainOptions,
  emit: (event: StrategyEvent) => void,
  /** Resolves when the local run has ended undecided, so that only the remote one is still awaited. */
  awaited?: Promise<void>,
) => () => Promise<void>;
