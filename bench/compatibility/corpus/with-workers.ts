import type { Case } from "./case.ts";

/** Returns the case with `workers` threads, all of which work from the first BFS level on. The expected result is
 *  unchanged. */
export function withWorkers(testCase: Case, workers: string): Case {
  const options = [...testCase.options, "--workers", workers, "--eager-threads"];
  return { ...testCase, id: `${testCase.id} (workers: ${workers})`, options };
}
