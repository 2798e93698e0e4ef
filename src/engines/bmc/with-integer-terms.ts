import { allowsIntegerTerms, type Turns } from "../../../encodings/unrolling/stalled-sums.ts";
import { Rival } from "../../runtime/rival.ts";
import { verdictsOf } from "../../semantics/verdict/conclude.ts";
import type { CheckOptions, Reporter } from "../../semantics/verdict/report.ts";
import type { Searched } from "./past-undefined.ts";

/** The part of one search in NOTE(integer terms). */
export interface Role {
  readonly integerTerms: boolean;
  /** Takes turns with the queries that stall. */
  readonly rival?: Turns;
}

/** Runs a search, with the rival of NOTE(integer terms). The reporter follows the one that has finished more depths. */
export function withIntegerTerms(
  options: CheckOptions,
  reporter: Reporter,
  search: (options: CheckOptions, reporter: Reporter, role: Role) => Promise<Searched>,
): Promise<Searched> {
  // two searches would report the same errors on their way, and a prover's search is about the encoding that it has
  const reportsEarly = options.maxErrors > 1 || options.goesOn !== undefined;
  if (reportsEarly || options.unwinds === false || options.profiler !== undefined || !allowsIntegerTerms(options))
    return search(options, reporter, { integerTerms: false });
  const depths = { cases: -1, terms: -1 };
  const lead = (): number => depths.terms - depths.cases;
  const reporterOf = (side: keyof typeof depths): Reporter => ({
    ...reporter,
    step: (progress) => {
      if (progress.done) depths[side] = Math.max(depths[side], progress.depth);
      if (side === (lead() > 0 ? "terms" : "cases")) reporter.step(progress);
    },
  });
  const own = { ...options, encoding: "integers", findLemmas: undefined, onFound: undefined, watch: undefined };
  const rival = new Rival<Searched>(options.budget, {
    run: (budget) => search({ ...own, budget }, { ...reporterOf("terms"), note: () => {} }, { integerTerms: true }),
    isDecisive: (found) => verdictsOf(found).every(({ kind }) => kind !== "unknown"),
    lead,
  });
  return rival.race(() =>
    search({ ...options, budget: rival.budget }, reporterOf("cases"), { integerTerms: false, rival }),
  );
}
