import type { Problem } from "../../../core/ir/ir.ts";
import { trueOfAll } from "../../../semantics/temporal/true-of-all.ts";
import { allStates, cover, idsOf } from "../../../semantics/verdict/coverage.ts";
import { nothingFair } from "../../../semantics/verdict/no-states.ts";
import { type Evidence, evidenceOf, withOmissions } from "../../../semantics/verdict/evidence.ts";
import { type Omission, undecidedChecks } from "../../../semantics/verdict/omission.ts";
import type { Unknown } from "../../../semantics/verdict/verdict.ts";
import type { Budget } from "../../../runtime/index.ts";
import { limitOf, resume } from "../pace.ts";
import type { LivenessSearch } from "./liveness-search.ts";
import type { Pausable } from "./workspace.ts";
import { withFacts } from "../../../semantics/verdict/fact.ts";

export interface LivenessRun {
  readonly budget: Budget;
  /** The same without the engine's own limit of counted work. */
  readonly outer: Budget;
  readonly report: (phase: string) => void;
}

/** Adds the temporal properties to the evidence that safety holds: an error, or for each its coverage or an omission. */
export async function checkLiveness(
  problem: Problem,
  safety: Evidence,
  search: LivenessSearch,
  run: LivenessRun,
): Promise<Evidence> {
  const { budget } = run;
  const finish = async <T>(phase: string, stage: Pausable<T>): Promise<T> => {
    for (run.report(phase); ;) {
      const { done, value } = resume(stage, budget, () => search.space.bytes);
      if (done === true) return value;
      if (!budget.due) continue;
      run.report(phase);
      await budget.pause(0);
    }
  };
  const omissions: Omission[] = [];
  const open = (): Problem["liveness"] =>
    problem.liveness.filter(({ name }) => !omissions.some(({ checks }) => checks?.includes(name)));
  let proved: Evidence | undefined;
  try {
    for (const property of problem.liveness) {
      const { name } = property;
      const verdict = await finish(`checking ${name}`, search.decide(property));
      if (verdict === null) continue;
      if (verdict.kind !== "unknown") return { ...safety, findings: evidenceOf([verdict]).findings };
      omissions.push(undecidedChecks([name], verdict));
    }
    const ids = idsOf("temporal", open());
    if (ids.length === 0) return withOmissions(safety, omissions);
    await finish("validating", search.crossCheck());
    const covered = cover(ids, allStates(problem), { kind: "diagram" });
    const warnings = [...safety.warnings, ...trueOfAll(problem)];
    const holding = withOmissions({ ...safety, covered: [...safety.covered, covered], warnings }, omissions);
    // under a constraint, the answer needs a fair behaviour
    if (covered.within.length === 0) proved = holding;
    const vacuity = await finish("looking for a fair behaviour", search.vacuity());
    const names = ids.map(({ name }) => name);
    return withFacts(holding, vacuity === null ? [] : [nothingFair(problem, names, vacuity.isCut)]);
  } catch (error) {
    const limit = limitOf(error, run.outer);
    return proved ?? withOmissions(safety, [...omissions, leftOpen(open(), limit)]);
  }
}

/** Returns the omission of temporal properties that were not decided for this reason. */
export function leftOpen(properties: Problem["liveness"], limit: Unknown): Omission {
  const names = idsOf("temporal", properties).map(({ name }) => name);
  const open = `${names.join(", ")} ${names.length === 1 ? "was" : "were"} not decided`;
  return undecidedChecks(names, {
    ...limit,
    detail: limit.reason === "incomplete" ? `${open}: ${limit.detail}` : open,
  });
}
