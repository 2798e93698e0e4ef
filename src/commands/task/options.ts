import type { CoverGoal } from "../../analysis/test-generation/goal.ts";
import type { Profile } from "../../analysis/profile/index.ts";
import type { StatedActors } from "../../analysis/trace-validation/index.ts";
import type { ExportFormat } from "../answer/answer.ts";
import type { EngineName, ProverName } from "../answer/engine-names.ts";
import type { Checked, Compared } from "../answer/index.ts";
import type { KeptResults } from "../../proofs/induction/result-cache.ts";
import type { FieldRole } from "../../core/log/index.ts";
import type { StorageOptions } from "../../engines/bfs/disk/storage.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { GoalWatch, StepProgress } from "../../semantics/verdict/report.ts";
import type { StrategyEvent } from "./strategy-events.ts";
import type { CircuitSample } from "../../core/trace/hint-path.ts";
import type { Hints, HintStore } from "./hints.ts";

/** The options of all commands. They are passed whole from the client to the code that honours an option, which also
 *  applies its default. A command ignores the options of other commands. */
export interface Options extends PlainOptions, StorageOptions {
  /** Cancels the run, which then returns its partial result. */
  readonly signal?: AbortSignal;
  /** Called during long synchronous computations, as a chance to abort `signal`. */
  readonly poll?: () => void;
  /** Set by the stage `coverage`: returns the goals that a bounded search of this problem decides if it runs alone. */
  readonly watchGoals?: (problem: Problem) => GoalWatch;
  /** Called after each step, and periodically during a long one. */
  readonly onProgress?: (progress: StepProgress) => void;
  /** Called with a one-time status message. */
  readonly onNote?: (text: string) => void;
  /** With `profile`: called with the measurements so far, about once a second, and more often at first. */
  readonly onProfile?: (profile: Profile) => void;
  /** Called with the partial result, in case the run is stopped, and with the milliseconds that the run may still
   *  take. */
  readonly onDraft?: (answer: Checked, milliseconds: number) => void;
  /** Called once there is no error within `length` steps; the search continues. `explore` does not call it with a trusted VIEW
   *  or temporal properties. */
  readonly onBound?: (answer: Checked) => void;
  /** Called by `simulate` with the counterexamples so far: before each is minimized, and before the walks continue. */
  readonly onFound?: (answer: Checked) => void;
  /** Called by `compare` with the rows so far, in case the run is stopped. Its verdict is never "agree". */
  readonly onRows?: (answer: Compared) => void;
  /** Called by `explore` with the number of distinct initial states, once all are known. */
  readonly onInitialStates?: (count: number) => void;
  /** Also starts each engine of `check` elsewhere, such as on other machines; the stronger result counts. */
  readonly elsewhere?: StartEngine;
  /** Lets `induct` reuse the results of earlier runs. */
  readonly keptResults?: KeptResults | undefined;
  /** Lets `check` and `simulate` try the traces of earlier runs first, and `check` and `explore` compile sooner. They
   *  report `details.changes`. */
  readonly hints?: HintStore | undefined;
  /** Set by the stage `history`: the contents of `hints`. */
  readonly knownHints?: Hints;
  /** Resolves when this machine is free to run the engines. Default: they start at once. */
  readonly turn?: Promise<void>;
}

/** The options that are plain data, and so can be sent to a worker or stored in a job. */
export interface PlainOptions extends Omit<StorageOptions, "onCheckpoint"> {
  // Resources

  /** The time limit; undecided checks are `unknown`. Default: no limit. */
  readonly timeoutSeconds?: number;
  /** Threads to use. Default: up to one for each processor. */
  readonly workers?: number;
  /** The explicit search uses all threads from the start. It is slower, and meant for tests. Default false. */
  readonly eagerThreads?: boolean;
  /** Memory for states and formulas, shared by all threads. Default: 60 % of the machine's. */
  readonly memoryMegabytes?: number;

