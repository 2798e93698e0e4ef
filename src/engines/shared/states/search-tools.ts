import { createEvaluator, type Evaluator, type EvaluatorOptions } from "../../../semantics/evaluator/index.ts";
import type { Diagnostic } from "../../../core/diagnostic/diagnostic.ts";
import type { Problem, Program } from "../../../core/ir/ir.ts";
import { trustedView } from "../../../semantics/verdict/restriction.ts";
import { type Facts, factValue, newFacts } from "./facts.ts";
import { hiddenInput } from "./hidden-input.ts";
import { ConfirmingEvaluator } from "../symmetry/confirming-evaluator.ts";
import { interchangeOf } from "../symmetry/group-interchange.ts";
import type { SharedSearch } from "./shared-search.ts";
import { type Fingerprints, StateIdentity } from "./state-identity.ts";
import type { Permutation } from "../symmetry/symmetry.ts";
import { Swaps } from "../symmetry/twins.ts";

/** The evaluator and related tools of an explicit search. `facts.level` must be up to date for every evaluation. */
export interface SearchTools {
  readonly problem: Problem;
  readonly evaluator: Evaluator;
  /** Creates another evaluator with the same facts and output, but its own registers. */
  readonly evaluatorFor: (
    program: Program,
    options: Pick<EvaluatorOptions, "sampler" | "onTest" | "warn">,
  ) => Evaluator;
  /** Computes the fingerprint of a state, under VIEW and SYMMETRY. */
  readonly identity: StateIdentity;
  /** The symmetry group, without the identity. */
  readonly symmetry: readonly Permutation[];
  /** The swaps of that group; null unless NOTE(twins) applies. */
  readonly swaps: Swaps | null;
  /** Whether the symmetry is a detected one. */
  readonly isDetected: boolean;
  /** Whether evaluations follow NOTE(hidden-errors), as they do under every group. `evaluator` also follows
   *  NOTE(confirmed errors), unless the group is detected or has twins. */
  readonly findsHiddenErrors: boolean;
  /** The statistics that the spec can read with TLCGet. */
  readonly facts: Facts;
  /** Reports a warning of another thread like one of `evaluator`. */
  readonly warn: (warning: Diagnostic) => void;
  /** Evaluates something a second time, without repeating its Print output. */
  readonly muted: <T>(evaluate: () => T) => T;
  /** Sends the output of Print elsewhere, until the returned function is called. Diversions nest. */
  readonly divertOutput: (print: (text: string) => void) => () => void;
  /** Does the same with the warnings of `evaluator`. `warn` still reports them. */
  readonly divertWarnings: (warn: (warning: Diagnostic) => void) => () => void;
}

export interface ToolSettings extends Pick<EvaluatorOptions, "print" | "warn" | "salt" | "now" | "profiler"> {
  readonly mode: Facts["mode"];
  readonly seed: number;
  readonly shared: SharedSearch;
  /** The symmetry group, without the identity. */
  readonly symmetry?: readonly Permutation[];
  /** Whether the model does not declare that group. Default: false. */
  readonly isDetected?: boolean;
  /** Whether a choice among twins keeps SYMMETRY, if `mayUseTwins`; see NOTE(twins). Default: false. */
  readonly usesTwins?: boolean;
  /** The fingerprint functions of the checkpoint that is being resumed. */
  readonly fingerprints?: Fingerprints;
  /** See `StateIdentity.seed`. */
  readonly hashSeed?: number;
}

interface Divertible<T> {
  readonly send: (message: T) => void;
  /** Sends the messages elsewhere, until the returned function is called. */
  readonly divert: (instead: (message: T) => void) => () => void;
}

function divertible<T>(usual: ((message: T) => void) | undefined): Divertible<T> {
  let receive = usual;
  return {
    send: (message) => receive?.(message),
    divert: (instead) => {
      const before = receive;
      receive = instead;
      return () => {
        receive = before;
      };
    },
  };
}

/** Whether the problem declares a SYMMETRY, and meets the precondition of NOTE(twins). */
export const mayUseTwins = (problem: Problem): boolean =>
  problem.symmetry !== null &&
  trustedView(problem) === null &&
  problem.liveness.length === 0 &&
  hiddenInput(problem) === null;

/** Creates the tools for one thread of a search. */
export function searchTools(problem: Problem, settings: ToolSettings): SearchTools {
  const {
    mode,
    shared,
    symmetry = [],
    usesTwins = false,
    fingerprints,
    hashSeed,
    isDetected = false,
    ...evaluatorOptions
  } = settings;
  const facts = newFacts(problem, { mode, shared, seed: settings.seed });
  const compares = problem.liveness.length === 0;
  const swaps = usesTwins && compares && mayUseTwins(problem) ? new Swaps(symmetry) : null;
  const findsHiddenErrors = symmetry.length > 0;
  let muteDepth = 0;
  const muted = <T>(evaluate: () => T): T => {
    muteDepth++;
    try {
      return evaluate();
    } finally {
      muteDepth--;
    }
  };
  const [output, warnings] = [divertible(settings.print), divertible(settings.warn)];
  const statistic: EvaluatorOptions["statistic"] = (name, registers) => factValue(facts, name, registers);
  const withOutput = (program: Program, options: EvaluatorOptions, isWary: boolean): Evaluator =>
    createEvaluator(program, {
      ...evaluatorOptions,
      print: (text) => {
        if (muteDepth === 0) output.send(text);
      },
      writesFiles: () => muteDepth === 0 && settings.print !== undefined,
      ...options,
      warn: options.warn ?? settings.warn,
      interchange: interchangeOf(symmetry, compares, isWary, swaps),
      statistic,
    });
  const evaluatorFor: SearchTools["evaluatorFor"] = (program, options) =>
    withOutput(program, options, findsHiddenErrors);
  const { program } = problem;
  const own = { warn: settings.warn && warnings.send };
  const confirming = (): Evaluator => {
    const real = withOutput(program, own, false);
    const wary = withOutput(program, { ...own, print: undefined, writesFiles: undefined, profiler: undefined }, true);
    const ofImages = createEvaluator(program, { seed: settings.seed, now: settings.now, statistic });
    return new ConfirmingEvaluator({ real, wary, ofImages }, symmetry, settings.profiler !== undefined);
  };
  const evaluator = findsHiddenErrors && !isDetected && swaps === null ? confirming() : evaluatorFor(program, own);
  return {
    problem,
    evaluator,
    evaluatorFor,
    facts,
    symmetry,
    swaps,
    isDetected,
    findsHiddenErrors,
    warn: (warning) => settings.warn?.(warning),
    muted,
    divertOutput: output.divert,
    divertWarnings: warnings.divert,
    identity: new StateIdentity(evaluator, problem.view, symmetry, fingerprints, hashSeed),
  };
}
