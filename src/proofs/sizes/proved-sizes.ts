import { choosesQuorums, counterpartIn, freeSets } from "../../../encodings/first-order/free-sets.ts";
import {
  integerConstants,
  integerSizes,
  type OpenConstant,
  standsForConstant,
} from "../../../encodings/first-order/open-constants.ts";
import type { AnySize, SizeObstacle } from "../../semantics/verdict/verdict.ts";
import { createEvaluator } from "../../semantics/evaluator/index.ts";
import type { NamedExpr, Problem, Program } from "../../core/ir/ir.ts";
import { reaches } from "../../core/ir/reaches.ts";
import type { Lowered } from "../../frontend/lower/lowered.ts";
import { type QuantifiedSolver, quantifiedSolver } from "../../solver/index.ts";
import { type Budget, stopwatch, timeoutSignal, tuning } from "../../runtime/index.ts";
import { printValue } from "../../core/value/index.ts";
import type { Obligation, Selection } from "../induction/obligation.ts";
import type { GoalSolver } from "../induction/quantified-prover.ts";
import type { ProofRun } from "../task.ts";
import { claimOf } from "./claim-of.ts";
import { crossCheckAnySize } from "./cross-check-any-size.ts";
import { examineGoal } from "./examine-goal.ts";
import { fixedConstants } from "./fixed-constants.ts";
import { SizeObligations } from "./hold-for-all.ts";
import { dependsOn, formulasOf, groupedObstacles, noSize, reusedByAssumption, tiedConstants } from "./obstacles.ts";
import { assumptionProblem, assumptionsAbout } from "./size-assumptions.ts";
import { SizeProof, spent } from "./size-proof.ts";

/** The other sizes of constants for which a proof holds. */
export interface ProvedSizes {
  readonly anySize: AnySize;
  /** The constants for which some other invariant might prove any size. */
  readonly possible: readonly OpenConstant[];
  /** Whether Next chooses quorums, so that an invariant about quorums may generalize to more sets. */
  readonly isOpen: boolean;
  /** Statistics for the result, which gets a warning if the cross-check could test no action. */
  readonly stats?: { readonly crossCheckedActions: number };
}

export interface SizeOptions {
  /** The program whose constants the result refers to, if the problem was read back from a certificate. */
  readonly posed?: Program;
  /** The part of the invariant that gives each variable its type. Default: the whole invariant. */
  readonly types?: NamedExpr;
  /** Elements that the invariant names but the spec does not. A set of another size need not contain them. */
  readonly named?: readonly string[];
  /** The obligations of the proof for the configured constants. */
  readonly proved?: readonly Obligation[];
  /** Search for a counterexample as soon as a goal fails; see `examineGoal`. */
  readonly examinesGoals?: boolean;
  /** Only find the `possible` sets, which needs no query. */
  readonly provesNothing?: boolean;
  /** Integers, and sets of them, keep their values. */
  readonly isOnlySets?: boolean;
  /** The names of the constants that may change. Default: all. */
  readonly generalized?: readonly string[] | undefined;
  /** The result is then about these obligations, and not about the invariant. */
  readonly only?: Selection | undefined;
}

type SizeRun = Pick<ProofRun, "budget" | "crossCheck"> & Partial<Pick<ProofRun, "reporter" | "advice">>;

/** Finds the constants that can have any size while the invariant stays inductive and the ASSUMEs hold, by Z3 queries in
 *  first-order logic. Each other constant that gives a size gets an obstacle. */
