// `talus induct`: poses the induction, decides its obligations, and adds advice if it fails. See `commands/induct`.
import { tuning } from "../../runtime/index.ts";
import type { Checked, Induction } from "../answer/index.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { untypedVariables } from "../../proofs/induction/candidate-states.ts";
import { decideAssumptions } from "../../proofs/induction/decide-assumptions.ts";
import { type Obligation, type Share, undecided, unfinished } from "../../proofs/induction/obligation.ts";
import { withFiniteRanges } from "../../proofs/induction/finite-ranges.ts";
import { ResultCache } from "../../proofs/induction/result-cache.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Model } from "../../frontend/model/index.ts";
import { runDiagnostic, unusableSolver } from "../task/catalogue.ts";
import { checked } from "../runner/answer/checked.ts";
import { requestedChecks } from "../task/list-obligations.ts";
import { begin, type Run } from "../task/run.ts";
import { refused } from "../runner/answer/refused.ts";
import { workersFor } from "../task/workers.ts";
import type { OptionsOf } from "./options.ts";
import { adviceFor, missingTypes, unneededIn } from "../induct/advice.ts";
import {
  concludeInduction,
  type Decided,
  decideInduction,
  resultOf,
  withHypothesis,
} from "../induct/decide-induction.ts";
import { needsTypes, type InductionTask, posedInduction } from "../induct/pose-induction.ts";
import type { LemmaTester } from "../induct/test-failing-lemmas.ts";
import { evidenceOf } from "../../semantics/verdict/evidence.ts";
import { plans } from "../runner/plans.ts";
import { runPlan } from "../runner/run-plan.ts";
import type { Search } from "../runner/stage.ts";

export interface InductOptions
  extends OptionsOf<
    | "candidate"
    | "safety"
    | "length"
    | "maxSize"
    | "maxErrors"
    | "view"
    | "solver"
    | "encoding"
    | "workers"
    | "profile"
    | "onProfile"
    | "onDraft"
    | "keptResults"
  > {
  readonly candidate: readonly string[];
  /** The part of the obligations to decide. If it is absent, all are decided. */
  readonly share?: Share;
  /** Obligations that jobs have decided. No query is run, and the answer combines their results. */
  readonly decided?: Decided;
}

/** Checks an inductive invariant, conjunct by conjunct and action by action: Init => Inv, Inv /\ Next => Inv', Inv =>
 *  Safety. `details.induction` has the obligations; a counterexample to induction has two states. */
export async function induct(given: Model, options: InductOptions): Promise<Checked> {
  const search: Search = (model, own) => inductIn(begin(own), model, { ...options, ...own });
  return runPlan(plans.induct, { name: "induct", search }, given, options);
}

/** Implements `induct` within a run that has already begun. A proof never rests on the cache of earlier runs
 *  (`keptResults`): if all obligations hold with its help, they are decided again without it. If the candidate
 *  leaves variables open, it is tried with the configured invariants, and then with inferred `types`. A trial
 *  with those invariants (`isTrial`) counts only if it is a proof, so it needs no advice. */
async function inductIn(
  run: Run,
  given: Model,
  options: InductOptions,
  types: readonly string[] = [],
  isTrial = false,
): Promise<Checked> {
  const { model, task, diagnostics: taskDiagnostics } = posedInduction(given, { ...options, types });
  if (task === null) return refused("induct", model, taskDiagnostics, run);
  const { problem, candidate, safety } = task;
  const kept = options.keptResults;
  const cache = new ResultCache(problem, kept);
  const { wrong: assumptionFailure, unchecked } = await decideAssumptions(problem, run.budget, cache);
  const diagnostics = [...taskDiagnostics, ...unchecked.map(({ name, span }) => runDiagnostic("W777", { name }, span))];
  const { length = 1 } = options;
  const uncheckedAssumptions = unchecked.map(({ name }) => name);
  const added = { parts: [...types, ...options.candidate], missing: types, addedTypes: task.inferred?.name };
  const stated = { candidate, safety, length, uncheckedAssumptions, ...added };
  if (assumptionFailure !== null) {
    const report = { ...evidenceOf([assumptionFailure]), depth: -1, engine: "induction", solver: "none" };
    return checked("induct", model, problem, report, diagnostics, run);
  }
  const mayInfer = types.length === 0 && options.share === undefined && !isTrial;
  const lacksTypes = mayInfer && needsTypes(problem.program, candidate);
  const proof = lacksTypes ? await proofWithInvariants(run, model, options) : null;
  if (proof !== null) return proof;
  const needed = lacksTypes ? await missingTypes(model, task, run, cache) : null;
  if (needed !== null && canAdd(needed, model, options, run)) return inductIn(run, model, options, needed);
  const explained = withFiniteRanges(task);
  const onDecided = draftListener(model, explained.problem, stated, options, run);
  const decided = options.decided ?? (await decide(task, options, run, cache, onDecided));
  if ("code" in decided) return refused("induct", model, [...diagnostics, decided], run);
  if (kept !== undefined && cache.isTrusted && decided.obligations.every((o) => o.answer === "holds")) {
    run.reporter.note("All obligations hold. Checking them again without the cache.");
    return inductIn(run, model, { ...options, keptResults: { ...kept, entries: new Map() } }, types, isTrial);
  }
  const mayLackTypes = mayInfer && decided.obligations.some((o) => o.answer === "unknown");
  const isUnencoded = mayLackTypes && decided.obligations.some((o) => o.isPlaceholder);
  const lateProof = isUnencoded && !lacksTypes ? await proofWithInvariants(run, model, options) : null;
  if (lateProof !== null) return lateProof;
  const missing = mayLackTypes ? (needed ?? (await missingTypes(model, task, run, cache))) : types;
  if (isUnencoded && canAdd(missing, model, options, run)) return inductIn(run, model, options, missing);
  const obligations = withHypothesis(decided.obligations, stated);
  const tester = lemmaTester(model, explained.problem, run);
  const advice =
    options.share === undefined && !isTrial ? await adviceFor(model, explained, obligations, run, cache, tester) : {};
  const unneeded = unneededIn(task, length, obligations);
  const induction: Induction = { ...stated, obligations, empty: decided.empty, missing, ...advice, unneeded };
  const { report, theorem } = await concludeInduction(model, task, induction, decided, run);
  const shown = obligations.some((o) => o.answer === "fails") ? explained.problem : problem;
  return checked("induct", model, shown, report, diagnostics, run, { induction, ...(theorem && { theorem }) });
}

