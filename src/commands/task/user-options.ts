import type { CoverGoal } from "../../analysis/test-generation/goal.ts";
import type { Profile } from "../../analysis/profile/index.ts";
import type { StatedActors } from "../../analysis/trace-validation/index.ts";
import type { ExportFormat } from "../answer/answer.ts";
import type { EngineName, ProverName } from "../answer/engine-names.ts";
import type { Checked, Compared } from "../answer/index.ts";
import type { KeptResults } from "../../proofs/induction/result-cache.ts";
import type { FieldRole } from "../../core/log/index.ts";
import type { StorageOptions } from "../../engines/bfs/checkpoint/storage.ts";
import type { StepProgress } from "../../semantics/verdict/report.ts";
import type { HintStore } from "./hints.ts";

/** The options that a user or a client can give. A command ignores the options of other commands. */
export interface UserOptions extends PlainUserOptions, StorageOptions {
  /** Cancels the run, which then returns its partial result. */
  readonly signal?: AbortSignal;
  /** Called during long synchronous computations, as a chance to abort `signal`. */
  readonly poll?: () => void;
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
  /** Lets `induct` reuse the results of earlier runs. */
  readonly keptResults?: KeptResults | undefined;
  /** Lets `check` and `simulate` try the traces of earlier runs first, and `check` and `explore` compile sooner. They
   *  report `details.changes`. */
  readonly hints?: HintStore | undefined;
}

/** Those that are plain data, as the options of a command line are. */
export interface PlainUserOptions extends Omit<StorageOptions, "onCheckpoint"> {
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
  /** Whether the explicit search compiles the spec to a circuit: in a long search, from the first state on, or never. Some
   *  specs and options rule that out. Default "auto". */
  readonly compile?: "auto" | "always" | "never";
  /** `explore` expands the newest state first, in one thread, as TLC does with the queue StateDeque. Traces are then not
   *  the shortest. It has no effect with `depth`, `onBound` or checkpoints. Default false. */
  readonly depthFirst?: boolean;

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
  /** `induct` minimizes only the counterexample that its text shows without `verbose`. Default false. */
  readonly showsOneCounterexample?: boolean;
  /** After its advice, `induct` tests the unrefuted lemmas and conjectures for longer, as in an idle `--watch`. */
  readonly testsFurther?: boolean;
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
}
