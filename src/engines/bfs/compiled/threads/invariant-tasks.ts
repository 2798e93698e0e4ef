// The interpreted invariants within the task that expands a batch. A task only clears a batch: if anything fails, prints or
// warns, the coordinator checks that batch again in its turn, so each effect is reported once, and in order.
import { invariant } from "../../../../base/invariant.ts";
import type { Check } from "../../../../core/ir/ir.ts";
import { ticksPerSecond, ticksSpent, tuning, type WorkLimit } from "../../../../runtime/index.ts";
import type { SearchTools } from "../../../shared/states/search-tools.ts";
import { Features } from "../features.ts";
import { InterpretedInvariants, isAmong, type WarningPlace } from "../interpreted-invariants.ts";
import { newMemoTable } from "../invariant-memo.ts";
import type { Expanded } from "../kernel.ts";
import { speculationLimit } from "../speculation-limit.ts";
import { featuresOfValue } from "../stored-features.ts";
import { View } from "../view.ts";
import { valueOfBytes } from "../../checkpoint/checkpoint.ts";
import type { FingerprintSet } from "../../store/fingerprint-set.ts";

export interface InvariantRequest {
  /** At least those of the circuit, as in a checkpoint. */
  readonly features: Uint8Array;
  /** The index of each among the checks, and the table of its memo, which all threads share. */
  readonly invariants: readonly { readonly check: number; readonly table: Int32Array }[];
  /** Those that the search has reported. */
  readonly warnings: readonly WarningPlace[];
  /** The work of the search so far. */
  readonly worked: number;
}

export class InvariantTasks {
  readonly #tools: SearchTools;
  readonly #set: FingerprintSet;
  readonly #limit: WorkLimit;
  #request: InvariantRequest | null = null;
  /** Null until a task needs them for that request. */
  #invariants: InterpretedInvariants | null = null;

  /** `worked` replaces the work in the requests. */
  constructor(tools: SearchTools, set: FingerprintSet, memoryBytes: number, worked?: () => number) {
    this.#tools = tools;
    this.#set = set;
    this.#limit = speculationLimit(worked ?? (() => this.#request?.worked ?? 0), memoryBytes);
  }

  use(request: InvariantRequest): void {
    if (request !== this.#request) this.#invariants = null;
    this.#request = request;
  }

  /** Like `InterpretedInvariants.holdIn`, but it yields only after the work that a task may take. */
  *holdIn(expanded: Expanded): Generator<void, boolean> {
    const request = this.#request;
    invariant(request !== null, "the invariants are known before their tasks");
    const tables = new Map(request.invariants.map(({ check, table }) => [this.#tools.problem.checks[check], table]));
    if (tables.size === 0) return true;
    this.#invariants ??= this.#invariantsOf(request, tables);
    const evaluations = this.#invariants.holdIn([...tables.keys()], expanded);
    for (;;) {
      const end = ticksSpent() + tuning.compiled.invariants.maxSeconds * ticksPerSecond;
      do {
        const step = evaluations.next();
        if (step.done === true) return step.value;
      } while (ticksSpent() < end);
      yield;
    }
  }

  /** It decodes with features of its own, so that the tasks leave no trace in the caches of counted work. */
  #invariantsOf(request: InvariantRequest, tables: ReadonlyMap<Check, Int32Array>): InterpretedInvariants {
    const [tools, stored] = [this.#tools, featuresOfValue(valueOfBytes(request.features))];
    return new InterpretedInvariants({
      ...{ tools, set: this.#set, limit: this.#limit },
      features: new Features(tools.problem.program.variables, new View(tools, stored.wide), stored),
      isNew: (warning) => !isAmong(request.warnings, warning),
      tableOf: (check) => tables.get(check) ?? newMemoTable(),
    });
  }
}
