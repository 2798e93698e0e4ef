// Decides the obligations of an induction that are asked under the same assertions.
import { invariant } from "../../base/invariant.ts";
import { type Budget, every, tuning, workwatch } from "../../runtime/index.ts";
import { type Answer, budgetSpent, type CheckLimits, type Solver } from "../../solver/solver.ts";
import type { Assignment } from "../../solver/term/assignment.ts";
import { FALSE, type Term } from "../../solver/term/term-table.ts";
import type { Failure } from "../../../encodings/tla/context.ts";
import type { Step } from "../../../encodings/tla/index.ts";
import { isCounterexample } from "../../semantics/verdict/verdict.ts";
import type { Broken } from "./broken-conjuncts.ts";
import { isInfinite } from "./candidate-states.ts";
import type { ClauseProver } from "./clause-prover.ts";
import { type Claim, type Decided, decide } from "./decide.ts";
import type { Query } from "./finite-support.ts";
import type { InductionContext } from "./induction.ts";
import {
  answered,
  describe,
  fromCache,
  keyOf,
  leftToOthers,
  notReached,
  type Obligation,
  postponed,
  undecided,
} from "./obligation.ts";
import { passesThrough } from "./passes-through.ts";
import { type Refutable, refute, type RefuteOptions } from "./refute.ts";

/** An obligation that is not decided; it fails where all of `bad` hold. */
export interface Asked extends Claim, Refutable, Query {
  /** The conjunct that `bad` violates. */
  readonly broken?: Broken;
  /** It holds by the frame rule, and needs no query. */
  readonly isFramed?: true;
}

/** The parts of an obligation that `isFramed`. */
export const framed: Omit<Asked, "question" | "problem"> = {
  isFramed: true,
  bad: [FALSE],
  splits: [],
  doubts: [],
  claimOf: () => ({ kind: "deadlock" }), // there is no model to ask about
};

const byFrameRule = { answer: "holds", seconds: 0, counterexamples: [], reason: null, support: [] } as const;
const ofOthers = { ...undecided, reason: leftToOthers };
const unreached = { ...undecided, reason: notReached };

/** The states that the obligations of a batch are about. */
export interface Path {
  readonly steps: readonly Step[];
  /** Failures after which those states are arbitrary. */
  readonly doubts: readonly Failure[];
}

const excluded: Answer = { kind: "unsat", core: [FALSE] };
const putOff: Answer = { kind: "unknown", reason: "incomplete", detail: postponed };

/** Asks a solver, unless the budget is spent. */
export async function checkUnlessSpent(
  budget: Budget,
  solver: Pick<Solver, "check">,
  assumptions: readonly Term[],
  limits: CheckLimits = {},
): Promise<Answer> {
  const reason = budget.spent();
  return reason === null ? solver.check(assumptions, { ...limits, budget }) : { kind: "unknown", reason };
}

/**
 * NOTE(witness): which obligations the solver has seen before depends on the cache and the job, and so does the model
 * that it finds. So the counterexamples that are shown come from a solver of their own, in the order of the obligations.
 *
 * With `options.deferred`, a failure first gets the replayed model of the main solver, and its minimization is deferred.
 */
export class Batch {
  readonly #cx: InductionContext;
  readonly #path: Path;
  /** Gives the witness with the assertions of this batch, also after the induction has gone on. */
  readonly #witness: () => Promise<Solver>;
  readonly #unminimized = new Map<Asked, Obligation>();
  /** The results that are known before their turn. */
  readonly #early = new Map<Asked, Obligation>();
  /** Whether the path enumerates no infinite set. */
  #isFinite: boolean | undefined;

  constructor(context: InductionContext, path: Path) {
    this.#cx = context;
    this.#path = path;
    this.#witness = context.witness.snapshot();
  }

