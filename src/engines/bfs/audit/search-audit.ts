// NOTE(audit): "no error" from a breadth-first search rests on its bookkeeping, which pauses, threads, spills and checkpoints
// all interrupt. So the search checks itself. Its counts must balance after each level. And before a success, the explicit
// evaluator expands a sample of the states again, without a circuit, and compares their successors with
// the store and the graph. The sample has the states that were really queued: under a VIEW or SYMMETRY, another state with
// the same fingerprint may have other successors.
import { InternalError } from "../../../base/invariant.ts";
import { writesRegister } from "../../../core/ir/effects.ts";
import { printValue } from "../../../core/value/print.ts";
import { abandonAfter, optionalBytes, tuning, uncounted, workwatch } from "../../../runtime/index.ts";
import { EvaluationError, isAbandoned } from "../../../semantics/evaluator/index.ts";
import { refutationOf } from "../../shared/cross-check/disagreement.ts";
import type { State } from "../../shared/states/expander.ts";
import type { BreadthFirstSettings } from "../explore-options.ts";
import type { QueueFormat } from "../store/queue-format.ts";
import { type Audited, faultAt, isRepeatable } from "./fault-at.ts";
import { QueueSample } from "../store/queue-sample.ts";

/** The audit of one search. Its methods throw `InternalError` at a disagreement, and discard the checkpoint. */
export class SearchAudit {
  /** It must be offered each queued batch. Null if the search gets only the counts. */
  readonly sample: QueueSample | null;
  readonly #search: Audited;
  readonly #format: QueueFormat;
  readonly #settings: BreadthFirstSettings;
  readonly #worked = workwatch();
  /** The positions of the states that have passed. */
  readonly #passed = new Set<number>();

  constructor(search: Audited, format: QueueFormat, settings: BreadthFirstSettings) {
    const { problem } = search.tools;
    const { crossCheck = true, profiler, periodic, budget, seed } = settings;
    const { maxStates, maxBytes, memoryShare } = tuning.bfs.audit;
    // a profile would count the evaluations of the audit
    const hasSample =
      crossCheck &&
      maxStates > 0 &&
      profiler === undefined &&
      isRepeatable(problem) &&
      !(periodic !== undefined && writesRegister(problem.program, periodic.expr));
    this.sample = hasSample
      ? new QueueSample(format, Math.min(maxBytes, memoryShare * budget.memoryBytes), seed)
      : null;
    this.#search = search;
    this.#format = format;
    this.#settings = settings;
  }

  /** The sampled states that have passed. */
  get states(): number {
    return this.#passed.size;
  }

  /** Checks that each queued state was expanded or still waits, and that the graph has one list of edges for each that was
   *  expanded. `waiting` is the number of states that are yet to be expanded. */
  checkCounts(waiting: number): void {
    if (this.#settings.crossCheck === false) return;
    const { tools, store, graph, atoms } = this.#search;
    const { distinct, expanded } = tools.facts.shared;
    const queued = store.predecessors.size;
    if (distinct !== queued) this.#refute(`${distinct} states were found, but ${queued} were queued`);
    if (expanded + waiting !== queued)
      this.#refute(`${queued} states were queued, but ${expanded} were expanded, and ${waiting} wait`);
    if (atoms !== null && (graph.size !== queued || graph.edgeLists !== expanded))
      this.#refute(
        `${expanded} of ${queued} states were expanded, but ${graph.edgeLists} of ${graph.size} nodes have their edges`,
      );
  }

  /** Checks the sampled states that were expanded, within a share of the search's work. That work is not counted, so the
   *  audit changes no schedule. Precondition: the search is between two levels, or done. */
  checkSample(): void {
    const { tools } = this.#search;
    const { share, minSeconds, maxSeconds } = tuning.bfs.audit;
    const { expanded } = tools.facts.shared;
    const open = this.sample?.shuffled().filter(({ first }) => first < expanded && !this.#passed.has(first)) ?? [];
    const seconds = Math.min(maxSeconds, minSeconds + share * this.#worked());
    const limit = { seconds, bytes: optionalBytes(this.#settings.budget.memoryBytes) };
    const checkAll = (): void => {
      for (const state of open) this.#checkState(this.#format.read(state), state.first);
    };
    const endDiversion = tools.divertWarnings(() => {});
    try {
      uncounted(() => tools.muted(() => abandonAfter(limit, checkAll)));
    } finally {
      endDiversion();
    }
  }

  #checkState(state: State, position: number): void {
    let fault: string | null;
    try {
      fault = faultAt(this.#search, state, position);
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      // another thread may have had a deeper stack, or more time
      if (error.diagnostic.limit === true || isAbandoned(error.diagnostic)) return;
      fault = `its expansion fails (${error.diagnostic.message})`;
    }
    if (fault === null) return void this.#passed.add(position);
    const { variables } = this.#search.tools.problem.program;
    const lines = variables.map(({ name }, i) => `\n/\\ ${name} = ${printValue(state[i])}`);
    this.#refute(`in this state, ${fault}${lines.join("")}`);
  }

  #refute(reason: string): never {
    this.#settings.checkpoints?.discard();
    throw new InternalError(refutationOf("the explicit search", reason));
  }
}
