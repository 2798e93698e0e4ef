// The last step of every prover: its certificate is validated from its text, and only that yields a verdict.
import type { InductReport } from "../certificate/induction/check-inductive.ts";
import { omissionsOf } from "../certificate/induction/obligation.ts";
import type { Certificate } from "../certificate/invariant/certificate-module.ts";
import { provedNames } from "../certificate/invariant/proved-names.ts";
import type { Problem } from "../core/ir/ir.ts";
import { keyOf, namedActions } from "../eval/problem/named-actions.ts";
import { conclude } from "../eval/verdict/conclude.ts";
import { constraintsOf, restricted } from "../eval/verdict/restriction.ts";
import { untakenFindings } from "../eval/verdict/untaken.ts";
import type { ProofListeners, ProofResult, ProveOptions } from "./prove-options.ts";

/** Wraps a validation so that the listener knows while one may end the run. That of mere lemmas cannot. */
export function announced(
  validate: ProveOptions["recheck"],
  { onCertifying }: ProofListeners,
): ProveOptions["recheck"] {
  return async (certificate, limits) => {
    if (limits.isLemma !== true) onCertifying?.(true);
    const checked = await validate(certificate, limits);
    if (!checked.proved) onCertifying?.(false);
    return checked;
  };
}

/** Returns the report of a validated certificate. */
export function reportOf(
  problem: Problem,
  certificate: Certificate,
  { obligations, impossible, solver, stats }: InductReport,
  seconds: number,
): ProofResult {
  const impossibleKeys = new Set(impossible.map(keyOf));
  const actions = problem.next === null ? [] : namedActions(problem.program, problem.next);
  const untaken = actions.map((action) => ({
    name: action.name,
    span: action.span,
    // null: the action is never taken; 0: nothing is known about it
    steps: impossibleKeys.has(keyOf(action)) ? null : 0,
  }));
  const claim = { kind: "proved", invariant: certificate.text, properties: provedNames(problem) } as const;
  return {
    ...conclude({ verdicts: [restricted(claim, constraintsOf(problem))], omissions: omissionsOf(obligations) }),
    warnings: untakenFindings(untaken),
    depth: 0,
    engine: "houdini",
    solver,
    details: { untaken, certificate },
    stats: { ...stats, solverSeconds: seconds, clauses: certificate.clauses },
  };
}
