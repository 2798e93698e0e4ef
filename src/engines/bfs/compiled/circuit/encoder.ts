// A program of the circuit has a symbolic evaluator of its own, since a memoized value raises its doubts only once.
import { proofMachine } from "../../../../../encodings/finite-domains/proof-machine.ts";
import { type Machine, Unsupported } from "../../../../../encodings/tla/index.ts";
import { emptyPath, type Path } from "../../../../../encodings/tla/path.ts";
import { mostComposites } from "../../../../../encodings/unrolling/create-machine.ts";
import { noSpan } from "../../../../base/span.ts";
import type { Row } from "../features.ts";
import type { CircuitRequest } from "./circuit-request.ts";
import { CircuitState } from "./circuit-state.ts";
import { gatesOf } from "./gates.ts";
import type { Trap } from "./list-steps.ts";
import { type NumberedStep, type Statement, statementsOf } from "./statements.ts";
import { Witnesses } from "./witnesses.ts";
import { type Program, writeProgram } from "./write-program.ts";

/** A symbolic evaluator with an arbitrary state. */
export class Encoder {
  readonly machine: Machine;
  readonly state: CircuitState;
  readonly #request: CircuitRequest;

  constructor(request: CircuitRequest) {
    const { problem, features, exchanges, mayWarn } = request;
    this.machine = proofMachine(problem.program, { composites: mostComposites, outcomes: Infinity });
    this.machine.exchanges = exchanges;
    this.machine.hasCheapDoubts = true;
    this.machine.mayWarn = mayWarn;
    this.machine.failsAtPrint = true;
    this.state = new CircuitState(this.machine, features);
    this.#request = request;
  }

  /** Throws `Unsupported` if the encoding so far cannot become a program. */
  requireUsable(): void {
    const { m, hasSkippedOperand, omissions } = this.machine;
    if (hasSkippedOperand || omissions.length > 0)
      throw new Unsupported("the encoding may omit a value or an error", noSpan);
    if (m.terms.size > this.#request.maxTerms) throw new Unsupported("the circuit needs too much memory", noSpan);
  }

  programOf(statements: readonly Statement[]): Program {
    this.requireUsable();
    return writeProgram(statements, (roots) =>
      gatesOf(this.machine.m.terms, this.state, this.#request.features, roots),
    );
  }
}

/** An encoder that leaves out what the sample does not need. Its program traps the states that do. */
export class PruningEncoder extends Encoder {
  readonly isWanted: (path: Path) => boolean;
  readonly #witnesses: Witnesses;

  constructor(request: CircuitRequest) {
    super(request);
    const witnesses = new Witnesses(this.machine.m.terms, this.state, request.features, request.sample);
    this.machine.feasible = witnesses.feasibility(this.machine.feasible);
    // the witnesses are recorded in any case, for a later encoding that prunes
    this.isWanted = ({ term }) => witnesses.isPossible(term) || request.hasAllBranches;
    this.#witnesses = witnesses;
  }

  /** The part of the sample that takes all its branches. */
  get witnesses(): readonly Row[] {
    return this.#witnesses.needed;
  }

  programOfSteps(steps: readonly NumberedStep[], traps: readonly Trap[]): Program {
    const unseen = [...this.#witnesses.assumedFalse].map((term) => ({ path: emptyPath, term }));
    return this.programOf(statementsOf(this.machine.m.terms, steps, [...traps, ...unseen]));
  }
}
