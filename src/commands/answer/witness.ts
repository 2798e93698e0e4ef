import type { Trace } from "../../core/trace/index.ts";
import { steps } from "./headline.ts";

/** The answer to whether some state or step within the constraints satisfies a predicate. */
export type Witness = {
  readonly name: string;
  readonly about: "state" | "step";
  /** It names an action that Next never calls, so any step may satisfy it. */
  readonly readAsFormula?: true;
} /** The explicit evaluator has replayed the trace. */ & (
  | { readonly status: "reached"; readonly trace: Trace }
  /** By a complete search or a proof. `within` names the constraints that may have hidden states. */
  | { readonly status: "unreachable"; readonly within: readonly string[] }
  /** No behaviour of up to `depth` steps reaches it; -1 if nothing is known. */
  | { readonly status: "not reached"; readonly depth: number; readonly within: readonly string[] }
);

/** Returns the start of a sentence about a witness. */
export function witnessSubject({ name, readAsFormula }: Witness): string {
  return `Witness ${name}${readAsFormula === true ? ", read as a formula," : ""}`;
}

/** Returns the headline of a witness that was reached. */
export function witnessSentence(witness: Extract<Witness, { status: "reached" }>): string {
  const length = witness.trace.states.length - 1;
  return `${witnessSubject(witness)} is reached ${length === 0 ? "in an initial state" : `after ${steps(length)}`}.`;
}
