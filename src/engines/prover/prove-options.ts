import { tuning } from "../../runtime/index.ts";
import type { NamedExpr } from "../../core/ir/ir.ts";
import type { WrittenExpressions } from "../../frontend/model/index.ts";
import { defaultSystemLimits, type SystemLimits } from "../../transforms/finite-domains/build-system.ts";
import type { InductReport } from "../../certificate/induction/check-inductive.ts";
import type { CheckOptions } from "../../eval/verdict/report.ts";
import type { EngineDetails, Result } from "../../eval/verdict/result.ts";
import type { Certificate, CertificateSubject } from "../../certificate/invariant/certificate-module.ts";
import type { RecheckOptions } from "../../certificate/validate/recheck-options.ts";
import type { Predicate } from "../../transforms/predicates/with-predicates.ts";

/** What is left of `CheckOptions` where there is no bound. */
export interface ProveOptions extends Omit<CheckOptions, "length" | "maxErrors"> {
  /** Checks the text of the certificate. Uses nothing of the search that found it. */
  readonly recheck: (certificate: Certificate, options: RecheckOptions) => Promise<InductReport>;
  /** How long each way to bound the variables is tried; default `defaultTurns`. */
  readonly turns?: readonly Turn[];
  /** So many reachable states may give the variables their first values; absent: `mostStates`. */
  readonly states?: number;
  /** The greatest k of the k-induction that comes before IC3; 0: none. Absent: 1. */
  readonly induction?: number;
  /** Names of the root module, so that the certificate's are different. */
  readonly names: readonly string[];
  /** Called with the report of a complete search without an error, before the search for an invariant begins. */
  readonly onSeen?: (report: ProofResult) => void;
  /** Other engines look for counterexamples meanwhile. */
  readonly besideOthers?: boolean | undefined;
  /** Called after each round of Houdini that refutes a candidate. */
  readonly onRefuted?: (() => void) | undefined;
  /** Threads that search; absent: 1. */
  readonly workers?: number;
  /** What clauses may speak of besides the variables. */
  readonly predicates?: readonly Predicate[];
  /** Invariants that are inductive by themselves, and printable. Proofs rely on them. */
  readonly lemmas?: readonly NamedExpr[];
  /** How certificates say invariants that are expressions of the request. */
  readonly expressions?: Pick<WrittenExpressions, "definitions" | "nameOf">;
  /** What certificates say of themselves; absent: that they are about the invariants of the spec. */
  readonly about?: CertificateSubject;
}

export interface ProofDetails extends EngineDetails {
  /** The inductive invariant that was found, also where checking it again did not finish. */
  readonly certificate?: Certificate;
}

export type ProofResult = Result<ProofDetails>;

/** Shapes that Next alone bounds are looked for up to some limit; then shapes that what is reachable bounds, until so
 *  many queries were made. */
export interface Turn {
  readonly limits: SystemLimits;
  readonly queries: number;
}

/** Where Next bounds the variables, a few small rounds mostly show it; and where it does not, the rounds get larger and
 *  larger. So both ways take turns. */
export const defaultTurns: readonly Turn[] = [
  { limits: { ...defaultSystemLimits, terms: tuning.prove.firstTurnTerms }, queries: 5000 },
  { limits: defaultSystemLimits, queries: 300_000 },
];
