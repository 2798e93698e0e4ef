import { Asymmetry } from "../../../semantics/evaluator/index.ts";
import type { Value } from "../../../core/value/value.ts";
import type { Counts } from "../../shared/states/counters.ts";
import { Expander, type State, type Visitor } from "../../shared/states/expander.ts";
import type { ExploreOptions } from "../explore-options.ts";
import type { Claim, Finding } from "../../shared/states/finding.ts";
import type { InitialStates } from "../../shared/states/initial-states.ts";
import type { FingerprintSet } from "../store/fingerprint-set.ts";
import { ByteWriter } from "../store/byte-writer.ts";
import { AtomDecider } from "../liveness/atom-decider.ts";
import type { AtomPlan } from "../liveness/atom-plan.ts";
import { LimitReached } from "../../../runtime/index.ts";
import { writeLink } from "../store/predecessors.ts";
import { IntList } from "../../../base/int-list.ts";
import { rebuild } from "../../shared/states/rebuild-trace.ts";
import type { SearchTools } from "../../shared/states/search-tools.ts";
import { type ExpandedBatch, Speculation, type SpeculativeRound } from "./threads/speculation.ts";
import { BatchReader, BatchWriter, type QueuedBatch } from "../store/state-batches.ts";
import type { StateCodec } from "../store/state-codec.ts";
import { type Edges, maxGraphIndex } from "../store/state-graph.ts";
import type { NewStates } from "../store/state-store.ts";
import { type Violation, violationCollector } from "../store/violations.ts";

/** What an explorer works with. `room` is called when the set of fingerprints is full, and must make room in it. */
export interface ExplorerParts {
  readonly tools: SearchTools;
  readonly set: FingerprintSet;
  readonly codec: StateCodec;
  readonly thread: number;
  /** The least number of a new state in a graph: the states of a checkpoint have those below. Default 0. */
  readonly firstNumber?: number | undefined;
  readonly room: () => void;
  /** Called now and then while states are listed; may throw, to end that. */
  readonly look: () => void;
  /** See `Predecessors`. Absent in helpers: a spec that reads its behaviour is searched by one thread. */
  readonly pathTo?: (position: number) => readonly number[];
  readonly maxViolations: ExploreOptions["maxViolations"];
  /** Whether a violated check is collected in `violations` and dropped. */
  readonly dropsChecks: boolean;
  readonly eagerThreads: ExploreOptions["eagerThreads"];
  /** Null unless a graph is built. */
  readonly atoms: AtomPlan | null;
  readonly onState?: ExploreOptions["onState"];
  readonly onLeftOut?: ExploreOptions["onLeftOut"];
}

/** The part of a breadth-first search that runs in each of its threads: expands the states of batches, and packs those
 *  that are new. */
export class Explorer implements Visitor {
  /** The violations that it has continued after; the caller removes them. */
  readonly violations: Violation[] = [];
  readonly onViolation: Visitor["onViolation"];
  /** Whether other threads work in this round. */
  isShared: boolean;
  readonly #parts: ExplorerParts;
  readonly #expander: Expander;
  readonly #links = new ByteWriter();
  readonly #batches: BatchWriter;
  readonly #reader = new BatchReader();
  readonly #edges = new IntList();
  readonly #current: Value[];
  readonly #atoms: AtomDecider | null;
  /** Null unless the round follows NOTE(speculation). */
  #speculation: Speculation | null = null;
  /** The position of the state that is expanded. */
  #parent = -1;
  /** Steps to the states that are found. */
  #steps = 0;
  #found = 0;
  /** The number in the graph of the last new state, and the last fingerprint. */
  readonly #last = new Int32Array(3);
  #known: { readonly state: number; readonly way: readonly State[] } = { state: -1, way: [] };

  constructor(parts: ExplorerParts) {
    const { tools, look, thread } = parts;
    this.#parts = parts;
    this.onViolation = parts.maxViolations === undefined ? undefined : this.#collector(parts.maxViolations);
    const poll = (): void => {
      this.#speculation?.poll(this.outputBytes); // first, so that `look` never sees enough candidates to queue them
      look();
    };
    this.#expander = new Expander(tools, this, poll, thread);
    this.#batches = new BatchWriter(parts.codec, parts.eagerThreads);
    this.#atoms = parts.atoms && new AtomDecider(parts.atoms, this.#edges);
    this.isShared = thread > 0;
    this.#current = tools.problem.program.variables.map(() => false);
  }

  /** Bytes of the memory outside the heap of JavaScript. */
  get bytes(): number {
    return this.outputBytes + this.#parts.codec.bytes;
  }

  /** Bytes of the states that have not been taken. */
  get outputBytes(): number {
    return this.#links.at + this.#batches.bytes;
  }

  /** States found since the batches were taken. */
  get waiting(): number {
    return this.#batches.size;
  }

  /** See `Expansion`. */
  get position(): number {
    return this.#parent;
  }

  get counts(): Counts {
    return this.#expander.counts;
  }

