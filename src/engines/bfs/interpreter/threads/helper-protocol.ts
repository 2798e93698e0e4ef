import type { Diagnostic } from "../../../../core/diagnostic/diagnostic.ts";
import type { Counts } from "../../../shared/states/counters.ts";
import type { Finding } from "../../../shared/states/finding.ts";
import type { SetMemory } from "../../store/fingerprint-set.ts";
import type { ExpandedBatch, SpeculativeRound } from "./speculation.ts";
import type { NewStates } from "../../store/state-store.ts";
import type { Violation } from "../../store/violations.ts";
import type { QueuedBatch } from "../../store/state-batches.ts";
import type { Edges } from "../../store/state-graph.ts";
import type { LogPages } from "../../store/value-log.ts";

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
