import type { Check } from "../../core/ir/ir.ts";
import { GuidedWalker } from "../../engines/simulation/guided-walk.ts";
import { Minimizer } from "../../engines/simulation/minimize.ts";
import type { Path, Violation } from "../../engines/simulation/path.ts";
import { Replayer } from "../../engines/simulation/replayer.ts";
import { Stepper } from "../../engines/simulation/stepper.ts";
import { abandonAfter, tuning, workwatch } from "../../runtime/index.ts";
import type { SearchTools } from "../../engines/shared/states/search-tools.ts";
import { problemOfGoals } from "./goal.ts";
import type { GoalTable } from "./goal-table.ts";
import type { GoalSearch } from "./search-goals.ts";

/** Takes guided walks while a goal is open and coverage grows. A walk goes on through the goals that it reaches, so one
 *  archive serves them all. Throws `LimitReached`. */
export async function walkToGoals(table: GoalTable, tools: SearchTools, search: GoalSearch): Promise<void> {
  const { budget, workSeconds, shortens = false } = search;
  const { init, next } = tools.problem;
  if (init === null || next === null) return;
  const worked = workwatch();
  const stepper = new Stepper(tools, tools.facts.seed);
  const record = (check: Check, found: Violation): void => {
    const alone = { ...tools, problem: problemOfGoals(tools.problem, [check]) };
    table.reach(check.name, found.path?.depth ?? 0, () => new Replayer(alone, init, next).verdictOf(found));
  };
  const open = new Set(table.open.map(({ name }) => name));
  const unshortened = new Map<Check, Violation>();
  const onFailure = (check: Check, path: Path, isFalse: boolean): void => {
    if (isFalse || !table.skipsErrors(check.name)) open.delete(check.name);
    if (!isFalse) return;
    const found: Violation = { kind: "violation", path, claim: { kind: "violated", check } };
    record(check, found);
    if (shortens) unshortened.set(check, found);
  };
  const watchAll = { isOpen: ({ name }: Check): boolean => open.has(name), onFailure };
  stepper.checker.watch = watchAll;
  const start = abandonAfter(workSeconds, () => stepper.random(null, 0, tuning.guided.maxChoices));
  if (start?.kind !== "path") return;
  const walker = new GuidedWalker(stepper, start, () => budget.look(0));
  const length = Math.min(table.length, tuning.simulate.length);
  for (let walks = 0; open.size > 0 && (walks < tuning.goals.minWalks || walker.isGrowing); walks++) {
    if (worked() > workSeconds || abandonAfter(workSeconds - worked(), () => walker.walk(length)) === undefined) return;
    for (const [check, found] of unshortened) {
      stepper.checker.watch = { isOpen: (other) => other === check };
      const minimizer = new Minimizer(stepper, budget, found, new Set());
      await minimizer.reduce();
      record(check, minimizer.best);
    }
    unshortened.clear();
    stepper.checker.watch = watchAll;
    if (budget.due) await budget.pause(0);
  }
}
