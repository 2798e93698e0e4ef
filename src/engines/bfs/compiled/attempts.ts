// A compiled search may have to start again: with integers in another form, or without a sample that has misled it.
import type { CircuitSample, WidePosition } from "../../../core/trace/hint-path.ts";
import { tuning, type WorkLimit } from "../../../runtime/index.ts";
import type { SearchTools } from "../../shared/states/search-tools.ts";
import { type Checkpoints, readFeatures } from "../disk/checkpoint.ts";
import { NeedsDigits } from "./digits.ts";
import { CompilerBug, Disagreement, Exhausted, type NoCircuit } from "./failures.ts";
import { firstState } from "./feature-tools.ts";
import type { FeatureRecords } from "./features.ts";
import { isSampleOf } from "./sample.ts";
import { featuresOfValue } from "./stored-features.ts";

/** The inputs of one start of a compiled search. */
export interface Attempt {
  readonly wide: readonly WidePosition[];
  readonly sample: CircuitSample | undefined;
  readonly restartsLeft: number;
  /** Present if it resumes a checkpoint, instead of starting from Init. */
  readonly saved?: FeatureRecords;
}

/** Returns the attempt that resumes a checkpoint; null if there is none, or it is the interpreter's. */
export function resumingAttempt(checkpoints: Checkpoints | undefined): Attempt | null {
  const file = checkpoints?.saved?.files.features;
  if (checkpoints === undefined || file === undefined) return null;
  const { wide, ...saved } = featuresOfValue(readFeatures(file, checkpoints.disk));
  return { wide, sample: undefined, restartsLeft: tuning.compiled.digits.restarts, saved };
}

/** Ignores a sample that is from another model. Throws `NoCircuit`. */
export function firstAttempt(tools: SearchTools, limit: WorkLimit, given?: CircuitSample): Attempt {
  const sample = given && isSampleOf(tools.problem, firstState(tools), given, limit) ? given : undefined;
  return { wide: sample?.wide ?? [], sample, restartsLeft: tuning.compiled.digits.restarts };
}

/** Returns the attempt that follows a failure; null if the interpreter has to answer. */
export function nextAttempt({ wide, sample, restartsLeft }: Attempt, failure: NoCircuit): Attempt | null {
  // the cross-check compares only reachable states, so its failure is not the sample's fault
  const isRefuted = failure instanceof Disagreement && !(failure instanceof CompilerBug);
  if (isRefuted || failure instanceof Exhausted) return null;
  if (sample !== undefined) return { wide: [], sample: undefined, restartsLeft };
  if (!(failure instanceof NeedsDigits) || restartsLeft === 0) return null;
  return { wide: [...wide, ...failure.positions], sample, restartsLeft: restartsLeft - 1 };
}
