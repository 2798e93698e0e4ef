// The finite domains ("shapes", one for each variable) that sampled reachable states suggest to a prover.
import { withoutChecks } from "../../../core/ir/checks-of.ts";
import type { Problem, VariableId } from "../../../core/ir/ir.ts";
import { compareValues } from "../../../core/value/compare.ts";
import { isResumable } from "../../../engines/simulation/is-resumable.ts";
import { Unsupported } from "../../../../encodings/tla/index.ts";
import type { SymTable } from "../../../../encodings/tla/values/sym-table.ts";
import { strongest } from "../../../semantics/verdict/coverage.ts";
import { errorIn, type Evidence } from "../../../semantics/verdict/evidence.ts";
import { evaluation } from "../../../semantics/verdict/obligation.ts";
import { silentReporter } from "../../../semantics/verdict/report.ts";
import { abandonAfter, tuning } from "../../../runtime/index.ts";
import { ConcreteSteps } from "../../../engines/shared/states/concrete-steps.ts";
import {
  aFunction,
  aSet,
  Domains,
  DomainsTooLarge,
  keyOf,
  type Slot,
} from "../../../../encodings/finite-domains/domains.ts";
import type { State } from "../../../engines/shared/states/expander.ts";
import type { FunctionShape, Shape } from "../../../../encodings/finite-domains/shape.ts";
import type { ProveOptions } from "../../task.ts";

/** The values of some reachable states, including the successors that a constraint excludes. A proof must cover all
 *  reachable values, so a larger sample never makes its domains too large. */
export class DomainSample {
  /** Whether it has the values of all reachable states. */
  isComplete = false;
  /** The variables that grew, for each expansion or level that brought new values. */
  readonly history: (readonly number[])[] = [];
  readonly #problem: Problem;
  readonly #options: ProveOptions;
  readonly #domains: Domains;
  /** The states within the constraints that brought new values. Walks restart from them. */
  readonly #novel: State[] = [];
  #steps: ConcreteSteps | undefined;
  /** The variable with which it has outgrown its limits, and whether the walks suggest that it would. */
  #overflowed: VariableId | undefined;
  #keepsGrowing = false;
  /** The version of the domains at the last entry of `history`. */
  #recorded = 0;

