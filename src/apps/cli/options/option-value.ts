import { splitList } from "../split-list.ts";
import { UsageError } from "../usage-error.ts";

/** The text given for an option. Each method parses it as one kind of value, or throws `UsageError`. */
export interface OptionValue {
  readonly text: string;
  /** The comma-separated items of all occurrences. */
  list(): readonly string[];
  /** An integer of at least `min`. */
  count(min: number): number;
  seconds(): number;
  /** A number from 0 to 100, with or without a percent sign. */
  percentage(): number;
  choice<T extends string>(choices: readonly T[]): T;
}

/** Wraps the texts of all occurrences of `--name`. Every method but `list` reads only the first. */
export function optionValue(name: string, occurrences: readonly string[]): OptionValue {
  const [text = ""] = occurrences;
  return {
    text,
    list: () => occurrences.flatMap(splitList),
    count(min) {
      const value = /^[0-9]+$/.test(text) ? Number(text) : NaN;
      if (Number.isSafeInteger(value) && value >= min) return value;
      throw new UsageError(`--${name} takes an integer of at least ${min}, not '${text}'`);
    },
    seconds() {
      const value = /^[0-9]*\.?[0-9]+$/.test(text) ? Number(text) : NaN;
      if (value > 0 && value <= 1e9) return value;
      throw new UsageError(`--${name} takes a positive number of seconds, not '${text}'`);
    },
    percentage() {
      const value = Number.parseFloat(text);
      if (/^\d+(\.\d+)?%?$/.test(text) && value <= 100) return value;
      throw new UsageError(`--${name} needs a percentage from 0 to 100, not '${text}'`);
    },
    choice: (choices) => choice(name, choices, text),
  };
}

/** Returns the one of `choices` that equals `text`, or throws `UsageError`. */
export function choice<T extends string>(name: string, choices: readonly T[], text: string): T {
  const chosen = choices.find((known) => known === text);
  if (chosen !== undefined) return chosen;
  throw new UsageError(`--${name} takes ${choices.slice(0, -1).join(", ")} or ${choices.at(-1)}, not '${text}'`);
}
