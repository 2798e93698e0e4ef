import { Unsupported } from "./unsupported.ts";
import { BitBlaster, type Precision } from "./bit-blaster.ts";
import { satSolver } from "./sat-solver.ts";
import type { Answer, CheckLimits, Solver } from "./solver.ts";
import type { Term, TermTable } from "./term/term-table.ts";

/** The answer where the approximation has one that does not carry over. */
export const inconclusive = { kind: "unknown", reason: "incomplete", detail: "bit-blasting is inconclusive" } as const;

/** Returns a solver for terms with integers, which bit-blasts them for a SAT solver at the next check. With an
 *  approximate precision, only one of "sat" and "unsat" carries over to the original terms; the other becomes
 *  `unknown`. `isProving` turns on the checking of proofs. */
export function blastingSolver(table: TermTable, precision: Precision, isProving = false): Solver {
  const blaster = new BitBlaster(table, precision);
  const sat = satSolver(blaster.target, { isProving });
  // the assertions that are not translated yet
  const pending: Term[] = [];
  const check = async (assumptions: readonly Term[], limits?: CheckLimits): Promise<Answer> => {
    const [asserted, assumed] = [blaster.blast(pending), blaster.blast(assumptions)];
    pending.length = 0;
    for (const term of [...blaster.sides.splice(0), ...asserted]) sat.assert(term);
    const answer = await sat.check(assumed, limits);
    if (answer.kind === "unknown") return answer;
    if (answer.kind === "sat")
      return precision === "skeleton" ? inconclusive : { kind: "sat", model: blaster.lift(answer.model) };
    if (precision === "small") return inconclusive;
    // the core names translated assumptions, which are mapped back by their index
    const core = new Set(answer.core);
    return { kind: "unsat", core: assumptions.filter((_, i) => core.has(assumed[i])) };
  };
  return {
    name: sat.name,
    assert: (term) => void pending.push(term),
    check: (...query) =>
      check(...query).catch((error: unknown) => {
        if (error instanceof Unsupported) return { ...inconclusive, detail: error.message };
        throw error;
      }),
    statistics: () => sat.statistics(),
    dispose: () => sat.dispose(),
  };
}
