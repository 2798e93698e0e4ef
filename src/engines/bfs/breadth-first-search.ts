import { every, muteWork, spend, ticks, tuning, workwatch } from "../../runtime/index.ts";
import { Asymmetry } from "../../eval/explicit/index.ts";
import { isOutOfMemory } from "../../runtime/is-out-of-memory.ts";
import { LimitReached, type Limits } from "../../eval/verdict/limits.ts";
import type { Reporter } from "../../eval/verdict/report.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";
import type { Aspect } from "../../search/aspect.ts";
import { addCounts, type SearchStatistics } from "../../search/counters.ts";
import { Explorer } from "./explorer.ts";
import type { ExploreOptions } from "./explore-options.ts";
import type { Finding } from "../../search/finding.ts";
import { FingerprintSet } from "./fingerprint-set.ts";
import { FlatRate } from "./flat-rate.ts";
import { Helpers } from "./helpers.ts";
import { rebuildTrace } from "../../search/rebuild-trace.ts";
import type { Batch } from "./state-batches.ts";
import { StateCodec } from "./state-codec.ts";
import { type Edges, StateGraph } from "./state-graph.ts";
import type { SearchTools } from "../../search/search-tools.ts";

/** A level with fewer states is not worth telling other threads. */
const worthSharing = 1_000;

export interface BreadthFirstSettings
  extends Pick<
    ExploreOptions,
    "depth" | "workers" | "secondsAlone" | "startHelper" | "seed" | "onState" | "onLeftOut"
  > {
  readonly limits: Limits;
  /** What the problem of the tools is of the one that helper threads read. */
  readonly aspect: Aspect;
  /** Whether all states and steps are to be kept. */
  readonly wantsGraph: boolean;
}

/** One run of breadth-first search, level by level: all threads expand the states of a level, and the next begins when
 *  the last is done. So the depth is exact, and a violation is a shortest one, however many threads there are. */
export class BreadthFirstSearch {
  /** The states and steps so far, level by level, where they are wanted. */
  readonly graph: StateGraph;
  /** Whether it has ended with nothing wrong, because no state is left, or none within the depth. */
  isDone = false;
  readonly #tools: SearchTools;
  readonly #settings: BreadthFirstSettings;
  readonly #limits: Limits;
  readonly #reporter: Reporter;
  readonly #set: FingerprintSet;
  readonly #codec: StateCodec;
  readonly #explorer: Explorer;
  readonly #helpers: Helpers;
  #level: readonly Batch[] = [];
  #waiting = 0; // states of the level that are not expanded, as far as this thread knows
  /** Steps from an initial state to the states of the level; -1 until all initial states are known. */
  #steps = -1;
  readonly #isReportDue = every(tuning.progress);
  /** There is no memory for more fingerprints. */
  #isFull = false;
  readonly #worked = workwatch();
  #initialStates = 0;
  /** Replaces counting from the start of the helpers on. */
  #rate: FlatRate | null = null;
  #unmute = (): void => {};

