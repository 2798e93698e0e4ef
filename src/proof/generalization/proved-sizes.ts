import { crossCheckAnySize } from "../../certificate/induction/cross-check-any-size.ts";
import { choosesQuorums, type FreeSet, freeSets } from "../../eval/first-order/free-sets.ts";
import { askableSets, holdForAll } from "../../eval/first-order/hold-for-all.ts";
import type { AnySize } from "../../eval/verdict/verdict.ts";
import { createEvaluator } from "../../eval/explicit/index.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import { quantifiedSolver } from "../../solver/index.ts";
import { type Budget, workwatch, timeoutSignal, tuning } from "../../runtime/index.ts";
import { printValue } from "../../core/value/index.ts";
import type { ProofRun } from "../task.ts";

/** The other sizes of constants for which a proof holds. */
export interface ProvedSizes {
  readonly anySize: AnySize;
  /** The names of the sets for which some other invariant might prove any size. */
  readonly possible: readonly string[];
  /** Whether Next chooses quorums, so that an invariant about quorums may generalize to more sets. */
  readonly isOpen: boolean;
  /** Statistics for the result, which gets a warning if the cross-check could test no action. */
  readonly stats?: { readonly crossCheckedActions: number };
}

export interface SizeOptions {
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
  problem: Problem,
  candidate: NamedExpr,
  run: Pick<ProofRun, "budget" | "crossCheck">,
  { types = candidate, named = [], maxSeconds = 10, provesNothing = false }: SizeOptions = {},
): Promise<ProvedSizes> {
  const { program, next } = problem;
  const evaluator = createEvaluator(program);
  const candidates = freeSets(program);
  const budget = shareOfRun(run.budget, (candidates.length + 1) * maxSeconds);
  // a failed attempt must not use up the work for the next, which also gets what earlier ones have left
  const workSpent = workwatch();
  let attempts = 0;
  const newAttempt = (): Budget => budget.child({ workSeconds: ++attempts * workOf(maxSeconds) - workSpent() });
  let attempt = newAttempt();
  const isOver = (): boolean => attempt.spent() !== null;
  const encodable = await askableSets(problem, types, candidates, evaluator, isOver);
  const sizes = (sets: readonly FreeSet[], quorums: readonly string[]): ProvedSizes => ({
    anySize: { sets: sets.map((s) => s.name), quorums },
    possible: encodable.map((s) => s.name),
    isOpen: next !== null && choosesQuorums(program, next),
  });
  const unnamed = encodable.filter((set) => !set.elements.some((v) => named.includes(printValue(v))));
  if (unnamed.length === 0 || provesNothing) return sizes([], []);
  const solver = await quantifiedSolver(budget.signal);
  const checkSets = (sets: readonly FreeSet[]): ReturnType<typeof holdForAll> =>
    holdForAll(problem, candidate, sets, evaluator, solver.refutes, isOver);
  const proved = async (sets: readonly FreeSet[], quorums: readonly string[]): Promise<ProvedSizes> => {
    if (!run.crossCheck || sets.length === 0) return sizes(sets, quorums);
    const crossCheckedActions = await crossCheckAnySize(problem, candidate, sets, solver, budget);
    return { ...sizes(sets, quorums), stats: { crossCheckedActions } };
  };
  try {
    const allTogether = await checkSets(unnamed);
    if (allTogether.kind === "holds") return await proved(unnamed, allTogether.quorums);
    let provedSets: readonly FreeSet[] = [];
    let quorums: readonly string[] = [];
    for (const set of unnamed.length === 1 ? [] : unnamed) {
      attempt = newAttempt();
      const found = await checkSets([...provedSets, set]);
      if (found.kind !== "holds") continue;
      provedSets = [...provedSets, set];
      quorums = found.quorums;
    }
    return await proved(provedSets, quorums);
  } finally {
    solver.dispose();
  }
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
