// The prover `inductive` for a model whose Init has the invariants as conjuncts. Its author expects them to be
// inductive, and may have far too many initial states for a search, so the certificate is validated at once.
import { checksOf, safetyNames } from "../../core/ir/checks-of.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { sampleOf } from "../../engines/shared/cross-check/index.ts";
import { isUnsupported } from "../../../encodings/tla/index.ts";
import { stopwatch, tuning } from "../../runtime/index.ts";
import { checkAssumptions } from "../../semantics/verdict/check-assumptions.ts";
import { silentReporter } from "../../semantics/verdict/report.ts";
import { type ProofModule, proofModule } from "../inference/proof-module.ts";
import { distinctConjuncts } from "../inference/sources/stated/stated-conjuncts.ts";
import type { Certificate } from "../certificate/invariant/certificate-module.ts";
import { certifyChecks, reportOf } from "../certify.ts";
import { conjunction } from "../inference/steps/typed-system.ts";
import { untypedVariables } from "../induction/candidate-states.ts";
import { noDeadlock, type Obligation } from "../induction/obligation.ts";
import { settledAtFirst } from "../settled-at-first.ts";
import { engineOptions, type ProofResult, type ProofTask, silenced } from "../task.ts";

/**
 * Proves the problem if its invariants are inductive, or else Init itself. If only deadlock stays open, `onLearned`
 * gets the coverage of the other checks. It reports no counterexample: the searches find those, from the real Init.
 */
export async function proveAssumed(task: ProofTask): Promise<ProofResult | null> {
  const options = engineOptions(silenced(task));
  const seconds = stopwatch();
  const problem = { ...task.problem, liveness: [] };
  // `settledAtFirst` cannot cover infinitely many initial states. The validation does, except for properties of them.
  const isSettled =
    checksOf(problem, "required", "initial state").length > 0
      ? (await settledAtFirst(problem, options, silentReporter)) !== null
      : checkAssumptions(problem) !== null;
  if (isSettled) return null;
  const limited = options.budget.child({ workSeconds: tuning.asWritten.assumed, timeoutSeconds: null });
  const isOther = ({ conjunct }: Obligation): boolean => conjunct.name !== noDeadlock;
  let partial: Certificate | undefined;
  for (const certificate of certificatesOf(proofModule(task.model, problem))) {
    const refuted = new AbortController();
    const onDecided = (known: readonly Obligation[]): void => {
      if (known.some((one) => one.answer === "fails" && isOther(one))) refuted.abort();
    };
    const checked = await options.recheck(certificate, {
      budget: limited.child({ signal: refuted.signal }),
      onDecided,
    });
    const isVacuous = !checked.hasInitialState || (checked.mayBeVacuous === true && !hasSampledState(task.problem));
    if (isVacuous) return null; // the searches say so
    if (checked.proved) return { ...reportOf(problem, certificate, checked, seconds()), engine: "induction" };
    // a deadlock ends the validation before its first-order queries
    const mayDeadlock = checked.obligations.some((one) => !isOther(one) && one.answer !== "holds");
    if (mayDeadlock && !refuted.signal.aborted) partial ??= certificate;
  }
  if (partial === undefined) return null;
  const implies = safetyNames({ ...problem, checkDeadlock: false });
  const covered = await certifyChecks(problem, partial, implies, { ...options, budget: limited });
  if (covered !== null) options.onLearned?.({ covered });
  return null;
}

const hasSampledState = (problem: Problem): boolean => sampleOf(problem).walks.some(({ states }) => states.length > 0);

/** Returns a certificate of the invariants if they give each variable a type, and one of Init if that says more. */
function certificatesOf({ problem, invariants, certificate }: ProofModule): readonly Certificate[] {
  const { program, init } = problem;
  const stated = invariants.map(({ expr }) => expr);
  const isTyped = untypedVariables(program, conjunction(stated)).length === 0;
  const countOf = (exprs: readonly Expr[]): number => distinctConjuncts(program, [conjunction(exprs)]).length;
  const initial = init === null ? [] : init.kind === "and" ? init.items : [init];
  const saysMore = countOf(initial) > countOf(stated);
  return [...(isTyped || !saysMore ? [stated] : []), ...(saysMore ? [initial] : [])].flatMap((conjuncts) => {
    try {
      return conjuncts.length === 0 ? [] : [certificate(conjuncts)];
    } catch (error) {
      if (isUnsupported(error)) return [];
      throw error;
    }
  });
}
