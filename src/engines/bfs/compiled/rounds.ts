// The main loop of the compiled search. With several threads, a run of batches without a trap takes the three phases of
// NOTE(one order). The coordinator commits any other batch itself, state by state: a trapped state goes to the explicit
// evaluator in its turn. The results, the sample of the cross-check and the points at which it pauses are the same.
import { spend, ticks, ticksPerSecond, tuning, uncounted } from "../../../runtime/index.ts";
import { markPhase } from "../../../runtime/mark-phase.ts";
import type { Finding } from "../../shared/states/finding.ts";
import type { BreadthFirstSettings } from "../explore-options.ts";
import type { QueuedBatch } from "../store/state-batches.ts";
import type { Edges } from "../store/state-graph.ts";
import type { StateStore } from "../store/state-store.ts";
import type { Circuit } from "./circuit/build-circuit.ts";
import type { Commit } from "./commit.ts";
import type { Compiler } from "./compiler.ts";
import type { CrossCheck, IsKnown } from "./cross-check.ts";
import type { FeatureTools } from "./feature-tools.ts";
import { candidateParent, candidateWords, trapped } from "./format.ts";
import type { EdgeWriter } from "./graph/edge-writer.ts";
import type { InvariantSchedule } from "./invariant-schedule.ts";
import { allTrapped, type Expanded } from "./kernel.ts";
import { differencesOf, RowReader, splitBatch } from "./row-batches.ts";
import { ExpectedDecisions } from "./expected-decisions.ts";
import { PendingFiles } from "./threads/file-tasks.ts";
import { GroupSizes } from "./threads/group-sizes.ts";
import { slotBytesFor } from "./threads/slots.ts";
import type { TaskThreads } from "./threads/task-threads.ts";

export interface RoundParts {
  readonly tools: FeatureTools;
  readonly store: StateStore;
  readonly settings: BreadthFirstSettings;
  readonly threads: TaskThreads;
  readonly commit: Commit;
  readonly compiler: Compiler;
  readonly crossCheck: CrossCheck;
  readonly invariants: InvariantSchedule;
  readonly edges: EdgeWriter | null;
  /** The names of the checks that the search has dropped. */
  readonly dropped: readonly string[];
  /** The work of the compiled search so far. */
  readonly worked: () => number;
  /** Whether the round should end, so that the search can pause. */
  readonly isPauseDue: () => boolean;
  /** Whether the budget has room for twice the table. */
  readonly mayGrow: () => boolean;
  /** Updates the totals, after states of this level were expanded. */
  readonly publish: (level: number) => void;
  /** Both check the limits, and `pause` only if that is due. */
  readonly checkLimits: () => Promise<void>;
  readonly pause: () => Promise<void>;
}

/** A part of one level. */
interface Round {
  readonly circuit: Circuit;
  readonly steps: number;
  readonly connect: (edges: Edges) => void;
  readonly batches: readonly QueuedBatch[];
  /** The threads that it is worth, whether or not they are available. */
  readonly threads: number;
  /** The flat rate of a candidate in the files of the table, in ticks. */
  readonly lookUp: number;
  /** The batches that are committed, and the states of the following one. */
  done: number;
  index: number;
  isOver: boolean;
  finding: Finding | null;
}

export class Rounds {
  /** The states that the kernel and the explicit evaluator have expanded. */
  byKernel = 0;
  byEvaluator = 0;
  /** The work of the latter, and that of the cross-check. */
  trapSeconds = 0;
  crossCheckSeconds = 0;
  /** The work that has taken no time, since it was divided among threads. */
  savedSeconds = 0;
  readonly #parts: RoundParts;
  readonly #sizes: GroupSizes;
  /** The work of the kernel in all threads. */
  #kernelSeconds = 0;
  /** The states of a batch, which are fewer where they have many steps; and the level for which that was set. */
  #batchStates: number = tuning.compiled.batchStates;
  #batchLevel = 0;
  /** The batches of this group that have needed the explicit evaluator or the order, and their share of the last one. */
  #ordered = 0;
  #orderedShare = 0;

  constructor(parts: RoundParts) {
    this.#parts = parts;
    this.#sizes = new GroupSizes(parts.settings.budget.memoryBytes);
  }

  threadsFor(size: number): number {
    const { batchStates, rounds } = tuning.compiled;
    const { workers, eagerThreads } = this.#parts.settings;
    const useful = eagerThreads === true ? workers : Math.floor(size / batchStates / rounds.perThread.min);
    return Math.max(1, Math.min(workers, useful));
  }

