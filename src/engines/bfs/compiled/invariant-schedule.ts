// Decides who evaluates the interpreted invariants. At first the coordinator does, in the order of the queue, which measures
// the work of an evaluation. Once that has been worth loading the spec, the task that expands a batch checks it too.
// Timing then decides which thread evaluates what, so the work has a flat rate: the coordinator's own memos count the
// evaluations that the queued states would have needed. Deeper states may cost more, so it measures again as the search
// grows.
import { remember } from "../../../base/remember.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import { mayHave } from "../../../core/ir/effects.ts";
import type { Check } from "../../../core/ir/ir.ts";
import { spend, ticks, ticksPerSecond, ticksSpent, tuning, uncounted, type WorkLimit } from "../../../runtime/index.ts";
import { valueToBytes } from "../checkpoint/checkpoint.ts";
import type { BreadthFirstSettings } from "../explore-options.ts";
import type { FingerprintSet } from "../store/fingerprint-set.ts";
import type { Batch } from "../store/state-batches.ts";
import { type InvariantRequest, InvariantTasks } from "./threads/invariant-tasks.ts";
import type { Circuit } from "./circuit/build-circuit.ts";
import type { FeatureTools } from "./feature-tools.ts";
import { InterpretedInvariants, isAmong } from "./interpreted-invariants.ts";
import { newMemoTable } from "./invariant-memo.ts";
import type { Expanded } from "./kernel.ts";
import { differencesOf } from "./row-batches.ts";
import { featuresToValue } from "./stored-features.ts";

export interface ScheduleParts {
  readonly tools: FeatureTools;
  readonly set: FingerprintSet;
  readonly settings: BreadthFirstSettings;
  /** The work of the compiled search so far, and the limit of one evaluation. */
  readonly worked: () => number;
  readonly limit: WorkLimit;
  /** The names of the checks that the search has dropped. */
  readonly dropped: readonly string[];
  readonly checkLimits: () => Promise<void>;
}

const mayPrint = mayHave(["print"]);
const mayReadFiles = mayHave(["outside"]);

export class InvariantSchedule {
  /** The coordinator's part in the tasks. */
  readonly tasks: InvariantTasks;
  readonly #parts: ScheduleParts;
  readonly #measured: InterpretedInvariants;
  /** Whether each failure of a check has an effect: it prints, or is counted. */
  readonly #seesEachFailure: boolean;
  readonly #tables = new Map<Check, Int32Array>();
  readonly #tableOf = remember(() => this.#newTable(), this.#tables);
  #interpreted: readonly Check[] = [];
  #circuit: Circuit | null = null;
  /** The features of that circuit, once the invariants are tasks; and the last request. */
  #features: Uint8Array | null = null;
  #request: InvariantRequest | null = null;
  /** The ticks of the coordinator's own checks of these invariants. */
  #alone = 0;
  /** The work of the search when those began, and their share of it until the invariants became tasks. */
  #aloneSince = 0;
  #share = 0;
  /** The expanded states, and their number when the invariants became tasks. */
  #states = 0;
  #statesAtHandOver = 0;
  /** The ticks of the invariants in recent rounds, and the states that those have expanded. */
  #recentTicks = 0;
  #recentStates = 0;

