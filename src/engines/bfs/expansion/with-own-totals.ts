import type { SearchTools } from "../../shared/states/search-tools.ts";
import { SharedSearch } from "../../shared/states/shared-search.ts";

/** Returns the tools for a further search with the same evaluator, whose counts start at zero. Precondition: the spec
 *  reads no fact of the search but the level. */
export function withOwnTotals(tools: SearchTools, threads: number): SearchTools {
  const { facts } = tools;
  const own = { ...facts, diameter: 1, initial: undefined, shared: new SharedSearch(threads) };
  // the evaluator reads the level from the original facts
  Object.defineProperty(own, "level", {
    get: () => facts.level,
    set: (level: number) => void Object.assign(facts, { level }),
  });
  return { ...tools, facts: own };
}
