// A goal is the mirror image of an invariant: a counterexample to its negation reaches it, and a proof of the negation
// excludes it. So any engine can decide goals, on a problem that has the same behaviours and only those checks.
import { type GoalTable, problemOfGoals } from "../../../analysis/goals/index.ts";
import type { Checked } from "../../answer/index.ts";
import type { Check, Program } from "../../../core/ir/ir.ts";
import type { Value } from "../../../core/value/value.ts";
import { strongest } from "../../../semantics/verdict/coverage.ts";
import { leastDepth } from "../../../semantics/verdict/obligation.ts";
import { failedCheck } from "../../../semantics/verdict/verdict.ts";
import { levelOf } from "../../../frontend/lower/levels.ts";
import type { Model } from "../../../frontend/model/index.ts";
import { printExpression } from "../../../frontend/print/index.ts";
import { errorsOf } from "../../portfolio/further-errors.ts";
import { sameBehaviours } from "../../task/list-obligations.ts";
import type { Options } from "../../task/options.ts";
import { auxiliaryQuery } from "../../runner/auxiliary-query.ts";
import type { Query, Turn } from "../../runner/stage.ts";

export interface GoalModel {
  /** Its `problem` has the negated goals. A certificate is validated from text, so if they can all be printed as TLA+,
   *  they are named by their texts, and the request has them too. */
  readonly model: Model;
  readonly isPrinted: boolean;
  /** The names of each goal's checks in that model, by the goal's name in its table. */
  readonly namesByGoal: ReadonlyMap<string, readonly string[]>;
}

/** Returns the model that asks for these `open` checks of a table. `scope` poses the table's problem. */
export function goalModel(scope: Model, { problem }: GoalTable, open: readonly Check[]): GoalModel {
  const texts = open.flatMap((check) => textOf(check, problem.program, scope) ?? []);
  const isPrinted = texts.length === open.length;
  const nameOf = (check: Check): string => (isPrinted ? texts[open.indexOf(check)] : check.name);
  // two goals may have the same negation
  const distinct = open.filter((_, i) => !isPrinted || texts.indexOf(texts[i]) === i);
  const requested = isPrinted ? distinct : [];
  const request = {
    ...sameBehaviours(scope),
    invariants: requested.filter(({ about }) => about !== "initial state").map(nameOf),
    properties: requested.filter(({ about }) => about === "initial state").map(nameOf),
    deadlock: false,
    onlyBehaviours: true,
  };
  const checks = distinct.map((check) => ({ ...check, name: nameOf(check) }));
  const checksByGoal = [...Map.groupBy(open, ({ name }) => name)];
  return {
    model: { ...scope, request, problem: problemOfGoals(problem, checks) },
    isPrinted,
    namesByGoal: new Map(checksByGoal.map(([goal, own]) => [goal, own.map(nameOf)])),
  };
}

/** Prints a check as an expression of a request; null if it has no such form. */
function textOf({ expr, about }: Check, program: Program, { lowered }: Model): string | null {
  // the level of a requested invariant says whether it is about steps
  if ((about === "step") !== (levelOf(program, expr) === 2)) return null;
  const nameOf = (value: Value): string | null => {
    if (typeof value !== "object" || value.kind !== "model") return null;
    const namesake = lowered?.find(value.name)?.body;
    return namesake?.kind === "literal" && namesake.value === value ? value.name : null;
  };
  // one predicate may be both an invariant and a property, and then needs two names
  const [prefix, suffix] = about === "initial state" ? ["((", "))"] : ["(", ")"];
  const printed = printExpression(program, expr, { width: Infinity, nameOf, prefix });
  if (printed.kind !== "printed" || printed.modules.length > 0) return null;
  return printed.text + suffix;
}

/** Searches a model of goals, and records the results in their table. Returns the answer about their negations. */
export async function askForGoals(
  table: GoalTable,
  { model, namesByGoal }: GoalModel,
  { options, search }: Omit<Query, "model">,
  ask: Turn["ask"],
): Promise<Checked> {
  const recordTraces = (answer: Checked): void => {
    for (const error of errorsOf(answer))
      for (const [goal, names] of namesByGoal) {
        if (!names.some((name) => name === failedCheck(error))) continue;
        if (error.kind === "violated") table.reach(goal, error.trace.states.length - 1, () => error);
        else table.fail(goal, error);
      }
  };
  // a partial success can still be withdrawn, so only the final answer excludes a goal
  const answer = await ask({ ...auxiliaryQuery(model, forGoals(options)), search }, recordTraces);
  recordTraces(answer);
  const hasAllFoldOrders = answer.model.quint !== model.quint;
  if (!table.isExact && !hasAllFoldOrders) return answer;
  for (const [goal, names] of namesByGoal) {
    const depth = Math.min(...names.map((name) => clearedDepth(answer, name)));
    // another search than the command's has other settings, which the spec may read
    if (search === undefined) table.excludeByEngine(goal, depth);
    else table.exclude(goal, depth);
  }
  return answer;
}

function forGoals(options: Options): Options {
  return {
    ...options,
    // a phase may be the name of a check, which the user has not written
    onProgress: (progress) => options.onProgress?.({ ...progress, phase: undefined }),
    keepGoing: true,
    findVacuous: false,
    maxErrors: undefined,
    view: undefined,
    profile: undefined,
  };
}

/** Returns the depth up to which the checks of this name hold in all behaviours, and not only in a sample of them. */
function clearedDepth({ obligations = [], covered }: Checked, name: string): number {
  const own = obligations.filter((one) => one.name === name && one.kind !== "assumption");
  return own.some((one) => strongest(covered, one)?.sampled !== undefined) ? -1 : leastDepth(own);
}
