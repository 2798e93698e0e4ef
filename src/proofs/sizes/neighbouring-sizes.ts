// Where there is no claim, the ordinary induction check at a few other sizes often shows why.
import { freeSets } from "../../../encodings/first-order/free-sets.ts";
import { integerConstants, type OpenConstant } from "../../../encodings/first-order/open-constants.ts";
import { resizedBy } from "../../../encodings/first-order/resize/resized-by.ts";
import { plural } from "../../base/format-count.ts";
import { literal } from "../../core/ir/build.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import { printValue } from "../../core/value/index.ts";
import type { Lowered } from "../../frontend/lower/lowered.ts";
import { type Budget, stopwatch, tuning } from "../../runtime/index.ts";
import { silentReporter } from "../../semantics/verdict/report.ts";
import { type AnySize, isCounterexample, type SizeObstacle } from "../../semantics/verdict/verdict.ts";
import { checkInductive } from "../induction/check-inductive.ts";
import { decideAssumptions } from "../induction/decide-assumptions.ts";
import type { Goal } from "../induction/first-order-obligations.ts";
import { leftToOthers, noDeadlock, type Obligation, type Selection, statusOf } from "../induction/obligation.ts";
import type { ProofRun } from "../task.ts";
import { formulasOf, groupedObstacles } from "./obstacles.ts";
import { assumptionProblem } from "./size-assumptions.ts";
import type { Failure } from "./size-proof.ts";

/** An induction that holds for the configured constants. */
export interface SizeSearchTask {
  readonly lowered: Lowered;
  readonly problem: Problem;
  readonly candidate: NamedExpr;
  readonly run: Pick<ProofRun, "budget"> & Partial<Pick<ProofRun, "reporter" | "advice">>;
  /** Set if only these obligations are known to hold. */
  readonly only?: Selection | undefined;
}

/** The search at other sizes of one constant. */
export interface SizeResult {
  readonly refutation: Failure | null;
  /** The sizes at which it has ended without a counterexample, in ascending order. */
  readonly searched: readonly number[];
}

/** The differences from the configured size. A single goal is cheaper than the whole induction, so it gets more. */
const changes = { whole: [1, -1], goal: [1, -1, -2, 2, 3] };

/** Returns the claim in which a replayed counterexample to induction at a neighbouring size replaces a constant's
 *  obstacle. Nothing else changes: such a counterexample is not about the configured model. */
export async function withNeighbouringSizes(anySize: AnySize, task: SizeSearchTask): Promise<AnySize> {
  const { program } = task.problem;
  const isUnexplained = ({ kind }: SizeObstacle): boolean => kind === "open" || kind === "unsupported";
  const { obstacles = [] } = anySize;
  const all = [...freeSets(program), ...integerConstants(program)];
  const names = obstacles.filter(isUnexplained).flatMap(({ constants }) => constants);
  const constants = names.flatMap((name) => all.find((c) => c.name === name) ?? []);
  const results = await searchSizes(task, constants, null);
  const refutations = new Map(constants.map(({ name }, i) => [name, results[i].refutation]));
  const revised = obstacles.flatMap((obstacle) =>
    isUnexplained(obstacle)
      ? obstacle.constants.map((name) => ({ ...(refutations.get(name) ?? obstacle), constants: [name] }))
      : obstacle,
  );
  return { ...anySize, obstacles: groupedObstacles(revised) };
}

/** Changes one constant at a time to sizes at which the ASSUMEs hold, and looks for a counterexample to induction. With
 *  a `goal`, it leaves out the other actions. Returns a result for each constant. */