  /** The states found since the last call. */
  takeStates(): NewStates {
    return { batches: this.#batches.take(), links: this.#links.take() };
  }

  /** Gives up the unexpanded states of the open batch, if there are any. */
  takeRest(): readonly QueuedBatch[] {
    return this.left === 0 ? [] : [{ first: this.#parent + 1, ...this.#reader.takeRest() }];
  }

  /** Finds the initial states. */
  start(states?: InitialStates): Finding | null {
    try {
      return this.#finding(this.#expander.start(states));
    } catch (thrown) {
      return this.#apart(thrown);
    }
  }

  /** Expands the following batches by NOTE(speculation): `next` then finds no errors, and queues no states. */
  beginSpeculation(round: SpeculativeRound): void {
    this.#speculation = new Speculation(round, this.#parts.set, this.#parts.tools.facts.shared, this.#expander);
  }

  /** Returns the batches that were finished since `beginSpeculation`, and discards an unfinished one. */
  endSpeculation(): readonly ExpandedBatch[] {
    if (this.#speculation === null) return [];
    const { expanded } = this.#speculation;
    this.#speculation = null;
    this.#discardBatch();
    return expanded;
  }

  #discardBatch(): void {
    this.#reader.left = 0;
    this.takeStates();
  }

  /** Begins with the batch at `index` of the round; `next` then takes its states one by one. */
  open(batch: QueuedBatch, index: number): void {
    this.#speculation?.begin(index);
    this.#parent = batch.first - 1;
    this.#reader.open(batch);
    this.#edges.length = 0;
  }

  /** States of the batch that are still to be expanded. */
  get left(): number {
    return this.#reader.left;
  }

  /** What the states of the batch lead to. */
  get edges(): Edges {
    return this.#edges.words().slice();
  }

  /** Expands the next state of the batch, which is of the given level. */
  next(level: number): Finding | null {
    if (this.#speculation === null) return this.#expandNext(level);
    this.#speculate(this.#speculation, level);
    return null;
  }

  #speculate(speculation: Speculation, level: number): void {
    const isClean = speculation.attempt(() => {
      speculation.poll(this.outputBytes);
      return this.#expandNext(level) === null;
    });
    if (!isClean) this.#discardBatch();
    else if (this.left === 0) speculation.finish(this.outputBytes, this.takeStates());
  }

  #expandNext(level: number): Finding | null {
    const { tools, thread } = this.#parts;
    const reader = this.#reader;
    const edges = this.#edges;
    reader.next();
    this.#parent++;
    this.#steps = level;
    tools.facts.shared.countExpanded(thread);
    const before = edges.length;
    edges.push(0);
    try {
      const claim = this.#expand(level);
      edges.set(before, edges.length - before - 1);
      return this.#finding(claim);
    } catch (thrown) {
      return this.#apart(thrown);
    }
  }

  #expand(level: number): Claim | null {
    const { bytes, at } = this.#reader;
    this.#parts.codec.readState(bytes, at, this.#current);
    this.#atoms?.addState(this.#current, this.isShared);
    return this.#expander.expand(this.#current, level);
  }

  enter(state: State): boolean {
    const { set, thread, tools, firstNumber = 0 } = this.#parts;
    const { facts, identity } = tools;
    identity.of(state);
    const { words } = identity;
    this.#last[1] = words[0];
    this.#last[2] = words[1];
    if (this.#speculation !== null) return this.#speculation.isCandidate(words[0], words[1]);
    const fresh = set.isNumbered ? firstNumber + this.#found * facts.shared.threads + thread : 0;
    if (fresh > maxGraphIndex) throw new LimitReached("memory");
    const number = set.insert(words[0], words[1], fresh);
    if (this.#parent >= 0 && set.isNumbered) {
      this.#edges.push(number);
      this.#atoms?.addStep(state);
    }
    if (set.isFull) this.#parts.room();
    if (number !== fresh) return false;
    facts.shared.countDistinct(thread);
    facts.diameter = Math.max(facts.diameter, facts.level);
    this.#found++;
    this.#last[0] = fresh;
    return true;
  }

  /** The number that is stored with a new state; see `Batch`. */
  #numberOf(label: number): number {
    return this.#speculation === null ? this.#last[0] : label;
  }

  keep(state: State, label: number): void {
    this.#batches.add(this.#numberOf(label), state);
    writeLink(this.#links, this.#last[1], this.#last[2], this.#parent);
    this.#parts.onState?.(state, this.#steps);
  }

  leaveOut(state: State): void {
    this.#parts.onLeftOut?.(state);
  }

  /** The states up to the one that is expanded, by running the spec once more; remembers the last. */
  way(): readonly State[] {
    const state = this.#parent;
    if (this.#known.state === state) return this.#known.way;
    const path = this.#parts.pathTo?.(state) ?? [];
    const { facts } = this.#parts.tools;
    const { level, behaviour } = facts;
    const way = rebuild(path, this.#parts.tools, (states) => states.map((s) => s.values)) ?? [];
    Object.assign(facts, { level, behaviour });
    this.#known = { state, way };
    return way;
  }

  /** A speculative batch ends at a violation, and the coordinator expands it again. */
  readonly dropsCheck = (check: number): boolean => {
    if (!this.#parts.dropsChecks || this.#speculation !== null) return false;
    this.violations.push({ parent: this.#parent, claim: { kind: "violated", check } });
    return true;
  };

  /** Stops evaluating the checks that another thread has found violated. */
  dropChecks(names: Iterable<string>): void {
    for (const name of names) this.#expander.dropCheck(name);
  }

  #collector(max: number): Visitor["onViolation"] {
    const collect = violationCollector(max, this.#parts.tools.identity);
    return (check, state) => {
      const violation = this.#speculation === null ? collect(this.#parent, check, state) : null;
      if (violation !== null) this.violations.push(violation);
    };
  }

  #finding(claim: Claim | null): Finding | null {
    return claim === null ? null : { parent: this.#parent, claim };
  }

  #apart(thrown: unknown): Finding {
    if (!(thrown instanceof Asymmetry)) throw thrown;
    const { construct, span } = thrown;
    return { parent: this.#parent, claim: { kind: "asymmetry", construct, span } };
  }
}
