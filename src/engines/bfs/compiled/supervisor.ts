import type { WorkLimit } from "../../../runtime/index.ts";
import type { State } from "../../shared/states/expander.ts";

/** The hand-over, as a compiled search sees it. */
export interface Supervisor {
  /** For all evaluations that the interpreter may never get to. */
  readonly limit: WorkLimit;
  /** Returns the interpreter that the search has to catch up with; null if it runs alone. */
  readonly interpreter: () => PausedInterpreter | null;
  /** Returns the work that compiling may still take. */
  readonly workLeft: () => number;
  /** Called between two pieces of work. Throws `NoCircuit` if the search has to end. */
  readonly check: () => void;
}

/** The parts of a `BreadthFirstSearch` that tell the compiler which states lie ahead. */
export interface PausedInterpreter {
  readonly isInInit: boolean;
  readonly isResumed: boolean;
  readonly steps: number;
  readonly expanded: number;
  readonly growth: number;
  someQueued(count: number): readonly State[];
}
