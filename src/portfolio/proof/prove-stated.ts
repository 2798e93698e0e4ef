import { deadlineIn, stopwatch } from "../../runtime/index.ts";
import type { Expr, NamedExpr, Problem, Program } from "../../core/ir/ir.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { InductReport } from "../../certificate/induction/check-inductive.ts";
import { inductivePart } from "../../engines/houdini/inductive-part.ts";
import { keyOf, namedActions } from "../../eval/problem/named-actions.ts";
import type { Reporter } from "../../eval/verdict/report.ts";
import { constraintsOf, restricted } from "../../eval/verdict/restriction.ts";
import { splitConjuncts } from "../../eval/problem/split-conjuncts.ts";
import { untakenFindings } from "../../eval/verdict/untaken.ts";
import { type Certificate, statedCertificate } from "../../certificate/invariant/certificate-module.ts";
import type { ProveOptions, ProveReport } from "../../engines/prover/prove-options.ts";
import { provedNames } from "../../certificate/invariant/proved-names.ts";
import { settledAtFirst } from "../../engines/prover/settled-at-first.ts";

/** What is known from the predicates that a spec states: a proof, or at least an invariant. */
export interface StatedResult {
  /** Null: they do not imply all that is asked. */
  readonly report: ProveReport | null;
  /** Texts of conjuncts that together are inductive. */
  readonly lemmas: readonly string[];
}

/** Tries to prove the problem by what its spec says of single states, as far as that is inductive. Numbers need no bits
 *  then: they may be large, or have no bound. `proved` is said only after the certificate's text was checked by `recheck`.
 *  `textsOf`: how a certificate can say conjuncts of definitions that it cannot name as a whole; without those that it
 *  cannot say. */
export async function proveStated(
  problem: Problem,
  stated: readonly NamedExpr[],
  textsOf: (conjuncts: readonly Expr[]) => Promise<readonly string[]>,
  options: ProveOptions,
  reporter: Reporter,
): Promise<StatedResult> {
  const { signal, workers } = options;
  const seconds = stopwatch();
  const { left } = deadlineIn(options.timeoutSeconds);
  const nothing = { report: null, lemmas: [] };
  if ((await settledAtFirst(problem, options, reporter)) !== null) return nothing;
  const safety = checksOf(problem, "required", "state");
  const part = await inductivePart(problem, stated, { safety, signal, workers, timeoutSeconds: left() });
  if (part === null) return nothing;
  const { names, others } = namesOf(problem.program, stated, part.conjuncts);
  const lemmas = [...names, ...(others.length === 0 ? [] : await textsOf(others))];
  if (!part.isProof) return { report: null, lemmas };
  const certificate = certificateOf(problem, lemmas, options);
  // Z3 compares sums at once, and bits one by one
  const checked = await options.recheck(certificate, { signal, timeoutSeconds: left(), encoding: "integers" });
  return { report: checked.proved ? reportOf(problem, certificate, checked, seconds()) : null, lemmas };
}

function certificateOf(problem: Problem, conjuncts: readonly string[], options: ProveOptions): Certificate {
  const { program } = problem;
  const { variables } = program;
  return statedCertificate(
    {
      program,
      variables,
      definitions: options.expressions?.definitions ?? [],
      taken: new Set([...options.names, ...variables.map((v) => v.name)]),
      properties: provedNames(problem),
      within: constraintsOf(problem),
      about: options.about,
      length: 1,
    },
    conjuncts,
  );
}

/** Returns the report of a validated certificate. */
export function reportOf(
  problem: Problem,
  certificate: Certificate,
  { impossible, solver, stats }: InductReport,
  seconds: number,
): ProveReport {
  const never = new Set(impossible.map(keyOf));
  const actions = problem.next === null ? [] : namedActions(problem.program, problem.next);
  const untaken = actions.map((action) => ({
    name: action.name,
    span: action.span,
    steps: never.has(keyOf(action)) ? null : 0,
  }));
  const verdict = { kind: "proved", invariant: certificate.text, properties: provedNames(problem) } as const;
  return {
    verdicts: [restricted(verdict, constraintsOf(problem))],
    warnings: untakenFindings(untaken),
    untaken,
    depth: 0,
    engine: "houdini",
    solver,
    certificate,
    stats: { solverSeconds: seconds, terms: stats.terms, clauses: certificate.clauses },
  };
}

/** The names of definitions that consist of conjuncts of `part`, and the conjuncts that are in none. */
function namesOf(
  program: Program,
  stated: readonly NamedExpr[],
  part: readonly NamedExpr[],
): { readonly names: readonly string[]; readonly others: readonly Expr[] } {
  const holds = new Set(part.map(({ expr }) => expr));
  const others = new Set(holds);
  const names: string[] = [];
  const found = stated.map(({ name, ...one }) => ({
    name,
    items: splitConjuncts(program, { name, ...one }).map(({ expr }) => expr),
  }));
  for (const { name, items } of found.sort((a, b) => b.items.length - a.items.length)) {
    if (!items.every((item) => holds.has(item)) || !items.some((item) => others.has(item))) continue;
    names.push(name);
    for (const item of items) others.delete(item);
  }
  return { names, others: [...others] };
}
