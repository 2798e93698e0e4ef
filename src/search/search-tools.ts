import { createEvaluator, type Evaluator, type EvaluatorOptions } from "../eval/explicit/index.ts";
import type { Diagnostic } from "../core/diagnostic/diagnostic.ts";
import type { Problem, Program } from "../core/ir/ir.ts";
import { type Facts, factValue, newFacts } from "./facts.ts";
import { interchangeOf } from "../transforms/symmetry/group-interchange.ts";
import type { SharedSearch } from "./shared-search.ts";
import { StateIdentity } from "./state-identity.ts";
import type { Permutation } from "../transforms/symmetry/symmetry.ts";

/** The evaluator and related tools of an explicit search. `facts.level` must be up to date for every evaluation. */
export interface SearchTools {
  readonly problem: Problem;
  readonly evaluator: Evaluator;
  /** Creates another evaluator with the same facts and output, but its own registers. */
  readonly evaluatorFor: (
    program: Program,
    options: Pick<EvaluatorOptions, "sampler" | "onTest" | "reads">,
  ) => Evaluator;
  readonly identity: StateIdentity;
  readonly facts: Facts;
  /** Reports a warning of another thread like one of `evaluator`. */
  readonly warn: (warning: Diagnostic) => void;
  /** Evaluates something a second time, without repeating its Print output. */
  readonly muted: <T>(evaluate: () => T) => T;
}

export interface ToolSettings extends Pick<EvaluatorOptions, "print" | "warn" | "salt" | "now" | "profiler"> {
  readonly mode: Facts["mode"];
  readonly seed: number;
  readonly shared: SharedSearch;
  /** The symmetry group, without the identity. */
  readonly symmetry?: readonly Permutation[];
  /** See `Checkpoint`. */
  readonly hasLegacyFingerprints?: boolean;
}

export function searchTools(problem: Problem, settings: ToolSettings): SearchTools {
  const { mode, shared, symmetry = [], hasLegacyFingerprints, ...surroundings } = settings;
  const facts = newFacts(problem, { mode, shared, seed: settings.seed });
  let mutes = 0;
  const muted = <T>(evaluate: () => T): T => {
    mutes++;
    try {
      return evaluate();
    } finally {
      mutes--;
    }
  };
  const evaluatorFor: SearchTools["evaluatorFor"] = (program, options) =>
    createEvaluator(program, {
      ...surroundings,
      ...options,
      warn: options.reads === undefined ? settings.warn : undefined, // such an evaluation is repeated if it warns
      print: (text) => {
        if (mutes === 0) settings.print?.(text);
      },
      writesFiles: () => mutes === 0 && settings.print !== undefined,
      interchange: interchangeOf(symmetry, problem.liveness.length === 0),
      statistic: (name, registers) => factValue(facts, name, registers),
    });
  const evaluator = evaluatorFor(problem.program, {});
  return {
    problem,
    evaluator,
    evaluatorFor,
    facts,
    warn: (warning) => settings.warn?.(warning),
    muted,
    identity: new StateIdentity(evaluator, problem.view, symmetry, hasLegacyFingerprints),
  };
}