export async function searchSizes(
  { lowered, problem, candidate, run, only }: SizeSearchTask,
  constants: readonly OpenConstant[],
  goal: Goal | null,
): Promise<readonly SizeResult[]> {
  const { program } = problem;
  const assumed = assumptionProblem(lowered, problem);
  // the assumptions of an instance with parameters cannot be evaluated
  const isEvaluable = assumed.program.assumptions.every(({ expr }) => freeLocals(expr).size === 0);
  const formulas = formulasOf(problem, candidate);
  const workSeconds = run.advice === "basic" ? tuning.sizes.basic.neighbours : tuning.sizes.neighbours.all;
  const budget = run.budget.child({ timeShare: 1 / 2, workSeconds });
  const elapsed = stopwatch();
  const narrowed = goal === null ? problem : problemOf(goal, problem);
  const selection = only && goal ? selectionOf(goal) : only;
  const search = async (constant: OpenConstant): Promise<SizeResult> => {
    const searched: number[] = [];
    for (const change of isEvaluable ? changes[goal === null ? "whole" : "goal"] : []) {
      const resize = budget.spent() === null ? resizedBy(program, formulas, constant, change) : null;
      if (resize === null) continue;
      const share = budget.child({ workSeconds: tuning.sizes.neighbours.each });
      const { wrong, unchecked } = await decideAssumptions({ ...assumed, program: resize(assumed.program) }, share);
      if (wrong !== null || unchecked.length > 0) continue;
      run.reporter?.step({ depth: 0, terms: 0, seconds: elapsed(), phase: `another size of ${constant.name}` });
      const obligations = await obligationsOf({ ...narrowed, program: resize(program) }, candidate, share, selection);
      const size = change + (constant.kind === "integer" ? constant.value : constant.elements.length);
      const failed = obligations.find(({ answer }) => answer === "fails");
      if (failed !== undefined) return { refutation: refutationOf(failed, constant, size), searched };
      if (obligations.every((o) => statusOf(o) !== "undecided" || o.reason === leftToOthers)) searched.push(size);
    }
    return { refutation: null, searched: searched.toSorted((a, b) => a - b) };
  };
  const results: SizeResult[] = [];
  for (const constant of constants) results.push(await search(constant));
  return results;
}

/** Returns a text such as "2 or 4 elements", or "N = 4". */
export function sizesText({ kind, name }: OpenConstant, sizes: readonly number[]): string {
  const last = sizes[sizes.length - 1];
  const others = sizes.length > 1 ? `${sizes.slice(0, -1).join(", ")} or ` : "";
  return kind === "integer" ? `${name} = ${others}${last}` : `${others}${plural(last, "element")}`;
}

/** Returns the problem with only the steps that the goal is about. */
function problemOf({ question, action }: Goal, problem: Problem): Problem {
  if (question.conjunct.name === noDeadlock) return problem;
  return { ...problem, next: action?.expr ?? literal(false), checkDeadlock: false };
}

/** Selects the obligations of the goal in its `problemOf`, whose actions may have other names. */
function selectionOf({ question }: Goal): Selection {
  const hasInitiation = question.kind === "initiation";
  return {
    has: ({ kind, conjunct }) => conjunct.name === question.conjunct.name && (kind === "initiation") === hasInitiation,
    ...{ hasInitiation, hasOthers: !hasInitiation, persists: false },
  };
}

function refutationOf(failed: Obligation, constant: OpenConstant, size: number): Failure {
  const [verdict] = failed.counterexamples.filter(isCounterexample);
  const { variables = [], states = [] } = verdict?.trace ?? {};
  const counterexample = states.map(({ values }) =>
    Object.fromEntries(values.map((v, i) => [variables[i], printValue(v)])),
  );
  const reason = `with ${sizesText(constant, [size])}, ${faultOf(failed)}`;
  return { kind: "not-inductive", reason, size, counterexample };
}

/** Returns the first obligation that fails, or else all. */
async function obligationsOf(
  problem: Problem,
  candidate: NamedExpr,
  budget: Budget,
  only: Selection | undefined,
): Promise<readonly Obligation[]> {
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
  const options = { ...search, ...limits, only, candidate, safety, complete: true, perAction: true, triesAll: true };
  const { obligations } = await checkInductive(problem, options, silentReporter);
  return first === undefined ? obligations : [first];
}

function faultOf({ kind, conjunct: { name }, action }: Obligation): string {
  if (kind === "initiation") return `${name} does not hold initially`;
  if (kind === "consecution") return `${action ?? "Next"} does not preserve ${name}`;
  return `the invariant does not imply ${name === noDeadlock || name.endsWith("evaluated") ? "that " : ""}${name}`;
}
