import { tuningTable } from "../src/runtime/tuning.ts";

/** Values by name, such as `{ "memo.trial": 1 }`. */
export type Overrides = Readonly<Record<string, number>>;

/** Returns the overrides as the value of TALUS_TUNING. */
export const tuningText = (overrides: Overrides): string =>
  Object.entries(overrides)
    .map((entry) => entry.join("="))
    .join(",");

function apply(text: string): void {
  tuningTable().override(text);
  process.env.TALUS_TUNING = text;
}

/** Runs `action` with these tuning constants, also in the workers and processes that it starts. */
export async function withTuning<T>(overrides: Overrides, action: () => T | Promise<T>): Promise<T> {
  const before = process.env.TALUS_TUNING ?? "";
  apply(`${before},${tuningText(overrides)}`);
  try {
    return await action();
  } finally {
    apply(before);
  }
}
