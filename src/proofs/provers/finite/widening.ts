// Open domains come from a sample of the reachable states, where Next alone does not bound the variables. The search
// proves that no step overflows them, together with the properties. If one does, they widen, and it searches again.
import { UnboundedInteger } from "../../../solver/unsupported.ts";
import { invariant } from "../../../base/invariant.ts";
import { joinAll } from "../../certificate/invariant/join-shapes.ts";
import { isUnsupported } from "../../../../encodings/tla/index.ts";
import { errorIn, type Evidence } from "../../../semantics/verdict/evidence.ts";
import { tuning, workwatch } from "../../../runtime/index.ts";
import { type Growth, growsWithoutEnd } from "../../../../encodings/finite-domains/build-system.ts";
import { grownVariables, steadiestVariable } from "../../../../encodings/finite-domains/growth-history.ts";
import { type OpenSystem, openSystem } from "../../../../encodings/finite-domains/open-system.ts";
import { type Shape, totalBits } from "../../../../encodings/finite-domains/shape.ts";
import type { ProofResult } from "../../task.ts";
import { DomainSample } from "./domain-sample.ts";
import type { FiniteProof, Overflow } from "./finite-proof.ts";
import { symmetricShapes } from "./symmetric-shapes.ts";

/** The successors that the solver supplies for one widening, if a step has too many values to enumerate. */
const examplesPerWidening = 32;

/** Why there are no finite domains. */
export interface Obstacle {
  readonly reason: string;
  /** Whether the cause is unbounded values rather than an unsupported expression. */
  readonly isUnbounded?: boolean | undefined;
}

/** The open domains of one proof. Invariant: they cover the initial states, and only grow. */
export class Widening {
  /** The state bits of the first sample; undefined if no walks were possible. */
  sampledBits: number | undefined;
  /** Set once the sample has shown that a variable keeps growing. */
  unbounded: Obstacle | undefined;
  readonly #proof: FiniteProof;
  readonly #growth: Growth;
  readonly #sample: DomainSample;
  #shapes: readonly Shape[];
  #obstacle: Obstacle;
  /** The variables that grew in each widening. */
  readonly #history: (readonly number[])[] = [];
  #goesOn = true;
  #mayEnumerate: boolean;
  /** An error that the enumeration has found. */
  #error: Evidence | null = null;
  /** Returns the work since the first search began. */
  #searched: (() => number) | undefined;

  constructor(proof: FiniteProof, growth: Growth, obstacle: Obstacle) {
    this.#proof = proof;
    this.#growth = growth;
    this.#shapes = growth.start;
    this.#obstacle = obstacle;
    this.#sample = new DomainSample(proof.problem, proof.options);
    this.#mayEnumerate = proof.options.states !== 0 && proof.options.needsOnlyCircuit !== true;
  }

  /** The best explanation so far of why there is no proof. */
  get obstacle(): Obstacle {
    return this.unbounded ?? this.#obstacle;
  }

