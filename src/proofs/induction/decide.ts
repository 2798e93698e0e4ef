import { stopwatch } from "../../runtime/index.ts";
import type { Answer, CheckLimits } from "../../solver/solver.ts";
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
 *  depends on few variables. Z3 ignores this limit, because it takes up to twice as long for the
 *  cases as for the whole. */
const conflictsBeforeSplit = 300;

/** Decides claims, and splits those that take long into cases. `check` asks the solver whether all the given terms
 *  can be true. `onDecided` gets each result as soon as it is final. */
export async function decide<C extends Claim>(
  claims: readonly C[],
  check: (claim: C, terms: readonly Term[], limits: CheckLimits) => Promise<Answer>,
  onDecided?: (claim: C, result: Decided) => void,
): Promise<ReadonlyMap<C, Decided>> {
  // a claim is unsatisfiable until one of its cases says otherwise
  const results = new Map<C, Decided>(claims.map((c) => [c, { answer: { kind: "unsat", core: [] }, seconds: 0 }]));
  const openCases = new Map(claims.map((claim) => [claim, 1]));
  let pending = claims.map((claim) => ({ claim, terms: claim.bad, splits: claim.splits }));
  while (pending.length > 0) {
    const nextRound: typeof pending = [];
    for (const {
      claim,
      terms,
      splits: [split, ...splits],
    } of pending) {
      if (results.get(claim)?.answer.kind === "sat") continue;
      const elapsed = stopwatch();
      const answer = await check(claim, terms, split === undefined ? {} : { conflicts: conflictsBeforeSplit });
      const needsSplit = split !== undefined && answer.kind === "unknown" && answer.reason === "timeout";
      if (needsSplit) nextRound.push(...split.map((part) => ({ claim, terms: [...part, ...terms], splits })));
      const previous = results.get(claim) ?? { answer, seconds: 0 };
      const result = {
        answer: needsSplit || priority[answer.kind] < priority[previous.answer.kind] ? previous.answer : answer,
        seconds: previous.seconds + elapsed(),
      };
      results.set(claim, result);
      const open = (openCases.get(claim) ?? 1) - 1 + (needsSplit ? split.length : 0);
      openCases.set(claim, open);
      if (open === 0 || answer.kind === "sat") onDecided?.(claim, result);
    }
    pending = nextRound;
  }
  return results;
}

/** The answer to a claim is the answer of highest priority among its cases. */
const priority: Readonly<Record<Answer["kind"], number>> = { unsat: 0, unknown: 1, sat: 2 };
