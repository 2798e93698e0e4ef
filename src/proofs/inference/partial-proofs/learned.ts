// Inductive lemmas that are too weak for the whole problem may still prove some of its checks.
import type { Learned, PartialProof } from "../../results.ts";
import { safetyNames } from "../../../core/ir/checks-of.ts";
import { expressionKey } from "../../../core/ir/expression-key.ts";
import type { Expr } from "../../../core/ir/ir.ts";
import type { Wrong } from "../../../core/ir/wrong.ts";
import { isUnsupported } from "../../../../encodings/tla/index.ts";
import { certifyChecks } from "../../certify.ts";
import type { CandidateQueries } from "../steps/candidate-queries.ts";
import type { ProveOptions } from "../../task.ts";
import { splitConjuncts } from "../../../semantics/problem/split-conjuncts.ts";
import { tuning } from "../../../runtime/index.ts";
import type { Term } from "../../../solver/term/term-table.ts";
import { assumption } from "./assumption.ts";
import { blockingStep } from "./blocking-step.ts";
import type { ProofModule } from "../proof-module.ts";
import { namesFor, specPrinter } from "../lemma-module.ts";

/** An invariant that a search has found inductive. Unless it `isExact`, that holds only in a smaller system. */
export interface WeakInvariant {
  readonly types: readonly Expr[];
  readonly lemmas: readonly Expr[];
  readonly isExact: boolean;
}

/**
 * Passes an invariant to `onLearned`, with the checks that it implies and a counterexample to induction for the rest.
 * Only the validation of its certificate yields coverage, and an inexact invariant is not reported without one. Beside
 * the engines of `check`, only new coverage is reported.
 *
 * Preconditions: `settledAtFirst` has found nothing, and the system of `queries` has the errors of the module's
 * problem.
 */
export async function reportLearned(
  module: ProofModule,
  weak: WeakInvariant,
  queries: CandidateQueries,
  options: ProveOptions,
): Promise<void> {
  const { onLearned, onReporting, besideOthers } = options;
  if (onLearned === undefined) return;
  onReporting?.(true);
  try {
    const covered = await coverageBy(module, weak, queries, options);
    if (covered === null) return;
    options.onInductive?.([...weak.types, ...weak.lemmas].map((expr) => ({ name: "a lemma", expr, span: expr.span })));
    // a limit may end the run before the counterexample is known
    if (covered.length > 0) onLearned({ covered });
    const learned = besideOthers === true ? null : describe(module, weak);
    if (learned === null) return;
    onLearned({ covered: [], learned: { ...learned, ...(await blockingStep(module, weak, learned.name, queries)) } });
  } catch (error) {
    if (!isUnsupported(error)) throw error;
  } finally {
    onReporting?.(false);
  }
}

/** Returns null if the invariant is not known to be inductive. */
async function coverageBy(
  module: ProofModule,
  { types, lemmas, isExact }: WeakInvariant,
  queries: CandidateQueries,
  options: ProveOptions,
): Promise<PartialProof["covered"] | null> {
  const { isProved, besideOthers } = options;
  const { problem } = module;
  const open = safetyNames(problem).filter((name) => isProved?.(name) !== true);
  const implied = await impliedBy(assumption(module, lemmas, queries).assumed, open, queries);
  const needsInductive = !isExact && besideOthers !== true;
  const budget = options.budget.child({ workSeconds: tuning.lemmas.report });
  // a check that only a smaller system implies must not cost the invariant its report
  for (const implies of [...(implied.length > 0 ? [implied] : []), ...(needsInductive ? [[]] : [])]) {
    if (budget.spent() !== null) break;
    const certificate = module.certificate([...types, ...lemmas]);
    const covered = await certifyChecks(problem, certificate, implies, { ...options, budget });
    if (covered !== null) return covered;
  }
  return isExact ? [] : null;
}

/** Returns the checks that the assumed terms seem to imply. There are none if Next or a constraint may fail to
 *  evaluate, since the successors are then unknown. */
async function impliedBy(
  assumed: readonly Term[],
  names: readonly string[],
  queries: CandidateQueries,
): Promise<readonly string[]> {
  const { badIf, omitsDeadlock } = queries.typed.system;
  const excludes = async (name: string | null): Promise<boolean> => {
    const bad = badIf((claim) => checkOf(claim) === name);
    return (await queries.check([bad, ...assumed], tuning.lemmas.blockingQuery)).kind === "unsat";
  };
  if (names.length === 0 || !(await excludes(null))) return [];
  const implied: string[] = [];
  for (const name of names)
    if (!(name === "no deadlock" && omitsDeadlock) && (await excludes(name))) implied.push(name);
  return implied;
}

const checkOf = (claim: Wrong): string | null =>
  claim.kind === "deadlock" ? "no deadlock" : claim.check?.role === "required" ? claim.check.name : null;

/** Returns null if a conjunct cannot be written in the spec. */
function describe(
  { model, problem, given }: ProofModule,
  { types, lemmas }: WeakInvariant,
): Omit<Learned, "blocked"> | null {
  const all = [...types, ...lemmas];
  const conjuncts = all.map(specPrinter(model, problem));
  if (!conjuncts.every((text) => text !== null)) return null;
  const keysOf = (expr: Expr): readonly string[] =>
    splitConjuncts(problem.program, { name: "", expr, span: expr.span }).map((part) => expressionKey(part.expr));
  const provedKeys = new Set(all.flatMap(keysOf));
  return {
    name: namesFor(model, problem.program).global("Learned"),
    conjuncts: [...new Set(conjuncts)],
    unproved: given.filter(({ expr }) => !keysOf(expr).every((key) => provedKeys.has(key))).map(({ name }) => name),
  };
}