  // Searches and proofs

  /** The maximum number of steps; 0 checks only the initial states. Default 10, and 100 for `simulate` and `dfs`. For
   *  `induct`, the k of k-induction; default 1. */
  readonly length?: number;
  /** Report a violation beyond `length` as the verdict, as without a `length`, instead of as a warning (W731) with its
   *  trace in `details.beyond`. Default false. */
  readonly beyondLength?: boolean;
  /** False: the searches of `check` stop at `length`, and do not try for a complete answer. Default true. */
  readonly looksBeyond?: boolean;
  /** False: `check` does not extend its budget for an explicit search that is forecast to end. Default true. */
  readonly waitsForSearch?: boolean;
  /** The maximum number of steps of `explore` and `tests`: states at that depth are checked but not expanded. Default:
   *  no limit. */
  readonly depth?: number;
  /** Engines that `check` runs in parallel. Default: all. A single engine answers as its own command does. */
  readonly engines?: readonly EngineName[];
  /** Proof strategies to run in parallel. Default: all that apply. */
  readonly strategies?: readonly ProverName[];
  /** Names or expressions that `prove` tries first as lemmas. They are candidates, and never assumptions. */
  readonly lemmas?: readonly string[];
  /** Distinct counterexamples to look for; for `simulate`, errors of different causes. Default 1. For `explore` with
   *  `continue`, the number of traces; default 100, and the first violation of each property always gets one. */
  readonly maxErrors?: number;
  /** The name or expression that distinguishes counterexamples. Default: the VIEW of the configuration, or else the
   *  whole state. */
  readonly view?: string;
  /** Identify states by the VIEW alone, as TLC does, although it may hide errors. Default false: the explicit search adds
   *  the variables on which an error may depend. */
  readonly trustView?: boolean;
  /** Continue after violated invariants and action properties, like TLC's -continue: `others` has the later ones. A
   *  deadlock or an evaluation error still ends the search. Default false. */
  readonly continue?: boolean;
  /** Go on after an error, until each invariant, property and deadlock check is answered. `details.furtherErrors` has
   *  one trace for each further check that fails; `maxErrors` is ignored. Default false. */
  readonly keepGoing?: boolean;
  /** Goals that some behaviour must reach within the constraints: actions of Next as a trace prints them, with or
   *  without arguments, or else formulas on states or steps. `details.witnesses` has the result of each. */
  readonly witnesses?: readonly string[];
  /** List every premise and action in `details.goals`. Their search gets more work. Default false. */
  readonly coverage?: boolean;
  /** Unless `check` soon decides the model, look for the largest instance that finishes within `timeoutSeconds`, by
   *  default 60. `details.fit` has the instances. A bounded success is then `unknown`, and `length` is ignored. */
  readonly fit?: boolean;
  /** Count the distinct values of each variable, in `details.values`. Default false. */
  readonly countsValues?: boolean;
  /** A long run in which nothing keeps growing has a note on the variables with the most values. */
  readonly notesSize?: boolean;
  /** One of `solverNames`. Default "auto": the embedded solvers. */
  readonly solver?: string;
  /** The integer encoding: "auto", "mixed", "bits" or "integers". Default "auto". */
  readonly encoding?: string;
  /** The random seed, which also selects the fingerprints of the explicit search. Default 1. */
  readonly seed?: number;
  /** Test each symbolic "no error" against a sample of real behaviours; a disagreement throws. Default true. */
  readonly crossCheck?: boolean;
  /** Warn if the check is vacuous, and try further fairness after a lasso. Default true. */
  readonly findVacuous?: boolean;
  /** The treatment of undefined values such as `f[x]` outside the domain. "error": the run ends, as in TLC. "skip": an
   *  operand that cannot affect the result may be undefined, and the bounded search skips steps that need such a value;
   *  it then reports a counterexample or the undefined value, never a success. Default "error". */
  readonly undefinedValues?: "error" | "skip";
  /** Also explain the first counterexample. Default false. */
  readonly explain?: boolean;
  /** Measure every expression; the answer then has a profile. The run takes several times as long. */
  readonly profile?: boolean;
  /** Collect the state graph of `explore`, for a drawing. Default false. */
  readonly graph?: boolean;

