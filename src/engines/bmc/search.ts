import { stopwatch, tuning } from "../../runtime/index.ts";
import { InternalError } from "../../base/invariant.ts";
import { isStackOverflow } from "../../base/is-stack-overflow.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import type { SatOptions } from "../../solver/sat-solver.ts";
import type { Answer, Solver } from "../../solver/solver.ts";
import {
  type Machine,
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
import { FALSE, type Term } from "../../solver/term/term-table.ts";
import { withLemmas } from "./bounded-lemmas.ts";
import { BoundedLiveness } from "./bounded-liveness.ts";
import { trueOfAll } from "../../semantics/temporal/true-of-all.ts";
import type { CheckOptions, Reporter } from "../../semantics/verdict/report.ts";
import { Assertions } from "../../../encodings/unrolling/assertions.ts";
import { EncodingCutShort, watchEncoding } from "../../../encodings/unrolling/watch-encoding.ts";
import { BoundedCrossCheck } from "./bounded-cross-check.ts";
import { BoundedGoals } from "./bounded-goals.ts";
import { givenByInit } from "./given-by-init.ts";
import { PossibleSearch, type Witness } from "./possible.ts";
import { emptyChecks, type Subject } from "./subject.ts";
import { Vacuity } from "./vacuity.ts";
import { OpenChecks } from "./open-checks.ts";
import { Queries } from "./queries.ts";
import { type RecordEncoding, reviewRecordEncoding } from "./record-growth.ts";
import { SearchOver, SearchResult, staysAfter } from "./search-result.ts";
import type { Unrolling } from "./target-search.ts";
import type { RandomRuns } from "./random-runs.ts";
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

/** The formulas about the behaviours of exactly `k` steps. */
interface Depth {
  readonly k: number;
  /** The possible errors in the last state, and in the step to it. */
  readonly targets: readonly Target[];
  /** The constraints hold there, so that the last state is expanded. */
  readonly allowed: Term;
  readonly witnesses: readonly Witness[];
  /** Excludes the counterexamples of this depth that are known. */
  readonly blocked: Term[];
}

/** One run of bounded model checking: the behaviours so far as a list of guarded states, asserted step by step. This
 *  class builds the formulas, and `Queries` solves them and decodes their models. */
export class Search {
  readonly result: SearchResult;
  readonly crossCheck: BoundedCrossCheck | null;
  readonly goals: BoundedGoals | null;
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
  readonly #queries: Queries;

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
    const check: Unrolling["check"] = (...query) => this.#check(...query);
    this.#vacuity =
      options.findVacuous === true
        ? new Vacuity(problem, machine, (assumptions, budget) => check(assumptions, emptyChecks, budget))
        : null;
    this.#assertions = new Assertions(machine, solver, sat);
    machine.skolems = { define: (t) => this.#assertions.assert(t), latest: FALSE, made: [], approximated: null };
    this.#possible = new PossibleSearch(problem, machine);
    this.#liveness = problem.liveness.length === 0 ? null : new BoundedLiveness(problem, machine, options);
    this.crossCheck = options.crossCheck === false ? null : new BoundedCrossCheck(problem, machine, solver, options);
    const open = new OpenChecks(problem, options.attempt ?? 0);
    this.result = new SearchResult(problem, machine, open, this.#liveness);
    const unrolling: Unrolling = {
      problem,
      machine,
      steps: this.#steps,
      assertions: this.#assertions,
      open,
      length: options.length,
      mayRaise: options.unwinds !== false,
      check: withLemmas(check, machine, this.#steps, solver, options),
      onPhase: (phase) => this.#progress(Math.max(0, this.#steps.length - 1), phase),
    };
    this.#unrolling = unrolling;
    this.goals = options.watch === undefined ? null : new BoundedGoals(options.watch.goals, unrolling, options.budget);
    const onExhausted = (depth: number): void => this.#finish(depth, true);
    this.#queries = new Queries({ unrolling, result: this.result, options, solver, check, onExhausted });
  }

  /** Searches up to the bound, or until an error, a limit or a construct without an encoding ends the search. */
  async run(): Promise<void> {
    const { result } = this;
    const watch = watchEncoding(this.#machine, this.#options.budget);
    try {
      await this.#search();
    } catch (error) {
      if (error instanceof EncodingCutShort) result.addLimit({ kind: "unknown", reason: error.limit, detail: "" });
      else if (isUnsupported(error)) result.addUnsupported({ detail: error.message, ...locationOf(error) });
      else if (isStackOverflow(error)) {
        this.#machine.isTooDeep = true; // the stack may end before `Limits.recursion` does
        result.addUnsupported({ detail: "an expression or value is nested too deeply" });
      } else if (!(error instanceof SearchOver)) throw error;
    } finally {
      watch.stop();
    }
    result.warnings.push(...result.open.unconfirmed, ...(this.#liveness?.warnings() ?? []));
    const [first] = result.verdicts;
    const bottleneck = first?.kind === "unknown" && first.reason !== "incomplete" ? watch.bottleneck() : null;
    if (first?.kind === "unknown" && bottleneck !== null)
      result.verdicts[0] = { ...first, ...bottleneck, cause: "encoding" };
  }

  /** As in TLC, all states after `k` steps are checked before one is expanded: where one is bad, Next is not needed. */
  async #search(): Promise<void> {
    const { init, next } = this.#problem;
    if (init === null || next === null) throw new InternalError("there is something to unroll");
    let step = await this.#start(init);
    for (let k = 0; ; k++) {
      const depth = await this.#unroll(k, step);
      if (depth === null) return this.#finish(k - 1, true);
      await this.#queries.findErrors(k, depth.targets, depth.blocked, null);
      const following = await this.#expand(depth, next);
      await this.#findLassos(depth, following);
      await this.#queries.findWitnesses(this.#possible, depth.witnesses);
      await this.#completeDepth(k);
      if (following === null) return this.#finish(k, k < this.#options.length);
      this.#assertions.assert(depth.allowed);
      step = following;
    }
  }

  /** Returns the step to the initial states, after a search for errors in evaluating Init. */
  async #start(init: Expr): Promise<Step> {
    this.#progress(0, "unroll");
    const step = this.#restricted(initialStep(this.#machine, init));
    await this.#queries.findErrors(0, expansionTargets(this.#machine, this.#problem, step, true), [], step);
    return step;
  }

  /** Asserts step `k`, and encodes the checks after it. Returns null if no behaviour takes it. */
  async #unroll(k: number, step: Step): Promise<Depth | null> {
    const [machine, { open }] = [this.#machine, this.result];
    const isNeededLater = k < this.#options.length || this.#liveness !== null;
    const pruned = k === 0 ? this.#options.prunesInitial !== false : isNeededLater;
    const taken = this.#append(step, pruned);
    const isPossible = taken.taken !== FALSE;
    if (!isPossible && k > 0) return null;
    await this.crossCheck?.reached(this.#unrolling);
    const targets = open.encode((one) => stateTargets(machine, one, taken.state, k === 0));
    if (k === 0 && tuning.bounded.trustsInit > 0)
      for (const fact of givenByInit(machine, open.rest, taken.state)) this.#assertions.addLemma(fact);
    if (!((await this.#vacuity?.reached(taken, targets, k === 0, pruned)) ?? isPossible)) return null;
    if (k > 0) targets.push(...open.encode((one) => stepTargets(machine, one, this.#state(k - 1), taken.state)));
    const ofConstraints: Target[] = [];
    const allowed = isNeededLater || !this.#possible.isEmpty ? this.#constraint(k, ofConstraints) : FALSE;
    targets.unshift(...ofConstraints); // TLC asks CONSTRAINTs of a state before its invariants
    const states = this.#steps.map((s) => s.state);
    return { k, targets, allowed, witnesses: this.#possible.wanted(states, allowed, targets), blocked: [] };
  }

  /** Returns the following step, after a search for deadlocks and for errors in evaluating Next. Returns null at the
   *  bound, and if no state is expanded. */
  async #expand({ k, allowed, blocked }: Depth, next: Expr): Promise<Step | null> {
    if (k >= this.#options.length) return null;
    if ((await this.#vacuity?.expanding(k, allowed)) === false || allowed === FALSE) return null;
    this.#progress(k, "unroll");
    const stepOf = async (action: Expr, problem: Problem): Promise<Step> => {
      if (this.#machine.expansions !== null) this.#machine.expansions.depth = k;
      const own = this.#restricted(nextStep(this.#machine, action, this.#state(k), this.#steps[k].chosenBefore));
      const step = this.#runs?.withOtherChoices(action, own) ?? own;
      await this.#queries.findErrors(k, this.#targetsOfExpansion(problem, step, allowed), blocked, step);
      return step;
    };
    const { rest } = this.result.open;
    if (this.#runs === null) return stepOf(next, rest);
    return this.#runs.step(k, rest, stepOf, (step) => this.#queries.isEnabled(step, allowed));
  }

  async #findLassos(depth: Depth, following: Step | null): Promise<void> {
    if (this.#liveness === null) return;
    try {
      await this.#queries.findLassos(this.#liveness, depth.allowed);
    } catch (error) {
      if (error instanceof SearchOver && following !== null) await this.#safetyFirst(depth, following);
      throw error;
    }
  }

  /** After a violation by a behaviour that stays in its last state: looks for an error after as many steps, counting the
   *  one that changes nothing, which is then reported instead, as by TLC. */
  async #safetyFirst({ k, allowed }: Depth, following: Step): Promise<void> {
    const found = this.result.verdicts.at(-1);
    if (found === undefined || !staysAfter(found, k)) return;
    this.#assertions.assert(allowed);
    const { state } = this.#append(following, false);
    try {
      const targets = [
        ...stateTargets(this.#machine, this.#problem, state, false),
        ...stepTargets(this.#machine, this.#problem, this.#state(k), state),
      ];
      await this.#queries.findErrors(k + 1, targets, [], null);
    } catch (error) {
      if (!(error instanceof SearchOver || isUnsupported(error))) throw error;
    }
    this.result.verdicts.splice(this.#options.maxErrors);
  }

  /** Cross-checks and reports depth `k`, and tries the goals there. The next step would exclude the behaviours that end
   *  here. */
  async #completeDepth(k: number): Promise<void> {
    const { result } = this;
    if (result.open.isEmpty) await this.crossCheck?.unrolled(this.#steps.map((s) => s.state));
    if (result.missed().length === 0 && this.#runs === null) result.depth = k;
    this.#progress(k, "solve", result.depth === k);
    if (result.depth === k && result.verdicts.length === 0) await this.goals?.decide(k);
  }

  /** Concludes a search of `depth` steps. `complete`: no behaviour is longer. */
  #finish(depth: number, complete: boolean): void {
    const { result } = this;
    if (result.open.isEmpty && result.skipped === null && this.#runs === null) result.depth = depth;
    if (result.verdicts.length > 0) return;
    result.reach = { extent: complete ? "all" : "bound", depth, within: constraintsOf(this.#problem) };
    if (result.missed().length > 0) return;
    if (complete) this.goals?.exhausted(depth);
    result.verdicts.push(...this.#possible.verdicts(Math.max(0, depth), complete));
    result.facts.push(...(this.#vacuity?.facts() ?? []));
    result.warnings.push(...trueOfAll(this.#problem), ...(this.#vacuity?.findings(depth, complete) ?? []));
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
    if (pruned && this.result.verdicts.length === 0)
      reviewRecordEncoding(this.#machine, this.#steps, this.#options.records, this.#options.length);
    return taken;
  }

  #restricted(step: Step): Step {
    this.#assertions.assert(...step.inputs);
    return step;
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

  async #check(assumptions: readonly Term[], { about, span }: Subject, workSeconds?: number): Promise<Answer> {
    const { profiler } = this.#options;
    const answer = (): Promise<Answer> => this.#answer(assumptions, workSeconds);
    return profiler === undefined ? answer() : profiler.ask(about, span, answer);
  }

  async #answer(assumptions: readonly Term[], workSeconds?: number): Promise<Answer> {
    const { budget } = this.#options;
    const reason = budget.spent();
    const limits = { budget, workSeconds, steps: this.#steps.length - 1 };
    return reason === null ? this.#solver.check(assumptions, limits) : { kind: "unknown", reason };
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
