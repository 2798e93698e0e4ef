import { Budget } from "../../../src/runtime/index.ts";
/** A search through all states, without limits, in one thread. */
export const plainOptions = {
  depth: null,
  workers: 1,
  seed: 1,
  compile: "never" as const,
  budget: new Budget(),
  now: () => 0,
};
