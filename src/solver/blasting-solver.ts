import type { Solver } from "./solver.ts";
import { BitBlaster } from "./bit-blaster.ts";
import type { Term, TermTable } from "./term/term-table.ts";

/** A SAT solver that decides integers with finite ranges by bit-blasting. Terms are translated at the next check. */
export function blastingSolver(table: TermTable, createSat: (table: TermTable) => Solver): Solver {
  const blaster = new BitBlaster(table);
  const sat = createSat(blaster.target);
  const pending: Term[] = [];
  return {
    name: sat.name,
    assert: (t) => void pending.push(t),
    async check(assumptions, limits) {
      const [asserted, assumed] = [blaster.blast(pending.splice(0)), blaster.blast(assumptions)];
      for (const t of [...blaster.sides.splice(0), ...asserted]) sat.assert(t);
      const answer = await sat.check(assumed, limits);
      if (answer.kind === "unknown") return answer;
      if (answer.kind === "sat") return { kind: "sat", model: blaster.lift(answer.model) };
      const core = new Set(answer.core);
      return { kind: "unsat", core: assumptions.filter((_, i) => core.has(assumed[i])) };
    },
    statistics: () => sat.statistics(),
    dispose: () => sat.dispose(),
  };
}