  // Random walks

  /** Walks to take, in all threads together. Default: 1000 uniform walks; guided ones while coverage grows, up to the
   *  time limit or else about a minute's work. */
  readonly walks?: number;
  /** Uniform random walks instead of guided search. Specs that use registers, statistics or random values always get
   *  them. Default false. */
  readonly uniform?: boolean;
  /** "quick" cuts the loops and needless steps of a walk's counterexample; "full", the default, also searches for a
   *  shorter one. */
  readonly minimize?: "none" | "quick" | "full";

  // Options of single commands

  /** The conjuncts of the candidate invariant of `induct`, as names or expressions. */
  readonly candidate?: readonly string[];
  /** The properties that the candidate must imply. Default: the invariants of the model. */
  readonly safety?: readonly string[];
  /** The elements of each unbounded set or sequence in a counterexample to induction. Default: 3. */
  readonly maxSize?: number;
  /** The lemma, and the action, whose failure `induct` shows and advises on. Default: the first failure. */
  readonly focus?: string | undefined;
  readonly focusAction?: string | undefined;
  /** `induct` decides only the obligations in the focus, and retries them until `timeoutSeconds`. The verdict is then
   *  never "proved". Default false. */
  readonly only?: boolean;
  /** The constants for whose other sizes `induct` tries to extend its proof. Default: all. */
  readonly generalize?: readonly string[];
  /** How much optional work follows the verdict of `induct` or `prove`. "none" gives no conjectures, supports or other
   *  sizes, and "basic" omits the searches that may take many seconds. Default: "full". */
  readonly advice?: "none" | "basic" | "full";
  /** Path of a trace to replay or explain, in the Informal Trace Format or in TLC's JSON. */
  readonly trace?: string;
  /** Paths of the logs to validate: JSON lines, a JSON array, or a trace in the Informal Trace Format. The disk host
   *  also reads gzip, and standard input for "-". */
  readonly logs?: readonly string[];
  /** Steps that a log may leave out before each line. Default 0. */
  readonly unlogged?: number;
  /** The roles of a log's fields: `{ msg: "action", time: "clock", clock: "variable" }`. */
  readonly fields?: Readonly<Record<string, FieldRole>>;
  /** The argument of an action that `process` names: `{ Send: ["from"], Receive: ["m.dest"], Tick: [] }`. */
  readonly actors?: StatedActors;
  /** The parts of the spec that the behaviours of `tests` must cover. Default "actions". */
  readonly goal?: CoverGoal;
  /** The maximum number of states that `tests` explores. Default 200,000. */
  readonly states?: number;
  /** The maximum number of steps of all behaviours of `tests` together. With the goal "all", walks use up the rest. */
  readonly totalSteps?: number;
  /** Check only the mutant with this number, and answer as `check` does. */
  readonly mutant?: number;
  /** The mutation score that exit code 0 requires, in percent. */
  readonly threshold?: number;
  /** The export format: AIGER as text and binary, or SMT-LIB. Default "aiger". */
  readonly format?: ExportFormat;
  /** tla2tools.jar, or a Java class path with TLC, for `compare`. Default: TLC is not run. */
  readonly tlc?: string;
  /** Overwrite an existing configuration, or a translation that has been edited. Default false. */
  readonly force?: boolean;
  /** Jobs that `split` makes for each engine, if its query can be split that far. Default 8. */
  readonly parts?: number;
  /** Let `merge` trust results from other builds; counterexamples are still replayed. Default false. */
  readonly acceptOtherBuilds?: boolean;

  // Internal options

