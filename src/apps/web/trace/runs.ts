/** Consecutive states with the same value; `to` is excluded. */
export interface Run<T> {
  readonly from: number;
  readonly to: number;
  readonly value: T;
}

/** Splits a list into maximal runs of equal values, as run-length encoding does. */
export function runsOf<T>(values: readonly T[], equal: (a: T, b: T) => boolean = Object.is): readonly Run<T>[] {
  const starts = [...values.keys()].filter((i) => i === 0 || !equal(values[i - 1], values[i]));
  return starts.map((from, i) => ({ from, to: starts[i + 1] ?? values.length, value: values[from] }));
}