  /** Expands states from the front of the queue; returns the error that ends the search, if one has it. If it throws
   *  between two states, the store has all the others. */
  async expand(circuit: Circuit, steps: number, connect: Round["connect"]): Promise<Finding | null> {
    const { store, commit, settings, tools, invariants, checkLimits, pause } = this.#parts;
    invariants.beginRound(circuit);
    const batches = this.#takeRound(steps);
    const threads = this.threadsFor(batches.reduce((sum, { count }) => sum + count, 0));
    const lookUp = store.exceedsTable ? ticks.spilledCandidate : 0;
    const start = { done: 0, index: 0, isOver: false, finding: null };
    const round: Round = { circuit, steps, connect, batches, threads, lookUp, ...start };
    try {
      while (round.done < batches.length && !round.isOver) {
        await this.#expandGroup(round);
        if (round.finding !== null) break;
        await this.#trim(round);
        if (invariants.areTasks) await checkLimits();
        await pause();
        round.isOver ||= settings.checkpoints?.isDue() === true || this.#parts.isPauseDue();
      }
      return round.finding;
    } finally {
      const [first, ...others] = batches.slice(round.done);
      if (first !== undefined)
        store.current.putBack([...splitBatch(first, first.count, tools.features.all.length, round.index), ...others]);
      commit.flush();
    }
  }

  /** Each level tries larger batches again. Each part of a batch begins with a whole row, so the round is shorter. */
  #takeRound(steps: number): readonly QueuedBatch[] {
    const { batchStates, roundBytes } = tuning.compiled;
    const { store, tools, invariants } = this.#parts;
    if (steps > this.#batchLevel) this.#batchStates = Math.min(batchStates, 2 * this.#batchStates);
    this.#batchLevel = steps;
    const size = Math.min(this.#batchStates, invariants.maxBatchStates);
    const batches = store.takeBytes((roundBytes * size) / batchStates);
    return batches.flatMap((batch) => splitBatch(batch, size, tools.features.all.length));
  }

  async #expandGroup(round: Round): Promise<void> {
    const { threads, store, settings, tools, invariants } = this.#parts;
    const request = invariants.request();
    if (request !== null) await threads.useInvariants(request, invariants.tasks, invariants.share);
    // one thread gains from the phases only by their shared reads
    const isAlone = round.threads === 1 && store.set.spilled === 0;
    const size = isAlone ? 1 : this.#sizes.next(round.batches.length - round.done, round.threads);
    const slotBytes = this.#sizes.slotBytesFor(size);
    const isShared = size > 1 || (settings.eagerThreads === true && !isAlone && slotBytes > 0);
    // where the coordinator commits most batches, the helpers expand the later ones meanwhile
    const { minOwners, orderedShare } = tuning.compiled.rounds;
    const hasRuns =
      isShared && (round.threads >= minOwners || store.set.spilled > 0) && this.#orderedShare < orderedShare;
    this.#ordered = 0;
    threads.want(round.threads);
    // within the group, the coordinator would grow the table alone
    if (isShared && !hasRuns && store.set.isNearlyFull && store.mayDouble && this.#parts.mayGrow())
      await this.#makeRoom();
    if (isShared)
      threads.expand(round.batches.slice(round.done, round.done + size), slotBytes, tools.features.all.length);
    try {
      for (let slot = 0; slot < size && !round.isOver; slot++) {
        if (hasRuns) slot += await this.#commitRun(round, slot, size);
        if (slot < size) await this.#commitInOrder(round, isShared ? await threads.expanded(slot) : null);
      }
    } finally {
      this.#orderedShare = this.#ordered / size;
      if (isShared) await threads.cancel();
    }
  }

  /** Commits the batches from a slot on, up to the first that has no result or a trap; returns their number. The
   *  coordinator cross-checks each while the helpers expand the later ones. */
  async #commitRun(round: Round, from: number, end: number): Promise<number> {
    const { threads, store, invariants, publish } = this.#parts;
    const decisions = new ExpectedDecisions(threads.slots, store.set, from);
    const run: Expanded[] = [];
    for (let slot = from; slot < end; slot++) {
      const [expanded, batch] = [await threads.expanded(slot), round.batches[round.done + run.length]];
      if (expanded === null || expanded.generated.includes(trapped) || !invariants.areChecked(expanded)) break;
      markPhase?.("round");
      this.#charge(round, batch, expanded);
      this.#compareSample(round, batch, expanded, (candidate) => decisions.before(slot, candidate));
      this.#countByKernel(batch.count);
      run.push(expanded);
    }
    if (run.length === 0) return 0;
    await threads.finishAll();
    await this.#decide(from, from + run.length);
    decisions.verify();
    await this.#write(round, from, run);
    publish(round.steps + 1);
    return run.length;
  }

