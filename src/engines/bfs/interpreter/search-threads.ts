// Distributes a breadth-first search over threads.
// - The coordinator is this thread, and the helpers are worker threads. They start only once a level is worth sharing.
// - A round expands a part of one level, in batches that each thread claims from a shared counter.
// - No more of them start than there are processors. The counted work follows `workers` all the same.
// - Under a grant, the search is one strategy of a portfolio, which decides how many threads it may use.
// - Counted work depends on timing once helpers run, so a flat rate per state replaces it (see flat-rate.ts).
import { invariant } from "../../../base/invariant.ts";
import { evaluationSecondsLeft, LimitReached, muteWork, tuning, workwatch } from "../../../runtime/index.ts";
import { markPhase } from "../../../runtime/mark-phase.ts";
import { nextTurn } from "../../../runtime/next-turn.ts";
import { threadsAtOnce } from "../../../runtime/threads-at-once.node.ts";
import type { Counts } from "../../shared/states/counters.ts";
import { isExitRequested } from "../../shared/states/exit-request.ts";
import type { Finding } from "../../shared/states/finding.ts";
import type { SearchTools } from "../../shared/states/search-tools.ts";
import type { SharedSearch } from "../../shared/states/shared-search.ts";
import { totalsOf } from "../checkpoint/checkpoint.ts";
import { DiskFailure } from "../disk/disk.ts";
import type { Expansion, SearchHooks } from "../expansion/expansion.ts";
import { Explorer } from "./explorer.ts";
import { FlatRate, type Totals } from "../expansion/flat-rate.ts";
import { Helpers } from "./threads/helpers.ts";
import type { AtomPlan } from "../liveness/atom-plan.ts";
import { OrderedCommit } from "./threads/ordered-commit.ts";
import type { SpeculativeRound } from "./threads/speculation.ts";
import { type QueuedBatch, smallBatch } from "../store/state-batches.ts";
import type { Edges } from "../store/state-graph.ts";
import type { StateStore } from "../store/state-store.ts";
import type { BreadthFirstSettings } from "../explore-options.ts";

/** A level is worth sharing with other threads if it has this many states, or takes this many work seconds. */
const minSharedLevel = 1_000;
const minSharedSeconds = 0.04;

/** The threads of a search. They expand the queue in rounds; between two rounds the helpers are idle, and the store holds
 *  all states, so it can be saved. */
export class SearchThreads implements Expansion {
  readonly tools: SearchTools;
  readonly explorer: Explorer;
  readonly helpers: Helpers;
  /** Null until a round is shared under a VIEW. */
  ordered: OrderedCommit | null = null;
  /** The flat rate that replaces work counting once the helpers start. */
  rate: FlatRate | null = null;
  /** The limit that ended the last round between two states. A limit that leaves a state half expanded is thrown
   *  instead. */
  limit: LimitReached | null = null;
  readonly #shared: SharedSearch;
  readonly #store: StateStore;
  readonly #settings: BreadthFirstSettings;
  readonly #hooks: SearchHooks;
  /** The totals of the checkpoint, for which this run has done no work. */
  readonly #resumed: Totals;
  readonly #workOfAll = workwatch();
  #workAside = 0;
  /** The first error of any thread, which is thrown at the end of the round. */
  #failure: unknown = null;
  #initialStates = 0;
  /** The work seconds before the first state was expanded. */
  #initialWork = 0;
  /** The number of helpers in this round; null if its level is too small to share. */
  #activeHelpers: number | null = null;
  /** The first batch that the round leaves to the next one, if it has ended between two batches. */
  #firstLeft = Infinity;
  /** The work seconds that have not gone into expanding states, and the totals before the first was expanded. */
  #baseline: Totals & { readonly work: number };
  /** The work per state just before sharing began. */
  #rateAlone: number | null = null;
  /** How often the budget was found spent in the middle of a state. */
  #overdueChecks = 0;
  #failedResizes = 0;
  #unmute = (): void => {};

