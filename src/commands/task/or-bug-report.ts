import { bugFact } from "./bug-fact.ts";
import type { Fact } from "../../semantics/verdict/fact.ts";

/** Runs a search for goals or advice, or along hints, which must not cost the main answer. A value that outgrows
 *  the runtime only ends the search. A bug becomes a `bugFact`, except in tests. */
export async function orBugReport(search: () => Promise<void>, engine = "goals"): Promise<readonly Fact[]> {
  try {
    await search();
    return [];
  } catch (error) {
    return bugReport(error, engine);
  }
}

/** Returns the facts for an exception of such a search, or throws it again. */
export function bugReport(error: unknown, engine: string): readonly Fact[] {
  if (error instanceof RangeError) return [];
  if (!(error instanceof Error) || globalThis.process?.env.TALUS_FAIL_ON_CONTRADICTION !== undefined) throw error;
  return [bugFact(engine, error.message, engine !== "hints")];
}
