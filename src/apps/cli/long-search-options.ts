import type { ExploreOptions } from "../../api/explore.ts";
import { count, seconds } from "./option-values.ts";
import type { GivenOptions, OptionName } from "./options.ts";
import { UsageError } from "./usage-error.ts";

export type LongSearchOptions = Pick<
  ExploreOptions,
  "continue" | "maxErrors" | "diskMegabytes" | "spillFolder" | "checkpointFolder" | "checkpointSeconds"
>;

const requires = [
  ["max-error", "continue"],
  ["checkpoint-interval", "checkpoint"],
] as const;
const excludes = [
  ["spill", "checkpoint"],
  ["continue", "simulate"],
  ["checkpoint", "simulate"],
] as const;

/** Reads the options of `explore` for the disk and for continuing; throws `UsageError` where one would be ignored. */
export function longSearchOptions(given: GivenOptions, text: (name: OptionName) => string | null): LongSearchOptions {
  const has = (name: OptionName): boolean => given[name] !== undefined;
  for (const [a, b] of requires) if (has(a) && !has(b)) throw new UsageError(`--${a} needs --${b}`);
  for (const [a, b] of excludes) if (has(a) && has(b)) throw new UsageError(`--${a} cannot be used with --${b}`);
  const number = (name: OptionName, min: number): number | undefined =>
    has(name) ? count(name, text(name) ?? "", min) : undefined;
  return {
    continue: has("continue"),
    maxErrors: number("max-error", 1),
    diskMegabytes: number("disk", 0),
    spillFolder: text("spill") ?? undefined,
    checkpointFolder: text("checkpoint") ?? undefined,
    checkpointSeconds: seconds("checkpoint-interval", text("checkpoint-interval")) ?? undefined,
  };
}
