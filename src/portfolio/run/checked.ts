import type { Checked, CommandName, Details } from "../../answer/index.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { searchEnd, whyFair } from "../../analysis/explain/index.ts";
import type { CheckReport } from "../../eval/verdict/report.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { aliasOf } from "./apply-alias.ts";
import type { Run } from "./options.ts";
import { unchecked } from "./unchecked.ts";
import type { Obligation } from "../../answer/obligation.ts";
import { markSampled } from "./mark-sampled.ts";
import { decideObligations } from "../obligations/decide-obligations.ts";
import { forInduction, listObligations } from "../obligations/list-obligations.ts";
import { requireObligations } from "../obligations/require-obligations.ts";

/** The answer that an engine's report gives. `report.verdicts` has what matters most in front, see `judge`; `found` are
 *  the findings about the model. */
export function checked(
  command: CommandName,
  model: Model,
  problem: Problem,
  report: CheckReport,
  found: readonly Diagnostic[],
  run: Run,
  details: Details = {},
): Checked {
  const [verdict, ...others] = report.verdicts;
  const answer: Checked = {
    kind: "checked",
    command,
    model,
    problem,
    verdict,
    others,
    depth: report.depth,
    engine: report.engine,
    solver: report.solver,
    warnings: [...found, ...unchecked(command, model, problem, verdict), ...report.warnings],
    stats: run.measured(report.stats),
    shown: aliasOf(problem),
    details: {
      ...details,
      ...whyPossible(verdict, problem, model),
      ...(report.untaken === undefined ? {} : { untaken: report.untaken }),
      profile: run.profile(problem.program),
    },
  };
  if (command === "export") return answer;
  const marked = markSampled(answer, problem);
  const listed = { ...marked, obligations: decideObligations(askedOf(answer, problem), marked) };
  return run.isPartial ? listed : requireObligations(listed);
}

function askedOf({ command, model, details: { induction } }: Checked, problem: Problem): readonly Obligation[] {
  // `prove --inv` has removed the temporal properties from its problem
  const posed = command === "prove" ? (pose(model).problem ?? problem) : problem;
  const listed = listObligations(command, model, posed);
  if (induction === undefined) return listed;
  return forInduction(listed, {
    candidate: induction.candidate.name,
    safety: induction.safety.map(({ name }) => name),
  });
}

/** Why the spec allows a behaviour as a whole that violates a property. */
function whyPossible(verdict: Verdict, problem: Problem, { sources }: Model): Pick<Details, "fair" | "end"> {
  if (verdict.kind !== "violated" || verdict.of !== "liveness") return {};
  const { property, trace, queue } = verdict;
  return queue === undefined
    ? { fair: whyFair(problem, trace, sources, false) }
    : { end: searchEnd(problem, property, trace, queue, sources) };
}
