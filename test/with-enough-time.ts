import { expect } from "vitest";

/** The result of a process, or of a search in this thread. */
type Outcome = { readonly code: number | null } | { readonly verdict: { readonly kind: string } };

/** For a test that needs some progress before a time limit. A busy machine may spend the whole limit on starting, so
 *  the run is repeated with twice the limit until `hasProgressed`, at most four times. Each discarded run must have
 *  answered `unknown`. Returns the last result. */
export async function withEnoughTime<Result extends Outcome>(
  seconds: number,
  run: (seconds: number) => Promise<Result>,
  hasProgressed: (result: Result) => boolean,
): Promise<Result> {
  for (let factor = 1; ; factor *= 2) {
    const result = await run(seconds * factor);
    if (hasProgressed(result) || factor === 16) return result;
    expect(result).toMatchObject("code" in result ? { code: 20 } : { verdict: { kind: "unknown" } });
  }
}
