import * as fc from "fast-check";
import { expect } from "vitest";

/**
 * Runs a property test whose `check` returns false for an input that it could not decide, such as an unsupported spec.
 * Fails unless more than half of the inputs were decided, so that the test cannot pass vacuously.
 */
export async function mostlyDecided<T>(
  inputs: fc.Arbitrary<T>,
  numRuns: number,
  check: (input: T) => Promise<boolean>,
) {
  let decided = 0;
  await fc.assert(
    fc.property(inputs, async (input) => {
      if (await check(input)) decided++;
    }),
    { numRuns },
  );
  expect(decided).toBeGreaterThan(numRuns / 2);
}
