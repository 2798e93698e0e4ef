// One breadth-first search in three phases. Compiling takes seconds and may fail, so the interpreter starts.
//
//   interpret  ->  compile, and catch up from Init  ->  the compiled search alone
//       ^                       |                                   |
//       +--- it goes on --------+                                   |
//       +--- a new one starts from Init, after a failure -----------+
//
// Only one search runs at a time. Until it is alone, the compiled one prints nothing, saves nothing and reports no level. It
// does report a new warning or violation, since those come from the explicit evaluator.
import { InternalError, invariant } from "../../../base/invariant.ts";
import { noSpan } from "../../../base/span.ts";
import { mayHave } from "../../../core/ir/effects.ts";
import type { CircuitSample } from "../../../core/trace/hint-path.ts";
import { tuning, type WorkLimit, workwatch } from "../../../runtime/index.ts";
import { markPhase } from "../../../runtime/mark-phase.ts";
import { engineDiagnostic } from "../../../semantics/verdict/catalogue.ts";
import type { Reporter } from "../../../semantics/verdict/report.ts";
import type { Unknown, Verdict } from "../../../semantics/verdict/verdict.ts";
import { searchedExpressions } from "../../shared/states/aspect.ts";
import type { Obstacle, Sightings } from "../../shared/states/counters.ts";
import { PausingInit } from "../../shared/states/initial-states.ts";
import type { SearchTools } from "../../shared/states/search-tools.ts";
import { BreadthFirstSearch, type Observe, type PausePoint } from "../breadth-first-search.ts";
import { type Checked, furthest } from "../checked.ts";
import type { CompilePlan } from "../compiled/compile-plan.ts";
import type { CompiledExpansion } from "../compiled/compiled-expansion.ts";
import {
  Disagreement,
  Exhausted,
  isLackOfResources,
  NoCircuit,
  needsCircuit,
  Outgrown,
  OverBudget,
  Postponed,
  Unavailable,
} from "../compiled/failures.ts";
import { speculationLimit } from "../compiled/speculation-limit.ts";
import type { Supervisor } from "../compiled/supervisor.ts";
import { type Checkpoints, totalsOf } from "../checkpoint/checkpoint.ts";
import { DiskFailure } from "../disk/disk.ts";
import type { BreadthFirstSettings } from "../explore-options.ts";
import { shardSlotsFor } from "../compiled/threads/group-sizes.ts";
import { withOwnTotals } from "../expansion/with-own-totals.ts";
import { announcingObstacles, obstaclesAfter } from "./announce-obstacles.ts";
import type { Attempt, Compiled } from "./attempt.ts";
import { AttemptSchedule, isWideInit } from "./attempt-schedule.ts";
import { Reports } from "./reports.ts";
import { Transcript } from "./transcript.ts";

/** Called after each level of each search; a verdict ends the hand-over. `isNew`: no search has reported that level. */
export type ObserveEach = (search: BreadthFirstSearch, isNew: boolean) => ReturnType<Observe>;

/** The search that has ended, and the result of its `run`. */
export interface Finished {
  readonly search: BreadthFirstSearch;
  readonly verdict: Verdict | null;
  readonly sample?: CircuitSample | undefined;
  readonly sightings?: Sightings | undefined;
}

/** A search, with the receiver of its output. */
interface Printing {
  readonly search: BreadthFirstSearch;
  readonly print: (text: string) => void;
}

interface Interpreter extends Printing {
  /** Absent unless it may pause within Init. */
  readonly init: PausingInit | undefined;
}

const prints = mayHave(["print"]);

/** Precondition: `obstaclesToCompiling` finds none. */
export class HandOver {
  readonly #tools: SearchTools;
  readonly #settings: BreadthFirstSettings;
  readonly #reporter: Reporter;
  readonly #observe: ObserveEach;
  readonly #mayPrint: boolean;
  readonly #limit: WorkLimit;
  readonly #schedule: AttemptSchedule;
  readonly #reports: Reports;
  readonly #transcript: Transcript;
  /** The searches that exist. While there are both, the interpreter is paused, and the compiled search catches up. */
  #interpreter: Interpreter | null = null;
  #compiled: (Compiled & Printing) | null = null;
  /** The inputs of the next compiled search: undefined before the first, and null if there will be none. */
  #plan: CompilePlan | null | undefined;
  /** Why the last one has failed, and the sample that it has left. */
  #obstacles: readonly Obstacle[] = [];
  #sample: CircuitSample | undefined;
  /** The most that an abandoned search had checked; null until there is one. */
  #checked: Checked | null = null;
  /** The expanded states of the latest checkpoint, and whether a compiled search has written it. */
  #saved: { readonly expanded: number; readonly isCompiled: boolean };

