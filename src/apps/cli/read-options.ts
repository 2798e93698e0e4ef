import type { CommandName } from "../../commands/answer/index.ts";
import { ignoredOptions } from "./ignored-options.ts";
import { type GivenOptions, type OptionName, optionsOf } from "./options.ts";
import { optionValue } from "./options/option-value.ts";
import { type Changes, noSettings, type Settings, withChanges } from "./settings.ts";
import { UsageError } from "./usage-error.ts";

/** Turns the operands and options of a command into settings, with each option's `read` function. Throws `UsageError`
 *  for an invalid value or combination. */
export function readOptions(command: CommandName, operands: Changes, given: GivenOptions): Settings {
  if (given["check-deadlock"] !== undefined && given["no-deadlock"] !== undefined)
    throw new UsageError("--check-deadlock cannot be used with --no-deadlock");
  if (command === "explore") checkExploreOptions(given);
  let settings = withChanges(noSettings, operands);
  for (const [name, { read }] of optionsOf(command)) {
    const value = given[name];
    if (value === undefined) continue;
    const occurrences = value === true ? [] : [value].flat(); // a switch has no text
    settings = withChanges(settings, read(optionValue(name, occurrences), command));
  }
  if (command === "induct" && settings.options.candidate === undefined)
    throw new UsageError("talus induct needs an invariant", "talus induct SPEC.tla --inv NAME");
  return { ...withFirstCombination(settings), ignored: ignoredOptions(command, given, settings) };
}

/** A sweep first reads the model with its first combination: an error there would occur with the others, too. */
function withFirstCombination(settings: Settings): Settings {
  const { request, sweep } = settings;
  if (sweep.length === 0) return settings;
  return withChanges(settings, { request: { constants: [...(request.constants ?? []), ...sweep[0]] } });
}

/** Pairs of options of `explore` in which the first needs the second. */
const requires = [
  ["max-error", "continue"],
  ["checkpoint-interval", "checkpoint"],
] as const;
/** Pairs of options of `explore` that cannot be used together. */
const excludes = [
  ["spill", "checkpoint"],
  ["continue", "simulate"],
  ["checkpoint", "simulate"],
] as const;

function checkExploreOptions(given: GivenOptions): void {
  const has = (name: OptionName): boolean => given[name] !== undefined;
  for (const [a, b] of requires) if (has(a) && !has(b)) throw new UsageError(`--${a} needs --${b}`);
  for (const [a, b] of excludes) if (has(a) && has(b)) throw new UsageError(`--${a} cannot be used with --${b}`);
}
