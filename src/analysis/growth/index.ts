// growth: why a search does not finish. Input: a problem. Output: the parts of the state that keep growing, and the
// number of values of each variable. All of it is advice from a sample, on which no verdict depends.
// Start reading at `diagnose-size.ts`, then `measures.ts` and `climb.ts`.
export type { ValueCounts } from "../../engines/shared/states/value-counter.ts";
export { countValues } from "./count-values.ts";
export { type Diagnosis, diagnoseSize, type Growth } from "./diagnose-size.ts";
export { lowerableConstants } from "./lowerable-constants.ts";
export { canSample } from "./sampling.ts";
