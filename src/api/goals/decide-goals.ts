import { type GoalTable, problemOfGoals } from "../../analysis/goals/index.ts";
import type { Checked, EngineName } from "../../answer/index.ts";
import type { Check } from "../../core/ir/ir.ts";
import { proofIn } from "../../eval/verdict/evidence.ts";
import { levelOf } from "../../frontend/lower/levels.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { readModel } from "../../frontend/model/read-model.ts";
import { inlineText } from "../../frontend/print/index.ts";
import { checkInline, inlineOptions } from "../../portfolio/check-inline.ts";
import { requestOf } from "../../portfolio/plan-check.ts";
import { begin, defaultLength } from "../../portfolio/run/options.ts";
import { type Budget, workwatch } from "../../runtime/index.ts";
import type { Options } from "../options.ts";
import { leastDepth } from "../../eval/verdict/obligation.ts";
import { withOtherChecks } from "../with-other-checks.ts";

/** A model whose checks are negated goals. `names` has the name of each check in it. */
interface Query {
  readonly engine: EngineName;
  readonly model: Model;
  readonly names: readonly string[];
}

/** Gives the open goals to the engine that has given the answer, which is the most likely to exclude them. It starts
 *  again after each goal that it reaches or cannot evaluate. `length` is the depth to cover. */
export async function decideGoals(
  table: GoalTable,
  answer: Checked,
  { memoryMegabytes, encoding, crossCheck }: Options,
  { budget, workSeconds, length }: { readonly budget: Budget; readonly workSeconds: number; readonly length: number },
): Promise<void> {
  const worked = workwatch();
  const bound = length < Infinity ? { length, looksBeyond: false } : {};
  const options = { ...inlineOptions, ...bound, memoryMegabytes, encoding, crossCheck, detectsSymmetry: true };
  for (let open = table.openWithin(length); open.length > 0 && worked() < workSeconds && budget.spent() === null; ) {
    const { engine, model, names } = queryOf(table, open, answer);
    const posed = pose(model);
    if (posed.problem === null) return;
    // a bounded search that has seen every behaviour does so again at the same depth
    const own = engine === "bounded" ? { length: Math.max(defaultLength, answer.depth + 1), ...options } : options;
    const { verdict, obligations = [] } = await checkInline(
      { model, problem: posed.problem, run: { ...begin(own), budget } },
      posed,
      [{ request: requestOf(engine, own), seat: { weight: 1 } }],
      { length: own.length ?? defaultLength, workSeconds: workSeconds - worked(), shortening: 0 },
    );
    const depths = names.map((name) => leastDepth(obligations.filter((one) => one.name === name)));
    const failed = open.filter((_, i) => "property" in verdict && names[i] === verdict.property);
    if (failed.length === 0) {
      for (const { name } of open) table.exclude(name, Math.min(...depths.filter((_, i) => open[i].name === name)));
      return;
    }
    if (verdict.kind === "violated")
      for (const { name } of failed) table.reach(name, verdict.trace.states.length - 1, () => verdict);
    open = open.filter(({ name }) => failed.every((check) => check.name !== name));
  }
}

function queryOf({ problem }: GoalTable, checks: readonly Check[], answer: Checked): Query {
  const { model } = answer;
  const engine = engineOf(answer);
  const written = engine === "proof" ? writtenQuery(answer, checks) : null;
  const request = { ...model.request, invariants: [], properties: [] };
  return (
    written ?? {
      engine: engine === "proof" ? "diagrams" : engine,
      model: { ...model, request, problem: problemOfGoals(problem, checks) },
      names: checks.map(({ name }) => name),
    }
  );
}

function engineOf(answer: Checked): EngineName {
  if (proofIn(answer) !== undefined) return "proof";
  return answer.engine === "bmc" ? "bounded" : answer.engine === "diagrams" ? "diagrams" : "explore";
}

/** A certificate is validated from its text, so a proof needs the checks as TLA+. Null if one cannot be printed. */
function writtenQuery(answer: Checked, checks: readonly Check[]): Query | null {
  const { model, problem } = answer;
  const names = checks.flatMap(({ expr, about }) => {
    // the level of a written invariant says whether it is about steps
    if (problem === null || (about === "step") !== (levelOf(problem.program, expr) === 2)) return [];
    const text = inlineText(problem.program, expr);
    return text === null ? [] : [about === "initial state" ? `((${text}))` : `(${text})`];
  });
  if (names.length < checks.length) return null;
  const [properties, invariants] = [true, false].map((isInitial) => [
    ...new Set(names.filter((_, i) => (checks[i].about === "initial state") === isInitial)),
  ]);
  const request = withOtherChecks(model.request, answer, {
    invariants,
    properties,
    deadlock: false,
    onlyBehaviours: true,
  });
  return { engine: "proof", model: readModel(request, model.host), names };
}