  /** Set by the runner of stages: after so many seconds, a portfolio ends as soon as it has an answer up to its bound. */
  readonly softTimeoutSeconds?: number;
  /** Set by a stage: false if nobody reads why a query does not finish. Default true. */
  readonly diagnoses?: boolean;
  /** Set by the stage `history`: some progress reports of guided search have `rarePaths`. */
  readonly reportsRarePaths?: boolean;
  /** Set by stages: the sample of an earlier compiled search, and whether `details.search` should have a new one. */
  readonly circuitSample?: CircuitSample | undefined;
  readonly keepsSample?: boolean | undefined;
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
  /** Set by a portfolio: only an error within this many steps is the verdict. Default: an error at any depth is. */
  readonly bound?: number;
  /** `induct` minimizes only the counterexample that its text shows without `verbose`. Default false. */
  readonly showsOneCounterexample?: boolean;
  /** Set by an idle `--watch`: after its advice, `induct` tests the unrefuted lemmas and conjectures for longer. */
  readonly testsFurther?: boolean;
  /** Set by a portfolio, with `keepGoing`: the checks that other strategies have found errors of. */
  readonly failed?: readonly string[];
  /** Set by a portfolio: the maximum number of steps of a walk. Default 100. */
  readonly walkLength?: number;
  /** Set by a portfolio: other engines run in parallel, so this one may leave checks such as the POSTCONDITION to them.
   *  Default false. */
  readonly besideOthers?: boolean;
  /** Whether the explicit search compiles the spec to a circuit: in a long search, from the first state on, or never. Some
   *  specs and options rule that out. Default "auto". */
  readonly compile?: "auto" | "always" | "never";
  /** `explore` expands the newest state first, in one thread, as TLC does with the queue StateDeque. Traces are then not
   *  the shortest. It has no effect with `depth`, `onBound` or checkpoints. Default false. */
  readonly depthFirst?: boolean;
  /** The explicit search may use a symmetry that the model does not declare. Default: only in the portfolio of `check`. */
  readonly detectsSymmetry?: boolean;
  /** Set by a portfolio: the walks run in parallel with a breadth-first search, so `TLCGet("config").mode` is "bfs".
   *  Default false. */
  readonly besideSearch?: boolean;
  /** Set by a portfolio: run this proof strategy without first estimating whether it can help. */
  readonly isChosen?: boolean;
}

/** Starts an engine outside this process, such as on a queue; returns a function that ends it. */
export type StartEngine = (
  engine: EngineName,
  options: PlainOptions,
  emit: (event: StrategyEvent) => void,
  /** Resolves when the local run has ended undecided, so that only the remote one is still awaited. */
  awaited?: Promise<void>,
) => () => Promise<void>;

type LiveOption = Exclude<
  keyof Options,
  keyof PlainOptions | `on${Capitalize<string>}` | "poll" | "elsewhere" | "watchGoals"
>;

/** The options that are neither plain data nor functions. The type forces an entry for each of them. */
const liveOptions: Readonly<Record<LiveOption, true>> = {
  signal: true,
  keptResults: true,
  hints: true,
  knownHints: true,
  turn: true,
};

/** Returns the options without callbacks, signals and absent values. Any function is dropped, since a caller in
 *  JavaScript may pass an object with further members. */
export function plainOptions(options: Options): PlainOptions {
  const given = Object.entries(options).filter(([, value]) => value != null && typeof value !== "function");
  return Object.fromEntries(given.filter(([name]) => !Object.hasOwn(liveOptions, name)));
}

/** The default bound of `check`, in steps. */
export const defaultLength = 10;

/** Returns the length beyond which an error is only a warning, or undefined if errors at any depth count. */
export const boundOf = ({ length, beyondLength }: Options): number | undefined => (beyondLength ? undefined : length);

/** Whether the user has given no length that matters, so that a complete answer is worth waiting for. */
export const asksForAll = (options: Options): boolean =>
  boundOf(options) === undefined && (options.length ?? defaultLength) === defaultLength;
