import type { Checked, EngineName } from "../answer/index.ts";
import type { Posed } from "../frontend/model/index.ts";
import { depthOf, newAttempt } from "./attempt.ts";
import { inlineExecutor, type Request } from "./executors.ts";
import { hidesStates, mergeAttempts } from "./merge-attempts.ts";
import type { Seat } from "./policy.ts";
import { Portfolio } from "./portfolio.ts";
import { type Goal, settled, standingOf } from "./standing.ts";
import type { Subject } from "./strategy.ts";

/** Runs some rows of `check` in this thread, within a work budget. The run also ends once it has covered `depth` steps. */
export async function checkInline(
  subject: Subject,
  posed: Posed,
  rows: readonly { readonly request: Request<EngineName>; readonly seat: Seat }[],
  {
    depth = Infinity,
    ...limits
  }: Pick<Goal, "length" | "obligations" | "workSeconds" | "shortening"> & { depth?: number },
): Promise<Checked> {
  const goal: Goal = { ...limits, asksFor: "all", hasTimeLimit: true, maxErrors: 1 };
  const portfolio = new Portfolio<EngineName>(inlineExecutor(subject), {
    workers: 1,
    budget: subject.run.budget,
    standingOf: (attempts) => (depthOf(attempts) >= depth ? settled : standingOf(attempts, goal)),
  });
  for (const { request, seat } of rows)
    portfolio.add(request, seat, newAttempt(request.name, hidesStates(subject.problem)));
  return mergeAttempts(subject.model, posed, await portfolio.run(), subject.run);
}