  async #decide(from: number, to: number): Promise<void> {
    const { threads, store } = this.#parts;
    const { set } = store;
    for (let isFull = true; isFull;) {
      await threads.run({ kind: "decide", count: set.owners, from, to });
      isFull = set.needsRoom;
      while (set.needsRoom) await this.#makeRoom();
    }
  }

  /** Spills the queue and the links if that is due. Precondition: no group uses the slots. */
  async #trim(round: Round): Promise<void> {
    const { threads, store, settings } = this.#parts;
    if (round.threads === 1 || settings.disk === undefined) return store.trim();
    const files = new PendingFiles(settings.disk, threads.slots.memory.buffer);
    store.trim(files);
    for (const phase of files.phases()) await threads.run(phase);
  }

  async #makeRoom(): Promise<void> {
    const { threads, store, mayGrow } = this.#parts;
    const steps = store.stepsToRoom(mayGrow());
    const next = () => uncounted(() => steps.next());
    for (let step = next(); step.done !== true; step = next()) await threads.run(step.value);
  }

  async #write(round: Round, from: number, run: readonly Expanded[]): Promise<void> {
    const { threads, commit, edges } = this.#parts;
    const [{ slots }, range] = [threads, { count: run.length, from, to: from + run.length }];
    for (let slot = from, { waiting, inserted: number } = commit; slot < range.to; slot++) {
      slots.setDestination(slot, { waiting, number });
      waiting = (waiting + slots.countNew(slot)) % tuning.compiled.batchStates;
      number += slots.countNew(slot);
    }
    threads.begin({ kind: "write", ...range });
    for (const [i, expanded] of run.entries()) {
      await threads.finish(i);
      markPhase?.("round");
      commit.append(slots.written(from + i), expanded, round.circuit);
      round.done++;
    }
    await threads.finishAll();
    if (edges === null) return;
    this.#spend(round, await threads.run({ kind: "connect", ...range }));
    for (let slot = from; slot < range.to; slot++) round.connect(slots.edges(slot));
  }

  /** `knownBefore` takes the index of a state's first candidate. */
  #compareSample(round: Round, batch: QueuedBatch, expanded: Expanded, knownBefore: (first: number) => IsKnown): void {
    const { candidates } = expanded;
    let [reader, at]: [RowReader | undefined, number] = [undefined, 0];
    for (const index of this.#sampleOf(round, expanded).toReversed()) {
      while (at < candidates.length && candidates[at + candidateParent] < index) at += candidateWords;
      reader ??= new RowReader(differencesOf(batch), this.#parts.tools.features.all.length);
      const state = { row: reader.rowAt(index), position: batch.first + index, index, firstCandidate: at };
      this.#compare(round, state, expanded, knownBefore(at / candidateWords));
    }
  }

  /** Commits the next batch state by state. `shared` is its result, unless the coordinator has to expand it. */
  async #commitInOrder(round: Round, shared: Expanded | null): Promise<void> {
    const { store, edges, compiler, invariants, pause } = this.#parts;
    const batch = round.batches[round.done];
    const expanded = this.#exactResult(batch, shared);
    if (expanded === null) {
      this.#batchStates = Math.ceil(batch.count / 2);
      round.isOver = true;
      return;
    }
    markPhase?.("ready");
    this.#charge(round, batch, expanded);
    const checked = (await invariants.allow(expanded)) ? expanded : allTrapped(expanded);
    const isOrdered = !invariants.areChecked(expanded) || checked.generated.includes(trapped);
    round.finding = await this.#commitStates(round, batch, checked, isOrdered || round.threads === 1);
    round.isOver = round.finding !== null || compiler.isDue || invariants.isDue;
    if (round.finding !== null) return;
    round.done++;
    round.index = 0;
    if (edges !== null) round.connect(edges.finish(checked));
    if (!isOrdered) return;
    this.#ordered++;
    store.trim(); // no slot limits the successors of a trapped state
    if (round.threads > 1) await pause();
  }

  /** A known candidate may fail a check, so the traps must not depend on when the table has gained it, or spilled it. */
  #exactResult(batch: QueuedBatch, shared: Expanded | null): Expanded | null {
    const [{ kernel }, { set }] = [this.#parts.threads, this.#parts.store];
    const expanded = shared ?? kernel.expand(batch, set);
    if (expanded?.hasFailedCheck !== true || (shared === null && set.spilled === 0)) return expanded;
    return kernel.expand(batch, {
      findAll: (records, stride, found) => {
        for (let i = 0; i < found.length; i++) found[i] = Number(set.has(records[i * stride], records[i * stride + 1]));
      },
    });
  }

  async #commitStates(
    round: Round,
    batch: QueuedBatch,
    expanded: Expanded,
    mayPause: boolean,
  ): Promise<Finding | null> {
    const { commit, store, threads, edges, settings, dropped, publish, checkLimits } = this.#parts;
    const sample = this.#sampleOf(round, expanded);
    const isKnown: IsKnown = ([low, high]) => store.set.has(low, high);
    commit.dropChecks(dropped);
    commit.open(batch, expanded, round.circuit);
    try {
      while (commit.index < batch.count) {
        const { index } = commit;
        const isSampled = sample.at(-1) === index;
        if (isSampled) sample.pop();
        if (expanded.generated[index] === trapped) {
          const finding = this.#interpret(round.steps);
          if (finding !== null) return finding;
        } else {
          if (isSampled) this.#compare(round, commit, expanded, isKnown);
          commit.accept(expanded, sample.at(-1) ?? batch.count);
          this.#countByKernel(commit.index - index);
          publish(round.steps + 1);
        }
        round.index = commit.index;
        if (mayPause && settings.budget.due)
          await checkLimits().catch((limit: unknown) => {
            // a checkpoint needs the edges of all expanded states
            if (edges !== null) round.connect(edges.finish(expanded, round.index));
            throw limit;
          });
      }
      return null;
    } finally {
      // an error, a violation or a limit may end the search within the batch
      const first = { ...batch, count: round.index };
      commit.count(
        first.count === batch.count ? expanded : threads.kernel.countFirst(first, expanded.generated, store.set),
      );
    }
  }

  #countByKernel(states: number): void {
    this.byKernel += states;
    this.#parts.compiler.noteExpanded(states);
  }

  #interpret(steps: number): Finding | null {
    const { commit, compiler, worked, publish } = this.#parts;
    const { row } = commit;
    const started = worked();
    markPhase?.("trap");
    const finding = commit.interpret(row, steps + 1);
    markPhase?.("ready");
    this.trapSeconds += worked() - started;
    compiler.noteTrap(row, worked() - started);
    this.byEvaluator++;
    publish(steps + 1);
    return finding;
  }

  /** Returns the indices of the states to cross-check, from the last to the first. */
  #sampleOf({ circuit }: Round, expanded: Expanded): number[] {
    return [...this.#parts.crossCheck.choose(circuit, expanded, this.#speedUp)].sort((a, b) => b - a);
  }

  #compare(
    { steps }: Round,
    { row, position, index, firstCandidate }: Pick<Commit, "row" | "position" | "index" | "firstCandidate">,
    expanded: Expanded,
    isKnown: IsKnown,
  ): void {
    const { store, crossCheck, worked } = this.#parts;
    const started = worked();
    crossCheck.compare(
      { row, queued: store.fingerprintAt(position), level: steps + 1, isKnown },
      expanded,
      index,
      firstCandidate,
    );
    this.crossCheckSeconds += worked() - started;
  }

  /** The work of cross-checking a state, as a multiple of expanding it in the kernel. It does not depend on the number of
   *  threads, so neither does the sample. */
  get #speedUp(): number {
    const { states } = this.#parts.crossCheck;
    if (states === 0 || this.byKernel === 0) return Infinity;
    return Math.max(1, this.crossCheckSeconds / states / (this.#kernelSeconds / this.byKernel));
  }

  /** Counts the work of a batch. The threads decide when the table grows or spills, which lookups share a read, and who
   *  evaluates an interpreted invariant. So those have flat rates, and the work is the same with any number of threads. */
  #charge(round: Round, batch: QueuedBatch, expanded: Expanded): void {
    const { hash, features } = this.#parts.tools;
    const { gates, hashed } = expanded;
    const [states, hashes] = [batch.count + hashed, hashed * hash.permutations.length];
    const work = ticks.kernelBatch + states * ticks.kernelState + hashes * ticks.kernelHash + gates * ticks.kernelGate;
    this.#kernelSeconds += work / ticksPerSecond;
    const invariants = this.#parts.invariants.flatRateOf(batch);
    this.#sizes.note(slotBytesFor(batch, expanded, features.all.length), (work + invariants) / ticksPerSecond);
    this.#spend(round, work + invariants + batch.count * ticks.tableState + hashed * round.lookUp);
  }

  /** Outside a portfolio, the interpreter counts the work of one of its threads, so this search does the same. */
  #spend({ threads }: Round, work: number): void {
    const saved = this.#parts.settings.grant === undefined ? (work * (1 - 1 / threads)) / ticksPerSecond : 0;
    this.savedSeconds += saved;
    spend(Math.ceil(work));
  }
}