  constructor(tools: SearchTools, settings: BreadthFirstSettings, reporter: Reporter) {
    const { workers, limits, wantsGraph } = settings;
    this.#tools = tools;
    this.#settings = settings;
    this.#limits = limits;
    this.#reporter = reporter;
    this.#set = new FingerprintSet(wantsGraph);
    this.#codec = new StateCodec(0, workers);
    this.graph = new StateGraph(this.#codec, workers, tools.problem.program.variables.length);
    this.#explorer = new Explorer({
      tools,
      set: this.#set,
      codec: this.#codec,
      thread: 0,
      room: () => {
        this.#makeRoom();
        if (this.#isFull) throw new LimitReached("memory");
      },
      look: () => this.#look(),
      onState: settings.onState,
      onLeftOut: settings.onLeftOut,
    });
    this.#helpers = new Helpers(workers, {
      full: () => {
        if (tools.facts.shared.roomWanted) this.#makeRoom();
      },
      note: (text) => reporter.note(text),
      news: (thread, news) => this.#codec.learn(thread, news),
    });
  }

  /** What ended the search early; null when every state (within the depth) is known. `observe` is called after each
   *  level, and ends the search with a verdict. */
  async run(observe: () => Promise<Verdict | null>): Promise<Verdict | null> {
    try {
      return await this.#search(observe);
    } catch (error) {
      if (error instanceof LimitReached) return error.verdict(this.#steps);
      if (isOutOfMemory(error)) return new LimitReached("memory").verdict(this.#steps);
      throw error;
    } finally {
      this.#unmute();
      this.#tools.facts.shared.stop();
      await this.#helpers.end();
    }
  }

  /** Runs work on the finished graph, whose order depends on timing if there were several threads. */
  onGraph<T>(work: () => Promise<T>): Promise<T> {
    return this.#rate === null ? work() : this.#rate.pass(work);
  }

  holds(): Extract<Verdict, { kind: "holds" }> {
    const isEmpty = this.#explorer.counts.generated === 0;
    return { kind: "holds", depth: isEmpty ? -1 : this.#diameter - 1, complete: this.#waiting === 0 };
  }

  /** The greatest number of steps after which all states are expanded; -1 at first. */
  get steps(): number {
    return this.#steps - 1;
  }

  /** Whether a constraint has kept it from a state or a step. */
  get isCut(): boolean {
    return addCounts([this.#explorer.counts, ...this.#helpers.counts]).cut;
  }

  statistics(): SearchStatistics {
    const { generated, distinct, degrees, actions, possible } = addCounts([
      this.#explorer.counts,
      ...this.#helpers.counts,
    ]);
    const { shared } = this.#tools.facts;
    const queue = this.#helpers.started ? shared.distinct - shared.expanded : this.#waiting + this.#explorer.waiting;
    return {
      generated,
      distinct,
      queue,
      depth: distinct === 0 ? 0 : this.#diameter,
      degrees,
      isShared: this.#helpers.counts.length > 0,
      actions,
      possible,
      bytes: this.#bytes,
    };
  }

  get #diameter(): number {
    return Math.max(this.#tools.facts.diameter, this.#helpers.diameter);
  }

  get #bytes(): number {
    return this.#set.bytes + this.#explorer.bytes + this.#helpers.bytes + this.graph.bytes;
  }

  async #search(observe: () => Promise<Verdict | null>): Promise<Verdict | null> {
    const wrong = this.#explorer.start();
    if (wrong !== null) return this.#conclude(wrong);
    this.#begin(this.#explorer.takeBatches(), []);
    this.#initialStates = this.#waiting;
    while (this.#waiting > 0 && this.#steps !== this.#settings.depth) {
      const total = this.#tools.facts.shared.expanded + this.#waiting;
      const found = await this.#expandLevel();
      this.#rate?.chargeUpTo(total); // the whole level, wherever a violation has ended it
      if (found !== null) return this.#conclude(found);
      this.#tell(true);
      const seen = await observe();
      if (seen !== null) return seen;
    }
    this.isDone = true;
    return null;
  }

  /** The states are the next level; `edges` is what led there, for each batch of the level before. */
  #begin(batches: readonly Batch[], edges: readonly Edges[]): void {
    if (this.#settings.wantsGraph) this.graph.grow(edges, batches);
    this.#steps++;
    this.#level = batches;
    this.#waiting = batches.reduce((sum, batch) => sum + batch.count, 0);
  }

  /** Expands the level in all threads, and begins the next; or comes back with what is wrong. */
  async #expandLevel(): Promise<Finding | null> {
    const { shared } = this.#tools.facts;
    this.#helpers.learn(0, this.#codec.news());
    this.#startHelpers();
    this.#helpers.throwIfCrashed();
    const isShared = this.#helpers.ready > 0 && this.#waiting >= worthSharing;
    shared.beginLevel(isShared ? this.#helpers.ready : 0);
    const others = isShared ? this.#helpers.expand(this.#steps, this.#level) : null;
    const edges: Edges[] = [];
    let own: Finding | null = null;
    let limit: LimitReached | null = null;
    try {
      own = await this.#expandOwn(edges);
    } catch (error) {
      if (!(error instanceof LimitReached)) throw error;
      limit = error;
    }
    if (own !== null || limit !== null) shared.stop();
    const result = others === null ? { batches: [], findings: [], edges: [] } : await others;
    const findings = [...(own === null ? [] : [own]), ...result.findings];
    if (findings.length > 0) return shortest(findings);
    if (limit !== null || this.#isFull) throw limit ?? new LimitReached("memory");
    for (const [batch, words] of result.edges) edges[batch] = words;
    this.#begin([...this.#explorer.takeBatches(), ...result.batches], edges);
    return null;
  }

  /** Expands batches of the level until none is left for this thread. */
  async #expandOwn(edges: Edges[]): Promise<Finding | null> {
    const explorer = this.#explorer;
    const { shared } = this.#tools.facts;
    for (let i = shared.claim(); i < this.#level.length; i = shared.claim()) {
      explorer.open(this.#level[i]);
      while (explorer.left > 0) {
        if (shared.roomWanted) this.#makeRoom();
        if (shared.stopped) return null;
        this.#waiting--;
        const finding = explorer.next(this.#steps + 1);
        if (finding !== null) return finding;
        if (!this.#limits.due) continue;
        this.#rate?.chargeUpTo(shared.expanded);
        await this.#limits.pause(this.#bytes);
        this.#tell(false);
      }
      if (this.#set.isNumbered) edges[i] = explorer.edges;
    }
    return null;
  }

  /** Starts the other threads when there is enough to do for them. */
  #startHelpers(): void {
    const { workers, startHelper, seed, aspect, wantsGraph, secondsAlone = 0 } = this.#settings;
    if (this.#helpers.started || startHelper === undefined || this.#waiting < worthSharing) return;
    if (workers === 1 || this.#worked() < secondsAlone) return;
    const { expanded } = this.#tools.facts.shared;
    this.#rate = new FlatRate(this.#worked() / Math.max(expanded, this.#initialStates) / workers, expanded);
    this.#unmute = muteWork();
    for (let thread = 1; thread < workers; thread++) {
      this.#helpers.start(
        startHelper({
          thread,
          threads: workers,
          memory: this.#tools.facts.shared.memory,
          set: this.#set.buffer,
          seed,
          aspect,
          wantsGraph,
        }),
        thread,
      );
    }
  }

  /** Looks after the limits while the states that follow one state, or the initial ones, are listed. */
  #look(): void {
    this.#limits.look(this.#bytes);
    this.#tell(false);
  }

  /** Doubles the set of fingerprints; the search ends if that takes more memory than is allowed, or than there is. */
  #makeRoom(): void {
    const { shared } = this.#tools.facts;
    shared.alone(() => {
      if (shared.distinct < this.#set.capacity) return;
      spend(this.#set.capacity * ticks.element);
      if (this.#limits.allows(this.#bytes + 2 * this.#set.bytes) && this.#set.grow())
        return this.#helpers.tellSet(this.#set.buffer);
      this.#isFull = true;
      shared.stop();
    });
  }

  async #conclude(finding: Finding): Promise<Verdict> {
    const { claim } = finding;
    if (claim.kind === "asymmetry") throw new Asymmetry(claim.construct, claim.span);
    const path: number[] = [];
    for (let state = finding.parent; state >= 0; ) {
      const thread = state % this.#settings.workers;
      const { parent, word } = thread === 0 ? this.#explorer.link(state) : await this.#helpers.link(thread, state);
      path.push(word);
      state = parent;
    }
    const verdict = rebuildTrace(path.reverse(), claim, this.#tools);
    return (
      verdict ?? {
        kind: "unknown",
        depth: this.#steps,
        reason: "incomplete",
        detail: `something is wrong after ${path.length} steps, but the way there was not found a second time: the spec does not do the same twice`,
      }
    );
  }

  /** Reports progress, at the end of each level and at counted points within it. */
  #tell(done: boolean): void {
    if (!done && !this.#isReportDue()) return;
    const { generated, distinct, expanded } = this.#tools.facts.shared;
    this.#reporter.step({
      depth: done ? this.#steps - 1 : this.#steps,
      seconds: this.#tools.facts.duration(),
      terms: 0,
      done,
      states: { generated, distinct, queue: distinct - expanded },
    });
  }
}

/** Of what several threads have found at one level, that with the shortest trace. */
function shortest(findings: readonly Finding[]): Finding {
  const length = ({ claim }: Finding): number =>
    claim.kind === "deadlock" || (claim.kind === "evaluation-error" && claim.check === null) ? 0 : 1;
  return findings.reduce((a, b) => (length(b) < length(a) ? b : a));
}
