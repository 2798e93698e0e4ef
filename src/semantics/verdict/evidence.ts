import { invariant } from "../../base/invariant.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { type Certified, type Coverage, decides, narrowed, strongest } from "./coverage.ts";
import { evaluation, isAboutBehaviours, isSafety, type ObligationId, type ObligationKind } from "./obligation.ts";
import { type Omission, omitsBehaviours } from "./omission.ts";
import type { Untaken } from "./untaken.ts";
import { type Finding, isSuccess, type Verdict, unknownVerdict, type Unknown } from "./verdict.ts";
import type { Fact } from "./fact.ts";

/** The result of an engine, a strategy or a job, partial or final. It has no verdict; `conclude` derives that. It is
 *  plain data, which crosses threads. `D`: the details, whose types belong to higher layers. */
export interface Evidence<D = EngineDetails> {
  /** The obligations that hold, and how far. */
  readonly covered: readonly Coverage[];
  /** The errors, and the limits that ended the run. The explicit evaluator has replayed every trace. */
  readonly findings: readonly Finding[];
  /** Everything that the run left out on its own. Add to it with `withOmissions`. */
  readonly omissions: readonly Omission[];
  /** Everything else on which the answer may depend. Add to it with `withFacts`. */
  readonly facts?: readonly Fact[] | undefined;
  /** The violated obligations, if they are not just those that the findings name. */
  readonly refuted?: readonly ObligationId[] | undefined;
  /** The obligations that a part of a run is responsible for; absent: all. */
  readonly asked?: readonly ObligationId[] | undefined;
  /** The depth that was searched completely; -1 if not even the initial states were. */
  readonly depth: number;
  /** The engine, such as "bmc", and the solver that answered, such as "z3-wasm"; null if none has run. */
  readonly engine: string | null;
  readonly solver: string | null;
  /** Only for the user. An answer also has those of its facts. */
  readonly warnings: readonly Diagnostic[];
  /** Seconds, sizes and counts, by name: `solverSeconds`, `terms`, `distinct`, ... */
  readonly stats: Readonly<Record<string, number>>;
  readonly details: D;
}

/** The details that any engine may have. */
export interface EngineDetails {
  /** The actions that were never taken, which `warnings` also report; absent if the engine does not know. */
  readonly untaken?: readonly Untaken[] | undefined;
  /** False if a shorter counterexample was not excluded. */
  readonly isShortest?: boolean;
}

/** Returns evidence that has nothing but these findings and this coverage. */
export function evidenceOf(findings: readonly Verdict[], covered: readonly Coverage[] = []): Evidence {
  const stats = { solverSeconds: 0, terms: 0 };
  const rest = { omissions: [], depth: 0, engine: null, solver: null, warnings: [], stats, details: {} };
  return { covered, findings: findings.map(asFinding), ...rest };
}

/** Returns the evidence of a run that has ended without any result. */
export const unanswered = (reason: Unknown["reason"], detail: string): Evidence =>
  evidenceOf([unknownVerdict(detail, -1, reason)]);

function asFinding(verdict: Verdict): Finding {
  invariant(!isSuccess(verdict), "only coverage says that there is no error");
  return verdict;
}

/** Returns the evidence with `change` applied to each finding. */
export function mapFindings<E extends Evidence<unknown>>(evidence: E, change: (finding: Finding) => Verdict): E {
  return { ...evidence, findings: evidence.findings.map((finding) => asFinding(change(finding))) };
}

/** Returns evidence that claims nothing, for this reason. */
export function withdrawn<E extends Evidence<unknown>>(evidence: E, detail: string): E {
  return { ...evidence, covered: [], findings: [unknownVerdict(detail)], refuted: undefined, depth: -1 };
}

/** Adds omissions, and withdraws the coverage and the errors that depend on the omitted parts. */
export function withOmissions<E extends Evidence<unknown>>(evidence: E, further: readonly Omission[]): E {
  const names = further.flatMap(({ checks = [] }) => checks);
  // a PROPERTY whose temporal part is left out has the same name as its safety part
  const isKept = (id: ObligationId): boolean => isSafety(id) || id.kind === "assumption" || !names.includes(id.name);
  const omissions = [...evidence.omissions, ...further];
  const covered = narrowed(evidence.covered, isKept);
  const missed = further.filter(omitsBehaviours);
  if (missed.length === 0) return { ...evidence, covered, omissions };
  const cap = Math.min(...missed.flatMap(({ depth }) => depth ?? []));
  const weakened = (coverage: Coverage): Coverage => {
    if (coverage.obligations.every(({ kind }) => kind === "assumption")) return coverage;
    if (cap < Infinity) return { ...coverage, extent: "stopped", depth: Math.min(coverage.depth, cap) };
    return coverage.extent === "stopped" ? coverage : { ...coverage, hasGaps: true };
  };
  return {
    ...evidence,
    covered: narrowed(covered, (id) => isAboutBehaviours(id) || id.kind === "assumption").map(weakened),
    findings: evidence.findings.filter((finding) => !isAboutSearch(finding)),
    omissions,
  };
}

/** Like `withOmissions`, for omissions that apply at every depth, and so also to a search that a limit has stopped. */
export function withGaps<E extends Evidence<unknown>>(evidence: E, further: readonly Omission[]): E {
  if (!further.some(omitsBehaviours)) return withOmissions(evidence, further);
  const covered = evidence.covered.map((one) => (one.extent === "stopped" ? { ...one, hasGaps: true as const } : one));
  return withOmissions({ ...evidence, covered }, further);
}

/** Whether the finding is an error of the search as a whole, so that it needs all behaviours. */
export const isAboutSearch = (finding: Finding): boolean => finding.kind === "assumption" && finding.of !== undefined;

const violatedKinds: Readonly<Record<Extract<Finding, { kind: "violated" }>["of"], ObligationKind>> = {
  invariant: "invariant",
  "action-property": "property",
  "initial-property": "property",
  liveness: "temporal",
};

/** Returns the violated obligations. A counterexample to induction violates none, since it need not be reachable. */
export function refutedIn({ findings, refuted }: Evidence<unknown>): readonly ObligationId[] {
  const named = (finding: Finding): readonly ObligationId[] => {
    if ("trace" in finding && finding.trace.hypothesis !== undefined) return [];
    if (finding.kind === "violated") return [{ kind: violatedKinds[finding.of], name: finding.property }];
    if (finding.kind === "deadlock") return [{ kind: "deadlock", name: "no deadlock" }];
    if (finding.kind !== "assumption") return [];
    return [{ kind: finding.of ?? "assumption", name: finding.name }];
  };
  return refuted ?? findings.flatMap(named);
}

/** Whether the finding is an error in a behaviour or a search. No engine starts one before the assumptions hold. */
export const isPastAssumptions = (finding: Finding): boolean =>
  "trace" in finding ? finding.trace.hypothesis === undefined : isAboutSearch(finding);

/** Returns the first error of the spec or the model. */
export const errorIn = ({ findings }: Evidence<unknown>): Finding | undefined =>
  findings.find(({ kind }) => kind !== "unknown");

/** Returns the certificate that proves the safety properties, if there is one. */
export function proofIn({ covered }: Evidence<unknown>): Certified | undefined {
  const main = strongest(covered, evaluation);
  return main?.extent === "all" && decides(main, evaluation) && main.basis.kind === "certificate"
    ? main.basis
    : undefined;
}
