import { choosesQuorums, type FreeSet, freeSets } from "../../eval/first-order/free-sets.ts";
import { askableSets, holdForAll } from "../../eval/first-order/hold-for-all.ts";
import type { AnySize } from "../../eval/verdict/verdict.ts";
import { createEvaluator } from "../../eval/explicit/index.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import { quantifiedSolver } from "../../solver/index.ts";
import { type Budget, workwatch } from "../../runtime/index.ts";
import { printValue } from "../../core/value/index.ts";
import type { Run } from "../run/options.ts";
import { shareOfRun, workOf } from "../run/share-of-run.ts";

/** What a proof says of other constants. */
export interface ProvedSizes {
  readonly anySize: AnySize;
  /** Sets that may have any number of elements in the proof by another invariant, by name. */
  readonly possible: readonly string[];
  /** An invariant that speaks of quorums may hold for more of them. */
  readonly isOpen: boolean;
}

interface Known {
  /** The part of the invariant that says of each variable which values it may have. Default: all of it. */
  readonly types?: NamedExpr;
  /** Elements that the invariant names, though the spec does not: they need not be there. */
  readonly named?: readonly string[];
  /** Seconds for all sets together, and again for each single one; see `shareOfRun`. Default 10. */
  readonly patience?: number;
}

/** The constants that may have any number of elements for an inductive invariant to stay one. */
export async function provedSizes(
  problem: Problem,
  candidate: NamedExpr,
  run: Pick<Run, "budget">,
  { types = candidate, named = [], patience = 10 }: Known = {},
): Promise<ProvedSizes> {
  const { program, next } = problem;
  const evaluator = createEvaluator(program);
  const candidates = freeSets(program);
  const budget = shareOfRun(run.budget, (candidates.length + 1) * patience);
  // a failed attempt must not use up the work for the next, which also gets what earlier ones have left
  const worked = workwatch();
  let attempts = 0;
  const newAttempt = (): Budget => budget.child({ workSeconds: ++attempts * workOf(patience) - worked() });
  let attempt = newAttempt();
  const isOver = (): boolean => attempt.spent() !== null;
  const askable = await askableSets(problem, types, candidates, evaluator, isOver);
  const sizes = (sets: readonly FreeSet[], quorums: readonly string[]): ProvedSizes => ({
    anySize: { sets: sets.map((s) => s.name), quorums },
    possible: askable.map((s) => s.name),
    isOpen: next !== null && choosesQuorums(program, next),
  });
  const free = askable.filter((set) => !set.elements.some((v) => named.includes(printValue(v))));
  if (free.length === 0) return sizes([], []);
  const solver = await quantifiedSolver(budget.signal);
  const ask = (sets: readonly FreeSet[]): ReturnType<typeof holdForAll> =>
    holdForAll(problem, candidate, sets, evaluator, solver.refutes, isOver);
  try {
    const whole = await ask(free);
    if (whole.kind === "holds") return sizes(free, whole.quorums);
    let known: readonly FreeSet[] = [];
    let quorums: readonly string[] = [];
    for (const set of free.length === 1 ? [] : free) {
      attempt = newAttempt();
      const found = await ask([...known, set]);
      if (found.kind === "holds") [known, quorums] = [[...known, set], found.quorums];
    }
    return sizes(known, quorums);
  } finally {
    solver.dispose();
  }
}