export async function provedSizes(
  lowered: Lowered,
  problem: Problem,
  candidate: NamedExpr,
  run: SizeRun,
  options: SizeOptions = {},
): Promise<ProvedSizes> {
  const { posed = problem.program, types = candidate, named = [], proved, generalized, only } = options;
  const { program, next } = problem;
  const { basic, attempt } = tuning.sizes;
  const isBasic = run.advice === "basic";
  // basic advice gives the usual work only to sets, and only if the types are finite
  const isBrief = isBasic && (freeSets(program).length === 0 || mentionsInfiniteSet(program, types.expr));
  const { all: work, crossCheck } = isBrief ? basic : { ...tuning.sizes, all: attempt + tuning.sizes.crossCheck };
  const query = isBasic ? basic.query : Infinity;
  const budget = sizeBudget(run, work);
  const proving = budget.child({ timeShare: 0.9, workSeconds: workFor(run, work) - crossCheck });
  const ofIntegers = isBasic ? budget.child({ workSeconds: basic.all - basic.crossCheck }) : proving;
  const isOver = (): boolean => proving.spent() !== null;
  const assumed = assumptionProblem(lowered, problem);
  const all = [
    ...freeSets(program),
    ...(options.isOnlySets ? [] : integerSizes(program, formulasOf(problem, candidate))),
  ];
  const candidates = all.filter((c) => sameIn(posed, c) !== undefined && (generalized?.includes(c.name) ?? true));
  const proof = new SizeProof(candidates, isOver);
  // an unchecked assumption may name a string of a set, or use a copy of it or the Toolbox's name for its value
  proof.close((c) => sameIn(assumed.program, c)?.name !== c.name, reusedByAssumption);
  const solver = solverOnDemand(budget.signal, query);
  const obligationsOf = (invariant: NamedExpr): SizeObligations =>
    new SizeObligations(problem, invariant, createEvaluator(program), solver, isOver, proved, only);
  const sizesWith = (anySize: AnySize, possible: readonly OpenConstant[]): ProvedSizes => {
    const failures = [...proof.failures].map(([c, failure]) => ({
      ...failure,
      constants: [sameIn(posed, c)?.name ?? c.name],
    }));
    const tried = candidates.flatMap((c) => sameIn(posed, c)?.name ?? []);
    const tied = generalized === undefined ? tiedConstants({ ...problem, program: posed }, tried) : [];
    const obstacles: readonly SizeObstacle[] = [...failures, ...tied];
    return {
      anySize: {
        ...anySize,
        obstacles: tried.length + obstacles.length === 0 ? [noSize] : groupedObstacles(obstacles),
      },
      possible: isBrief ? [] : possible.flatMap((c) => sameIn(posed, c) ?? []),
      isOpen: next !== null && choosesQuorums(program, next),
    };
  };
  if (proof.open.length === 0) return sizesWith(noClaim, []);
  try {
    const isUsed = (c: OpenConstant): boolean =>
      dependsOn(c, problem, candidate) || assumptionsAbout(assumed, [c]).length > 0;
    proof.setAside(proof.open.filter((c) => !isUsed(c)));
    await proof.encode(obligationsOf(types));
    if (options.provesNothing === true) return sizesWith(noClaim, proof.claimed);
    const obligations = obligationsOf(candidate);
    await proof.proveAssumptions(assumed, obligations, solver.refutes);
    const possible = proof.claimed;
    proof.close((c) => c.kind === "set" && c.elements.some((v) => named.includes(printValue(v))), namesElements);
    if (types !== candidate) await proof.encode(obligations);
    const showProgress = progressOf(run);
    const onProgress = (done: number, total: number, goal?: string): void => {
      showProgress(done, total, goal);
      if (goal === undefined && ofIntegers.spent() !== null && !isOver()) proof.close((c) => c.kind !== "set", spent);
    };
    const examine = examineGoal({ lowered, problem, candidate, run, only }, obligations, () => proof.open);
    await proof.proveObligations(problem, obligations, onProgress, options.examinesGoals ? examine : undefined);
    // a set that the spec merely defines is not worth a claim of its own
    const isFailed = proof.open.length === 0 && proof.failures.size > 0;
    const open = proof.claimed.filter((c) => !isFailed || standsForConstant(program, c.definition));
    if (open.length === 0) return sizesWith(noClaim, possible);
    const fixedWith = (changing: readonly OpenConstant[]) => fixedConstants(lowered, problem, candidate, changing);
    const sizes = sizesWith(claimOf(open, obligations.premises, program, posed, fixedWith), possible);
    if (!run.crossCheck || proof.open.length === 0) return sizes;
    return {
      ...sizes,
      stats: { crossCheckedActions: await crossCheckAnySize(problem, candidate, open, obligations, solver, budget) },
    };
  } finally {
    solver.dispose();
  }
}

