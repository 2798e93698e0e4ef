// The prover that learns clauses from sampled states.
import { plural } from "../../base/format-count.ts";
import { carryOver, type Knowledge } from "../circuits/sample-guided/carry-over.ts";
import { SampleGuided } from "../circuits/sample-guided/sample-guided.ts";
import { endless } from "../../../encodings/tla/index.ts";
import { every, stopwatch, tuning } from "../../runtime/index.ts";
import type { State } from "../../engines/shared/states/expander.ts";
import { Evaluator } from "../../solver/term/evaluate.ts";
import { bitOf, type Cube, isPositive } from "../../../encodings/finite-domains/cube.ts";
import { cubeTerm, type TransitionSystem } from "../../../encodings/finite-domains/transition-system.ts";
import { engineOptions, type ProofResult, type ProofTask } from "../task.ts";
import { type ClauseSearch, decided, type FiniteProof } from "./finite/finite-proof.ts";
import { proveFinite } from "./finite/prove-finite.ts";
import { traceAlong } from "./finite/trace-along.ts";

/** Proves the safety properties, or finds a counterexample. */
export function proveBySamples(task: ProofTask): Promise<ProofResult> {
  const options = { ...engineOptions(task), induction: 0, needsOnlyCircuit: true };
  let known: Knowledge | undefined;
  const run: ClauseSearch["run"] = async (proof, strengthened, { swaps }) => {
    const system = strengthened();
    const earlier = known?.system.table === system.table ? carryOver(proof.machine.m, known, system) : undefined;
    const search = new SampleGuided(system, swaps, options.seed ?? 1, earlier);
    const result = await runSearch(proof, system, search);
    known = search.knowledge();
    return result;
  };
  return proveFinite({ ...task.problem, liveness: [] }, options, task.run.reporter, {
    engine: "samples",
    hasShortestClauses: true,
    run,
  });
}

async function runSearch(
  proof: FiniteProof,
  system: TransitionSystem,
  search: SampleGuided,
): ReturnType<ClauseSearch["run"]> {
  const elapsed = stopwatch();
  const isReportDue = every(tuning.progress);
  const steps = search.run();
  let step = steps.next();
  for (; step.done !== true && !(await proof.isOver()); step = steps.next()) {
    if (!isReportDue()) continue;
    const { states, lemmas } = search.progress();
    proof.step(0, `${plural(lemmas, "lemma")} from ${plural(states, "sampled state")}`);
  }
  proof.queries += search.progress().queries;
  proof.seconds += elapsed();
  if (step.done !== true) return decided(proof.stopped());
  const result = step.value;
  if (result.kind === "overflow") {
    const from = [system.table.any(result.sources.map((source) => cubeTerm(system, source)))];
    return { kind: "overflow", from, sources: result.sources.map((source) => decode(system, source)) };
  }
  if (result.kind !== "error") return result;
  const { wrong } = result;
  if (wrong === "endless") return decided(proof.unknown(endless));
  const path = result.path.map((state) => decode(system, state));
  const isCertain = wrong.kind !== "deadlock" || wrong.doubtful !== true;
  return decided((await traceAlong(proof, path)) ?? (await proof.counterexample(path.length - 1, isCertain)));
}

/** Returns the one state of a cube. */
function decode({ table, bits, decode }: TransitionSystem, cube: Cube): State {
  const set = new Set(cube.filter(isPositive).map((literal) => bits[bitOf(literal)].term >> 1));
  return decode(new Evaluator(table, { boolean: (node) => set.has(node), integer: () => 0n })).values;
}
