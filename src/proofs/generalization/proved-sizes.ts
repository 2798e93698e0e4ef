import { crossCheckAnySize } from "../induction/cross-check-any-size.ts";
import { choosesQuorums, counterpartIn, type FreeSet, freeSets } from "../../../encodings/first-order/free-sets.ts";
import { askableSets, holdForAll } from "../../../encodings/first-order/hold-for-all.ts";
import type { AnySize } from "../../semantics/verdict/verdict.ts";
import { createEvaluator } from "../../semantics/evaluator/index.ts";
import type { NamedExpr, Problem, Program } from "../../core/ir/ir.ts";
import type { SizePremises } from "../../../encodings/first-order/size-questions.ts";
import type { Lowered } from "../../frontend/lower/lowered.ts";
import { quantifiedSolver } from "../../solver/index.ts";
import { type Budget, workwatch, timeoutSignal, tuning } from "../../runtime/index.ts";
import { printValue } from "../../core/value/index.ts";
import type { ProofRun } from "../task.ts";
import { fixedConstants } from "./fixed-constants.ts";
import { assumptionProblem, proveAssumptions, withMinSizes } from "./size-assumptions.ts";

/** The other sizes of constants for which a proof holds. */
export interface ProvedSizes {
  readonly anySize: AnySize;
  /** The sets for which some other invariant might prove any size. */
  readonly possible: readonly FreeSet[];
  /** Whether Next chooses quorums, so that an invariant about quorums may generalize to more sets. */
  readonly isOpen: boolean;
  /** Statistics for the result, which gets a warning if the cross-check could test no action. */
  readonly stats?: { readonly crossCheckedActions: number };
}

export interface SizeOptions {
  /** The program whose sets the result refers to, if the problem was read back from a certificate. */
  readonly posed?: Program;
  /** The part of the invariant that gives each variable its type. Default: the whole invariant. */
  readonly types?: NamedExpr;
  /** Elements that the invariant names but the spec does not. A set of another size need not contain them. */
  readonly named?: readonly string[];
  /** The budget in seconds for all sets together, and again for each single one; see `shareOfRun`. Default 10. */
  readonly maxSeconds?: number;
  /** Only find the `possible` sets, which needs no query. */
  readonly provesNothing?: boolean;
}

/**
 * Finds the constant sets that can have any size while the invariant stays inductive, by Z3 queries in first-order
 * logic. It tries all sets together. If that fails, it adds one set at a time, and keeps those that succeed.
 */
export async function provedSizes(
  lowered: Lowered,
  problem: Problem,
  candidate: NamedExpr,
  run: Pick<ProofRun, "budget" | "crossCheck">,
  { posed = problem.program, types = candidate, named = [], maxSeconds = 10, provesNothing = false }: SizeOptions = {},
): Promise<ProvedSizes> {
  const { program, next } = problem;
  const evaluator = createEvaluator(program);
  const candidates = freeSets(program).filter((set) => counterpartIn(posed, set) !== undefined);
  const budget = shareOfRun(run.budget, (candidates.length + 1) * maxSeconds);
  // a failed attempt must not use up the work for the next, which also gets what earlier ones have left
  const workSpent = workwatch();
  let attempts = 0;
  const newAttempt = (): Budget => budget.child({ workSeconds: ++attempts * workOf(maxSeconds) - workSpent() });
  let attempt = newAttempt();
  const isOver = (): boolean => attempt.spent() !== null;
  const encodable = await askableSets(problem, types, candidates, evaluator, isOver);
  const withPossible = (sets: readonly FreeSet[]): ProvedSizes => ({
    anySize: { sets: [], quorums: [] },
    possible: sets.flatMap((set) => counterpartIn(posed, set) ?? []),
    isOpen: next !== null && choosesQuorums(program, next),
  });
  const isUnnamed = (set: FreeSet): boolean => !set.elements.some((v) => named.includes(printValue(v)));
  if (!encodable.some(isUnnamed) || provesNothing) return withPossible(encodable);
  const assumed = assumptionProblem(lowered, problem);
  const solver = await quantifiedSolver(budget.signal);
  const proveFor = async (sets: readonly FreeSet[]): Promise<SizeProof | null> => {
    const ofAssumptions = sets.length === 0 ? null : await proveAssumptions(assumed, sets, solver.refutes, isOver);
    if (ofAssumptions === null) return null;
    const found = await holdForAll(problem, candidate, sets, evaluator, solver.refutes, isOver);
    return found.kind === "holds" ? { sets, premises: [found, ofAssumptions] } : null;
  };
  try {
    const allowed = await withMinSizes(assumed, encodable, solver.refutes, isOver);
    const unnamed = allowed.filter(isUnnamed);
    let proof = await proveFor(unnamed);
    for (const set of proof !== null || unnamed.length === 1 ? [] : unnamed) {
      attempt = newAttempt();
      proof = (await proveFor([...(proof?.sets ?? []), set])) ?? proof;
    }
    if (proof === null) return withPossible(allowed);
    const fixed = fixedConstants(lowered, problem, candidate, proof.sets);
    const sizes = { ...withPossible(allowed), anySize: anySizeOf(proof, posed, fixed) };
    if (!run.crossCheck) return sizes;
    const crossCheckedActions = await crossCheckAnySize(problem, candidate, proof.sets, solver, budget);
    return { ...sizes, stats: { crossCheckedActions } };
  } finally {
    solver.dispose();
  }
}

/** The sets that a proof leaves open, and the premises of its parts. */
interface SizeProof {
  readonly sets: readonly FreeSet[];
  readonly premises: readonly SizePremises[];
}

/** States the claim of a proof, with the names that its sets have in `posed`. */
function anySizeOf(proof: SizeProof, posed: Program, fixed: readonly string[]): AnySize {
  const quorums = [...new Set(proof.premises.flatMap((premise) => premise.quorums))];
  const named = new Set(proof.premises.flatMap((premise) => premise.elements));
  const sets = proof.sets.map((set) => {
    const { name } = counterpartIn(posed, set) ?? set;
    const contains = set.elements.map(printValue).filter((element) => named.has(element));
    return { name, minSize: Math.max(set.minSize ?? 1, contains.length), contains };
  });
  const claim = { sets, quorums, fixed };
  const isForEverySize = sets.every(({ minSize }) => minSize === 1);
  return isForEverySize ? { sets: sets.map(({ name }) => name), quorums, claim } : { sets: [], quorums: [], claim };
}

/**
 * Returns the budget of an optional query: the work that an idle machine does in `maxSeconds`, and a quarter of the
 * remaining time. Its signal is also aborted at the deadline, for solvers that watch only the signal.
 */
export function shareOfRun(budget: Budget, maxSeconds: number): Budget {
  const share = budget.child({ timeShare: 1 / 4, workSeconds: workOf(maxSeconds) });
  return share.child({ signal: timeoutSignal(share.deadline.left()) });
}

/** Converts intended seconds to work seconds. It adds the cost of one Z3 query, which is charged in advance. */
const workOf = (seconds: number): number => seconds * tuning.budgets.margin + tuning.z3.quantifiedQuery;
