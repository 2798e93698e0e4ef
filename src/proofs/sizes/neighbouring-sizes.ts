// Where Z3 gives no claim, the ordinary induction check at one size above and one below often shows why.
import { freeSets } from "../../../encodings/first-order/free-sets.ts";
import { integerConstants, type OpenConstant } from "../../../encodings/first-order/open-constants.ts";
import { resizedBy } from "../../../encodings/first-order/resize/resized-by.ts";
import { plural } from "../../base/format-count.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import type { Lowered } from "../../frontend/lower/lowered.ts";
import { type Budget, stopwatch, tuning } from "../../runtime/index.ts";
import { silentReporter } from "../../semantics/verdict/report.ts";
import type { AnySize, SizeObstacle } from "../../semantics/verdict/verdict.ts";
import { checkInductive } from "../induction/check-inductive.ts";
import { decideAssumptions } from "../induction/decide-assumptions.ts";
import { noDeadlock, type Obligation } from "../induction/obligation.ts";
import type { ProofRun } from "../task.ts";
import { formulasOf, groupedObstacles } from "./obstacles.ts";
import { assumptionProblem } from "./size-assumptions.ts";

/** Returns the claim in which a replayed counterexample to induction at a neighbouring size replaces a constant's
 *  obstacle. Nothing else changes: such a counterexample is not about the configured model. */
export async function withNeighbouringSizes(
  anySize: AnySize,
  lowered: Lowered,
  problem: Problem,
  candidate: NamedExpr,
  run: Pick<ProofRun, "budget" | "reporter" | "advice">,
): Promise<AnySize> {
  const { program } = problem;
  const assumed = assumptionProblem(lowered, problem);
  const assumptions = assumed.program.assumptions.map(({ expr }) => expr);
  // the assumptions of an instance with parameters cannot be evaluated
  if (assumptions.some((e) => freeLocals(e).size > 0)) return anySize;
  const formulas = formulasOf(problem, candidate);
  const workSeconds = run.advice === "basic" ? tuning.sizes.basic.neighbours : tuning.sizes.neighbours.all;
  const budget = run.budget.child({ timeShare: 1 / 2, workSeconds });
  const elapsed = stopwatch();
  const constants = [...freeSets(program), ...integerConstants(program)];
  const refuted = async (constant: OpenConstant): Promise<SizeObstacle | null> => {
    for (const change of [1, -1] as const) {
      const resize = resizedBy(program, formulas, constant, change);
      if (resize === null || budget.spent() !== null) continue;
      const share = budget.child({ workSeconds: tuning.sizes.neighbours.each });
      const { wrong, unchecked } = await decideAssumptions({ ...assumed, program: resize(assumed.program) }, share);
      if (wrong !== null || unchecked.length > 0) continue;
      run.reporter.step({ depth: 0, terms: 0, seconds: elapsed(), phase: `another size of ${constant.name}` });
      const failed = await failureOf({ ...problem, program: resize(program) }, candidate, share);
      if (failed === undefined) continue;
      const size = change + (constant.kind === "integer" ? constant.value : constant.elements.length);
      const instance = constant.kind === "integer" ? `${constant.name} = ${size}` : plural(size, "element");
      return {
        constants: [constant.name],
        kind: "not-inductive",
        reason: `with ${instance}, ${faultOf(failed)}`,
        size,
      };
    }
    return null;
  };
  const obstacles: SizeObstacle[] = [];
  for (const obstacle of anySize.obstacles ?? []) {
    if (obstacle.kind !== "open" && obstacle.kind !== "unsupported") obstacles.push(obstacle);
    else
      for (const name of obstacle.constants) {
        const constant = constants.find((c) => c.name === name);
        obstacles.push((constant && (await refuted(constant))) ?? { ...obstacle, constants: [name] });
      }
  }
  return { ...anySize, obstacles: groupedObstacles(obstacles) };
}

async function failureOf(problem: Problem, candidate: NamedExpr, budget: Budget): Promise<Obligation | undefined> {
  const safety = checksOf(problem, "required", "state");
  const search = {
    length: 1,
    maxErrors: 1,
    view: null,
    solver: "auto",
    encoding: "auto",
    size: tuning.integerProofs.searchSize,
  };
  const refuted = new AbortController();
  let first: Obligation | undefined;
  const onDecided = (known: readonly Obligation[]): void => {
    first ??= known.find(({ answer }) => answer === "fails");
    if (first !== undefined) refuted.abort();
  };
  const limits = { budget: budget.child({ signal: refuted.signal }), onDecided };
  const options = { ...search, ...limits, candidate, safety, complete: true, perAction: true, triesAll: true };
  onDecided((await checkInductive(problem, options, silentReporter)).obligations);
  return first;
}

function faultOf({ kind, conjunct: { name }, action }: Obligation): string {
  if (kind === "initiation") return `${name} does not hold initially`;
  if (kind === "consecution") return `${action ?? "Next"} does not preserve ${name}`;
  return `the invariant does not imply ${name === noDeadlock || name.endsWith("evaluated") ? "that " : ""}${name}`;
}
