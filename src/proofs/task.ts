// The input and the result of all provers. The folders are:
//   induction       checks a given invariant
//   inference       lemmas in the spec's own terms, for `prove` and for the advice of `induct`
//   circuits        clauses over the state bits, by IC3 and from sampled states
//   provers         each runs one of these searches, and ends in `certify.ts`, so no search has to be trusted
//   certificate     prints an invariant, and validates that text
//   sizes           the same proof for other sizes of the constants
//   liveness        temporal properties, as safety properties of a monitor
// `commands/portfolio/prove-model.ts` schedules the provers.
import type { Problem, NamedExpr } from "../core/ir/ir.ts";
import type { Profiler } from "../core/profile/index.ts";
import { recheckInModel } from "./certificate/validate/recheck-in-model.ts";
import { type Reporter, silentReporter, type CheckOptions } from "../semantics/verdict/report.ts";
import { type Model, takenNames, writtenExpressions, type WrittenExpressions } from "../frontend/model/index.ts";
import { type Budget, tuning } from "../runtime/index.ts";
import { announced } from "./certify.ts";
import type { PartialProof } from "./results.ts";
import type { SystemLimits } from "../../encodings/finite-domains/build-system.ts";
import type { Workbench } from "./inference/workbench.ts";
import type { InductReport } from "./induction/check-inductive.ts";
import type { EngineDetails, Evidence } from "../semantics/verdict/evidence.ts";
import type { Certificate, CertificateSubject } from "./certificate/invariant/certificate-module.ts";
import type { RecheckOptions } from "./certificate/validate/recheck-options.ts";
import type { Predicate } from "./circuits/with-predicates.ts";

/** How much optional work follows the verdict of a proof. "basic" is for a caller that waits for the whole answer: it
 *  gets the short searches. A search that may take many seconds, for a certificate or for other sizes, needs "full". */
export type AdviceLevel = "none" | "basic" | "full";

/** The resources of a prover. */
export interface ProofRun {
  /** Default: "full". */
  readonly advice?: AdviceLevel;
  readonly budget: Budget;
  readonly reporter: Reporter;
  readonly crossCheck: boolean;
  /** Returns the seconds since 1970. */
  readonly now: () => number;
  readonly profiler?: Profiler;
}

/** The options of a command that provers read; `commands/task/options.ts` describes them. */
export interface ProofOptions {
  readonly seed?: number;
  readonly encoding?: string;
  readonly lemmas?: readonly string[];
  readonly strategies?: readonly string[];
  readonly profile?: boolean;
  readonly besideOthers?: boolean;
}

export interface ProofTask {
  readonly model: Model;
  /** The problem that the model poses. Certificates are validated against it. */
  readonly problem: Problem;
  readonly options: ProofOptions;
  readonly run: ProofRun;
  readonly listeners?: ProofListeners;
  /** What the provers of this thread share. Default: the prover has its own. */
  readonly bench?: Workbench | undefined;
}

/** Returns the task without notes and progress. Its vetoes still count. */
export function silenced<T extends ProofTask>(task: T): T {
  const { run } = task;
  return { ...task, run: { ...run, reporter: { ...silentReporter, veto: run.reporter.veto } } };
}

/** Returns the options of an engine that proves the safety properties of the task. */
export function engineOptions({ model, problem, options, run, listeners = {} }: ProofTask): ProveOptions {
  const { budget, crossCheck, profiler, reporter } = run;
  const validate: ProveOptions["recheck"] = (certificate, limits) =>
    recheckInModel(certificate, problem, model, { ...limits, crossCheck }, reporter);
  return {
    ...listeners,
    budget,
    crossCheck,
    profiler,
    besideOthers: options.besideOthers,
    view: problem.view,
    seed: options.seed ?? 1,
    solver: "auto",
    encoding: options.encoding ?? "auto",
    names: takenNames(model),
    expressions: writtenExpressions(model),
    recheck: announced(validate, listeners),
  };
}