  constructor(tools: SearchTools, settings: BreadthFirstSettings, reporter: Reporter, observe: ObserveEach) {
    const [{ problem }, saved] = [tools, settings.checkpoints?.saved];
    this.#reports = new Reports(reporter, settings, () => this.#mayGetFaster);
    this.#tools = tools;
    this.#settings = { ...settings, ...this.#reports.callbacks, dropped: [] };
    this.#reporter = reporter;
    this.#observe = observe;
    this.#mayPrint = searchedExpressions(problem).some((e) => prints(problem.program, e));
    this.#limit = speculationLimit(workwatch(), settings.budget.memoryBytes);
    this.#schedule = new AttemptSchedule(settings);
    this.#transcript = new Transcript((text) => reporter.note(text));
    this.#saved = { expanded: totalsOf(saved).expanded, isCompiled: saved?.fingerprints === "features" };
  }

  async run(): Promise<Finished> {
    const { checkpoints, compile, keepsSample } = this.#settings;
    // only the search that has written a checkpoint can resume it
    const isForced = checkpoints?.saved == null ? compile === "always" : this.#saved.isCompiled;
    try {
      if (!isForced) this.#interpreter = this.#newInterpreter(true);
      else if (checkpoints?.saved != null && this.#mayPrint) this.#transcript.complete(this.#saved.expanded);
      let finished = isForced ? await this.#compile(null) : null;
      while (finished === null) finished = (await this.#interpret()) ?? (await this.#compile(this.#beginAttempt()));
      const { search, verdict } = finished;
      const sample = keepsSample === true ? (this.#compiled?.expansion.sample() ?? this.#sample) : undefined;
      if (verdict?.kind === "unknown") return { search, verdict: search.join(verdict, this.#checked), sample };
      const isComplete = verdict === null && search === this.#compiled?.search && search.reach.extent === "all";
      const sightings = isComplete ? this.#compiled?.expansion.watch.finish() : undefined;
      return { search, verdict, sample, sightings };
    } finally {
      await this.#interpreter?.search.abandon();
    }
  }

  /** Phase 1. Returns null if the interpreter has paused for an attempt. */
  async #interpret(): Promise<Finished | null> {
    this.#interpreter ??= this.#newInterpreter(false);
    const { search } = this.#interpreter;
    const verdict = await this.#run(this.#interpreter, (at) => this.#isAttemptDue(search, at));
    if (verdict === "paused") return null;
    this.#interpreter = null;
    return { search, verdict };
  }

  /** Phase 2: runs the compiled search up to the paused interpreter. Returns null if it has taken over, and goes on. Throws
   *  `NoCircuit` if the interpreter has to go on. */
  async #catchUp(compiled: Compiled & Printing, attempt: Attempt): Promise<Finished | null> {
    this.#transcript.hold();
    const verdict = await this.#run(compiled, (at) => this.#isDecided(attempt, at));
    if (verdict !== "paused" && verdict?.kind === "unknown") return this.#stopInterpreter(verdict);
    if (verdict === "paused" && !attempt.wasFaster(compiled)) throw new OverBudget();
    await this.#dropInterpreter();
    this.#transcript.release();
    return verdict === "paused" ? null : { search: compiled.search, verdict };
  }

  /** Phase 3. Throws `NoCircuit`. */
  async #runAlone(compiled: Compiled & Printing): Promise<Finished> {
    const { search } = compiled;
    const verdict = await this.#run(compiled, () => false);
    invariant(verdict !== "paused", "a search pauses only on request");
    if (verdict?.kind === "unknown" && this.#wouldInterpreterFit(search, verdict)) throw new Exhausted("memory");
    return { search, verdict };
  }

  /** Phases 2 and 3, with each plan that may succeed. Returns null if the interpreter has to go on. Without an attempt,
   *  there is no interpreter and no budget. */
  async #compile(attempt: Attempt | null): Promise<Finished | null> {
    // loaded on demand, with the encoder
    const { firstPlan, nextPlan, resumingPlan } = await import("../compiled/compile-plan.ts");
    const { CompiledExpansion } = await import("../compiled/compiled-expansion.ts");
    for (;;) {
      try {
        this.#plan ??=
          resumingPlan(this.#settings.checkpoints) ?? firstPlan(this.#tools, this.#limit, this.#settings.sample);
        const compiled = this.#newCompiled(CompiledExpansion, this.#plan, attempt);
        const early = attempt === null || this.#interpreter === null ? null : await this.#catchUp(compiled, attempt);
        return early ?? (await this.#runAlone(compiled));
      } catch (failure) {
        // the features of a checkpoint cannot be read
        if (failure instanceof DiskFailure)
          return { search: this.#newInterpreter(false).search, verdict: failure.verdict(-1) };
        if (!(failure instanceof NoCircuit)) throw failure;
        const next = this.#plan == null ? null : nextPlan(this.#plan, failure);
        if (this.#plan?.saved !== undefined) this.#giveUpResuming(failure, next !== null);
        const isWaiting = failure instanceof Postponed && this.#interpreter?.search.isInInit === true;
        const isOver = next === null || isWaiting || failure instanceof OverBudget;
        if (isOver) this.#endAttempt(attempt, failure);
        await this.#dropCompiled(failure, next);
        if (isOver) return null;
      }
    }
  }

  async #run({ search, print }: Printing, isPauseDue: (at: PausePoint) => boolean): Promise<Verdict | null | "paused"> {
    const endDiversion = this.#tools.divertOutput(print);
    try {
      return await search.runUntil(isPauseDue, () => this.#observe(search, this.#isNew(search)));
    } finally {
      endDiversion();
    }
  }

  #isNew(search: BreadthFirstSearch): boolean {
    const isOwner = search === (this.#interpreter ?? this.#compiled)?.search;
    return isOwner && this.#reports.isNew(search);
  }

  /** The first search may resume the checkpoint, and pause within Init. */
  #newInterpreter(isFirst: boolean): Interpreter {
    const { init: predicate, program } = this.#tools.problem;
    const { workers, eagerThreads } = this.#settings;
    const mayPause = isFirst && predicate !== null && !prints(program, predicate);
    const init = mayPause ? new PausingInit(this.#tools.evaluator, predicate, isWideInit) : undefined;
    const printedStates = this.#transcript.states;
    // each helper has to warm up an evaluator, in vain if the compiled search takes over
    const awaitsCircuit = (): boolean =>
      eagerThreads !== true && this.#plan !== null && search.expansion.seconds < tuning.compiled.alone;
    const settings: BreadthFirstSettings = {
      ...this.#settings,
      checkpoints: this.#checkpointsOf(() => search, isFirst),
      pausingInit: init,
      staysAlone: () => search.expanded < printedStates || awaitsCircuit(),
    };
    const reporter = this.#reports.reporterFor(() => this.#isNew(search));
    const search: BreadthFirstSearch = new BreadthFirstSearch(
      isFirst ? this.#tools : withOwnTotals(this.#tools, workers),
      settings,
      announcingObstacles(reporter, settings, () => this.#obstacles),
    );
    return { search, init, print: this.#transcript.printerFor(() => search.expansion.position) };
  }

  /** Throws `NoCircuit`. */
  #newCompiled(Expansion: typeof CompiledExpansion, plan: CompilePlan, attempt: Attempt | null): Compiled & Printing {
    const { budget, workers } = this.#settings;
    const settings: BreadthFirstSettings = {
      ...this.#settings,
      // the interpreter keeps its states, in case it has to go on
      budget: budget.child({ memoryBytes: budget.memoryBytes - (this.#interpreter?.search.bytes ?? 0) }),
      shardSlots: shardSlotsFor(workers),
      checkpoints: this.#checkpointsOf(() => search, plan.saved !== undefined),
    };
    const reporter = this.#reports.reporterFor(() => this.#isNew(search), "compiling");
    // the first states say little about the traps
    const obstacles = (): readonly Obstacle[] =>
      this.#interpreter === null ? (this.#compiled?.expansion.traps ?? []) : [];
    const search: BreadthFirstSearch = new BreadthFirstSearch(
      this.#tools,
      settings,
      announcingObstacles(reporter, settings, obstacles, tuning.compiled.noteDelay),
      (store, hooks, atoms) =>
        new Expansion(this.#tools, store, settings, hooks, atoms, this.#supervisor(attempt), plan),
    );
    const { expansion } = search;
    invariant(expansion instanceof Expansion, "a search keeps the expansion that it is given");
    this.#compiled = { search, expansion, print: this.#transcript.printerFor(() => search.expansion.position) };
    return this.#compiled;
  }

  #supervisor(attempt: Attempt | null): Supervisor {
    return {
      limit: this.#limit,
      interpreter: () => this.#interpreter?.search ?? null,
      workLeft: () => {
        if (attempt === null || this.#compiled === null) return Infinity;
        return this.#interpreter === null
          ? attempt.leftToCompile(this.#compiled)
          : attempt.leftToCatchUp(this.#compiled);
      },
      check: () => {
        // Init has no limit, since the interpreter would need longer for its rest
        if (attempt === null || this.#compiled === null || this.#compiled.search.isInInit) return;
        if (this.#interpreter === null) attempt.checkAlone(this.#compiled);
        else if (!this.#isDecided(attempt, "within level")) attempt.checkCatchingUp(this.#compiled);
      },
    };
  }

  /** A search saves once it is alone, and has passed the latest checkpoint. */
  #checkpointsOf(searchOf: () => BreadthFirstSearch, resumes: boolean): Checkpoints | undefined {
    const { checkpoints } = this.#settings;
    if (checkpoints === undefined) return undefined;
    const isCompiled = (): boolean => searchOf() === this.#compiled?.search;
    const maySave = (): boolean =>
      !(isCompiled() && this.#interpreter !== null) && searchOf().expanded >= this.#saved.expanded;
    const save: Checkpoints["save"] = (write) => {
      if (!maySave()) return;
      checkpoints.save(write);
      this.#saved = { expanded: searchOf().expanded, isCompiled: isCompiled() };
    };
    return {
      ...checkpoints,
      saved: resumes ? checkpoints.saved : null,
      isDue: () => maySave() && checkpoints.isDue(),
      save,
    };
  }

  #isAttemptDue(interpreter: BreadthFirstSearch, at: PausePoint): boolean {
    if (this.#plan === null || at === "level expanded" || interpreter.expanded === 0) return false;
    if (at === "within level") {
      // see NOTE(transcript)
      if (this.#mayPrint && interpreter.isShared) return false;
      // the point would depend on timing, and the counted work in a portfolio must not
      if (this.#settings.grant !== undefined && interpreter.expansion.rate !== null) return false;
    }
    return this.#schedule.isDue(interpreter);
  }

  #beginAttempt(): Attempt {
    invariant(this.#interpreter !== null, "an attempt follows a pause of the interpreter");
    const { search, init } = this.#interpreter;
    if (this.#mayPrint && !search.isInInit) this.#transcript.complete(search.expanded);
    return this.#schedule.begin(search, init?.paused ?? null);
  }

  /** Whether the compiled search has caught up, and was faster. The first circuit is often stale, so a slower one may go on
   *  to the end of the interpreter's level, which no search has reported yet. */
  #isDecided(attempt: Attempt, at: PausePoint): boolean {
    const [compiled, target] = [this.#compiled, this.#interpreter?.search.expanded ?? 0];
    if (compiled === null || compiled.search.isInInit || compiled.search.expanded < target) return false;
    return attempt.wasFaster(compiled) || (at === "level expanded" && compiled.search.expanded > target);
  }

  /** Whether the search may yet be compiled, or has only just been. */
  get #mayGetFaster(): boolean {
    return this.#plan !== null && (this.#compiled?.expansion.searchSeconds ?? 0) < tuning.compiled.settledAfter;
  }

  /** Ends the hand-over if a limit of the run has ended the catching up. After any other `unknown`, it throws `NoCircuit`. */
  async #stopInterpreter(limit: Unknown): Promise<Finished> {
    if (limit.reason === "memory") throw new Exhausted("memory");
    if (limit.reason === "incomplete") throw new NoCircuit(limit.detail ?? "the compiled search has no answer");
    const [interpreter, compiled] = [this.#interpreter?.search, this.#compiled?.search];
    invariant(interpreter !== undefined && compiled !== undefined, "both searches exist while one catches up");
    // within Init there is no checkpoint, and the compiled search has usually checked more states
    if (interpreter.isInInit && compiled.statistics().distinct > interpreter.statistics().distinct) {
      this.#transcript.release();
      return { search: compiled, verdict: limit };
    }
    this.#checked = furthest(this.#checked, compiled.checked);
    await compiled.abandon();
    const verdict = await interpreter.stop(limit);
    this.#interpreter = null;
    return { search: interpreter, verdict };
  }

  async #dropInterpreter(): Promise<void> {
    const search = this.#interpreter?.search;
    this.#interpreter = null;
    if (search !== undefined) this.#checked = furthest(this.#checked, search.checked);
    await search?.abandon();
  }

  /** Whether the memory has ended the compiled search, and the interpreter would have considerably more of it. */
  #wouldInterpreterFit(search: BreadthFirstSearch, { reason, cause }: Unknown): boolean {
    if (reason !== "memory" || cause === "unconfirmed" || search.hasLasso || search.isResumed) return false;
    const { overhead, packedState } = tuning.compiled.memory;
    const [{ store, graph, expansion, settings }, { memoryBytes }] = [search, this.#settings.budget];
    const rows = store.current.bytes + store.next.bytes + graph.stateBytes;
    const saved = expansion.bytes + Math.max(0, rows - packedState * (store.queued + graph.size));
    // its own limit is less by the memory that the first interpreter had
    return saved + memoryBytes - settings.budget.memoryBytes > overhead * memoryBytes;
  }

  /** Records why the interpreter goes on, and warns of a refuted circuit. */
  #endAttempt(attempt: Attempt | null, failure: NoCircuit): void {
    const expansion = this.#compiled?.expansion;
    markPhase?.(`no circuit: ${failure.message}`);
    this.#schedule.end((attempt?.worked() ?? 0) - (expansion?.freeSeconds ?? 0), expansion?.stall != null);
    this.#obstacles = obstaclesAfter(failure, expansion, this.#schedule.wasted);
    if (failure instanceof OverBudget) this.#sample = expansion?.sample() ?? this.#sample;
    // the hints drop a sample with which compiling has exhausted its time or memory
    if (failure instanceof Exhausted && this.#plan?.sample) this.#sample = { ...this.#plan.sample, states: [] };
    if (!(failure instanceof Disagreement)) return;
    this.#settings.checkpoints?.discard("features");
    const warning = engineDiagnostic("W630", { problem: failure.message }, noSpan);
    if (globalThis.process?.env.TALUS_FAIL_ON_CONTRADICTION !== undefined) throw new InternalError(warning.message);
    this.#tools.warn(warning);
    this.#sample = undefined;
  }

  /** Abandons a compiled search that has failed. */
  async #dropCompiled(failure: NoCircuit, next: CompilePlan | null): Promise<void> {
    const [compiled, wasAlone] = [this.#compiled, this.#interpreter === null];
    // a resumed run would fail in the same place, so a series of short runs would never pass that checkpoint
    if (this.#saved.isCompiled && !isLackOfResources(failure)) {
      this.#saved = { expanded: 0, isCompiled: false };
      this.#settings.checkpoints?.keepUntilPassed();
    }
    if (compiled !== null) this.#checked = furthest(this.#checked, compiled.search.checked);
    if (failure instanceof Disagreement) {
      // only its violations were replayed
      this.#checked &&= { ...this.#checked, depth: -1 };
      if (wasAlone) this.#reports.forget();
    }
    this.#transcript.discard();
    this.#plan = next;
    this.#compiled = null;
    await compiled?.search.abandon();
  }

  /** A search that has outgrown its domains would do so again when resumed, so it starts from Init. One that fails
   *  otherwise before its first circuit, or lacks a resource, keeps that checkpoint, unless it has only initial states. */
  #giveUpResuming(failure: NoCircuit, hasNextPlan: boolean): void {
    const hasRun = (this.#compiled?.expansion.work.circuits ?? 0) > 0;
    const isFinal = failure instanceof Unavailable || (!hasRun && !hasNextPlan && !(failure instanceof Outgrown));
    if (isFinal && totalsOf(this.#settings.checkpoints?.saved).expanded > 0) throw needsCircuit(failure.obstacle);
    this.#reporter.note(`The resumed search starts again from Init: ${failure.message}.`);
    this.#reports.forget();
  }
}
