import type { EngineName } from "../../answer/index.ts";
import type { Diagnostic, Sources } from "../../core/diagnostic/index.ts";
import type { Case } from "./find-cases.ts";
import type { Difference } from "./differences.ts";
import type { Found } from "./found.ts";
import type { Expectations } from "./read-expectations.ts";

/** A model with what became of it. */
export interface Tested extends Case {
  /** "passed": as expected. "failed": not. "unknown": no verdict within the limits. "skipped": as asked. */
  readonly status: "passed" | "failed" | "unknown" | "skipped";
  readonly found: Found;
  readonly engine: EngineName;
  readonly differences: readonly Difference[];
  /** Reservations about a model that has passed. */
  readonly warnings?: readonly Diagnostic[];
  /** Of the run; of an earlier one where its result was known. */
  readonly seconds: number;
  readonly isKnown: boolean;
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
  readonly sources: Sources;
}

/** The warnings of a suite and of its models. */
export function allWarnings({ warnings = [], models }: Suite): readonly Diagnostic[] {
  return [...warnings, ...models.flatMap((model) => model.warnings ?? [])];
}
