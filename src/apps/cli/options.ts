import type { CommandName } from "../../commands/answer/index.ts";
import { modelOptions } from "./options/model-options.ts";
import type { OptionEntry, OptionTable } from "./options/option-entry.ts";
import { outputOptions } from "./options/output-options.ts";
import { resourceOptions } from "./options/resource-options.ts";
import { searchOptions } from "./options/search-options.ts";

export type { OptionEntry };

const generalOptions = {
  help: { value: null, text: "show all options; -h shows the common ones", alias: "h", read: () => ({}) },
  version: { value: null, text: "show the version", alias: "V", read: () => ({}) },
} as const satisfies OptionTable;

const {
  engine,
  strategy,
  compile,
  solver,
  encoding,
  "no-cross-check": noCrossCheck,
  ...checkingOptions
} = searchOptions;
const { "eager-threads": eagerThreads, ...limitOptions } = resourceOptions;

/** These only select or tune an engine. */
const tuningOptions = {
  engine,
  strategy,
  compile,
  solver,
  encoding,
  "no-cross-check": noCrossCheck,
  "eager-threads": eagerThreads,
};

/** Every option of the command line. */
export const options = {
  ...modelOptions,
  ...checkingOptions,
  ...limitOptions,
  ...outputOptions,
  ...tuningOptions,
  ...generalOptions,
};

/** The same options under their headings in the help. */
export const optionGroups: Readonly<Record<string, OptionTable>> = {
  Model: modelOptions,
  Checking: checkingOptions,
  Resources: limitOptions,
  Output: outputOptions,
  "Engine tuning": tuningOptions,
  General: generalOptions,
};

export type OptionName = keyof typeof options;

/** The options of one command, in table order, with the text and default that apply to it. */
export function optionsOf(command: CommandName): readonly (readonly [OptionName, OptionEntry])[] {
  const entries = Object.entries(options) as [OptionName, OptionEntry][]; // keys of a literal are its names
  return entries
    .filter(([, entry]) => entry.commands === undefined || entry.commands.includes(command))
    .map(([name, entry]) => [name, { ...entry, ...entry.byCommand?.[command] }]);
}

/** Whether a command accepts the option with this name. */
export function takesOption(command: CommandName, option: string): boolean {
  return optionsOf(command).some(([name]) => name === option);
}

/** What was written on the command line, by option; absent where it was not given. Every value is still text. */
export type GivenOptions = Readonly<Partial<Record<OptionName, string | true | readonly string[]>>>;