/** The events of a prover before its result. */
export interface ProofListeners {
  /** Called with the report of a complete search without an error, before the search for an invariant begins. */
  readonly onSeen?: (report: ProofResult) => void;
  /** Called with inductive lemmas that do not suffice for a proof. */
  readonly onLearned?: (partial: PartialProof) => void;
  /** Called with such lemmas once they are known to be inductive in the problem itself. */
  readonly onInductive?: (lemmas: readonly NamedExpr[]) => void;
  /** Whether an earlier call of `onLearned` has covered the check with this name. */
  readonly isProved?: (name: string) => boolean;
  /** Called with true before the work for `onLearned`, which no verdict needs, and with false after it. */
  readonly onReporting?: (isReporting: boolean) => void;
  /** Called with the reason why the prover gives up. */
  readonly onObstacle?: (reason: string) => void;
  /** Called after each round of Houdini that refutes a candidate. */
  readonly onRefuted?: () => void;
  /** Called with true when it has an invariant to print and validate, and with false if it has to search on. */
  readonly onCertifying?: (isCertifying: boolean) => void;
}

/** The options of a proof: those of `CheckOptions` that do not concern the bound, and these. */
export interface ProveOptions extends Omit<CheckOptions, "length" | "maxErrors">, ProofListeners {
  /** Validates a certificate from its text, independently of the search that found it. */
  readonly recheck: (certificate: Certificate, options: RecheckOptions) => Promise<InductReport>;
  /** The budgets for the two methods of finding finite domains; default `defaultTurns()`. */
  readonly turns?: readonly Turn[];
  /** The work seconds for which the encoding of a step may hold the thread. */
  readonly stepWork?: number;
  /** The number of reachable states that are enumerated to seed the domains; 0 also disables random walks. */
  readonly states?: number;
  /** Whether the search needs only a circuit. Sampled domains then suffice, and no states are enumerated. */
  readonly needsOnlyCircuit?: boolean;
  /** The maximum k of the k-induction that precedes IC3; 0 disables it. Default 1. */
  readonly induction?: number;
  /** The names of the root module, which the certificate must avoid. */
  readonly names: readonly string[];
  /** Whether other engines look for counterexamples in parallel. */
  readonly besideOthers?: boolean | undefined;
  /** Predicates that clauses may mention in addition to the variables. */
  readonly predicates?: readonly Predicate[];
  /** Returns printable invariants that are known by now to be inductive together; the same array until they change. */
  readonly lemmas?: () => readonly NamedExpr[];
  /** The names and definitions that a certificate uses for invariants given as expressions. */
  readonly expressions?: Pick<WrittenExpressions, "definitions" | "nameOf">;
  /** The subject stated in a certificate's header; default: the invariants of the spec. */
  readonly about?: CertificateSubject;
}

export interface ProofDetails extends EngineDetails {
  /** The inductive invariant that was found, even if its validation did not finish. */
  readonly certificate?: Certificate;
}

export type ProofResult = Evidence<ProofDetails>;

/**
 * One round of finding finite domains. It first looks for domains that are closed under Next, within `limits`. Then it
 * widens domains by the reachable values, for up to `queries` queries.
 */
export interface Turn {
  readonly limits: SystemLimits;
  readonly queries: number;
}

/** The two methods alternate, with growing budgets. If Next bounds the variables, closed domains are usually found on a
 *  small budget; if it does not, the search for them would use any budget. The sample is taken after
 *  the first turn, and `sampledBits` are its state bits. */
export function defaultTurns(sampledBits = Infinity): readonly Turn[] {
  const { limits, closing, queries } = tuning.domains;
  const { first, second } = closing;
  const within = (terms: number, large: SystemLimits["large"]): SystemLimits => ({ ...limits, terms, large });
  return [
    { limits: within(first.terms, { bits: first.largeBits, terms: first.largeTerms }), queries: 0 },
    {
      limits: within(second.terms, { bits: second.excess * sampledBits, terms: second.largeTerms }),
      queries: queries.first,
    },
    { limits, queries: queries.all },
  ];
}
