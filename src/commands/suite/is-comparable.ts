import type { Expectation } from "./expectation.ts";
import type { Found } from "./found.ts";

/**
 * Whether a run with fewer states than its entry records is a smaller model. It need not be if the entry was counted under
 * other reductions, or may have been: releases up to 0.3.0 do not record `symmetric`. A run that has lost its SYMMETRY
 * can only have more states.
 */
export function isComparable({ symmetric = false, addedToView = [] }: Expectation, found: Found): boolean {
  return (symmetric || found.symmetric !== true) && addedToView.join() === (found.addedToView ?? []).join();
}