  constructor(
    tools: SearchTools,
    store: StateStore,
    settings: BreadthFirstSettings,
    atoms: AtomPlan | null,
    hooks: SearchHooks,
  ) {
    this.tools = tools;
    this.#shared = tools.facts.shared;
    this.#store = store;
    this.#settings = settings;
    this.#hooks = hooks;
    this.#resumed = totalsOf(settings.checkpoints?.saved);
    this.#baseline = { work: 0, ...this.#resumed };
    this.explorer = new Explorer({
      tools,
      set: store.set,
      codec: store.codec,
      thread: 0,
      firstNumber: totalsOf(settings.checkpoints?.saved).distinct,
      room: () => this.#requireRoom(),
      look: () => this.#checkBudget(),
      pathTo: (position) => store.pathTo(position),
      maxViolations: settings.maxViolations,
      dropsChecks: settings.goesOn !== undefined,
      eagerThreads: settings.eagerThreads,
      atoms,
      onState: settings.onState,
      onLeftOut: settings.onLeftOut,
    });
    this.helpers = new Helpers(settings.workers, {
      full: () => void this.#makeRoom(),
      note: hooks.note,
      warning: tools.warn,
      news: (thread, news) => store.codec.learn(thread, news),
    });
  }

  get counts(): readonly Counts[] {
    return [this.explorer.counts, ...this.helpers.counts, ...(this.ordered?.counts ?? [])];
  }

  get discovered(): number {
    const mayHelpersQueue = this.helpers.started && this.tools.problem.view === null;
    return mayHelpersQueue ? this.#shared.distinct : this.#store.predecessors.size + this.explorer.waiting;
  }

  get diameter(): number {
    return Math.max(this.tools.facts.diameter, this.helpers.diameter);
  }

  get bytes(): number {
    return this.explorer.bytes + this.helpers.bytes + (this.ordered?.bytes ?? 0);
  }

  get isShared(): boolean {
    return this.helpers.counts.length > 0;
  }

  get position(): number {
    return this.explorer.position;
  }

  get seconds(): number {
    return this.#workOfAll() - this.#workAside;
  }

  suspend(): () => void {
    this.#unmute();
    this.#unmute = () => {};
    const worked = workwatch();
    return () => {
      this.#workAside += worked();
      if (this.rate !== null) this.#unmute = muteWork();
    };
  }

