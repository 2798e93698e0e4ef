import type { EngineName } from "../answer/index.ts";
import type { Diagnostic, Sources } from "../../core/diagnostic/index.ts";
import type { Method } from "./choose-engine.ts";
import type { Case } from "./find-cases.ts";
import type { Difference } from "./differences.ts";
import type { Found } from "./found.ts";
import type { Expectations } from "./read-expectations.ts";

/** A model with the outcome of its test. */
export interface Tested extends Case {
  /** "passed" and "failed" compare with the expectation; "unknown" is undecided; "skipped" has `skip` in its entry. */
  readonly status: "passed" | "failed" | "unknown" | "skipped";
  /** The result of the run. */
  readonly found: Found;
  readonly engine: EngineName;
  /** For a model without an entry: the engine and the bounds that Talus has chosen. */
  readonly chosen?: Method | undefined;
  /** The mismatches between the result and the expectation. */
  readonly differences: readonly Difference[];
  /** Warnings about a model that has passed. */
  readonly warnings?: readonly Diagnostic[];
  /** The duration of the run, or of the original run if the result is cached. */
  readonly seconds: number;
  /** Whether the result comes from the cache. */
  readonly isKnown: boolean;
  /** After a deadlock: the second run, without that check. It counts for `status` if the entry records its result. */
  readonly withoutDeadlock?: Tested;
}

/** The answer of `testModels`. */
export interface Suite {
  /** Sorted by configuration. */
  readonly models: readonly Tested[];
  readonly expectations: readonly Expectations[];
  /** Errors in the expectations; if there are any, no model was checked. */
  readonly diagnostics: readonly Diagnostic[];
  /** Models that were left out. */
  readonly warnings?: readonly Diagnostic[];
  /** The configurations that were found, but neither run nor excluded by an entry. They prevent a success. */
  readonly unchecked?: readonly string[];
  readonly sources: Sources;
}

/** Whether a run has a result that can be cached and recorded. One that holds up to a bound or vacuously has,
 *  even if it is "unknown" because no entry accepts that yet. */
export const hasResult = ({ status, found }: Pick<Tested, "status" | "found">): boolean =>
  status === "passed" || status === "failed" || (status === "unknown" && found.verdict === "holds");

/** Returns the warnings of a suite and of its models. */
export function allWarnings({ warnings = [], models }: Suite): readonly Diagnostic[] {
  return [...warnings, ...models.flatMap((model) => model.warnings ?? [])];
}
