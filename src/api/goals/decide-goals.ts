import { type GoalTable, problemOfGoals } from "../../analysis/goals/index.ts";
import type { Checked, EngineName } from "../../answer/index.ts";
import type { Check } from "../../core/ir/ir.ts";
import { proofIn } from "../../eval/verdict/evidence.ts";
import { levelOf } from "../../frontend/lower/levels.ts";
import type { Model } from "../../frontend/model/index.ts";
import { readModel } from "../../frontend/model/read-model.ts";
import { inlineText } from "../../frontend/print/index.ts";
import { errorsOf } from "../../portfolio/further-errors.ts";
import { runAlone } from "../../run/run-alone.ts";
import { withinLimits } from "../../portfolio/strategy.ts";
import type { LoadStrategy } from "./with-goals.ts";
import { defaultLength } from "../../task/options.ts";
import { begin, inlineOptions } from "../../task/run.ts";
import type { Budget } from "../../runtime/index.ts";
import type { Options } from "../options.ts";
import { leastDepth } from "../../eval/verdict/obligation.ts";
import { withOtherChecks } from "../with-other-checks.ts";

/** A model whose checks are negated goals. `names` has the name of each check in it. */
interface Query {
  readonly engine: EngineName;
  readonly model: Model;
  readonly names: readonly string[];
}

/** Gives the open goals to the engine that has given the answer, which is the most likely to exclude them. `length` is
 *  the depth to cover. */
export async function decideGoals(
  table: GoalTable,
  answer: Checked,
  { memoryMegabytes, encoding, crossCheck }: Options,
  { budget, length, load }: { readonly budget: Budget; readonly length: number; readonly load: LoadStrategy },
): Promise<void> {
  const open = table.openWithin(length);
  if (open.length === 0 || budget.spent() !== null) return;
  const { engine, model, names } = queryOf(table, open, answer);
  const options: Options = {
    // a bounded search that has seen every behaviour does so again at the same depth
    ...(engine === "bounded" && { length: Math.max(defaultLength, answer.depth + 1) }),
    ...(length < Infinity && { length, bound: length }),
    ...inlineOptions,
    ...{ memoryMegabytes, encoding, crossCheck, workers: 1 },
    ...{ detectsSymmetry: true, besideOthers: true, keepGoing: true },
  };
  const run = { ...begin(options), budget };
  const searched = await runAlone("check", withinLimits(await load(engine)), model, options, { run });
  for (const goal of new Set(open.map(({ name }) => name))) {
    const own = names.filter((_, i) => open[i].name === goal);
    const found = errorsOf(searched).find((error) => error.kind === "violated" && own.includes(error.property));
    const depthOf = (name: string): number => leastDepth(searched.obligations?.filter((o) => o.name === name) ?? []);
    if (found === undefined) table.exclude(goal, Math.min(...own.map(depthOf)));
    else table.reach(goal, found.trace.states.length - 1, () => found);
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
