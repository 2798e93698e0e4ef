import { stopwatch } from "../../runtime/index.ts";
import type { Checked, Details } from "../answer/index.ts";
import { noSpan } from "../../base/span.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { hasWideIntegers } from "../../proofs/has-wide-integers.ts";
import { checkAssumptions } from "../../semantics/verdict/check-assumptions.ts";
import { settledAtFirst } from "../../proofs/settled-at-first.ts";
import { circuitOf } from "../../analysis/export/index.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { createMachine } from "../../../encodings/unrolling/create-machine.ts";
import { buildSystem } from "../../../encodings/finite-domains/build-system.ts";
import { runDiagnostic } from "../task/catalogue.ts";
import { checked } from "../runner/answer/checked.ts";
import { begin, type Run } from "../task/run.ts";
import { refused } from "../runner/answer/refused.ts";
import type { OptionsOf } from "./options.ts";
import { verdictOf } from "../../semantics/verdict/conclude.ts";
import { cover } from "../../semantics/verdict/coverage.ts";
import { type Evidence, evidenceOf, unanswered } from "../../semantics/verdict/evidence.ts";
import { evaluation } from "../../semantics/verdict/obligation.ts";

export type ExportOptions = OptionsOf<"format">;

/**
 * Exports the finite transition system that `prove` works on, for other checkers: as a circuit in `details.exported`,
 * and as text in the files of the answer. For SMT-LIB, a system whose integers are too wide for a circuit is in
 * `details.horn` instead.
 *
 * The system covers the invariants, action properties and deadlock. Assumptions, errors in Init and properties of
 * initial states are checked here, and a failure becomes the answer. Warnings list everything else (W304, W764).
 */
export async function exportModel(model: Model, options: ExportOptions = {}): Promise<Checked> {
  const run = begin(options);
  const { problem, diagnostics } = pose(model);
  if (problem === null) return refused("export", model, diagnostics, run);
  if (problem.init === null || problem.next === null)
    return refused("export", model, [...diagnostics, runDiagnostic("E706", {}, noSpan)], run);
  const livenessWarnings = new Map(
    problem.liveness.map(({ name, span }) => [name, runDiagnostic("W764", { name }, span)]),
  );
  const answer = (evidence: Evidence, solver: string, terms: number, details: Details = {}): Checked => {
    const stats = { solverSeconds: 0, terms };
    const report = { ...evidence, depth: -1, engine: "export", solver, stats };
    return checked("export", model, problem, report, [...diagnostics, ...livenessWarnings.values()], run, details);
  };
  // A successful export has checked no step, so it covers no depth.
  const exported = evidenceOf([], [cover([evaluation], { extent: "bound", depth: -1, within: [] })]);
  const failure = checkAssumptions(problem) ?? (await initialFailure(problem, run));
  if (failure !== null) return answer(evidenceOf([failure]), "none", 0);
  const machine = createMachine(problem.program, "bits");
  const elapsed = stopwatch();
  const built = await buildSystem(machine, problem, (round) => {
    const { size: terms } = machine.m.terms;
    const seconds = elapsed();
    run.reporter.step({ depth: 0, unit: "frame", seconds, terms, phase: `inferring finite domains, round ${round}` });
    return run.budget.spent() !== null;
  });
  const { size: termCount } = machine.m.terms;
  const unknown = (reason: "interrupted" | "timeout" | "incomplete", detail: string): Checked =>
    answer(unanswered(reason, detail), "talus-sat", termCount);
  if (built.kind === "stopped") return unknown(run.budget.spent() ?? "timeout", "");
  if (built.kind === "unbounded") {
    const horn = options.format === "smtlib" ? await hornClausesOf(model, problem, run) : null;
    if (horn === null || typeof horn === "string") return unknown("incomplete", horn ?? built.reason);
    return answer(exported, "z3-wasm", 0, { horn });
  }
  const circuit = circuitOf(problem.program, built.system);
  return answer(exported, "talus-sat", termCount, { exported: { circuit, format: options.format ?? "aiger" } });
}

/** Returns the verdict if Init cannot be evaluated or a property of initial states fails; otherwise null. */
async function initialFailure(problem: Problem, run: Run): Promise<Verdict | null> {
  const checks = problem.checks.filter(({ about, role }) => about === "initial state" && role === "required");
  const initial = { ...problem, checks, liveness: [], checkDeadlock: false };
  const { budget, reporter } = run;
  const options = { view: null, seed: 0, solver: "auto", encoding: "auto", budget };
  const settled = await settledAtFirst(initial, options, reporter);
  const verdict = settled && verdictOf(settled);
  return verdict === null || verdict.kind === "holds" ? null : verdict;
}

/**
 * Exports Horn clauses. Returns null if the integers are narrow, and a string if there is no exact system, saying why.
 */
async function hornClausesOf(
  model: Model,
  problem: Problem,
  run: Run,
): Promise<NonNullable<Details["horn"]> | string | null> {
  if (!hasWideIntegers(problem)) return null;
  return (await import("../../proofs/export-integers.ts")).exportIntegers(model, problem, run.budget);
}
