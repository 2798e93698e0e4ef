import { noSpan as span } from "../../base/span.ts";
import { sampleOf } from "../../engines/shared/cross-check/index.ts";
import { Probe } from "../../engines/shared/cross-check/probe.ts";
import { statesWithin } from "../../engines/shared/cross-check/sample.ts";
import { untypedVariables } from "../induction/candidate-states.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { typedSystem } from "../inference/steps/typed-system.ts";
import { type ProofResult, engineOptions, type ProofTask, silenced } from "../task.ts";
import { settledAtFirst } from "../settled-at-first.ts";
import { isUnsupported } from "../../../encodings/tla/index.ts";
import { createMachine } from "../../../encodings/unrolling/create-machine.ts";
import { silentReporter } from "../../semantics/verdict/report.ts";
import { abandonAfter, type Budget, checkpoint, stopwatch, ticksPerSecond, tuning } from "../../runtime/index.ts";
import { blastingSolver } from "../../solver/blasting-solver.ts";
import { not } from "../../solver/term/term-table.ts";
import { typeOf } from "../inference/types/type-of.ts";
import { typeInvariant } from "../inference/types/type-invariant.ts";
import { statedPredicates } from "../inference/sources/stated/stated-predicates.ts";
import { hasWideIntegers } from "../has-wide-integers.ts";
import { type ProofModule, proofModule } from "../inference/proof-module.ts";
import { assumesInvariants } from "../../semantics/problem/assumes-invariants.ts";
import { proveAssumed } from "./assumed.ts";
import { reportOf } from "../certify.ts";

/**
 * Proves the problem if its invariants are already inductive, once each variable has a type. Returns null if they are
 * not, or if the budgets of `tuning.asWritten` do not suffice.
 *
 * A cheap SAT query comes first, so Z3 is loaded only for wide (large or unbounded) integers, and only if there is no
 * counterexample to induction with small ones. The verdict `proved` requires that `recheck` validates the certificate's
 * text.
 */
export async function proveInductive(task: ProofTask): Promise<ProofResult | null> {
  const { model, problem: posed } = task;
  const options = engineOptions(silenced(task));
  const seconds = stopwatch();
  const problem = { ...posed, liveness: [] };
  const invariantCount = checksOf(problem, "required", "state").length;
  if (invariantCount === 0 || problem.program.variables.length === 0) return null;
  const assumed = assumesInvariants(problem) ? await proveAssumed(task) : null;
  if (assumed !== null) return assumed;
  if ((await settledAtFirst(problem, options, silentReporter)) !== null) return null;
  const module = proofModule(model, problem);
  const isWide = hasWideIntegers(posed);
  if (module.invariants.length < invariantCount) return null; // some invariant cannot be printed
  const types = missingTypes(module, posed, isWide);
  if (types === null) return null;
  const conjuncts = [...types, ...module.invariants.map(({ expr }) => expr)];
  const budget = options.budget.child({ timeoutSeconds: null }); // the scheduler enforces the time limit
  await checkpoint(budget.signal);
  const plan = await planValidation(module, conjuncts, isWide, budget);
  if (plan === null) return null;
  const certificate = module.certificate(conjuncts);
  const checked = await options.recheck(certificate, {
    budget: budget.child({ workSeconds: plan.workSeconds }),
    encoding: plan.encoding,
  });
  return checked.proved ? { ...reportOf(problem, certificate, checked, seconds()), engine: "induction" } : null;
}

/**
 * Returns the conjuncts that give a type to each variable that the invariants leave without one. It prefers a predicate
 * of the spec that holds in the sampled states. Otherwise it infers the types from those states, but only if the
 * integers are wide: for narrow ones IC3 infers better types, and the result is null.
 *
 * It takes the original problem, `posed`, in order to share its sample with the cross-check.
 */
function missingTypes({ model, glossary }: ProofModule, posed: Problem, isWide: boolean): readonly Expr[] | null {
  const { program } = posed;
  const untypedWith = (...more: readonly NamedExpr[]): readonly number[] => {
    const items = [...more, ...checksOf(posed, "required", "state")].map(({ expr }) => expr);
    return untypedVariables(program, { name: "", expr: { kind: "and", items, span }, span }).map((v) => v.id);
  };
  const untyped = untypedWith();
  if (untyped.length === 0) return [];
  if (model.lowered === null) return null;
  const states = sampleOf(posed).walks.flatMap(statesWithin);
  const probe = new Probe(posed);
  const stated = statedPredicates(model.lowered, posed).find(
    (p) => untypedWith(p).length === 0 && states.every(({ values }) => probe.truth(p, 1, values) === true),
  );
  if (stated !== undefined) return [stated.expr];
  if (!isWide || states.length === 0) return null;
  const columns = untyped.map((v) => states.map(({ values }) => values[v]));
  return typeInvariant(
    columns.map((values) => typeOf(values, glossary.sets)),
    { ...glossary, variables: untyped.map((v) => glossary.variables[v]) },
  );
}

/**
 * Runs one SAT query for a counterexample to induction, or for an error in a state that satisfies the conjuncts.
 * Returns the encoding and the work for their validation, or null if that is not worth a try. Wide integers are cut to
 * a few bits, and sums stall the query (NOTE(integer terms)), so with those only a counterexample gives null.
 */
async function planValidation(
  module: ProofModule,
  conjuncts: readonly Expr[],
  isWide: boolean,
  budget: Budget,
): Promise<{ readonly encoding: "auto" | "bits"; readonly workSeconds: number } | null> {
  const machine = createMachine(module.problem.program, isWide ? "integers" : "bits");
  const { terms } = machine.m;
  const solver = blastingSolver(terms, isWide ? "small" : "exact");
  try {
    conjuncts.forEach(module.textOf); // a standard operator in a type may be overridden
    // no signal interrupts the encoding, and a type may have millions of cells
    const result = abandonAfter(tuning.asWritten.encodingTicks / ticksPerSecond, () =>
      typedSystem(module, conjuncts, machine, tuning.integerProofs.searchSize),
    );
    // the validation of a truncated set or sequence needs Z3
    if (result === undefined || (!isWide && result.isTruncated)) return null;
    const { system, type } = result;
    const violations = (["initial", "next"] as const).map((at) => terms.and(system[at].when, not(type[at])));
    const limits = { budget, workSeconds: tuning.asWritten.query };
    const { kind } = await solver.check([terms.any([...violations, system.badInitially, system.bad])], limits);
    const { validation } = tuning.asWritten;
    if (!isWide && kind === "unsat") return { encoding: "bits", workSeconds: validation };
    if (kind === "sat") return null;
    if (machine.m.hasSumOfCases) return { encoding: "auto", workSeconds: 2 * validation }; // two encodings share it
    return isWide ? { encoding: "auto", workSeconds: validation } : null;
  } catch (error) {
    if (isUnsupported(error)) return null;
    throw error;
  } finally {
    solver.dispose();
  }
}
