import type { Periodic } from "../shared/states/periodic-check.ts";
import type { Budget, ThreadGrant } from "../../runtime/index.ts";
import type { Check } from "../../core/ir/ir.ts";
import type { Dispute } from "../../frontend/value-flow/index.ts";
import type { Profiler } from "../../core/profile/index.ts";
import type { Value } from "../../core/value/value.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import type { CircuitSample } from "../../core/trace/hint-path.ts";
import type { Obstacle, SearchStatistics } from "../shared/states/counters.ts";
import type { Checkpoints } from "./checkpoint/checkpoint.ts";
import type { Disk } from "./disk/disk.ts";
import type { HelperThread, InvariantStart, StartHelper } from "./expansion/helper-thread.ts";
import type { ExploreResult } from "./explore-result.ts";
import type { GoesOn } from "../../semantics/verdict/report.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Aspect } from "../shared/states/aspect.ts";
import type { PausingInit } from "../shared/states/initial-states.ts";
import type { Orbits } from "../shared/symmetry/detected-orbits.ts";

/** What an explicit search is asked to do. */
export interface ExploreOptions {
  /** Greatest number of steps: states that are that far away are checked and not expanded. Null: no bound. */
  readonly depth: number | null;
  /** Threads that expand states, at least 1. With one, everything that is counted is exact, and so is the order of the
   *  search. */
  readonly workers: number;
  /** So many of the `workers` have the memory to interpret. A thread of the compiled search needs less. Default: all. */
  readonly maxInterpreters?: number;
  /** Expand the newest state first. It needs one thread, and is ignored with `depth`, `bound` or `checkpoints`. */
  readonly depthFirst?: boolean;
  /** Until then the first thread searches alone; absent: 0. */
  readonly secondsAlone?: number;
  /** Share every level, from the first on and in small batches. It is slower, and tests the threads on small models. */
  readonly eagerThreads?: boolean;
  /** When the spec is compiled to a circuit: if that is likely to pay, or from the first state on. An oracle says "never",
   *  and so trusts only the explicit evaluator. */
  readonly compile: "auto" | "always" | "never";
  /** False turns off NOTE(audit). */
  readonly crossCheck?: boolean;
  /** Called once if a long search is not compiled. */
  readonly onObstacles?: ((obstacles: readonly Obstacle[]) => void) | undefined;
  /** The sample of an earlier search, which is not trusted; and whether the result should have one. See NOTE(sample). */
  readonly sample?: CircuitSample | undefined;
  readonly keepsSample?: boolean | undefined;
  /** Returns what the compiled search is to test too; see NOTE(watch). */
  readonly watched?: (() => Watched) | undefined;
  /** Like `startHelper`, for the compiled search. */
  readonly startKernelThread?: () => HelperThread;
  /** Like `startKernelThread`, for a helper that reads the spec, to check the invariants that have no circuit. */
  readonly startInvariantThread?: (start: InvariantStart) => HelperThread;
  /** In a portfolio: how many of the `workers` may work. The work of all of them is then counted. */
  readonly grant?: ThreadGrant;
  /** In a portfolio: the limit of memory and disk together, unless the levels are slowing or converging. */
  readonly bytesWhileGrowing?: number;
  /** Makes the threads besides the one that `explore` is called in; without it everything happens there. */
  readonly startHelper?: StartHelper;
  readonly seed: number;
  /** The search ends with `unknown` before its states exceed the memory of the budget. */
  readonly budget: Budget;
  /** Seconds since 1970, for JavaTime. */
  readonly now: () => number;
  /** Called with the number of distinct initial states, once all are known. */
  readonly onInitialStates?: (count: number) => void;
  /** The first thread evaluates it between two states. */
  readonly periodic?: Periodic | undefined;
  /** The VIEW of the search; "both" has the counts of the declared one, and the verdict of the completed one. See
   *  NOTE(completed view). Default: "declared", whose coverage names the VIEW as a restriction. */
  readonly views?: "declared" | "completed" | "both";
  /** Set by `withCompletedView`, for helpers and checkpoints: the variables that it has added to the VIEW. */
  readonly addedToView?: readonly number[];
  /** Set by it for checkpoints: the result of a finished search under the declared VIEW. */
  readonly counted?: ExploreResult;
  /** Set by it for a search that repeats another: the spec neither prints nor writes files. */
  readonly isMuted?: boolean;
  /** Called with the distinct states so far, and the steps within which they have no error. It may throw. */
  readonly onLevel?: ((distinct: number, steps: number) => Promise<void>) | undefined;
  /** See `StateIdentity.seed`. A resumed search keeps its own. */
  readonly hashSeed?: number;
  /** Use a symmetry that the model does not declare: in a long search, or for tests after the first level. */
  readonly detectsSymmetry?: "late" | "eager";
  /** Called with each distinct state within the constraints, and the steps to it; only with one worker. The array is
   *  reused. It rules out a detected symmetry. */
  readonly onState?: (values: readonly Value[], steps: number) => void;
  /** Called with each state outside the constraints, each time it is found; only with one worker. The array is reused. */
  readonly onLeftOut?: (values: readonly Value[]) => void;
  /** Measures what is evaluated in the thread that `explore` is called in. */
  readonly profiler?: Profiler;
  readonly bound?: Bound;
  /** Takes the states that exceed that memory. */
  readonly disk?: Disk;
  /** Only with its `disk`. */
  readonly checkpoints?: Checkpoints;
  /** Continue after violated invariants and action properties, and report so many; see `violationFilter`. */
  readonly maxViolations?: number;
  /** Not with `maxViolations` or `checkpoints`. */
  readonly goesOn?: GoesOn | undefined;
  /** Takes the violations so far, each time that their number has doubled. */
  readonly onViolations?: (report: ExploreResult) => void;
}

/** Events on which only a warning depends. Their expressions are those of the search's problem. */
export interface Watched {
  /** State predicates with distinct names, each of which is false where a premise is true. */
  readonly premises?: readonly Check[];
  readonly disputes?: readonly Dispute[];
}

/** Who wants to know as soon as nothing is wrong within so many steps; the search goes on. Not told with a trusted VIEW, nor where
 *  whole behaviours are asked about. */
export interface Bound {
  readonly steps: number;
  readonly tell: (report: ExploreResult) => void;
}

export interface BreadthFirstSettings extends ExploreOptions {
  /** The aspect by which helper threads derive this search's problem from the one that they read. */
  readonly aspect: Aspect;
  /** The detected symmetry, if one is used. */
  readonly orbits?: Orbits;
  /** Whether a choice among twins keeps SYMMETRY; see NOTE(twins). */
  readonly usesTwins?: boolean;
  /** Whether all states and steps are to be kept. */
  readonly wantsGraph: boolean;
  /** See `StoreSettings`. */
  readonly shardSlots?: number;
  /** The warnings so far, for checkpoints. */
  readonly warnings?: readonly Diagnostic[];
  /** Called after each addition to `violations`. */
  readonly onViolation?: (violations: readonly Verdict[], statistics: () => SearchStatistics) => void;
  /** The names of the checks that `goesOn` has dropped, if another search shares them. */
  readonly dropped?: string[];
  /** For the interpreter: if this enumeration of Init pauses, so does the search. */
  readonly pausingInit?: PausingInit | undefined;
  /** Whether the interpreter has to go on without helpers for now. */
  readonly staysAlone?: () => boolean;
}
