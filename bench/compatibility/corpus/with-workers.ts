import type { Case } from "./case.ts";

/** Returns the case with `workers` threads, all of which work from the first BFS level on. The expected result is
 *  unchanged. */
export function withWorkers(testCase: Case, workers: string): Case {
  const options = [...testCase.options, "--workers", workers, "--eager-threads"];
  return { ...testCase, id: `${testCase.id} (workers: ${workers})`, options };
}

/** Returns the case with the compiled search forced. */
export function compiled(testCase: Case): Case {
  return { ...testCase, id: `${testCase.id} (compiled)`, options: [...testCase.options, "--compile", "always"] };
}
