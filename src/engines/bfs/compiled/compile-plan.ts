// A compiled search may have to start again: with integers in another form, or without a sample that has misled it.
import type { Check } from "../../../core/ir/ir.ts";
import type { CircuitSample, WidePosition } from "../../../core/trace/hint-path.ts";
import { tuning, type WorkLimit } from "../../../runtime/index.ts";
import type { SearchTools } from "../../shared/states/search-tools.ts";
import { type Checkpoints, readFeatures } from "../checkpoint/checkpoint.ts";
import { NeedsDigits } from "./digits.ts";
import { CompilerBug, Disagreement, Exhausted, type NoCircuit, OverBudget, Postponed } from "./failures.ts";
import { firstState } from "./feature-tools.ts";
import type { FeatureRecords } from "./features.ts";
import { isSampleOf } from "./sample.ts";
import { featuresOfValue } from "./stored-features.ts";

/** The inputs of one start of a compiled search. */
export interface CompilePlan {
  readonly wide: readonly WidePosition[];
  readonly sample: CircuitSample | undefined;
  readonly restartsLeft: number;
  /** The invariants that have no circuit, or a costly one. The compiler adds to it, and a later attempt skips them. */
  readonly interpreted: Set<Check>;
  /** Whether the explicit evaluator has to check the initial states, instead of NOTE(wide Init). */
  readonly interpretsInit: boolean;
  /** Present if it resumes a checkpoint, instead of starting from Init. */
  readonly saved?: FeatureRecords;
}

function planFor(wide: readonly WidePosition[], sample?: CircuitSample): CompilePlan {
  return { wide, sample, restartsLeft: tuning.compiled.digits.restarts, interpreted: new Set(), interpretsInit: false };
}

/** Returns the plan that resumes a checkpoint; null if there is none, or it is the interpreter's. */
export function resumingPlan(checkpoints: Checkpoints | undefined): CompilePlan | null {
  const file = checkpoints?.saved?.files.features;
  if (checkpoints === undefined || file === undefined) return null;
  const { wide, ...saved } = featuresOfValue(readFeatures(file, checkpoints.disk));
  return { ...planFor(wide), saved };
}

/** Ignores a sample that is from another model. Throws `NoCircuit`. */
export function firstPlan(tools: SearchTools, limit: WorkLimit, given?: CircuitSample): CompilePlan {
  const sample = given && isSampleOf(tools.problem, firstState(tools), given, limit) ? given : undefined;
  return planFor(sample?.wide ?? [], sample);
}

/** Returns the plan that follows a failure; null if the interpreter has to answer. */
export function nextPlan({ saved: _, ...plan }: CompilePlan, failure: NoCircuit): CompilePlan | null {
  const { wide, sample, restartsLeft } = plan;
  if (failure instanceof OverBudget) return plan;
  if (failure instanceof Postponed) return { ...plan, interpretsInit: true };
  // the cross-check compares only reachable states, so its failure is not the sample's fault
  const isRefuted = failure instanceof Disagreement && !(failure instanceof CompilerBug);
  if (isRefuted || failure instanceof Exhausted) return null;
  if (sample !== undefined) return { ...planFor([]), restartsLeft };
  if (!(failure instanceof NeedsDigits) || restartsLeft === 0) return null;
  return { ...planFor([...wide, ...failure.positions]), restartsLeft: restartsLeft - 1 };
}
