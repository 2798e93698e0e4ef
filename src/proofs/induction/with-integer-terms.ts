import { allowsIntegerTerms } from "../../../encodings/unrolling/stalled-sums.ts";
import { Rival } from "../../runtime/rival.ts";
import { type Reporter, silentReporter } from "../../semantics/verdict/report.ts";
import type { InductOptions, InductReport } from "./check-inductive.ts";
import { type Obligation, postponed } from "./obligation.ts";
import { StepStore } from "./step-store.ts";

/** Runs an induction, with the rival of NOTE(integer terms). The rival borrows no step and no cached proof, and its report
 *  counts only if it leaves nothing undecided. */
export function withIntegerTerms(
  options: InductOptions,
  reporter: Reporter,
  induce: (options: InductOptions, reporter: Reporter) => Promise<InductReport>,
): Promise<InductReport> {
  // jobs divide the obligations by their positions, and another encoding may list other actions
  if (options.share !== undefined || options.profiler !== undefined || !allowsIntegerTerms(options))
    return induce(options, reporter);
  const { deferred, onDecided } = options;
  const own = { ...options, encoding: "integers", integerTerms: true, cache: undefined, onDecided: undefined };
  let withSupport = deferred?.withSupport;
  let ofRival: InductReport | undefined;
  const rival = new Rival<InductReport>(options.budget, {
    run: async (budget) => {
      ofRival = await induce({ ...own, budget, steps: new StepStore() }, silentReporter);
      withSupport = deferred?.withSupport;
      return ofRival;
    },
    isDecisive: ({ obligations }) => obligations.every((o) => o.answer !== "unknown" || o.reason === postponed),
    lead: () => 0,
  });
  const report = (known: readonly Obligation[]): void => (rival.hasWon ? undefined : onDecided?.(known));
  let ofMain = withSupport;
  const main = async (): Promise<InductReport> => {
    const found = await induce({ ...options, budget: rival.budget, rival, onDecided: onDecided && report }, reporter);
    ofMain = deferred?.withSupport;
    return found;
  };
  return rival.race(main).then((found) => {
    // each induction has left its own
    const kept = found === ofRival ? withSupport : ofMain;
    if (deferred !== undefined && kept !== undefined) deferred.withSupport = kept;
    return found;
  });
}
