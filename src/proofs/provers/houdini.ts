// Houdini on the lemmas that the user has given and the state predicates of the spec.
import { type Certificate, statedCertificate } from "../certificate/invariant/certificate-module.ts";
import type { Expr, NamedExpr, Problem, Program } from "../../core/ir/ir.ts";
import { type InductivePart, inductivePart, type PartOptions } from "../inference/houdini/inductive-part.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";
import { silentReporter } from "../../semantics/verdict/report.ts";
import { isPrintable } from "../../frontend/print/index.ts";
import { stopwatch, tuning } from "../../runtime/index.ts";
import { reportOf } from "../certify.ts";
import { type ProofResult, type ProveOptions, engineOptions, type ProofTask, silenced } from "../task.ts";
import { settledAtFirst } from "../settled-at-first.ts";
import { givenLemmas, statedLemmas } from "../inference/sources/stated/given-lemmas.ts";
import { reportLearned } from "../inference/partial-proofs/learned.ts";
import { plausibleIn } from "../inference/sources/stated/stated-conjuncts.ts";
import { proofModule } from "../inference/proof-module.ts";
import { Workbench } from "../inference/workbench.ts";
import { contentOf } from "./finite/proof-certificate.ts";

/** A proof, or at least an invariant. */
export interface HoudiniResult {
  /** Null if the candidates do not imply all checks. */
  readonly report: ProofResult | null;
  /** Printable conjuncts that together are inductive. */
  readonly lemmas: readonly NamedExpr[];
}

/** Runs Houdini for the safety properties of the task. `onLemmas` gets insufficient lemmas before they are reported. */
export async function runHoudini(
  task: ProofTask,
  onLemmas?: (lemmas: HoudiniResult["lemmas"]) => void,
): Promise<HoudiniResult> {
  const { model, options, bench = new Workbench() } = task;
  const problem = { ...task.problem, liveness: [] };
  const stated = statedLemmas(model, task.problem, options.lemmas);
  const engine = engineOptions(silenced(task));
  // called if the inductive predicates are too weak to imply the invariants
  const onWeak: PartOptions["onWeak"] = async (part, queries) => {
    const { conjuncts, isTruncated, tooCostly } = part;
    onLemmas?.(exactLemmas(problem.program, stated, part));
    if (tooCostly.length > 0 && options.besideOthers !== true) {
      const names = tooCostly.map(({ name }) => name).join(", ");
      task.run.reporter.note(
        `Skipped candidates that are costly to encode: ${names}. A given lemma has no such limit.`,
      );
    }
    const lemmas = regrouped(problem.program, stated, conjuncts).map(({ expr }) => expr);
    // an unprintable conjunct is missing from `lemmas`, and the others may depend on it
    const isExact = !isTruncated && conjuncts.every(({ expr }) => isPrintable(problem.program, expr));
    await reportLearned(proofModule(model, problem, options.lemmas), { types: [], lemmas, isExact }, queries, engine);
  };
  // Unbounded sets and sequences are cut to this size. In `check`, such specs are left to the mined candidates.
  const size = options.besideOthers === true ? 0 : tuning.integerProofs.searchSize;
  const needed = givenLemmas(model, options.lemmas);
  const isPlausible = plausibleIn(task.problem, bench.refuters);
  return runHoudiniOn(problem, stated, engine, { size, onWeak, steps: bench.steps, needed, isPlausible });
}

/** Tries to prove the problem from the inductive subset of these predicates. Integers need no bit encoding here, so
 *  they may be large or unbounded. `proved` requires that `recheck` validates the certificate's text. */
export async function runHoudiniOn(
  problem: Problem,
  stated: readonly NamedExpr[],
  options: ProveOptions,
  houdini: Omit<PartOptions, "safetySeconds"> = {},
): Promise<HoudiniResult> {
  const { budget } = options;
  const seconds = stopwatch();
  const noResult = { report: null, lemmas: [] };
  if ((await settledAtFirst(problem, options, silentReporter)) !== null) return noResult;
  const part = await inductivePart(problem, stated, budget, {
    ...houdini,
    onObstacle: options.onObstacle,
    safetySeconds: tuning.budgets.houdiniSafety,
  });
  if (part === null) return noResult;
  const conjuncts = regrouped(problem.program, stated, part.conjuncts);
  const lemmas = exactLemmas(problem.program, stated, part);
  if (!part.isSafe) return { report: null, lemmas };
  const certificate = certificateOf(problem, conjuncts, options);
  const limit = part.isTruncated ? { workSeconds: tuning.integerProofs.validation } : {};
  // Z3 compares integer sums directly, whereas a bit encoding compares them bit by bit
  const checked = await options.recheck(certificate, { budget: budget.child(limit), encoding: "integers" });
  return { report: checked.proved ? reportOf(problem, certificate, checked, seconds()) : null, lemmas };
}

/** Returns no lemmas if they are not known to be inductive: unbounded values were cut, or an unprintable one is
 *  missing. */
function exactLemmas(program: Program, stated: readonly NamedExpr[], part: InductivePart): readonly NamedExpr[] {
  const conjuncts = regrouped(program, stated, part.conjuncts);
  return !part.isTruncated && part.conjuncts.every(({ expr }) => isCovered(program, conjuncts, expr)) ? conjuncts : [];
}

const isCovered = (program: Program, predicates: readonly NamedExpr[], conjunct: Expr): boolean =>
  isPrintable(program, conjunct) ||
  predicates.some((predicate) => splitConjuncts(program, predicate).some(({ expr }) => expr === conjunct));

function certificateOf(problem: Problem, conjuncts: readonly NamedExpr[], options: ProveOptions): Certificate {
  const { program } = problem;
  const taken = new Set([...options.names, ...program.variables.map((v) => v.name)]);
  const exprs = conjuncts.map(({ expr }) => expr);
  return statedCertificate({ ...contentOf(problem, options), program, taken, length: 1 }, exprs);
}

/**
 * Houdini splits the `stated` predicates into conjuncts, and keeps those in `part`. This reassembles them, so that a
 * certificate can use the spec's names. It returns the predicates whose conjuncts were all kept, followed by the
 * remaining conjuncts that can be printed.
 */
function regrouped(program: Program, stated: readonly NamedExpr[], part: readonly NamedExpr[]): readonly NamedExpr[] {
  const kept = new Set(part.map(({ expr }) => expr));
  const uncovered = new Set(kept);
  const whole: NamedExpr[] = [];
  const largestFirst = stated
    .map((predicate) => ({ predicate, conjuncts: splitConjuncts(program, predicate).map(({ expr }) => expr) }))
    .sort((a, b) => b.conjuncts.length - a.conjuncts.length);
  for (const { predicate, conjuncts } of largestFirst) {
    if (!conjuncts.every((e) => kept.has(e)) || !conjuncts.some((e) => uncovered.has(e))) continue;
    whole.push(predicate);
    for (const conjunct of conjuncts) uncovered.delete(conjunct);
  }
  return [...whole, ...part.filter(({ expr }) => uncovered.has(expr) && isPrintable(program, expr))];
}