  constructor(problem: Problem, options: ProveOptions) {
    const { program } = problem;
    this.#problem = {
      ...withoutChecks(problem, "possible"),
      liveness: [],
      symmetry: null,
      view: null,
      postcondition: null,
    };
    this.#options = options;
    const { sample } = tuning.domains;
    const maxSlots = Math.max(sample.maxSlots, program.variables.length);
    this.#domains = new Domains(program.variables, { ...sample, maxSlots });
  }

  /** Whether it is too large for a circuit, or probably would be. */
  get isTooLarge(): boolean {
    return this.#overflowed !== undefined || (this.#keepsGrowing && !this.isComplete);
  }

  /** Whether it became too large gradually. A variable that gets many values at once is large, but may be bounded. */
  get seemsUnbounded(): boolean {
    const variable = this.#overflowed;
    const widenings = this.history.filter((grown) => variable === undefined || grown.includes(variable));
    return this.isTooLarge && !this.isComplete && widenings.length >= tuning.domains.unbounded.minWidenings;
  }

  /** Searches breadth first. Returns the evidence of an error or of a complete search, and otherwise null. */
  async enumerate(workSeconds: number): Promise<Evidence | null> {
    const { explore } = await import("../../../engines/bfs/explore.ts"); // loaded on demand: few proofs need it
    const { maxStates, maxDepth, bytes } = tuning.domains.enumeration;
    const { states = maxStates, seed, budget } = this.#options;
    const enough = new AbortController();
    let [count, level] = [0, 0];
    const add = (state: State): boolean => this.#sampling(() => this.#domains.add(state));
    const onState = (state: State, depth: number): void => {
      if (++count === states || depth === maxDepth) enough.abort();
      if (depth > level) this.#record();
      level = depth;
      if (add(state)) this.#novel.push(state.slice());
    };
    const share = budget.child({ workSeconds, memoryBytes: bytes, signal: enough.signal });
    const options = {
      depth: null,
      workers: 1,
      compile: "never" as const,
      seed,
      budget: share,
      now: () => 0,
      onState,
      onLeftOut: add,
    };
    const report = await explore(this.#problem, options, silentReporter);
    const kind = errorIn(report)?.kind;
    // another error may be a limit of the explicit evaluator
    if (kind !== undefined) return kind === "violated" || kind === "deadlock" ? report : null;
    this.isComplete = strongest(report.covered, evaluation)?.extent === "all";
    return this.isComplete ? report : null;
  }

  /** Expands the reachable states `sources`, and takes random walks for as long as they find new values. Returns false
   *  if the initial states or some successors cannot be enumerated, or if the spec has effects. */
  walk(sources: readonly State[]): boolean {
    if (this.isComplete || this.isTooLarge || !isResumable(this.#problem)) return this.isComplete;
    const { minValues, rounds } = tuning.domains.unbounded;
    for (let round = 0; round <= rounds; round++) {
      const before = Math.max(minValues, this.#longestRange());
      const hasWalked = this.#walkRound(round === 0 ? sources : []);
      if (this.#longestRange() <= before) return hasWalked;
    }
    this.#keepsGrowing = true;
    return false;
  }

  /** Returns the most values of one scalar, or elements of one sequence. */
  #longestRange(): number {
    return this.#domains.slots.reduce((most, { labels, composites }) => {
      const functions = composites.get(aFunction);
      const grows = functions?.isSequence === true && functions.sure.size < functions.members.length;
      return Math.max(most, labels.length, grows ? functions.members.length : 0);
    }, 0);
  }

  #walkRound(sources: readonly State[]): boolean {
    const { walks } = tuning.domains;
    const domains = this.#domains;
    const onWidened = (states: readonly State[]): void => {
      this.#novel.push(...states);
      this.#record();
    };
    const run = (): boolean => {
      this.#steps ??= new ConcreteSteps(this.#problem, this.#options.seed ?? 1);
      if (this.#novel.length + sources.length === 0) {
        const initial = abandonAfter(walks.min, () => this.#steps?.expand(null, false).states) ?? [];
        onWidened(initial.filter((state, i) => domains.add(state) || i === 0));
        if (initial.length === 0) return false;
      }
      const from = sources.length > 0 ? sources : this.#novel.slice(-1);
      const { memoryBytes } = this.#options.budget;
      const settings = { ...walks, memoryBytes, restarts: this.#novel, coversExcluded: true, onWidened };
      return this.#steps.widen(domains, from, settings)?.kind !== "evaluation-error";
    };
    return this.#sampling(() => abandonAfter(2 * walks.max, run) ?? false);
  }

  /** Returns the smallest shapes that cover the sample; they are empty if it is. */
  shapes(m: SymTable): readonly Shape[] {
    return this.#domains.roots.map((slot) => shapeOf(m, slot));
  }

  /** Runs something that adds states, and returns false if that meets a limit. */
  #sampling(run: () => boolean): boolean {
    try {
      return this.#overflowed === undefined && run();
    } catch (error) {
      if (!(error instanceof Unsupported)) throw error;
      if (error instanceof DomainsTooLarge) this.#overflowed = error.variable;
      return false;
    }
  }

  #record(): void {
    const { roots, grownAt, version } = this.#domains;
    if (version > this.#recorded) this.history.push([...roots.keys()].filter((v) => grownAt[v] > this.#recorded));
    this.#recorded = version;
  }
}

function shapeOf(m: SymTable, { labels, composites }: Slot): Shape {
  const cellsOf = (kind: symbol): FunctionShape["cells"] | undefined => {
    const composite = composites.get(kind);
    return composite?.members
      .toSorted((a, b) => compareValues(keyOf(a), keyOf(b)))
      .map((member) => ({ key: m.ground(keyOf(member)), sure: composite.sure.has(member), value: shapeOf(m, member) }));
  };
  const elements = cellsOf(aSet)?.map(({ key, sure }) => ({ element: key, sure }));
  const cells = cellsOf(aFunction);
  const scalars = labels.filter((label) => typeof label !== "symbol").sort(compareValues);
  return {
    scalars: scalars.map((value) => m.ground(value)),
    set: elements === undefined ? null : { elements },
    function: cells === undefined ? null : { cells, sequence: composites.get(aFunction)?.isSequence === true },
  };
}
