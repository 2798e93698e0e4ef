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
  const known = new Map<C, Decided>(claims.map((c) => [c, { answer: { kind: "unsat", core: [] }, seconds: 0 }]));
  let open = claims.map((claim) => ({ claim, terms: claim.bad, splits: claim.splits }));
  while (open.length > 0) {
    const parts: typeof open = [];
    await solvers.each(open, async ({ claim, terms, splits: [split, ...splits] }, solver, limits) => {
      if (known.get(claim)?.answer.kind === "sat") return;
      const elapsed = stopwatch();
      const answer = await check(
        claim,
        terms,
        solver,
        split === undefined ? limits : { ...limits, conflicts: conflictsBeforeSplit },
      );
      const needsSplit = split !== undefined && answer.kind === "unknown" && answer.reason === "timeout";
      if (needsSplit) parts.push(...split.map((part) => ({ claim, terms: [...part, ...terms], splits })));
      const before = known.get(claim) ?? { answer, seconds: 0 };
      known.set(claim, {
        answer: needsSplit || priority[answer.kind] < priority[before.answer.kind] ? before.answer : answer,
        seconds: before.seconds + elapsed(),
      });
    });
    open = parts;
  }
  return known;
}

/** The answer to a claim is the answer of highest priority among its cases. */
const priority: Readonly<Record<Answer["kind"], number>> = { unsat: 0, unknown: 1, sat: 2 };
