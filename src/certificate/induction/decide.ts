import { stopwatch } from "../../runtime/index.ts";
import type { Lanes } from "../../solver/lanes.ts";
import type { Answer, CheckLimits, Solver } from "../../solver/solver.ts";
import type { Term } from "../../solver/term/term-table.ts";

/** A satisfiability query: can all terms of `bad` be true at once? */
export interface Claim {
  readonly bad: readonly Term[];
  /** Case splits of the query, the best first. Whenever all of `bad` are true, so are all terms of some case. */
  readonly splits: readonly (readonly (readonly Term[])[])[];
}

export interface Decided {
  readonly answer: Answer;
  readonly seconds: number;
}

/** The number of conflicts after which a query is split. Many small queries take less time than one large query: each
 *  depends on few variables, and they can run on several solvers. Z3 ignores this limit, because it takes up to twice
 *  as long for the cases as for the whole. */
const conflictsBeforeSplit = 300;

/** Decides claims in parallel, and splits those that take long into cases. `check` asks a solver whether all the given
 *  terms can be true. */
export async function decide<C extends Claim>(
  claims: readonly C[],
  solvers: Lanes,
  check: (claim: C, terms: readonly Term[], solver: Solver, limits: CheckLimits) => Promise<Answer>,
): Promise<ReadonlyMap<C, Decided>> {
  // a claim is unsatisfiable until one of its cases says otherwise
  const results = new Map<C, Decided>(claims.map((c) => [c, { answer: { kind: "unsat", core: [] }, seconds: 0 }]));
  let pending = claims.map((claim) => ({ claim, terms: claim.bad, splits: claim.splits }));
  while (pending.length > 0) {
    const nextRound: typeof pending = [];
    await solvers.each(pending, async ({ claim, terms, splits: [split, ...splits] }, solver, limits) => {
      if (results.get(claim)?.answer.kind === "sat") return;
      const elapsed = stopwatch();
      const limitsBeforeSplit = split === undefined ? limits : { ...limits, conflicts: conflictsBeforeSplit };
      const answer = await check(claim, terms, solver, limitsBeforeSplit);
      const needsSplit = split !== undefined && answer.kind === "unknown" && answer.reason === "timeout";
      if (needsSplit) nextRound.push(...split.map((part) => ({ claim, terms: [...part, ...terms], splits })));
      const previous = results.get(claim) ?? { answer, seconds: 0 };
      results.set(claim, {
        answer: needsSplit || priority[answer.kind] < priority[previous.answer.kind] ? previous.answer : answer,
        seconds: previous.seconds + elapsed(),
      });
    });
    pending = nextRound;
  }
  return results;
}

/** The answer to a claim is the answer of highest priority among its cases. */
const priority: Readonly<Record<Answer["kind"], number>> = { unsat: 0, unknown: 1, sat: 2 };
