import { checksOf } from "../../core/ir/checks-of.ts";
import { stopwatch } from "../../runtime/index.ts";
import { InternalError } from "../../base/invariant.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import type { SatOptions } from "../../solver/sat-solver.ts";
import type { Answer, Solver } from "../../solver/solver.ts";
import {
  type Machine,
  OrderMatters,
  type StateSym,
  type Step,
  initialStep,
  isUnsupported,
  locationOf,
  nextStep,
  type Target,
  expansionTargets,
  restrictions,
  stateTargets,
  stepTargets,
} from "../../../encodings/tla/index.ts";
import { FALSE, type Term, not } from "../../solver/term/term-table.ts";
import type { Assignment } from "../../solver/term/assignment.ts";
import { withLemmas } from "./bounded-lemmas.ts";
import { BoundedLiveness } from "./bounded-liveness.ts";
import { trueOfAll } from "../../semantics/temporal/true-of-all.ts";
import type { CheckOptions, Reporter } from "../../semantics/verdict/report.ts";
import { type Verdict, unknownVerdict } from "../../semantics/verdict/verdict.ts";
import { isStackOverflow } from "../../semantics/evaluator/runtime/failure.ts";
import { Assertions } from "../../../encodings/unrolling/assertions.ts";
import { EncodingCutShort, watchEncoding } from "../../../encodings/unrolling/watch-encoding.ts";
import { BoundedCrossCheck } from "./bounded-cross-check.ts";
import { differs } from "../../../encodings/unrolling/differs.ts";
import { PossibleSearch, type Witness } from "./possible.ts";
import { emptyChecks, enabledAction, exchanges, possibility, repetition, type Subject } from "./subject.ts";
import { Vacuity } from "./vacuity.ts";
import { OpenChecks } from "./open-checks.ts";
import { raiseLimits } from "./raise-limits.ts";
import { type RecordEncoding, reviewRecordEncoding } from "./record-growth.ts";
import { replayModel, TargetSearch, type Unrolling, witnessedStates } from "./target-search.ts";
import { isAboutUndefined, type UndefinedValue } from "../../semantics/verdict/error-verdict.ts";
import type { RandomRuns } from "./random-runs.ts";
import type { Omission } from "../../semantics/verdict/omission.ts";
import { cover, idsOf, type Reach, safetyOf, untilStopped } from "../../semantics/verdict/coverage.ts";
import { type Evidence, evidenceOf, withOmissions } from "../../semantics/verdict/evidence.ts";
import { constraintsOf } from "../../semantics/verdict/restriction.ts";

/** A solver, the options that it was created with, and the actions to unroll: null for all. */
interface Solving {
  readonly solver: Solver;
  readonly sat: SatOptions;
  readonly runs: RandomRuns | null;
}

interface SearchOptions extends CheckOptions {
  readonly records: RecordEncoding;
}

/** One run of bounded model checking: the behaviours so far as a list of guarded states, asserted step by step. */
export class Search {
  /** The errors and limits that the search has met. */
  readonly verdicts: Verdict[] = [];
  readonly warnings: Diagnostic[] = [];
  /** Steps that were searched completely. */
  depth = -1;
  /** False if the violated check was left undecided at a smaller depth. */
  isShortest = true;
  /** The first undefined value that the search has gone past; `verdicts` are about the behaviours without one. */
  skipped: UndefinedValue | null = null;
  readonly open: OpenChecks;
  readonly crossCheck: BoundedCrossCheck | null;
  /** Set once the search has reached its bound, or has no behaviour left. */
  #reach: Reach | null = null;
  /** The construct without an encoding that ended the search. */
  #unsupported: readonly Omission[] = [];
  readonly #problem: Problem;
  readonly #machine: Machine;
  readonly #solver: Solver;
  readonly #runs: RandomRuns | null;
  readonly #options: SearchOptions;
  readonly #reporter: Reporter;
  readonly #steps: Step[] = []; // steps[k].state is the state after k steps
  readonly #elapsed = stopwatch();
  readonly #vacuity: Vacuity | null;
  readonly #assertions: Assertions;
  readonly #liveness: BoundedLiveness | null;
  readonly #possible: PossibleSearch;
  readonly #unrolling: Unrolling;

