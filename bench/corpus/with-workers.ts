import type { Case } from "./case.ts";

/** The same case and expected result for a number of threads, which are all used from the first level on. */
export function withWorkers(one: Case, workers: string): Case {
  const options = [...one.options, "--workers", workers, "--eager-threads"];
  return { ...one, id: `${one.id} (workers: ${workers})`, options };
}
