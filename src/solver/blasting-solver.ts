import { Unsupported } from "../../encodings/unsupported.ts";
import { BitBlaster, type Precision } from "./bit-blaster.ts";
import { satSolver } from "./sat-solver.ts";
import type { Answer, CheckLimits, Solver } from "./solver.ts";
import type { Term, TermTable } from "./term/term-table.ts";

const inconclusive = { kind: "unknown", reason: "incomplete", detail: "bit-blasting is inconclusive" } as const;

/** A SAT solver for terms with integers, which it translates at the next check. An answer that does not carry over from
 *  this precision is `unknown`. */
export function blastingSolver(table: TermTable, precision: Precision, isProving = false): Solver {
  const blaster = new BitBlaster(table, precision);
  const sat = satSolver(blaster.target, { isProving });
  const pending: Term[] = [];
  const check = async (assumptions: readonly Term[], limits?: CheckLimits): Promise<Answer> => {
    const [asserted, assumed] = [blaster.blast(pending), blaster.blast(assumptions)];
    pending.length = 0;
    for (const t of [...blaster.sides.splice(0), ...asserted]) sat.assert(t);
    const answer = await sat.check(assumed, limits);
    if (answer.kind === "unknown") return answer;
    if (answer.kind === "sat")
      return precision === "skeleton" ? inconclusive : { kind: "sat", model: blaster.lift(answer.model) };
    if (precision === "small") return inconclusive;
    const core = new Set(answer.core);
    return { kind: "unsat", core: assumptions.filter((_, i) => core.has(assumed[i])) };
  };
  return {
    name: sat.name,
    assert: (t) => void pending.push(t),
    check: (...query) =>
      check(...query).catch((error: unknown) => {
        if (error instanceof Unsupported) return { ...inconclusive, detail: error.message };
        throw error;
      }),
    statistics: () => sat.statistics(),
    dispose: () => sat.dispose(),
  };
}
