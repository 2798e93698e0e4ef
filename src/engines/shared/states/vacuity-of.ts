import type { Diagnostic } from "../../../core/diagnostic/diagnostic.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import type { LabelAction } from "../../../semantics/actions/index.ts";
import { noStates } from "../../../semantics/verdict/no-states.ts";
import { type Untaken, untakenActions, untakenFindings } from "../../../semantics/verdict/untaken.ts";
import type { ActionCount, SearchStatistics } from "./counters.ts";
import { trustedView } from "../../../semantics/verdict/restriction.ts";
import type { Reach } from "../../../semantics/verdict/coverage.ts";
import type { WithFacts } from "../../../semantics/verdict/fact.ts";

interface Vacuity extends WithFacts {
  /** The warnings about `untaken`. */
  readonly findings: readonly Diagnostic[];
  readonly untaken?: readonly Untaken[];
}

/**
 * Returns the signs of vacuity in a search that found no error, based on its counts. With a trusted VIEW, untaken actions are not
 * reported, because the merged states might have taken them.
 */
export function vacuityOf(
  problem: Problem,
  { depth, extent }: Reach,
  { generated, distinct, actions }: Pick<SearchStatistics, "generated" | "distinct" | "actions">,
): Vacuity {
  if (distinct === 0) return { findings: [], facts: [noStates(problem, generated === 0 ? "initial" : "expanded")] };
  if (trustedView(problem) !== null) return { findings: [] };
  const untaken = untakenBy(problem, actions, extent === "all" ? null : depth);
  return { findings: untakenFindings(untaken), untaken };
}

/** Returns the named actions of Next that were never taken. An action is matched with its count by its name and the
 *  location of its definition. For `steps`, see `Untaken`. */
export function untakenBy(
  problem: Problem,
  counts: readonly Pick<ActionCount, "name" | "span" | "taken">[],
  steps: Untaken["steps"],
): readonly Untaken[] {
  const taken = counts.filter((count) => count.taken > 0);
  const isTaken = ({ name, defined: { file, start } }: LabelAction): boolean =>
    taken.some((count) => count.name === name && count.span.file === file && count.span.start === start);
  return untakenActions(problem, isTaken, () => steps);
}
