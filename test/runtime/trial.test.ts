import { expect, test } from "vitest";
import { spendSeconds } from "../../src/runtime/index.ts";
import { trial } from "../../src/runtime/trial.ts";

test.each([
  // Columns: the work up to which a task of one work second counts as near its end, and its events within the trial.
  [0, 2],
  [0.5, 5],
  [1, 10],
])("a trial that is renewed until %d keeps %i events", async (until, count) => {
  const steps = async (emit: (step: number) => void): Promise<void> => {
    for (let step = 0; step < 10; step++) {
      spendSeconds(0.1);
      emit(step);
    }
  };
  const { signal } = new AbortController();
  const tried = await trial<number>(
    0.25,
    (emit) => steps(emit).catch(() => emit(-1)),
    signal,
    (_, spent) => spent < until,
  );
  expect(tried).toMatchObject({ events: [...Array(count).keys()], isFinished: count === 10 });
});
