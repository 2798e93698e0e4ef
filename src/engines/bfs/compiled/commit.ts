// Inserts successors into the table and the queue, state by state in the order of the queue; see NOTE(one order). Those
// of a trapped state come from the explicit evaluator, through the same `Expander` as in the interpreter.
import { Asymmetry } from "../../../semantics/evaluator/index.ts";
import { addCounts, type Counts } from "../../shared/states/counters.ts";
import { Expander, type State, type Visitor } from "../../shared/states/expander.ts";
import type { Claim, Finding } from "../../shared/states/finding.ts";
import type { InitialStates } from "../../shared/states/initial-states.ts";
import type { SearchTools } from "../../shared/states/search-tools.ts";
import { countsOf, emptyTally, type Tally } from "../../shared/states/tally.ts";
import type { AtomDecider } from "../liveness/atom-decider.ts";
import { prefetchCount } from "../store/fingerprint-set.ts";
import type { QueuedBatch } from "../store/state-batches.ts";
import type { StateStore } from "../store/state-store.ts";
import { type Violation, violationCollector } from "../store/violations.ts";
import type { Circuit } from "./circuit/build-circuit.ts";
import { type FeatureHash, fingerprintOf, type Hashes } from "./feature-hash.ts";
import type { Features, Row } from "./features.ts";
import * as format from "./format.ts";
import type { EdgeWriter } from "./graph/edge-writer.ts";
import type { Expanded } from "./kernel.ts";
import { queueNew } from "./queue-new.ts";
import type { Written } from "./threads/slots.ts";
import { differencesOf, RowReader, RowWriter } from "./row-batches.ts";
import type { Watch } from "./watch.ts";

export interface CommitParts {
  readonly tools: SearchTools;
  readonly store: StateStore;
  readonly features: Features;
  readonly hash: FeatureHash;
  readonly watch: Watch;
  /** Null unless the search builds a state graph. */
  readonly edges: EdgeWriter | null;
  /** It appends to the `trappedBits` of `edges`. */
  readonly atoms: AtomDecider | null;
  /** Whether a violated check is collected in `violations` and dropped. */
  readonly dropsChecks: boolean;
  /** See `ExploreOptions`. */
  readonly maxViolations: number | undefined;
  /** The states of the checkpoint. */
  readonly resumed: number;
  /** Makes room in the table. */
  readonly room: () => void;
  /** Called now and then while states are enumerated; may throw, to end that. */
  readonly look: () => void;
}

/** An initial state, with the features in which it differs from an earlier one. */
export interface InitialStep {
  readonly state: State;
  readonly from: State | undefined;
  readonly flips: Row;
}

/** A cursor over the states of a batch, which queues their new successors. */
export class Commit {
  /** The violations that it has continued after; the caller removes them. */
  readonly violations: Violation[] = [];
  /** The index of the current state in the batch, and the word at which its candidates start. */
  index = 0;
  firstCandidate = 0;
  /** The states in the table, which a graph numbers in their order. */
  inserted: number;
  /** Saves the comparison of two initial states, if they are entered one after the other. */
  knownStep: InitialStep | null = null;
  /** The state that was entered last, if it is that of a `knownStep`. */
  #lastKnown: State | null = null;
  readonly #parts: CommitParts;
  readonly #writer: RowWriter;
  readonly #expander: Expander;
  /** The counts of the kernel: by the actions of the current circuit, and for all earlier circuits. */
  #tally: Tally = emptyTally(0);
  #circuit: Circuit | null = null;
  #earlier: readonly Counts[] = [];
  /** For each candidate of the batch, 1 if it is new. */
  #isNew = new Uint8Array(0);
  #batch: QueuedBatch = { first: -1, count: 0, bytes: new Uint8Array(0) };
  #reader = new RowReader(new Uint16Array(0), 0);
  /** The state that the explicit evaluator expands, or the last initial one; and the successor that it has entered last. */
  #source: { readonly state: State; readonly row: Set<number>; readonly hashes: Hashes };
  #entered: { readonly flips: Row; readonly low: number; readonly high: number } = { flips: [], low: 0, high: 0 };