/** Returns a solver that starts with its first query, and gives none more than `maxSeconds`. */
function solverOnDemand(signal: AbortSignal, maxSeconds: number): GoalSolver & Pick<QuantifiedSolver, "dispose"> {
  let solver: QuantifiedSolver | undefined;
  const started = async (): Promise<QuantifiedSolver> => (solver ??= await quantifiedSolver(signal));
  const limit = (seconds: number = tuning.z3.quantifiedQuery): number => Math.min(seconds, maxSeconds);
  return {
    refutes: async (lines, seconds) => (await started()).refutes(lines, limit(seconds)),
    unsatCore: async (lines, assumed, seconds) => (await started()).unsatCore(lines, assumed, limit(seconds)),
    instantiate: async (lines, assumed, seconds, seed) =>
      (await started()).instantiate(lines, assumed, limit(seconds), seed),
    dispose: () => solver?.dispose(),
  };
}

const mentionsInfiniteSet = reaches((e) => e.kind === "builtin" && ["Nat", "Int", "Seq"].includes(e.operator));

const noClaim: AnySize = { sets: [], quorums: [] };

const namesElements = { kind: "tied", reason: "the invariant that was found names some of its elements" } as const;

/** Returns the same constant in another program of the same model; undefined if it cannot change there. */
export function sameIn(program: Program, c: OpenConstant): OpenConstant | undefined {
  if (c.kind === "set") return counterpartIn(program, c);
  const valueText = (one: OpenConstant): string => (one.kind === "integer" ? `${one.value}` : `{${one.elements}}`);
  return integerConstants(program).find((other) => other.name === c.name && valueText(other) === valueText(c));
}

function progressOf({ reporter }: SizeRun): (done: number, total: number, goal?: string) => void {
  const elapsed = stopwatch();
  return (done, total, goal) => {
    const phase = [`other sizes, part ${done + 1} of ${total}`, goal ?? []].flat().join(" · ");
    reporter?.step({ depth: 0, terms: 0, seconds: elapsed(), phase });
  };
}

/** Returns the budget of an attempt at other sizes: so many work seconds, or more under a long time limit, unless
 *  the advice is "basic". It leaves some of the time for what follows. Its signal is also aborted at the deadline, for
 *  solvers that watch only the signal. */
export function sizeBudget(run: Pick<ProofRun, "budget" | "advice">, workSeconds: number): Budget {
  const share = run.budget.child({ timeShare: tuning.sizes.timeShare, workSeconds: workFor(run, workSeconds) });
  return share.child({ signal: timeoutSignal(share.deadline.left()) });
}

const workFor = ({ budget, advice }: Pick<ProofRun, "budget" | "advice">, workSeconds: number): number =>
  advice === "basic" ? workSeconds : Math.max(workSeconds, tuning.sizes.workPerSecond * (budget.deadline.left() ?? 0));

/**
 * Returns the budget of an optional query: the work that an idle machine does in `maxSeconds`, and a quarter of the
 * remaining time. Its signal is also aborted at the deadline, for solvers that watch only the signal.
 */
export function shareOfRun(budget: Budget, maxSeconds: number): Budget {
  const share = budget.child({ timeShare: 1 / 4, workSeconds: workOf(maxSeconds) });
  return share.child({ signal: timeoutSignal(share.deadline.left()) });
}

/** Converts intended seconds to work seconds. It adds the cost of one Z3 query, which is charged in advance. */
const workOf = (seconds: number): number => seconds * tuning.budgets.margin + tuning.z3.quantifiedQuery;