  /** Queues the initial states. */
  start(): Finding | null {
    try {
      return this.explorer.start(this.#settings.pausingInit?.states);
    } finally {
      // a violation may end the search, whose counts must not depend on a pause
      if (this.#settings.pausingInit?.paused == null) this.#collectOwnStates();
      else this.#store.add(this.explorer.takeStates());
      this.#initialStates = this.#store.queued;
      this.#initialWork = this.seconds;
      this.#baseline = { work: this.#initialWork, expanded: 0, generated: this.#shared.generated };
    }
  }

  /** Runs work between two levels, such as a search for cycles, and keeps it out of the sample for the flat rate. */
  async betweenLevels<T>(work: () => Promise<T>): Promise<T> {
    const worked = workwatch();
    const result = await work();
    this.#baseline = { ...this.#baseline, work: this.#baseline.work + worked() };
    return result;
  }

  /** The counted work of expanding one state, on average. */
  get secondsPerState(): number {
    return (this.seconds - this.#initialWork) / Math.max(1, this.#shared.expanded - this.#resumed.expanded);
  }

  /** Returns the threads that a level of this size can keep busy. */
  threadsFor(size: number): number {
    return this.#isWorthSharing(size) && this.#settings.startHelper !== undefined ? this.#maxThreads : 1;
  }

  get usesFlatRate(): boolean {
    return this.rate !== null || (this.#isWorthSharing(this.#store.current.size) && this.#isSharingDue);
  }

  get #maxThreads(): number {
    const { workers, maxInterpreters = workers, eagerThreads } = this.#settings;
    return eagerThreads === true ? workers : Math.min(workers, maxInterpreters);
  }

  /** Under a grant only the size counts, since the threads would be taken from other strategies. */
  #isWorthSharing(size: number): boolean {
    if (size >= minSharedLevel) return true;
    return this.#settings.grant === undefined && size > smallBatch && size * this.#ownRate >= minSharedSeconds;
  }

  /** The work of one thread for a state. Unlike the flat rate, it does not change when sharing begins. */
  get #ownRate(): number {
    return this.#rateAlone ?? this.secondsPerState;
  }

  /** Expands states from the front of the queue, which are `steps` from an initial state; returns the errors that end
   *  the search. For a graph, passes the edges of each batch to `connect`. */
  async expandRound(steps: number, connect: (edges: Edges) => void): Promise<readonly Finding[]> {
    const [shared, store, helpers, explorer] = [this.#shared, this.#store, this.helpers, this.explorer];
    const { eagerThreads = false } = this.#settings;
    const isLarge = eagerThreads || this.#isWorthSharing(store.current.size);
    helpers.learn(0, store.codec.news());
    if (isLarge) this.#beginSharing();
    if (eagerThreads) await helpers.whenReady();
    helpers.throwIfCrashed();
    const serialBatches = this.ordered?.takeSerialBatches() ?? 0;
    const batches = store.takeRound(serialBatches || Infinity);
    this.#activeHelpers = isLarge && serialBatches === 0 ? helpers.ready : null;
    const isShared = (this.#activeHelpers ?? 0) > 0;
    explorer.isShared = isShared;
    explorer.dropChecks(this.#hooks.dropped);
    shared.beginLevel(this.#activeHelpers ?? 0);
    this.#firstLeft = Infinity;
    const speculation = isShared ? this.#beginSpeculation() : null;
    const fail = (error: unknown): readonly never[] => this.#fail(error);
    markPhase?.("round");
    const others = isShared ? helpers.expand(steps, batches, speculation, this.#hooks.dropped).catch(fail) : [];
    // this thread would finish a small level before any helper wakes up
    while (eagerThreads && isShared && shared.claim(0) === 0 && !shared.stopped) await nextTurn();
    const edges: Edges[] = [];
    const findings = [...(await this.#expandOwn(steps, batches, edges).catch(fail))];
    if (findings.length > 0) shared.stop();
    markPhase?.("reply");
    const expanded = explorer.endSpeculation();
    const replies = await others;
    markPhase?.("serial");
    this.#collectOwnStates();
    const unclaimed = batches.slice(Math.min(this.#firstLeft, shared.claim(0)));
    if (speculation === null) store.current.putBack([...explorer.takeRest(), ...unclaimed]);
    for (const reply of replies) {
      store.add(reply.states);
      store.current.putBack(reply.rest);
      this.#hooks.violations(reply.violations);
      for (const [batch, words] of reply.edges) edges[batch] = words;
      for (const [path, digest] of reply.dataFiles) this.#settings.checkpoints?.dataFiles.set(path, digest);
      if (reply.finding !== null) findings.push(reply.finding);
      if (reply.limit !== null)
        fail(reply.limit === "memory" ? new LimitReached("memory") : new DiskFailure(reply.limit.disk));
    }
    if (speculation !== null)
      this.ordered?.commit(batches, [{ expanded, counts: explorer.counts }, ...replies], steps + 2);
    const hasErrorDespiteLimit = findings.length > 0 && this.#failure instanceof LimitReached;
    if (this.#failure !== null && !hasErrorDespiteLimit) throw this.#failure;
    if (findings.length === 0) for (const words of edges.filter(Boolean)) connect(words); // the audit reports a gap
    return findings;
  }

  /** Under a VIEW, begins a shared round by NOTE(speculation); returns null otherwise. */
  #beginSpeculation(): SpeculativeRound | null {
    if (this.tools.problem.view === null) return null;
    const { wantsGraph, eagerThreads = false } = this.#settings;
    invariant(!wantsGraph, "only one thread builds a graph under a VIEW");
    this.ordered ??= new OrderedCommit(this.tools, this.#store, () => this.#requireRoom(), eagerThreads);
    const round = this.ordered.beginRound();
    this.explorer.beginSpeculation(round);
    return round;
  }

  /** Stops the helpers, and resumes the ordinary counting of work. */
  async end(): Promise<void> {
    this.#unmute();
    this.#shared.stop();
    await this.helpers.end();
  }

  #collectOwnStates(): void {
    this.#store.add(this.explorer.takeStates());
    this.#hooks.violations(this.explorer.violations.splice(0));
  }

  /** Records an error and stops all threads. Returns no findings, so it can serve as a rejection handler. */
  #fail(error: unknown): readonly never[] {
    this.#failure ??= error;
    this.#shared.stop();
    return [];
  }

  /** The coordinator's share of a round: it claims and expands batches until none is left, or the round ends early. */
  async #expandOwn(steps: number, batches: readonly QueuedBatch[], edges: Edges[]): Promise<readonly Finding[]> {
    const [shared, explorer] = [this.#shared, this.explorer];
    for (let i = shared.claim(); i < batches.length; i = shared.claim()) {
      markPhase?.("batch", i);
      explorer.open(batches[i], i);
      while (explorer.left > 0) {
        if (shared.roomWanted) await this.#makeRoom();
        if (shared.isRoundOver || isExitRequested(this.tools.evaluator)) break;
        const finding = explorer.next(steps + 1);
        if (finding !== null) return [finding];
        if (explorer.violations.length > 0) this.#hooks.violations(explorer.violations.splice(0));
        if (this.#settings.budget.due) await this.#pause();
      }
      if (this.#store.set.isNumbered && (explorer.left === 0 || !explorer.isShared)) edges[i] = explorer.edges;
      if (explorer.left > 0) break;
      if (this.#settings.wantsGraph && this.#activeHelpers === 0 && this.helpers.ready > 0) this.#endRound();
    }
    return [];
  }

  /** Yields to the scheduler between two states. It ends the round if a checkpoint is due, or more threads are
   *  ready. */
  async #pause(): Promise<void> {
    const { budget, checkpoints } = this.#settings;
    this.rate?.chargeUpTo(this.#shared.expanded);
    try {
      await budget.pause(this.#hooks.bytes());
    } catch (error) {
      if (checkpoints === undefined || !(error instanceof LimitReached)) throw error;
      this.limit = error;
      this.#overdueChecks = 0; // the rest of a batch may follow
    }
    if (this.rate !== null) this.#startHelpers();
    const isInterrupted = this.limit !== null || checkpoints?.isDue() === true || this.#hooks.isPauseDue();
    if (isInterrupted || this.#mayGainThreads) this.#endRound();
    this.#hooks.progress();
    this.#hooks.betweenStates();
  }

  /** Ends the round early. A graph takes the edges in the order of the states, so several threads finish their batches. */
  #endRound(): void {
    if (this.#settings.wantsGraph && this.explorer.isShared)
      this.#firstLeft = Math.min(this.#firstLeft, this.#shared.endClaims());
    else this.#shared.endRound();
  }

  /** Checks the budget while the successors of one state, or the initial states, are enumerated. */
  #checkBudget(): void {
    const { budget, checkpoints, grant } = this.#settings;
    // the helpers read the spec while many initial states are enumerated
    const isFirstLevelLarge = this.#shared.expanded === 0 && this.#shared.distinct >= minSharedLevel;
    if (isFirstLevelLarge && grant === undefined && this.#settings.depth !== 0 && this.#isSharingDue)
      this.#startHelpers();
    if (this.explorer.outputBytes >= this.#store.maxOutputBytes) {
      this.#store.add(this.explorer.takeStates());
      this.#store.trim();
    }
    try {
      budget.look(this.#hooks.bytes());
    } catch (error) {
      // a half-expanded state cannot be saved, so it gets a little time to finish
      const mayFinish = checkpoints !== undefined && this.#overdueChecks++ < tuning.disk.slicesToFinish;
      if (!mayFinish || !(error instanceof LimitReached)) throw error;
    }
    this.#hooks.progress();
  }

  /** Whether a new round would have more threads than this one. For a graph, `#expandOwn` decides that. */
  get #mayGainThreads(): boolean {
    if (this.#settings.wantsGraph || this.#activeHelpers === null) return false;
    return this.rate === null ? this.#isSharingDue : this.helpers.ready > this.#activeHelpers;
  }

  /**
   * Whether to start helpers now. Under a grant, the flat rate determines the search's share of a portfolio, so it must
   * be measured on expanded states alone.
   */
  get #isSharingDue(): boolean {
    const { startHelper, grant, eagerThreads, secondsAlone = 0, staysAlone } = this.#settings;
    if (startHelper === undefined || this.#maxThreads === 1 || staysAlone?.() === true) return false;
    return eagerThreads === true || this.seconds - (grant === undefined ? 0 : this.#baseline.work) >= secondsAlone;
  }

  /** Switches to the flat rate at a deterministic point, whether or not a helper may work yet. */
  #beginSharing(): void {
    if (this.rate === null) {
      if (!this.#isSharingDue) return;
      const [{ grant }, workers] = [this.#settings, this.#maxThreads];
      const { expanded } = this.#shared;
      const isAmidFirstLevel = expanded > 0 && expanded < this.#initialStates;
      const start = isAmidFirstLevel
        ? { work: this.#initialWork, expanded: 0, generated: this.#initialStates }
        : { work: 0, ...this.#resumed };
      const from = grant === undefined ? start : this.#baseline;
      this.#rateAlone = this.secondsPerState;
      this.rate = new FlatRate((this.seconds - from.work) / (grant === undefined ? workers : 1), from, this.#shared);
      this.#unmute = muteWork();
    }
    this.#startHelpers();
  }

  /** Starts the helpers that are allowed and not running yet. */
  #startHelpers(): void {
    const { workers, startHelper, seed, aspect, wantsGraph, maxViolations, checkpoints, grant } = this.#settings;
    const { set, maxOutputBytes, maxDictionarySize } = this.#store;
    const { memory } = this.#shared;
    const { eagerThreads } = this.#settings;
    const { fingerprints } = this.tools.identity;
    const wanted = Math.min(threadsAtOnce(this.#maxThreads, eagerThreads), grant?.most ?? workers);
    for (let thread = this.helpers.size + 1; startHelper !== undefined && thread < wanted; thread++) {
      const common = {
        threads: workers,
        memory,
        set: set.memory,
        seed,
        aspect,
        addedToView: this.#settings.addedToView,
        hashSeed: this.tools.identity.seed,
        orbits: this.#settings.orbits,
        usesTwins: this.#settings.usesTwins,
        wantsGraph,
        firstNumber: totalsOf(checkpoints?.saved).distinct,
        maxViolations,
        dropsChecks: this.#settings.goesOn !== undefined,
        eagerThreads,
        evaluationSeconds: evaluationSecondsLeft(),
      };
      const storage = { maxOutputBytes, maxDictionarySize, recordsDataFiles: checkpoints !== undefined };
      this.helpers.start(startHelper({ ...common, ...storage, fingerprints, grant: grant?.memory, thread }), thread);
    }
  }

  /** Makes room in the fingerprint set, waiting through the event loop: a helper that has run out of memory never
   *  parks, and only an event reports that. */
  async #makeRoom(): Promise<void> {
    while (this.#shared.roomWanted && !this.#tryToMakeRoom()) await nextTurn();
  }

  /** Makes room after this thread has filled the fingerprint set. It blocks for the helpers only if the set is overfull. */
  #requireRoom(): void {
    while (!this.#tryToMakeRoom() && ++this.#failedResizes > tuning.bfs.maxOverfill);
    if (this.#failure !== null) throw this.#failure;
  }

  /** Grows or spills the fingerprint set, or stops the search; false if a helper is still using the set. */
  #tryToMakeRoom(): boolean {
    const { set } = this.#store;
    return this.#shared.alone(() => {
      this.#failedResizes = 0;
      if (!set.needsRoom || this.#failure !== null) return;
      markPhase?.("grow");
      try {
        this.#store.makeRoom(this.#hooks.bytes() + set.bytes <= this.#settings.budget.memoryBytes);
        this.helpers.tellSet(set.memory);
      } catch (error) {
        this.#fail(error);
      }
      markPhase?.("grown");
    }, this.#failure === null);
  }
}
