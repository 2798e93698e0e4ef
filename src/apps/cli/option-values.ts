import type { OptionName } from "./options.ts";
import { UsageError } from "./usage-error.ts";

/** The one of `choices` that is `text`; as the others, throws `UsageError` for a text of another kind. */
export function choice<T extends string>(name: OptionName, choices: readonly T[], text: string): T {
  const chosen = choices.find((known) => known === text);
  if (chosen === undefined)
    throw new UsageError(
      `--${name} takes ${choices.slice(0, -1).join(", ")} or ${choices[choices.length - 1]}, not '${text}'`,
    );
  return chosen;
}

/** A whole number that is not below `least`. */
export function count(name: OptionName, text: string, least: number): number {
  const value = /^[0-9]+$/.test(text) ? Number(text) : NaN;
  if (!Number.isSafeInteger(value) || value < least)
    throw new UsageError(`--${name} takes an integer of at least ${least}, not '${text}'`);
  return value;
}

/** A number above 0; null where the option is not given. */
export function seconds(name: OptionName, text: string | null): number | null {
  if (text === null) return null;
  const value = /^[0-9]*\.?[0-9]+$/.test(text) ? Number(text) : NaN;
  if (!(value > 0) || value > 1e9) throw new UsageError(`--${name} takes a positive number of seconds, not '${text}'`);
  return value;
}

/** A number from 0 to 100, with or without a percent sign. */
export function percentage(name: string, text: string | null): number | undefined {
  if (text === null) return undefined;
  const value = Number.parseFloat(text);
  if (/^\d+(\.\d+)?%?$/.test(text) && value <= 100) return value;
  throw new UsageError(`--${name} needs a percentage from 0 to 100, not '${text}'`, null);
}
