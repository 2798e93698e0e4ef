import { expect, test } from "vitest";
import { spendSeconds } from "../../src/runtime/index.ts";
import { trial } from "../../src/runtime/trial.ts";

test.each([
  [0.25, undefined],
  [1.5, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9]],
])("a trial of %d work seconds has the events of a task only if it has finished", async (seconds, events) => {
  const steps = async (emit: (step: number) => void): Promise<void> => {
    for (let step = 0; step < 10; step++) {
      spendSeconds(0.1);
      emit(step);
    }
  };
  const tried = await trial<number>(seconds, (emit) => steps(emit).catch(() => emit(-1)), new AbortController().signal);
  expect(tried?.events).toEqual(events);
});
