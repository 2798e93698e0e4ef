import { evidenceOf } from "../../semantics/verdict/evidence.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import type { SearchStatistics } from "../shared/states/counters.ts";
import type { BreadthFirstSettings } from "./explore-options.ts";
import { type Violation, violationFilter } from "./store/violations.ts";

/** The parts of a search that its violations need. */
export interface LogParts {
  readonly settings: BreadthFirstSettings;
  /** Returns the name of the violated check. */
  readonly nameOf: (violation: Violation) => string;
  /** Rebuilds its trace. */
  readonly conclude: (violation: Violation) => Verdict;
  readonly statistics: () => SearchStatistics;
}

/** The violations after which a search goes on: with the same checks under `maxViolations`, and without the violated
 *  ones under `goesOn`. */
export class ViolationLog {
  /** Those of `maxViolations`, shortest first: with their traces, and as a checkpoint stores them. */
  readonly verdicts: Verdict[] = [];
  readonly reported: Violation[] = [];
  /** The names of the checks that `goesOn` has dropped. */
  readonly dropped: string[];
  readonly #parts: LogParts;
  readonly #isReported: (check: number) => boolean;

  constructor(parts: LogParts) {
    this.#parts = parts;
    this.dropped = parts.settings.dropped ?? [];
    this.#isReported = violationFilter(parts.settings.maxViolations ?? 0);
  }

  record(found: readonly Violation[]): void {
    const { settings, conclude, statistics } = this.#parts;
    for (const violation of found.filter(({ claim }) => this.#isReported(claim.check))) {
      this.verdicts.push(conclude(violation));
      this.reported.push(violation);
      settings.onViolation?.(this.verdicts, statistics);
    }
  }

  /** Reports the first violation of each check, and drops that check. Returns a verdict if the search may not go on after
   *  it. `beforeEach` precedes each report. */
  drop(found: readonly Violation[], beforeEach: () => void): Verdict | null {
    const { settings, nameOf, conclude } = this.#parts;
    for (const violation of found) {
      if (this.dropped.includes(nameOf(violation))) continue;
      beforeEach();
      const verdict = conclude(violation);
      if (settings.goesOn?.({ ...evidenceOf([verdict]), engine: "explicit", solver: "none" }) !== true) return verdict;
      this.dropped.push(nameOf(violation));
    }
    return null;
  }
}
