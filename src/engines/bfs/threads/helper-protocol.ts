import type { Diagnostic } from "../../../core/diagnostic/diagnostic.ts";
import type { Aspect } from "../../shared/states/aspect.ts";
import type { Fingerprints } from "../../shared/states/state-identity.ts";
import type { Counts } from "../../shared/states/counters.ts";
import type { Finding } from "../../shared/states/finding.ts";
import type { SharedMemory } from "../../shared/states/shared-search.ts";
import type { SetMemory } from "../store/fingerprint-set.ts";
import type { ExpandedBatch, SpeculativeRound } from "./speculation/speculation.ts";
import type { NewStates } from "../store/state-store.ts";
import type { Violation } from "../violations.ts";
import type { QueuedBatch } from "../store/state-batches.ts";
import type { Edges } from "../store/state-graph.ts";
import type { LogPages } from "../store/value-log.ts";
import type { Orbits } from "../../shared/symmetry/detected-orbits.ts";

/** What a helper thread begins with, besides the problem. */
export interface HelperStart {
  readonly thread: number;
  readonly threads: number;
  readonly memory: SharedMemory;
  /** The memory of the search's `ThreadGrant`, if it has one. */
  readonly grant: Int32Array | undefined;
  readonly set: SetMemory;
  readonly seed: number;
  readonly aspect: Aspect;
  readonly addedToView?: readonly number[];
  readonly orbits?: Orbits;
  readonly usesTwins?: boolean;
  /** Whether steps are wanted. */
  readonly eagerThreads?: boolean;
  readonly wantsGraph: boolean;
  /** See `ExplorerParts`. */
  readonly firstNumber?: number;
  readonly maxViolations: number | undefined;
  readonly dropsChecks: boolean;
  /** See `StateStore`. */
  readonly maxOutputBytes: number;
  readonly maxDictionarySize: number;
  /** See `withEvaluationLimit`. */
  readonly evaluationSeconds: number | null;
  readonly recordsDataFiles: boolean;
  /** See `Checkpoint`. */
  readonly fingerprints?: Fingerprints;
  readonly hashSeed?: number;
}

/** From the coordinator to a helper. */
export type HelperRequest =
  /** Expand states of the level, and learn what values other threads refer to. `steps`: from an initial state to
   *  them. */
  | {
      readonly kind: "level";
      readonly steps: number;
      readonly batches: readonly QueuedBatch[];
      readonly news: readonly ThreadNews[];
      readonly speculation: SpeculativeRound | null;
      /** The names of the checks that the search has dropped. */
      readonly dropped: readonly string[];
    }
  /** The set of fingerprints has moved. */
  | { readonly kind: "set"; readonly memory: SetMemory };

export interface ThreadNews {
  readonly thread: number;
  readonly pages: LogPages;
}

/** From a helper to the coordinator. */
export type HelperReply =
  /** The helper has read the spec; null: it has, or why it cannot. */
  | { readonly kind: "ready" }
  | {
      readonly kind: "level";
      readonly states: NewStates;
      /** States that it has claimed and not expanded. */
      readonly rest: readonly QueuedBatch[];
      /** The result of a speculative round, which has no `states` and no `rest`. */
      readonly expanded: readonly ExpandedBatch[];
      readonly violations: readonly Violation[];
      readonly dataFiles: ReadonlyMap<string, string>;
      readonly limit: "memory" | { readonly disk: string } | null;
      readonly news: LogPages;
      readonly counts: Counts;
      readonly bytes: number;
      readonly diameter: number;
      readonly finding: Finding | null;
      /** The steps from the states of each batch, by its number, where they are wanted. */
      readonly edges: readonly (readonly [batch: number, edges: Edges])[];
    }
  /** The set of fingerprints is full; the helper waits. */
  | { readonly kind: "full" }
  | { readonly kind: "note"; readonly text: string }
  | { readonly kind: "warning"; readonly warning: Diagnostic };
