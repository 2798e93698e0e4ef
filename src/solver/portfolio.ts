import { tuning, workwatch } from "../runtime/index.ts";
import { invariant } from "../base/invariant.ts";
import type { Term } from "./term/term-table.ts";
import { type Answer, budgetSpent, type CheckLimits, type Solver } from "./solver.ts";

/** Several solvers on one problem. They take turns with growing budgets, in the order of the list, until one answers sat
 *  or unsat. Unknown only if all say so. */
export function portfolioSolver(solvers: readonly Solver[]): Solver {
  invariant(solvers.length > 0, "a portfolio has a solver");
  const wins = new Map<string, number>();
  return {
    name: solvers.map((s) => s.name).join("+"),
    assert(t: Term): void {
      for (const solver of solvers) solver.assert(t);
    },
    async check(assumptions: readonly Term[], limits: CheckLimits = {}): Promise<Answer> {
      const { winner, answer } = await takeTurns(solvers, assumptions, limits);
      if (winner !== null) wins.set(winner.name, (wins.get(winner.name) ?? 0) + 1);
      return answer;
    },
    statistics(): Readonly<Record<string, number>> {
      const entries = solvers.flatMap((s) =>
        Object.entries(s.statistics()).map(([key, value]) => [`${s.name} ${key}`, value] as const),
      );
      const seconds = solvers.reduce((sum, s) => sum + (s.statistics().seconds ?? 0), 0);
      return {
        ...Object.fromEntries(entries),
        ...Object.fromEntries([...wins].map(([name, n]) => [`${name} wins`, n])),
        seconds,
      };
    },
    dispose(): void {
      for (const solver of solvers) solver.dispose();
    },
  };
}

interface Result {
  readonly winner: Solver | null;
  readonly answer: Answer;
}

/** The solvers that are treated differently from the others. */
interface Roles {
  /** If all give up, the reason is its own, and not the last one. */
  readonly main?: Solver;
  /** Its turns are longer. */
  readonly favoured?: Solver | undefined;
}

/** Runs one query on the solvers in turn. */
export async function takeTurns(
  solvers: readonly Solver[],
  assumptions: readonly Term[],
  { conflicts: _, ...limits }: CheckLimits,
  { main, favoured }: Roles = {},
): Promise<Result> {
  const worked = workwatch();
  const open = new Set(solvers);
  let reason: Answer | undefined;
  for (let turn: number = tuning.solvers.firstTurn; ; turn *= 2) {
    for (const solver of open) {
      const own = solver === favoured ? tuning.solvers.favouredTurns * turn : turn;
      const workSeconds = Math.min(open.size === 1 ? Infinity : own, (limits.workSeconds ?? Infinity) - worked());
      if (workSeconds <= 0) return { winner: null, answer: budgetSpent };
      const answer = await solver.check(assumptions, { ...limits, workSeconds });
      if (answer.kind !== "unknown") return { winner: solver, answer };
      if (answer.detail !== budgetSpent.detail) open.delete(solver);
      else if (open.size === 1) return { winner: null, answer };
      if (solver === main) reason = answer;
      if (answer.reason === "timeout" || answer.reason === "interrupted") return { winner: null, answer };
      if (open.size === 0) return { winner: null, answer: reason ?? answer };
    }
  }
}
