import type { EngineDetails, Evidence } from "../../semantics/verdict/evidence.ts";
import type { SearchStatistics } from "../shared/states/counters.ts";

/** The evidence of an explicit search. */
export type ExploreResult = Evidence<ExploreDetails>;

interface ExploreDetails extends EngineDetails {
  readonly search: SearchStatistics;
  /** Whether all states within the depth were expanded; absent where no search began. */
  readonly isDone?: boolean;
}