  constructor(
    problem: Problem,
    machine: Machine,
    { solver, sat, runs }: Solving,
    options: SearchOptions,
    reporter: Reporter,
  ) {
    this.#problem = problem;
    this.#machine = machine;
    this.#solver = solver;
    this.#runs = runs;
    this.#options = options;
    this.#reporter = reporter;
    this.#vacuity =
      options.findVacuous === true
        ? new Vacuity(problem, machine, (assumptions, budget) => this.#check(assumptions, emptyChecks, budget))
        : null;
    this.#assertions = new Assertions(machine, solver, sat);
    machine.skolems = { define: (t) => this.#assertions.assert(t), latest: FALSE, made: [], approximated: null };
    this.#possible = new PossibleSearch(problem, machine);
    this.#liveness = problem.liveness.length === 0 ? null : new BoundedLiveness(problem, machine, options);
    this.crossCheck = options.crossCheck === false ? null : new BoundedCrossCheck(problem, machine, solver, options);
    this.open = new OpenChecks(problem, options.attempt ?? 0);
    this.#unrolling = {
      problem,
      machine,
      steps: this.#steps,
      assertions: this.#assertions,
      open: this.open,
      length: options.length,
      mayRaise: options.unwinds !== false,
      check: withLemmas((...query) => this.#check(...query), machine, this.#steps, solver, options),
      onPhase: (phase) => this.#progress(Math.max(0, this.#steps.length - 1), phase),
    };
  }

  /** Searches up to the bound, or until an error, a limit or a construct without an encoding ends the search. */
  async run(): Promise<void> {
    const watch = watchEncoding(this.#machine, this.#options.budget);
    try {
      await this.#unroll();
    } catch (error) {
      if (error instanceof EncodingCutShort) this.#stop({ kind: "unknown", reason: error.limit, detail: "" });
      else if (isUnsupported(error)) this.#giveUp({ detail: error.message, ...locationOf(error) });
      else if (isStackOverflow(error)) this.#giveUp({ detail: "an expression or value is nested too deeply" });
      else throw error;
    } finally {
      watch.stop();
    }
    this.warnings.push(...this.open.unconfirmed, ...(this.#liveness?.warnings() ?? []));
    const [first] = this.verdicts;
    const bottleneck = first?.kind === "unknown" && first.reason !== "incomplete" ? watch.bottleneck() : null;
    if (first?.kind === "unknown" && bottleneck !== null)
      this.verdicts[0] = { ...first, ...bottleneck, cause: "encoding" };
  }

  async #unroll(): Promise<void> {
    const { init, next } = this.#problem;
    if (init === null || next === null) throw new InternalError("there is something to unroll");
    this.#progress(0, "unroll");
    let step = this.#restricted(initialStep(this.#machine, init));
    if (!(await this.#enumerate(0, expansionTargets(this.#machine, this.#problem, step, true), [], step))) return;
    for (let k = 0; ; k++) {
      const expands = k < this.#options.length;
      const pruned = expands || k === 0 || this.#liveness !== null;
      step = this.#append(step, pruned);
      const possible = step.taken !== FALSE;
      if (!possible && k > 0) return this.#finish(k - 1, true);
      await this.crossCheck?.reached(this.#unrolling);
      const targets = this.open.encode((one) => stateTargets(this.#machine, one, step.state, k === 0));
      const started = (await this.#vacuity?.reached(step, targets, k === 0, pruned)) ?? possible;
      if (!started) return this.#finish(-1, true);
      if (k > 0)
        targets.push(...this.open.encode((one) => stepTargets(this.#machine, one, this.#state(k - 1), step.state)));
      const isConstrained = expands || this.#liveness !== null || !this.#possible.isEmpty;
      const ofConstraints: Target[] = [];
      const allowed = isConstrained ? this.#constraint(k, ofConstraints) : FALSE;
      targets.unshift(...ofConstraints); // TLC asks CONSTRAINTs of a state before its invariants
      const wanted = this.#possible.wanted(
        this.#steps.map((s) => s.state),
        allowed,
        targets,
      );
      const blocked: Term[] = [];
      // As in TLC, all states after k steps are looked at before one is expanded: where one is bad, Next is not needed.
      if (!(await this.#enumerate(k, targets, blocked))) return;
      const following = expands ? await this.#expand(k, next, allowed, blocked) : null;
      if (following === false) return;
      if (!(await this.#repetitions(allowed))) return this.#safetyFirst(k, following, allowed);
      if (!(await this.#witnesses(wanted))) return;
      if (this.open.isEmpty) await this.crossCheck?.unrolled(this.#steps.map((s) => s.state));
      if (this.#missed().length === 0 && this.#runs === null) this.depth = k;
      this.#progress(k, "solve", this.depth === k);
      if (following === null) return this.#finish(k, expands); // below the bound: nothing is expanded any more
      this.#assertions.assert(allowed);
      step = following;
    }
  }

  /** The step after `k` steps, from the states that are expanded; null if there are none, false if the search is over. */
  async #expand(k: number, next: Expr, allowed: Term, blocked: Term[]): Promise<Step | null | false> {
    if ((await this.#vacuity?.expanding(k, allowed)) === false || allowed === FALSE) return null;
    this.#progress(k, "unroll");
    const stepOf = async (action: Expr, problem: Problem): Promise<Step | false> => {
      const own = this.#restricted(nextStep(this.#machine, action, this.#state(k), this.#steps[k].chosenBefore));
      const step = this.#runs?.withOtherChoices(action, own) ?? own;
      return (await this.#enumerate(k, this.#targetsOfExpansion(problem, step, allowed), blocked, step)) && step;
    };
    if (this.#runs === null) return stepOf(next, this.open.rest);
    return this.#runs.step(k, this.open.rest, stepOf, async ({ taken }) => {
      const answer = taken === FALSE ? null : await this.#check([allowed, taken], enabledAction);
      return answer?.kind === "unknown" ? this.#stop(answer) : (answer?.kind ?? "unsat");
    });
  }

  #targetsOfExpansion(problem: Problem, step: Step, allowed: Term): readonly Target[] {
    const { terms } = this.#machine.m;
    const targets = expansionTargets(this.#machine, problem, step, false);
    return targets.map(({ term, parts, ...target }) => ({
      ...target,
      term: terms.and(allowed, term),
      ...(parts === undefined ? {} : { parts: parts.map((f) => ({ ...f, guard: terms.and(allowed, f.guard) })) }),
    }));
  }

  /** Asserts a step. Values that no behaviour has cost little in a state that is not expanded, and finding them costs
   *  much: it is not `pruned`. */
  #append(step: Step, pruned: boolean): Step {
    const taken = this.#assertions.take(step, pruned);
    this.#steps.push(taken);
    this.#machine.levels.set(taken.state, this.#steps.length);
    if (pruned && this.verdicts.length === 0)
      reviewRecordEncoding(this.#machine, this.#steps, this.#options.records, this.#options.length);
    return taken;
  }

  #restricted(step: Step): Step {
    this.#assertions.assert(...step.inputs);
    return step;
  }

  #finish(depth: number, complete: boolean): void {
    if (this.open.isEmpty && this.skipped === null && this.#runs === null) this.depth = depth;
    if (this.verdicts.length > 0) return;
    this.#reach = { extent: complete ? "all" : "bound", depth, within: constraintsOf(this.#problem) };
    if (this.#missed().length > 0) return;
    this.verdicts.push(...this.#possible.verdicts(Math.max(0, depth), complete));
    this.warnings.push(
      ...trueOfAll(this.#problem),
      ...(complete ? (this.#liveness?.findings() ?? []) : []),
      ...(this.#vacuity?.findings(depth, complete) ?? []),
    );
  }

  /** Ends the search at a construct without an encoding. */
  #giveUp(where: Pick<Omission, "detail" | "span">): void {
    this.#unsupported = [{ reason: "unsupported", ...where, depth: this.depth }];
    this.verdicts.push({ kind: "unknown", depth: this.depth, reason: "incomplete", ...where });
  }

  /** Returns the search's findings, coverage and omissions. Precondition: it has ended, or found an error. */
  evidence(): Evidence {
    const [problem, reach, missed] = [this.#problem, this.#reach, this.#missed()];
    if (reach === null) return withOmissions(evidenceOf(this.verdicts, untilStopped(problem, this.verdicts)), missed);
    const temporal = (this.#liveness?.names ?? []).map((name) => ({ kind: "temporal", name }) as const);
    const witnessed = this.verdicts.length === 0 ? idsOf("possible", checksOf(problem, "possible")) : [];
    const covered = cover([...safetyOf(problem), ...temporal, ...witnessed], reach);
    const finished = evidenceOf(this.verdicts, [{ ...covered, isSymbolic: true }]);
    return withOmissions(finished, missed.length > 0 ? missed : (this.#liveness?.omissions(reach.depth) ?? []));
  }

  /** Returns the omissions so far that may hide an error of any check. */
  #missed(): readonly Omission[] {
    const skipped = this.skipped?.diagnostic;
    return [
      ...this.open.omissions(this.depth, this.#reach?.depth ?? -1),
      ...this.#machine.omissions,
      ...(skipped === undefined ? [] : [{ reason: "undefined", detail: skipped.message, span: skipped.span } as const]),
      ...this.#unsupported,
    ];
  }

  #state(k: number): StateSym {
    return this.#steps[k].state;
  }

  /** When the state after `k` steps is expanded: CONSTRAINT there, ACTION_CONSTRAINT on the step to it. */
  #constraint(k: number, targets: Target[]): Term {
    const machine = this.#machine;
    const all = [restrictions(machine, this.#problem, this.#state(k), null)];
    if (k > 0) all.push(restrictions(machine, this.#problem, this.#state(k - 1), this.#state(k)));
    targets.push(...all.flatMap((r) => r.targets));
    return machine.m.terms.all(all.flatMap((r) => r.holds));
  }

  /** Finds counterexamples after `k` steps until there are none, or enough; `blocked` excludes those that are known.
   *  False if the search is over. */
  async #enumerate(
    k: number,
    targets: readonly Target[],
    blocked: Term[],
    following: Step | null = null,
  ): Promise<boolean> {
    const [skipped, others] = [true, undefined].map((isSkipped) => targets.filter((t) => t.isSkipped === isSkipped));
    const isFree = this.#machine.freeChoices !== null;
    if (!isFree && !(await this.#findSkipped(k, skipped, following))) return false;
    const search = new TargetSearch(this.#unrolling, isFree ? targets : others, following);
    for (;;) {
      const found = await search.next(blocked);
      if (found.kind === "unknown") return this.#stop(found);
      if (found.kind !== "counterexample")
        return found.kind === "empty" || this.#ends ? this.#noBehaviour(k) : this.#settleDoubts();
      if (this.#goesOn(found.verdict, found.isShortest)) continue;
      this.isShortest &&= found.isShortest;
      this.#add(k, found.verdict);
      if (this.#hasEnough()) return false;
      const states = this.#steps.map((s) => s.state);
      blocked.push(differs(this.#machine, this.#options.view, states, found.trace));
    }
  }

  /** Whether the search goes on without the check that this counterexample violates. */
  #goesOn(verdict: Verdict, isShortest: boolean): boolean {
    if (verdict.kind !== "violated") return false;
    const found = { ...evidenceOf([verdict]), engine: "bmc", solver: this.#solver.name, details: { isShortest } };
    if (this.#options.goesOn?.(found) !== true) return false;
    this.open.dropViolated(verdict.property);
    return true;
  }

  /** Whether `OpenChecks` ends the search, or a search with higher limits may decide a check that is open. */
  get #ends(): boolean {
    const restarts =
      !this.open.isEmpty && this.verdicts.length === 0 && raiseLimits(this.#machine, this.#options) !== null;
    return restarts || this.open.endsSearch;
  }

  /** Looks for the first undefined value, past which the search goes on. False if the search is over. */
  async #findSkipped(k: number, targets: readonly Target[], following: Step | null): Promise<boolean> {
    if (targets.length === 0 || this.skipped !== null) return true;
    const found = await new TargetSearch(this.#unrolling, targets, following).next([]);
    if (found.kind === "unknown") return this.#stop(found);
    if (found.kind !== "counterexample") return true;
    if (isAboutUndefined(found.verdict)) this.skipped = found.verdict;
    else this.#add(k, found.verdict);
    return this.skipped !== null;
  }

  /** Makes sure that the values which were exchanged so far may be. Throws OrderMatters if not. False if that is not
   *  known. */
  async #settleDoubts(): Promise<boolean> {
    const doubts = this.#machine.doubts.splice(0);
    const matters = this.#machine.m.terms.any(doubts.map(({ when }) => when));
    if (matters === FALSE) return true;
    const answer = await this.#check([matters], exchanges);
    if (answer.kind === "unknown") return this.#stop(answer);
    if (answer.kind === "sat") throw new OrderMatters([...new Set(doubts.flatMap((d) => d.exchanges))]);
    this.#assertions.assert(not(matters));
    return true;
  }

  /** Finds lassos and bad prefixes that end with the last step. False if the search is over. */
  async #repetitions(allowed: Term): Promise<boolean> {
    const liveness = this.#liveness;
    if (liveness === null) return true;
    const unrolled = {
      states: this.#steps.map((s) => s.state),
      allowed,
      check: (query: readonly Term[], workSeconds?: number) => this.#check(query, repetition, workSeconds),
      decode: (model: Assignment) => witnessedStates(this.#unrolling, model),
    };
    for (;;) {
      const found = await liveness.look(unrolled);
      if (found === null) return this.#settleDoubts();
      if (found.kind === "unknown" && !("depth" in found)) return this.#stop(found);
      if (found.kind === "violated") this.verdicts.push(found);
      if (this.#hasEnough()) return false;
    }
  }

  /** After a violation by a behaviour that stays in its last state: looks for an error after as many steps, counting the
   *  one that changes nothing, which is then reported instead, as by TLC. */
  async #safetyFirst(k: number, following: Step | null, allowed: Term): Promise<void> {
    const found = this.verdicts.at(-1);
    if (following === null || found === undefined || !staysAfter(found, k)) return;
    this.#assertions.assert(allowed);
    const { state } = this.#append(following, false);
    try {
      const targets = [
        ...stateTargets(this.#machine, this.#problem, state, false),
        ...stepTargets(this.#machine, this.#problem, this.#state(k), state),
      ];
      await this.#enumerate(k + 1, targets, []);
    } catch (error) {
      if (!isUnsupported(error)) throw error;
    }
    this.verdicts.splice(this.#options.maxErrors);
  }

  /** Whether no more counterexamples are wanted. Reports those so far, so that they survive a later limit. */
  #hasEnough(): boolean {
    const { verdicts, warnings, depth } = this;
    const stats = { solverSeconds: 0, terms: this.#machine.m.terms.size };
    const { onFound, solver, maxErrors } = this.#options;
    if (verdicts.length > 0)
      onFound?.({ ...this.evidence(), warnings, depth, stats, engine: "bmc", solver, details: {} });
    return verdicts.length >= maxErrors;
  }

  /** Adds an error after `k` steps, before behaviours that stay in a state from then on. */
  #add(k: number, verdict: Verdict): void {
    const late = this.verdicts.findIndex((v) => staysAfter(v, k - 1));
    this.verdicts.splice(late < 0 ? this.verdicts.length : late, 0, verdict);
  }

  /** Finds behaviours of the current length that make true what should be possible. False if the search is over. */
  async #witnesses(wanted: readonly Witness[]): Promise<boolean> {
    for (const { property, target } of wanted) {
      const answer = await this.#check([target.term], possibility);
      if (answer.kind === "unknown") return this.#stop(answer);
      const found = answer.kind === "sat" ? replayModel(this.#unrolling, target, answer.model, null) : null;
      if (found?.kind === "violated") this.#possible.found(property);
      else if (found?.kind === "unknown") return this.#stop(found);
    }
    return true;
  }

  /** The behaviours asserted so far contradict each other without anything bad: none has `k` steps. Also ends a search
   *  that `OpenChecks` ends. */
  #noBehaviour(k: number): false {
    this.#finish(Math.max(0, k - 1), true);
    return false;
  }

  async #check(assumptions: readonly Term[], { about, span }: Subject, workSeconds?: number): Promise<Answer> {
    const { profiler } = this.#options;
    const answer = (): Promise<Answer> => this.#answer(assumptions, workSeconds);
    return profiler === undefined ? answer() : profiler.ask(about, span, answer);
  }

  async #answer(assumptions: readonly Term[], workSeconds?: number): Promise<Answer> {
    const { budget } = this.#options;
    const reason = budget.spent();
    return reason === null ? this.#solver.check(assumptions, { budget, workSeconds }) : { kind: "unknown", reason };
  }

  #stop(answer: Extract<Answer, { kind: "unknown" }>): false {
    if (this.verdicts.length === 0)
      this.verdicts.push(unknownVerdict(answer.detail ?? "the solver gave no answer", this.depth, answer.reason));
    return false;
  }

  #progress(depth: number, phase: string, done = false): void {
    this.#reporter.step({
      depth,
      phase,
      done,
      seconds: this.#elapsed(),
      terms: this.#machine.m.terms.size,
      solver: this.#solver.name,
    });
  }
}

/** Whether the verdict has a behaviour that takes `k` steps and then stays in its last state. */
function staysAfter(verdict: Verdict, k: number): boolean {
  return verdict.kind === "violated" && verdict.trace.loop === k && verdict.trace.states.length === k + 1;
}