  /** Yields the result of each obligation, in order. Those that are not `own` are left to other jobs. */
  async *results(asked: readonly Asked[], own: readonly Asked[], clauses?: ClauseProver): AsyncGenerator<Obligation> {
    const known = new Map<Asked, Obligation>();
    for (const one of own) {
      const result = one.isFramed ? answered(one.question, byFrameRule) : await this.#withoutSearch(one);
      if (result === null) continue;
      known.set(one, result);
      this.#early.set(one, result);
    }
    const answers = await this.#answers(
      own.filter((one) => !known.has(one)),
      clauses,
      asked.length,
    );
    for (const one of asked) {
      const found = answers.get(one);
      if (found === undefined) yield known.get(one) ?? answered(one.question, ofOthers);
      else yield await this.#resultOf(one, found, this.#cx.options.budget);
    }
  }

  /** Returns what is known about an obligation that `results` has not yielded. */
  sofar(asked: Asked): Obligation {
    const known = this.#early.get(asked) ?? this.#unminimized.get(asked);
    return known ?? answered(asked.question, unreached);
  }

  /** Once the candidate is refuted, the user will edit it. So a hard obligation is then put off. */
  #answers(
    fresh: readonly Asked[],
    clauses: ClauseProver | undefined,
    total: number,
  ): Promise<ReadonlyMap<Asked, Decided>> {
    const { machine, options, reporter, solver, elapsed, onSettled } = this.#cx;
    const { patience, query } = tuning.induction.afterFailure;
    const progress = { depth: this.#path.steps.length - 1, terms: machine.m.terms.size };
    const isReportDue = every(tuning.progress);
    const waiting = new Set<Asked>();
    let workedSinceFailure: (() => number) | undefined;
    const { seconds: interval, perBatch, manyObligations } = tuning.induction.partialResults;
    const isLarge = total > manyObligations;
    const isResultDue = every(isLarge ? (interval * total) / manyObligations : interval);
    let unreported = 0;
    const noteProof = (one: Asked, { answer, seconds }: Decided): void => {
      if (answer.kind !== "unsat") return;
      this.#early.set(one, answered(one.question, { answer: "holds", seconds, counterexamples: [], reason: null }));
      unreported++;
    };
    const check = async (one: Asked, terms: readonly Term[], limits: CheckLimits): Promise<Answer> => {
      if (terms.includes(FALSE)) return excluded;
      // the process may be killed during any query
      if (unreported > 0 && (isResultDue() || (!isLarge && unreported * perBatch >= fresh.length))) {
        unreported = 0;
        onSettled();
      }
      const mayWait = this.#mayWait(one);
      if (mayWait) workedSinceFailure ??= workwatch();
      const isCase = terms !== one.bad;
      if (mayWait && isCase && (workedSinceFailure?.() ?? 0) > patience) waiting.add(one);
      if (waiting.has(one)) return putOff;
      const phase = describe(one.question, options.candidate.name);
      // a machine-made invariant has thousands of obligations, most of which take less time than their report
      if (fresh.length < tuning.clauses.many || isReportDue())
        reporter.step({ ...progress, seconds: elapsed(), phase, solver: solver.name });
      if (one.broken !== undefined && (await clauses?.proves(one.broken))) return excluded;
      const ownLimits = mayWait ? { ...limits, workSeconds: query } : limits;
      const answer = await checkUnlessSpent(options.budget, solver, terms, ownLimits);
      if (answer.kind === "sat") await this.#replayModel(one, answer.model, solver, options.budget);
      if (mayWait && answer.kind === "unknown" && answer.detail === budgetSpent.detail) waiting.add(one);
      return waiting.has(one) ? putOff : answer;
    };
    return decide(fresh, check, noteProof);
  }

  /** Whether the obligation may be decided after the verdict. The encoding must be exact: otherwise its result would be
   *  revised, or could revise the others. */
  #mayWait({ doubts }: Asked): boolean {
    const { machine, options } = this.#cx;
    const isExact = machine.omissions.length === 0 && options.createSolver === undefined;
    if (options.deferred?.refutation == null || !isExact) return false;
    this.#isFinite ??= !this.#path.doubts.some(isInfinite);
    return this.#isFinite && !doubts.some(isInfinite);
  }

  async #resultOf(asked: Asked, { answer, seconds }: Decided, budget: Budget): Promise<Obligation> {
    if (answer.kind === "sat")
      return { ...(this.#unminimized.get(asked) ?? (await this.#refute(asked, budget))), seconds };
    const reason = answer.kind === "unsat" ? null : (answer.detail ?? answer.reason);
    if (reason === postponed) this.#deferDecision(asked);
    const status = reason === null ? "holds" : "unknown";
    return answered(asked.question, { answer: status, seconds, counterexamples: [], reason });
  }

  #deferDecision(asked: Asked): void {
    const { options, support, reporter, elapsed, machine } = this.#cx;
    const { deferred } = options;
    invariant(deferred !== undefined, "only an induction that defers work postpones an obligation");
    const { budget } = deferred.options;
    const record = support?.recorder();
    const run = async (): Promise<Obligation> => {
      const phase = describe(asked.question, options.candidate.name);
      reporter.step({ depth: this.#path.steps.length - 1, terms: machine.m.terms.size, seconds: elapsed(), phase });
      const solver = await this.#witness();
      const answers = await decide([asked], (_, terms, limits) => checkUnlessSpent(budget, solver, terms, limits));
      const [{ answer, seconds }] = answers.values();
      if (answer.kind === "sat") await this.#replayModel(asked, answer.model, solver, budget);
      const result = await this.#resultOf(asked, { answer, seconds }, budget);
      record?.(asked, result);
      return result;
    };
    deferred.deferDecision({ question: asked.question, run });
  }

  /** Returns the result of an obligation that an earlier pass or run has settled, or that this pass skips. */
  async #withoutSearch(asked: Asked): Promise<Obligation | null> {
    const { machine, options, support } = this.#cx;
    const { question } = asked;
    const key = keyOf(question);
    const refuted = options.refuted?.find((o) => keyOf(o) === key);
    if (refuted !== undefined) return refuted;
    const proof = support?.lookUp(asked) ?? null;
    if (proof !== null) return answered(question, fromCache(proof));
    const cached = options.maxErrors === 1 ? options.cache?.counterexampleOf(question).get() : undefined;
    const same = cached === undefined ? FALSE : passesThrough(machine, this.#path.steps, cached.states);
    if (same !== FALSE && (cached?.isMinimized === true || this.#defers(asked))) {
      // the solver only has to propagate
      const query = { ...asked, bad: [...asked.bad, same] };
      const solver = cached?.isMinimized === true ? await this.#witness() : this.#cx.solver;
      const found = await this.#search(query, { maxErrors: 1, view: null }, solver, options.budget);
      if (found.answer === "fails") {
        if (cached?.isMinimized !== true) this.#deferMinimization(asked, true);
        return this.#noted({ ...found, isCached: true });
      }
    }
    const isSkipped = cached === undefined && options.skipped?.has(key) === true;
    return isSkipped ? { ...question, ...undecided, reason: "interrupted" } : null;
  }

  #defers({ question }: Asked): boolean {
    const { deferred, maxErrors } = this.#cx.options;
    return (
      tuning.induction.minimizesLater === 1 && maxErrors === 1 && deferred?.options.countsAlways(question) === true
    );
  }

  /** Takes a model as the counterexample for now, if it replays quickly and shows what the obligation is about. */
  async #replayModel(asked: Asked, model: Assignment, solver: Solver, budget: Budget): Promise<void> {
    if (!this.#defers(asked)) return;
    const settings = { maxErrors: 1, view: null, replaySeconds: tuning.integerProofs.smallReplay, model };
    const found = await this.#search(asked, settings, solver, budget);
    const [verdict] = found.counterexamples;
    if (found.answer !== "fails" || (asked.broken !== undefined && verdict.kind !== "violated")) return;
    this.#remember(found, false);
    this.#deferMinimization(asked, false);
    this.#unminimized.set(asked, this.#noted(found));
  }

  #deferMinimization(asked: Asked, isCached: boolean): void {
    const { options } = this.#cx;
    const { deferred, confirms = () => true } = options;
    deferred?.deferMinimization({
      question: asked.question,
      run: async () => {
        const found = await this.#search(asked, options, await this.#witness(), deferred.options.budget);
        if (found.answer !== "fails" || !confirms(found)) return null;
        this.#remember(found, true);
        return { ...found, ...(isCached && { isCached }) };
      },
    });
  }

  /** Looks for the minimized counterexamples of an obligation whose query is satisfiable. */
  async #refute(asked: Asked, budget: Budget): Promise<Obligation> {
    const found = await this.#search(asked, this.#cx.options, await this.#witness(), budget);
    invariant(found.answer === "fails" || found.reason !== null, "two solvers agree that an obligation fails");
    this.#remember(found, true);
    return this.#noted(found);
  }

  #noted(result: Obligation): Obligation {
    const { deferred, confirms = () => true } = this.#cx.options;
    if (deferred?.refutation === null && result.answer === "fails" && confirms(result)) deferred.noteFailure(result);
    return result;
  }

  #remember(found: Obligation, isMinimized: boolean): void {
    const states = found.counterexamples.find(isCounterexample)?.trace.states.map(({ values }) => values);
    if (states !== undefined) this.#cx.options.cache?.counterexampleOf(found).set({ states, isMinimized });
  }

  async #search(asked: Asked, options: RefuteOptions, solver: Solver, budget: Budget): Promise<Obligation> {
    const query = { ...asked, doubts: [...asked.doubts, ...this.#path.doubts] };
    const found = await refute(this.#cx.machine, this.#path.steps, query, options, (terms, limits) =>
      checkUnlessSpent(budget, solver, terms, limits),
    );
    return { ...asked.question, ...found, seconds: 0 };
  }
}
