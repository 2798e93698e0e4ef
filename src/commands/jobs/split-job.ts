import { mayHaveOther } from "../../core/ir/effects.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { checkAbilities } from "../runner/answer/merge-attempts.ts";
import { strategies } from "../portfolio/strategies.ts";
import type { Job } from "./job.ts";

/** Splits a job of this model into independent parts that together cover it, for `count` workers. An induction gets that
 *  many parts. A symbolic engine, whose work grows with the number of invariants, gets a part for each. Any other job is
 *  its own only part. */
export function splitJob(model: Model, job: Job, count: number): readonly Job[] {
  if (count <= 1) return [job];
  if (job.engine === "induction") return byObligation(job, count);
  const invariants = job.request.invariants ?? model.config?.invariants.map(({ text }) => text) ?? [];
  if (strategies[job.engine].splitsBy !== "invariant" || invariants.length <= 1) return [job];
  const { problem, diagnostics } = pose(model, checkAbilities);
  return problem !== null && keepsBehaviours(problem, diagnostics) ? byInvariant(job, invariants) : [job];
}

/** Each part has the obligations whose number is `rest` modulo `count`. */
function byObligation(job: Job, count: number): readonly Job[] {
  return Array.from({ length: count }, (_, rest) => ({ ...job, options: { ...job.options, rest, of: count } }));
}

/** Precondition of `byInvariant`: dropping the properties and the deadlock check leaves the behaviours unchanged. This
 *  fails if a temporal property made Spec the default instead of Init and Next (N303), or if a formula can read the
 *  options. */
function keepsBehaviours(problem: Problem, diagnostics: readonly Diagnostic[]): boolean {
  if (problem.liveness.length > 0 && diagnostics.some(({ code }) => code === "N303")) return false;
  return !hasEffects(problem);
}

/** Returns a job for each invariant, and one for the properties and the deadlock check. */
function byInvariant(job: Job, invariants: readonly string[]): readonly Job[] {
  const { request } = job;
  return [
    ...invariants.map((name) => ({
      ...job,
      request: { ...request, invariants: [name], properties: [], deadlock: false },
    })),
    { ...job, request: { ...request, invariants: [] } },
  ];
}

/** Whether an expression depends on the order of the search, or on random values. */
const dependsOnSearch = mayHaveOther(["print", "assert", "outside"]);

function hasEffects({ program, init, next, checks }: Problem): boolean {
  const formulas: readonly (Expr | null)[] = [
    init,
    next,
    ...[...checks, ...program.assumptions].map(({ expr }) => expr),
  ];
  return formulas.some((e) => e !== null && dependsOnSearch(program, e));
}