function lemmaTester(model: Model, problem: Problem, run: Run): LemmaTester {
  return {
    budget: run.budget,
    workSoFar: run.measured({}).workSeconds,
    test: async (lemmas, search) =>
      (await import("../runner/lemma-portfolio.ts")).testLemmas({ model, problem, run }, lemmas, search),
  };
}

/** Tries the conjunction of the configured invariants and the candidate, in half of the time that is left. They are
 *  proved like any other conjunct. Returns null unless they give each variable a type, and the result is a proof. */
async function proofWithInvariants(run: Run, model: Model, options: InductOptions): Promise<Checked | null> {
  const addedInvariants = requestedChecks(model).invariants.filter((name) => !options.candidate.includes(name));
  if (addedInvariants.length === 0 || options.decided !== undefined || model.quint !== undefined) return null;
  const extended = { ...options, candidate: [...addedInvariants, ...options.candidate], onDraft: undefined };
  const { task } = posedInduction(model, extended);
  if (task === null || needsTypes(task.problem.program, task.candidate)) return null;
  const answer = await inductIn({ ...run, budget: run.budget.child({ timeShare: 0.5 }) }, model, extended, [], true);
  const { induction } = answer.details;
  if (answer.verdict.kind !== "proved" || induction === undefined) return null;
  return { ...answer, details: { ...answer.details, induction: { ...induction, addedInvariants } } };
}

/** Whether the induction can still be run, and these conjuncts give each variable a type. */
function canAdd(types: readonly string[], model: Model, options: InductOptions, { budget }: Run): boolean {
  if (types.length === 0 || options.decided !== undefined || budget.spent() !== null) return false;
  const { task } = posedInduction(model, { ...options, types });
  return task !== null && untypedVariables(task.problem.program, task.candidate).length === 0;
}

/** Returns the errors and warnings about the model and the options, without deciding any obligation. */
export function findingsOfInduction(model: Model, options: InductOptions): readonly Diagnostic[] {
  return posedInduction(model, options).diagnostics;
}

/** Returns the problem, the candidate and the safety properties of an induction; null if it has errors. */
export function taskOfInduction(model: Model, options: InductOptions): InductionTask | null {
  return posedInduction(model, options).task;
}

type OnDecided = (obligations: readonly Obligation[]) => void;

/** Returns a listener that hands the obligations so far to `onDraft`, so that they survive a later limit. A draft is
 *  never a proof. */
function draftListener(
  model: Model,
  problem: Problem,
  stated: Omit<Induction, "obligations" | "empty">,
  options: InductOptions,
  run: Run,
): OnDecided | undefined {
  const { solver = "auto", onDraft } = options;
  if (onDraft === undefined) return undefined;
  const conjunct = { ...stated.candidate, name: "..." };
  // A placeholder for the obligations that are still open. It keeps the verdict from being "proved".
  const rest: Obligation = { kind: "safety", conjunct, action: null, steps: 0, ...undecided, reason: unfinished };
  return (known) => {
    const obligations = [...withHypothesis(known, stated), rest];
    const induction: Induction = { ...stated, obligations, empty: [] };
    const report = { ...resultOf(induction, problem), engine: "induction", solver };
    onDraft(checked("induct", model, problem, report, [], run, { induction }), run.budget.millisecondsLeft());
  };
}

/** Decides the obligations on this machine. Returns a diagnostic if the solver cannot be used. */
async function decide(
  task: InductionTask,
  options: InductOptions,
  run: Run,
  cache: ResultCache,
  onDecided: OnDecided | undefined,
): Promise<Decided | Diagnostic> {
  const { length = 1, maxErrors = 1, solver = "auto", encoding = "auto", share } = options;
  const settings = {
    length,
    size: options.maxSize ?? tuning.integerProofs.size,
    maxErrors,
    solver,
    encoding,
    share,
    onDecided,
    kept: options.keptResults && cache,
    workers: workersFor(options.workers),
    secondsAlone: options.workers === undefined ? tuning.secondsAlone : 0,
  };
  try {
    return await run.engine(task.problem.program, ({ profiler }) =>
      decideInduction(task, settings, { ...run, profiler }),
    );
  } catch (error) {
    return unusableSolver(solver, error);
  }
}