  constructor(parts: ScheduleParts) {
    const { tools, set, settings, worked, limit } = parts;
    const { problem, features } = tools;
    this.#parts = parts;
    this.#measured = new InterpretedInvariants({
      ...{ tools, features, set, limit, tableOf: () => this.#newTable() },
      isNew: (warning) => !isAmong(settings.warnings ?? [], warning),
    });
    this.#seesEachFailure =
      settings.maxViolations !== undefined ||
      checksOf(problem, "required", "state").some(({ expr }) => mayPrint(problem.program, expr));
    this.tasks = new InvariantTasks(tools, set, settings.budget.memoryBytes, worked);
  }

  get bytes(): number {
    return [...this.#tables.values()].reduce((sum, { byteLength }) => sum + byteLength, this.#measured.bytes);
  }

  /** Whether the round should end, so that the invariants can become tasks. */
  get isDue(): boolean {
    if (this.#features !== null || this.#alone <= tuning.compiled.invariants.alone * ticksPerSecond) return false;
    // a helper would read a file again, which may have changed since
    return !this.#invariants.some(({ expr }) => mayReadFiles(this.#parts.tools.problem.program, expr));
  }

  /** Whether tasks evaluate the invariants, whose real work may be far above its flat rate. */
  get areTasks(): boolean {
    return this.#features !== null;
  }

  /** The share of the invariants in the work of the search, as last measured. */
  get share(): number {
    return this.#share;
  }

  /** The states of a batch, so that a task stays short. */
  get maxBatchStates(): number {
    if (this.#features === null || this.#recentTicks === 0) return Infinity;
    const { batchSeconds } = tuning.compiled.invariants;
    return Math.ceil((batchSeconds * ticksPerSecond * this.#recentStates) / this.#recentTicks) || 1;
  }

  beginRound(circuit: Circuit): void {
    const isNewCircuit = circuit !== this.#circuit;
    const hasNewInvariant = circuit.interpreted.some((invariant) => !this.#interpreted.includes(invariant));
    const hasGrown = this.areTasks && this.#states > tuning.compiled.invariants.growth * this.#statesAtHandOver;
    if (hasNewInvariant || hasGrown) this.#measureAgain();
    [this.#circuit, this.#interpreted] = [circuit, circuit.interpreted];
    if (this.isDue) {
      this.#statesAtHandOver = this.#states;
      this.#share = this.#alone / ticksPerSecond / (this.#parts.worked() - this.#aloneSince);
    }
    if (this.isDue || (isNewCircuit && this.#features !== null))
      this.#features = valueToBytes(featuresToValue(this.#parts.tools.features));
    this.#recentTicks /= 2;
    this.#recentStates /= 2;
  }

  /** Returns the request for the tasks, which is the same object until it changes. It is null until the invariants first
   *  become tasks, and has none while the coordinator measures again. */
  request(): InvariantRequest | null {
    const { tools, settings, worked } = this.#parts;
    const [last, { warnings = [] }] = [this.#request, settings];
    const features = this.#features ?? last?.features;
    if (features === undefined) return null;
    const invariants = this.areTasks ? this.#invariants : [];
    const isSame = last?.invariants.length === invariants.length && last.warnings.length === warnings.length;
    if (isSame && last.features === features) return last;
    this.#request = {
      features,
      invariants: invariants.map((one) => ({ check: tools.problem.checks.indexOf(one), table: this.#tableOf(one) })),
      warnings: warnings.map(({ code, span }) => ({ code, span })),
      worked: worked(),
    };
    return this.#request;
  }

  /** Whether the candidates need no further evaluation. */
  areChecked({ isChecked = false }: Expanded): boolean {
    return this.#invariants.length === 0 || (isChecked && this.#features !== null);
  }

  /** Returns the ticks to charge with a batch of the queue, for the tasks that have checked its states. */
  flatRateOf(batch: Batch): number {
    this.#states += batch.count;
    this.#recentStates += batch.count;
    if (this.#features === null) return 0;
    let work = 0;
    for (const invariant of this.#invariants) {
      const misses = this.#measured.memoOf(invariant).rememberAll(differencesOf(batch));
      work += batch.count * ticks.memoCandidate + misses * this.#measured.costOf(invariant);
    }
    this.#recentTicks += work;
    return work;
  }

  /** Whether the kernel's result stands: the invariants hold in the candidates, and no output or violation would be lost.
   *  Precondition: all earlier batches are committed. */
  async allow(expanded: Expanded): Promise<boolean> {
    // an invariant is evaluated each time that an excluded state is found, but only its first predecessor has trapped
    if (this.#seesEachFailure && expanded.hasFailedCheck && expanded.isCut) return false;
    if (this.areChecked(expanded)) return true;
    const request = this.request();
    if (request === null || !this.areTasks) return this.#measure(expanded);
    // the task may have failed in a candidate that an earlier batch has brought since
    this.tasks.use(request);
    for (const slices = this.tasks.holdIn(expanded); ; await this.#parts.checkLimits()) {
      const slice = uncounted(() => slices.next());
      if (slice.done === true) return slice.value;
    }
  }

  /** The flat rate has filled the memos with states in which an invariant may print. */
  #measureAgain(): void {
    this.#measured.forget();
    this.#features = null;
    this.#alone = 0;
    this.#aloneSince = this.#parts.worked();
  }

  /** Each invariant may have two tables, and all share a part of the memory. */
  #newTable(): Int32Array {
    const bytes = tuning.compiled.invariants.memoryShare * this.#parts.settings.budget.memoryBytes;
    return newMemoTable(bytes / (2 * this.#interpreted.length));
  }

  async #measure(expanded: Expanded): Promise<boolean> {
    const { settings, checkLimits } = this.#parts;
    const invariants = this.#invariants;
    const evaluations = this.#measured.holdIn(invariants, expanded);
    for (let lookUps = invariants.length * expanded.hashed; ; lookUps = 0) {
      const started = ticksSpent();
      spend(lookUps * ticks.memoCandidate);
      const step = evaluations.next();
      this.#alone += ticksSpent() - started;
      this.#recentTicks += ticksSpent() - started;
      if (step.done === true) return step.value;
      if (settings.budget.due) await checkLimits();
    }
  }

  get #invariants(): readonly Check[] {
    return this.#interpreted.filter(({ name }) => !this.#parts.dropped.includes(name));
  }
}
