import { onTestFinished } from "vitest";
import { tuning } from "../../src/runtime/index.ts";

/** Leaves the current test no work for proofs of any size, which can take longer than the proof itself. */
export function withoutGeneralizing(): void {
  const { all } = tuning.prove.generalizing;
  onTestFinished(() => void Object.assign(tuning.prove.generalizing, { all }));
  Object.assign(tuning.prove.generalizing, { all: 0.001 });
}