  /** Takes the first sample. Returns the result if it has an error. */
  async begin(): Promise<ProofResult | null> {
    this.#proof.step(0, "sampling reachable states");
    await this.#enumerate(tuning.domains.enumeration.seconds.first);
    if (this.#error !== null) return this.#counterexample();
    const isRepresentative = this.#walk([]);
    this.#adopt(this.#shapes);
    if (isRepresentative && !this.#sample.isTooLarge) this.sampledBits = totalBits(this.#shapes);
    return null;
  }

  /** Searches and widens in turns. Returns null if there is no result when the proof has made so many queries. */
  async search(queries: number): Promise<ProofResult | null> {
    const proof = this.#proof;
    const { limits, maxWidenings } = tuning.domains;
    try {
      while (this.#goesOn && proof.queries < queries && totalBits(this.#shapes) <= limits.bits && !this.#isFutile()) {
        if (await proof.isOver()) return proof.stopped();
        if (this.#searched === undefined)
          proof.reporter.note("Next alone does not bound the variables: inferring bounds from reachable states.");
        this.#searched ??= workwatch();
        const shapes = this.#shapes;
        const open = openSystem(
          proof.machine,
          proof.problem,
          this.#growth.initial,
          shapes,
          this.#sample.isComplete,
          proof.options.stepWork,
        );
        let isInterrupted = false;
        const found = await proof.decide(open.system, async () => {
          if (proof.isSlow) await this.#enumerateAll();
          isInterrupted = this.#error !== null || this.#shapes !== shapes || this.#isFutile();
          return isInterrupted;
        });
        if (this.#error !== null) return await this.#counterexample();
        if (isInterrupted) continue;
        if (found.kind === "decided") return found.report;
        await this.#widen(open, found);
        this.#goesOn &&= this.#history.length < maxWidenings;
      }
    } catch (error) {
      if (!isUnsupported(error)) throw error;
      this.#giveUp({ reason: error.message, isUnbounded: error instanceof UnboundedInteger });
    }
    return null;
  }

  /** Enumerates states with the full budget, unless that was done before. Returns the result if it finds an error. */
  async enumerate(): Promise<ProofResult | null> {
    if (this.#proof.options.budget.spent() === null) await this.#enumerateAll();
    return this.#error === null ? null : this.#counterexample();
  }

  /** Whether no proof is possible, and the search has had its chance to find an error. */
  #isFutile(): boolean {
    if (this.unbounded === undefined) return false;
    return (
      this.#proof.options.needsOnlyCircuit === true || (this.#searched?.() ?? 0) > tuning.domains.unbounded.seconds
    );
  }

  #giveUp(obstacle: Obstacle): void {
    this.#obstacle = obstacle;
    this.#goesOn = false;
  }

  /** Widens by walks from the sources of the overflow. If those bring nothing, the solver covers its steps. */
  async #widen({ system, widen }: OpenSystem, { from, sources }: Overflow): Promise<void> {
    const sample = this.#sample;
    if (sample.isComplete && !sample.isTooLarge)
      return this.#giveUp({ reason: "a variable has values that cannot be enumerated" });
    if (sources.length > 0 || this.sampledBits !== undefined) this.#walk(sources);
    this.#adopt(this.#shapes);
    // walks need not find the overflow of a search that knows no sources
    if (sources.length === 0 || this.#shapes === system.shapes)
      this.#adopt(await widen(from, sample.isTooLarge ? 0 : examplesPerWidening));
    const grown = grownVariables(system.shapes, this.#shapes);
    invariant(grown.length > 0, "domains that a step overflows grow");
    this.#history.push(grown);
    this.#obstacle = this.#growing(steadiestVariable(this.#history, this.#shapes));
  }

  #walk(sources: Overflow["sources"]): boolean {
    return this.#proof.options.states !== 0 && this.#sample.walk(sources);
  }

  async #enumerateAll(): Promise<void> {
    if (!this.#mayEnumerate) return;
    await this.#enumerate(tuning.domains.enumeration.seconds.all);
    this.#mayEnumerate = false;
    this.#adopt(this.#shapes);
  }

  async #enumerate(workSeconds: number): Promise<void> {
    const found = this.#mayEnumerate ? await this.#sample.enumerate(workSeconds) : null;
    if (found === null) return;
    this.#mayEnumerate = false;
    if (errorIn(found) === undefined) this.#proof.searchedAll(found);
    else this.#error = found;
  }

  /** Widens the domains by these shapes and by the sample. `#shapes` stays the same array unless they grow. */
  #adopt(shapes: readonly Shape[]): void {
    const { machine, problem } = this.#proof;
    const { isTooLarge, isComplete, history } = this.#sample;
    const sampled = isTooLarge ? [] : [this.#sample.shapes(machine.m)];
    const joined = shapes.map((_, v) => joinAll([this.#shapes, shapes, ...sampled].map((all) => all[v])));
    if (grownVariables(this.#shapes, joined).length > 0)
      this.#shapes = isComplete ? joined : symmetricShapes(machine.m, problem.program, this.#growth.start, joined);
    if (isComplete) this.unbounded = undefined;
    if (!this.#sample.seemsUnbounded || this.unbounded !== undefined) return;
    const variable = steadiestVariable(history, this.#sample.shapes(machine.m));
    this.unbounded = this.#growing(variable);
  }

  #growing(variable: number): Obstacle {
    return { reason: growsWithoutEnd(this.#proof.problem.program.variables[variable].name), isUnbounded: true };
  }

  /** With held counters, the trace of the enumeration is not one of the spec. */
  async #counterexample(): Promise<ProofResult> {
    invariant(this.#error !== null, "the enumeration has found an error");
    return this.#proof.counters.size === 0 ? this.#error : this.#proof.counterexample(this.#error.depth + 1);
  }
}
