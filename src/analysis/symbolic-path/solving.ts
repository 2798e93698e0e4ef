// The operations of a path are generators that yield their hard queries. `follow` has a synchronous interface and Z3 an
// asynchronous one, so the caller chooses how to answer them.
import { type Budget, tuning } from "../../runtime/index.ts";
import { createSolver, type Solver } from "../../solver/index.ts";
import type { Assignment } from "../../solver/term/assignment.ts";
import { type Term, TRUE } from "../../solver/term/term-table.ts";
import { BitSolver } from "./bit-solver.ts";
import { Circuit, type Input, type InputValue, type Valuation } from "./circuit.ts";
import { Copier } from "./copier.ts";
import { supportOf } from "./slice.ts";

/** The default solver is renewed when its table has this many nodes. */
const maxSolverNodes = 20_000;

/** A conjunction that bit-blasting has not decided quickly. */
export interface HardQuery {
  readonly circuit: Circuit;
  readonly conjuncts: readonly Term[];
  /** The most work that it may take. */
  readonly workSeconds?: number;
}

export type Decision = Valuation | "unsat" | "unknown";

/** A computation with the result `T`, which `solveSync` or a `PathSolver` runs. */
export type Solving<T> = Generator<HardQuery, T, Decision>;

/** Reads the values of the inputs that the terms depend on from a solver's model. */
export function valuationOf(circuit: Circuit, terms: readonly Term[], model: Assignment): Valuation {
  const valueOf = (input: Input): InputValue => {
    if (input.range === null) return model.truth(circuit.term(input));
    const node = circuit.m.terms.integers.node(circuit.integer(input));
    return node.kind === "variable" ? model.integer(node.variable) : 0n;
  };
  return new Map([...supportOf(circuit, terms)].map((input) => [input, valueOf(input)]));
}

/** Runs a computation without Z3. A query whose refutation needs unbounded arithmetic is then undecided. */
export function solveSync<T>(solving: Solving<T>): T {
  for (let step = solving.next(); ;) {
    if (step.done === true) return step.value;
    const { circuit, conjuncts } = step.value;
    const answer = new BitSolver(circuit.m.terms, conjuncts, "exact").check(TRUE, tuning.paths.conflicts.synchronous);
    step = solving.next(typeof answer === "string" ? answer : valuationOf(circuit, conjuncts, answer));
  }
}

/** A solver with the circuit into which its queries are copied. */
interface Backend {
  readonly circuit: Circuit;
  readonly solver: Solver;
}

/** Paths are values without an end of life, so the thread of Z3 ends with its `PathSolver`. */
const abandoned = new FinalizationRegistry((solver: Solver) => solver.dispose());

/** Runs computations with the default solver. Starting Z3 costs far more than a query, so one instance serves many. */
export class PathSolver {
  #backend: Backend | null = null;
  /** The end of the last query: a solver takes one at a time. */
  #queue: Promise<unknown> = Promise.resolve();

  /** `first` is for a caller that has started the computation itself. */
  async run<T>(solving: Solving<T>, budget?: Budget, first?: IteratorResult<HardQuery, T>): Promise<T> {
    for (let step = first ?? solving.next(); ;) {
      if (step.done === true) return step.value;
      const query = step.value;
      const decision = this.#queue.then(() => this.#decide(query, budget));
      this.#queue = decision.catch(() => {});
      step = solving.next(await decision);
    }
  }

  /** Ends the solver's thread. A later query starts another. */
  dispose(): void {
    if (this.#backend !== null) abandoned.unregister(this.#backend);
    this.#backend?.solver.dispose();
    this.#backend = null;
  }

  async #decide({ circuit: from, conjuncts, workSeconds }: HardQuery, budget: Budget | undefined): Promise<Decision> {
    // the definitions of old queries slow a solver down
    if ((this.#backend?.circuit.m.terms.size ?? 0) > maxSolverNodes) this.dispose();
    const { circuit, solver } = this.#backend ?? (await this.#start());
    const copier = new Copier(from, circuit);
    const copies = conjuncts.map((term) => copier.term(term));
    for (const side of circuit.sides.splice(0)) solver.assert(side);
    const answer = await solver.check(copies, { budget, workSeconds });
    return answer.kind === "sat" ? valuationOf(circuit, copies, answer.model) : answer.kind;
  }

  async #start(): Promise<Backend> {
    const circuit = new Circuit();
    const backend = { circuit, solver: await createSolver("auto", circuit.m.terms) };
    abandoned.register(this, backend.solver, backend);
    this.#backend = backend;
    return backend;
  }
}
