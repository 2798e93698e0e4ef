import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Obligation } from "./obligation.ts";
import type { Untaken } from "./untaken.ts";
import type { Verdict } from "./verdict.ts";
import type { Omission } from "./omission.ts";

/** The result of an engine, a strategy or a command, partial or final. It is plain data, which crosses threads. Every
 *  trace in it was replayed by the explicit evaluator. `D`: the details, whose types belong to higher layers. */
export interface Result<D = EngineDetails> {
  /** The main verdict. */
  readonly verdict: Verdict;
  /** Further counterexamples and other verdicts. */
  readonly others: readonly Verdict[];
  /** The run's omissions. The main verdict is a success only if there are none; see `conclude`. */
  readonly omissions: readonly Omission[];
  /** Everything that the run was asked to check, each with its result. Commands add it, unless the model has errors. */
  readonly obligations?: readonly Obligation[];
  /** The depth that was searched completely; -1 if not even the initial states were. */
  readonly depth: number;
  /** The engine, such as "bmc", and the solver that answered, such as "z3-wasm"; null if none has run. */
  readonly engine: string | null;
  readonly solver: string | null;
  readonly warnings: readonly Diagnostic[];
  /** Seconds, sizes and counts, by name: `solverSeconds`, `terms`, `distinct`, ... */
  readonly stats: Readonly<Record<string, number>>;
  readonly details: D;
}

/** The details that any engine may have. */
export interface EngineDetails {
  /** The actions that were never taken, which `warnings` also report; absent if the engine does not know. */
  readonly untaken?: readonly Untaken[] | undefined;
  /** False if a shorter counterexample was not excluded. */
  readonly isShortest?: boolean;
}

type Verdicts = Pick<Result, "verdict" | "others">;

/** Returns a result that has nothing but this verdict. */
export function bareResult(verdict: Verdict): Result {
  const stats = { solverSeconds: 0, terms: 0 };
  return { verdict, stats, warnings: [], others: [], omissions: [], depth: 0, engine: null, solver: null, details: {} };
}

/** Returns the verdicts of a result, the main one first. */
export const allVerdicts = ({ verdict, others }: Verdicts): readonly Verdict[] => [verdict, ...others];

/** The inverse of `allVerdicts`. Precondition: the list is not empty. */
export const splitVerdicts = ([verdict, ...others]: readonly Verdict[]): Verdicts => ({ verdict, others });

/** Returns the result with `change` applied to each of its verdicts. */
export function mapVerdicts<R extends Verdicts>(result: R, change: (verdict: Verdict) => Verdict): R {
  return { ...result, verdict: change(result.verdict), others: result.others.map(change) };
}
