import type { Problem } from "../../../core/ir/ir.ts";
import { Ic3 } from "../../circuits/ic3/ic3.ts";
import { endless } from "../../../../encodings/tla/index.ts";
import type { Reporter } from "../../../semantics/verdict/report.ts";
import { every, stopwatch, tuning } from "../../../runtime/index.ts";
import { not } from "../../../solver/term/term-table.ts";
import { cubeTerm } from "../../../../encodings/finite-domains/transition-system.ts";
import type { ProofResult, ProveOptions } from "../../task.ts";
import { type ClauseSearch, decided } from "../finite/finite-proof.ts";
import { proveFinite } from "../finite/prove-finite.ts";

/** Proves the safety properties by IC3, or finds a shortest counterexample. */
export function prove(problem: Problem, options: ProveOptions, reporter: Reporter): Promise<ProofResult> {
  return proveFinite(problem, options, reporter, { engine: "ic3", run: runIc3 });
}

const runIc3: ClauseSearch["run"] = async (proof, strengthened, symmetry) => {
  const system = strengthened();
  const elapsed = stopwatch();
  const isReportDue = every(tuning.progress);
  const own = proof.problem.program.variables.length;
  const ic3: Ic3 = new Ic3(system, {
    images: symmetry.images,
    strengthened,
    preferred: (bit) => system.bits[bit].variable >= own,
    stop: () => {
      const progress = isReportDue() ? ic3.progress() : null;
      if (progress !== null) proof.step(progress.frames, `${progress.clauses} clauses, ${progress.queries} queries`);
      return proof.isOver();
    },
  });
  const result = await ic3.run();
  proof.queries += ic3.progress().queries;
  proof.seconds += elapsed();
  if (result.kind === "stopped") return decided(proof.stopped());
  if (result.kind !== "reachable") return result;
  const { wrong } = result.bad;
  if (wrong === "escape" || wrong === "impossible")
    return { kind: "overflow", from: result.excluded.map((cube) => not(cubeTerm(system, cube))), sources: [] };
  if (wrong === "endless") return decided(proof.unknown(endless));
  return decided(await proof.counterexample(result.depth, wrong.kind !== "deadlock" || wrong.doubtful !== true));
};
