import type { Trace } from "../../core/trace/index.ts";
import { steps } from "./headline.ts";

/** The answer to whether some state or step within the constraints satisfies a predicate. */
export type Witness = {
  readonly name: string;
  readonly about: "state" | "step";
} /** The explicit evaluator has replayed the trace. */ & (
  | { readonly status: "reached"; readonly trace: Trace }
  /** By a complete search or a proof. `within` names the constraints that may have hidden states. */
  | { readonly status: "unreachable"; readonly within: readonly string[] }
  /** No behaviour of up to `depth` steps reaches it; -1 if nothing is known. */
  | { readonly status: "not reached"; readonly depth: number; readonly within: readonly string[] }
);

/** Returns the headline of a witness that was reached. */
export function witnessSentence({ name, trace }: Extract<Witness, { status: "reached" }>): string {
  const length = trace.states.length - 1;
  return `Witness ${name} is reached ${length === 0 ? "in an initial state" : `after ${steps(length)}`}.`;
}