  constructor(parts: CommitParts) {
    const { tools, store, features, hash, look } = parts;
    this.#parts = parts;
    this.inserted = parts.resumed;
    this.#writer = new RowWriter(
      () => features.all.length,
      ({ words, count, links }) =>
        store.add({ batches: [{ bytes: new Uint8Array(words.slice().buffer), count }], links }),
    );
    this.#expander = new Expander(tools, this.#visitor(), look);
    this.#source = { state: features.origin, row: new Set(), hashes: hash.origin };
  }

  get counts(): readonly Counts[] {
    return [this.#expander.counts, ...this.#earlier, countsOf(this.#tally, this.#circuit?.actions ?? [])];
  }

  /** The sums of `counts`, which are cheaper. */
  get totals(): Pick<Counts, "generated" | "distinct"> {
    const parts = [this.#expander.tally, ...this.#earlier, this.#tally];
    return {
      generated: parts.reduce((sum, { generated }) => sum + generated, 0),
      distinct: parts.reduce((sum, { distinct }) => sum + distinct, 0),
    };
  }

  /** The row of the current state. */
  get row(): Row {
    return this.#reader.rowAt(this.index);
  }

  /** The position of the current state in the store. */
  get position(): number {
    return this.#batch.first + this.index;
  }

  /** The states that wait for the rest of their batch. */
  get waiting(): number {
    return this.#writer.waiting;
  }

  /** Queues the initial states. */
  start(states?: InitialStates): Finding | null {
    return this.#finding(() => this.#expander.start(states));
  }

  /** Makes the first state of a batch the current one. */
  open(batch: QueuedBatch, { differences, candidates }: Expanded, circuit: Circuit): void {
    this.#countFor(circuit);
    if (this.#isNew.length * format.candidateWords < candidates.length) this.#isNew = new Uint8Array(candidates.length);
    this.#batch = batch;
    this.index = this.firstCandidate = 0;
    this.#reader = new RowReader(differencesOf(batch), this.#parts.features.all.length);
    this.#writer.open(differences);
  }

  /** Takes the kernel's successors of the states before the index `end`, up to the first that is trapped. */
  accept({ generated, candidates }: Expanded, end: number): void {
    const tally = this.#tally;
    let [stop, sum] = [this.index, 0];
    for (; stop < end && generated[stop] !== format.trapped; stop++) sum += generated[stop];
    tally.generated += sum;
    // `#insert` moves a state to the next degree with each new successor
    tally.degrees[0] = (tally.degrees[0] ?? 0) + stop - this.index;
    this.#insert(candidates, stop);
    this.index = stop;
  }

  /** Queues the new candidates of the states before the index `stop`. */
  #insert(candidates: Int32Array, stop: number): void {
    const [{ set }, isNew] = [this.#parts.store, this.#isNew];
    const from = this.firstCandidate / format.candidateWords;
    let [at, index, prefetched, inserted] = [this.firstCandidate, from, 0, this.inserted];
    for (; at < candidates.length && candidates[at + format.candidateParent] < stop; at += format.candidateWords) {
      if (at >= prefetched) {
        prefetched = at + prefetchCount * format.candidateWords;
        set.prefetch(candidates, at, prefetched, format.candidateWords);
      }
      const isKept = candidates[at + format.candidateAction] !== format.excludedAction;
      const wins =
        isKept &&
        set.insertAlone(candidates[at + format.candidateLow], candidates[at + format.candidateHigh], inserted);
      if (set.isFull) this.#parts.room();
      isNew[index++] = wins ? 1 : 0;
      if (wins) inserted++;
    }
    queueNew({ candidates, isNew, first: this.#batch.first }, from, index, this.#writer, this.#tally);
    this.firstCandidate = at;
    this.inserted = inserted;
  }

  /** Queues and counts the successors of a whole batch, which other threads have decided and written. */
  append({ pieces, generated, distinct, found, degrees }: Written, expanded: Expanded, circuit: Circuit): void {
    this.#countFor(circuit);
    const tally = this.#tally;
    for (const piece of pieces) this.#writer.append(piece);
    tally.generated += generated;
    tally.distinct += distinct;
    this.inserted += distinct;
    for (let action = 0; action < found.length; action++) tally.found[action] += found[action];
    for (let degree = 0; degree < degrees.length; degree++)
      tally.degrees[degree] = (tally.degrees[degree] ?? 0) + degrees[degree];
    tally.degrees[0] += expanded.generated.length;
    this.count(expanded);
  }

  /** Begins a tally for the actions of a new circuit. */
  #countFor(circuit: Circuit): void {
    if (circuit === this.#circuit) return;
    this.#earlier = [addCounts(this.counts.slice(1))];
    this.#tally = emptyTally(0);
    this.#tally.taken.push(...circuit.actions.map(() => 0));
    this.#tally.found.push(...circuit.actions.map(() => 0));
    this.#circuit = circuit;
  }

  /** Expands the current state with the explicit evaluator, and moves on. `level` counts from 1. */
  interpret(row: Row, level: number): Finding | null {
    const { features, hash } = this.#parts;
    const state = features.decode(row);
    this.#source = { state, row: new Set(row), hashes: hash.of(row) };
    const finding = this.#finding(() => this.#expander.expand(features.view.restrict(state), level));
    if (finding === null) {
      this.#parts.atoms?.addPredicates(features.view.restrict(state));
      this.#parts.watch.testSteps(features.view.restrict(state));
    }
    this.index++;
    return finding;
  }

  /** Adds the counts that the kernel has only for a whole batch. */
  count({ taken, isCut }: Expanded): void {
    for (const [action, count] of taken.entries()) this.#tally.taken[action] += count;
    this.#tally.cut ||= isCut;
  }

  dropChecks(names: readonly string[]): void {
    for (const name of names) this.#expander.dropCheck(name);
  }

  /** Gives the store all states so far. */
  flush(): void {
    this.#writer.flush();
  }

  #finding(search: () => Claim | null): Finding | null {
    const parent = this.position;
    try {
      const claim = search();
      return claim === null ? null : { parent, claim };
    } catch (thrown) {
      if (!(thrown instanceof Asymmetry)) throw thrown;
      return { parent, claim: { kind: "asymmetry", construct: thrown.construct, span: thrown.span } };
    }
  }

  /** An initial state usually differs little from the one before. */
  #moveTo(state: State, flips: Row, hashes: Hashes): void {
    const { row } = this.#source;
    for (const feature of flips) if (!row.delete(feature)) row.add(feature);
    this.#source = { state, row, hashes };
    this.#writer.advanceBy(flips);
  }

  #collector(max: number): Visitor["onViolation"] {
    const collect = violationCollector(max, this.#parts.tools.identity);
    return (check, state) => {
      const violation = collect(this.position, check, state);
      if (violation !== null) this.violations.push(violation);
    };
  }

  #visitor(): Visitor {
    const { store, features, hash, edges, room, dropsChecks, maxViolations } = this.#parts;
    return {
      enter: (state) => {
        const extended = features.view.extendKept(state);
        const known = this.knownStep?.state === state ? this.knownStep : null;
        const flips = known?.from === this.#lastKnown ? known.flips : features.difference(this.#source.state, extended);
        this.#lastKnown = known?.state ?? null;
        const hashes = hash.after(this.#source.hashes, this.#source.row, flips);
        const [low, high] = fingerprintOf(hashes);
        if (this.position < 0) this.#moveTo(extended.slice(), flips, hashes);
        this.#entered = { flips, low, high };
        const isNew = store.set.insertAlone(low, high, this.inserted);
        if (isNew) this.inserted++;
        if (this.position >= 0) edges?.addInterpreted(this.index, low, high);
        if (store.set.isFull) room();
        return isNew;
      },
      keep: () => {
        const { flips, low, high } = this.#entered;
        if (this.position < 0) this.#writer.write(low, high, -1);
        else this.#writer.writeRow([...this.#source.row, ...flips], low, high, this.position);
      },
      onViolation: maxViolations === undefined ? undefined : this.#collector(maxViolations),
      dropsCheck: (check) => {
        if (dropsChecks) this.violations.push({ parent: this.position, claim: { kind: "violated", check } });
        return dropsChecks;
      },
      way: () => [], // only an effect reads it
    };
  }
}
