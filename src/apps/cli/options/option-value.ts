import { UsageError } from "../usage-error.ts";
import type { Options } from "../../../commands/api/options.ts";
import { type FieldRole, fieldRoles } from "../../../core/log/log-line.ts";

/** The text given for an option. Each method parses it as one kind of value, or throws `UsageError`. */
export interface OptionValue {
  readonly text: string;
  /** The comma-separated items of all occurrences. */
  list(): readonly string[];
  /** An integer of at least `min`. */
  count(min: number): number;
  /** A number of seconds, or a duration such as `90s`, `2m` or `1h30m`. */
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
      const value = /^[0-9]*\.?[0-9]+$/.test(text) ? Number(text) : secondsIn(text);
      if (value > 0 && value <= 1e9) return value;
      throw new UsageError(
        `--${name} takes a positive number of seconds, not '${text}'`,
        "units work too: 90s, 2m, 1h30m",
      );
    },
    percentage() {
      const value = Number.parseFloat(text);
      if (/^\d+(\.\d+)?%?$/.test(text) && value <= 100) return value;
      throw new UsageError(`--${name} needs a percentage from 0 to 100, not '${text}'`);
    },
    choice: (choices) => choice(name, choices, text),
  };
}

/** Returns the seconds of a duration with units; 0 or NaN for any other text. */
function secondsIn(text: string): number {
  const [, hours = 0, minutes = 0, seconds = 0] =
    /^(?:([\d.]+)h)?(?:([\d.]+)m(?:in)?)?(?:([\d.]+)s)?$/.exec(text) ?? [];
  return 3600 * Number(hours) + 60 * Number(minutes) + Number(seconds);
}

/** Returns the one of `choices` that equals `text`, or throws `UsageError`. */
export function choice<T extends string>(name: string, choices: readonly T[], text: string): T {
  const chosen = choices.find((known) => known === text);
  if (chosen !== undefined) return chosen;
  throw new UsageError(`--${name} takes ${choices.slice(0, -1).join(", ")} or ${choices.at(-1)}, not '${text}'`);
}

/**
 * Splits a comma-separated list of names and expressions. A comma inside brackets, in a string, or between the bound
 * variables of a quantifier, CHOOSE or LAMBDA does not split.
 */
export function splitList(text: string): readonly string[] {
  const parts: string[] = [];
  let start = 0;
  let depth = 0;
  let binders = 0; // top-level binders whose ":" is still to come
  const take = (end: number): void => {
    const part = text.slice(start, end).trim();
    if (part !== "") parts.push(part);
  };
  for (const { 0: token, index } of text.matchAll(tokens)) {
    if (opening.has(token)) depth++;
    else if (closing.has(token)) depth--;
    else if (depth > 0) continue;
    else if (token === ":") binders = Math.max(0, binders - 1);
    else if (binding.test(token)) binders++;
    else if (token === "," && binders === 0) {
      take(index);
      start = index + 1;
    }
  }
  take(text.length);
  return parts;
}

/** Strings, and symbols that contain other symbols, are matched as one token. */
const tokens = /"(?:\\.|[^"\\])*"|<<|>>|::|:>|<:|:=|[()[\]{},:⟨⟩]|\\AA?(?!\w)|\\EE?(?!\w)|[∀∃]|\b(?:CHOOSE|LAMBDA)\b/g;
const binding = /^(?:\\[AE]|[∀∃]|CHOOSE|LAMBDA)/;
const opening: ReadonlySet<string> = new Set(["(", "[", "{", "<<", "⟨"]);
const closing: ReadonlySet<string> = new Set([")", "]", "}", ">>", "⟩"]);

const maxCombinations = 1_000;

/**
 * Returns the combinations that `--sweep` lists: the Cartesian product of the values of all names. `N=2..4` stands for
 * `N=2`, `N=3` and `N=4`. Empty without a sweep.
 */
export function combinationsOf(values: readonly string[]): readonly (readonly string[])[] {
  const byName = new Map<string, string[]>();
  for (const text of values) {
    const [, name, value] = /^\s*(\w+)\s*=\s*(.*)$/s.exec(text) ?? [];
    if (name === undefined) throw new UsageError(`--sweep needs NAME=VALUE, not '${text}'`, "--sweep N=2..5");
    const known = byName.get(name) ?? [];
    byName.set(name, [...known, ...valuesIn(value).map((item) => `${name}=${item}`)]);
  }
  if (byName.size === 0) return [];
  const lists = [...byName.values()];
  const count = lists.reduce((product, list) => product * list.length, 1);
  if (count > maxCombinations)
    throw new UsageError(`--sweep has ${count} combinations; the limit is ${maxCombinations}`);
  return lists.reduce<readonly (readonly string[])[]>(
    (combinations, list) => combinations.flatMap((prefix) => list.map((item) => [...prefix, item])),
    [[]],
  );
}

/** Expands a range `2..4` to its elements; any other text is one value. A huge range is cut off just above the limit,
 *  which is enough for the caller to reject it. */
function valuesIn(text: string): readonly string[] {
  const [, low, high] = /^(-?\d+)\s*\.\.\s*(-?\d+)$/.exec(text) ?? [];
  if (low === undefined) return [text];
  const length = Number(high) - Number(low) + 1;
  if (length < 1) throw new UsageError(`--sweep: ${text} has no elements`);
  return Array.from({ length: Math.min(length, maxCombinations + 1) }, (_, i) => String(Number(low) + i));
}

/** Parses the values of `--field NAME=ROLE`, which tell `talus trace` what the fields of a log line mean. */
export function readFields(words: readonly string[]): Options["fields"] {
  const fields = new Map<string, FieldRole>();
  for (const word of words) {
    const [, name, text] = /^(.+)=(\w+)$/.exec(word) ?? [];
    const role = fieldRoles.find((known) => known === text);
    if (role === undefined)
      throw new UsageError(`--field needs NAME=ROLE, not '${word}'`, `the roles are ${fieldRoles.join(", ")}`);
    if (fields.has(name)) throw new UsageError(`--field names '${name}' twice`);
    fields.set(name, role);
  }
  return Object.fromEntries(fields);
}

/** Parses the values of `--actor ACTION=PARAMETER`, which name the argument that identifies an action's process. An
 *  action may be listed several times; `none` means that it has no process. */
export function readActors(words: readonly string[]): Options["actors"] {
  const actors = new Map<string, readonly string[]>();
  for (const word of words) {
    const [, action, path] = /^([\w!]+)=([\w.]+)$/.exec(word) ?? [];
    if (action === undefined)
      throw new UsageError(
        `--actor needs ACTION=PARAMETER, not '${word}'`,
        "--actor Send=from,Receive=m.dest,Tick=none",
      );
    actors.set(action, [...(actors.get(action) ?? []), ...(path === "none" ? [] : [path])]);
  }
  return Object.fromEntries(actors);
}
