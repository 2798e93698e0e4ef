import { type Paint, paintFor } from "../../core/diagnostic/paint.ts";
import { wrapWords } from "../../core/diagnostic/wrap-words.ts";
import { commandGroups, commandHelp } from "./command-help.ts";
import { exitCodes } from "../../commands/answer/exit-code.ts";
import type { CommandName } from "../../commands/answer/index.ts";
import { type OptionEntry, type OptionName, optionGroups, optionsOf } from "./options.ts";
import { commandWord } from "./command-word.ts";
import { dropIns } from "./drop-ins.ts";

/** How the help is laid out. */
interface Layout {
  readonly paint: Paint;
  /** Columns. */
  readonly width: number;
}

/** The help of `talus`, or of one command, in lines of up to `width` columns; ends with a line break. `isShort`
 *  selects the help of `-h`, which has only the common options. */
export function helpText(command: CommandName | null, color: boolean, width: number, isShort = false): string {
  const layout = { paint: paintFor(color), width };
  const lines = command === null ? general(layout) : (isShort ? briefly : ofCommand)(command, layout);
  return `${lines.join("\n")}\n`;
}

/** Returns the text of `talus help exit-codes`. */
export function exitCodesText(color: boolean, width: number): string {
  const rows = Object.values(exitCodes).map(({ code, text }) => [String(code), text] as const);
  return section("Exit codes", rows, { paint: paintFor(color), width }, 3).join("\n");
}

function general(layout: Layout): readonly string[] {
  const { paint } = layout;
  const commands = listCommands();
  const left = Math.max(...commands.map(({ word }) => word.length));
  return [
    `${paint.strong("Talus")}, a symbolic and explicit-state model checker for TLA+`,
    `${paint.strong("Usage:")} talus <command> SPEC.tla [options]`,
    "",
    ...Object.values(commandGroups).flatMap((heading) => {
      const rows = commands.filter((c) => c.heading === heading).map((c) => [c.word, c.summary] as const);
      return section(heading, rows, layout, left);
    }),
    "Options and examples: talus <command> -h. Diagnostics: talus help E520.",
    "Also: talus help exit-codes, talus completion bash|zsh|fish, talus --version.",
  ];
}

function ofCommand(name: CommandName, layout: Layout): readonly string[] {
  const { paint, width } = layout;
  const { word, operands, summary } = listedCommand(name);
  const { about, examples } = commandHelp[name];
  const entries = optionsOf(name);
  const left = Math.max(...entries.map(([option, entry]) => optionHead(option, entry).length));
  return [
    `${paint.strong(`talus ${word}`)}: ${summary}`,
    "",
    `${paint.strong("Usage:")} talus ${`${word} ${operands}`.trimEnd()} [options]`,
    "",
    wrapWords(about.join(" "), width),
    "",
    ...Object.entries(optionGroups).flatMap(([heading, group]) => {
      const own = entries.filter(([option]) => option in group);
      const rows = own.map(([option, entry]) => [optionHead(option, entry), optionText(entry)] as const);
      return section(heading, rows, layout, left);
    }),
    paint.strong("Examples"),
    ...examples.map((example) => `  ${example}`),
  ];
}

/** The options that most runs need, the most common first. */
const commonOptions: readonly OptionName[] = [
  "config",
  "const",
  "inv",
  "timeout",
  "length",
  "no-deadlock",
  "explain",
  "out",
  "watch",
  "fit",
  "json",
  "keep-going",
  "constraint",
  "verbose",
];

const maxCommonOptions = 12;

/** Shows the options that the command's examples use, then the common ones, and the examples. */
function briefly(name: CommandName, layout: Layout): readonly string[] {
  const { paint } = layout;
  const { word, operands, summary } = listedCommand(name);
  const { examples } = commandHelp[name];
  const entries = optionsOf(name);
  const used = examples.flatMap((example) => example.split(" "));
  const names = entries.map(([option]) => option);
  const wanted = [...names.filter((option) => used.includes(`--${option}`)), ...commonOptions];
  const chosen = [...new Set(wanted.filter((option) => names.includes(option)))].slice(0, maxCommonOptions);
  const rows = entries
    .filter(([option]) => chosen.includes(option))
    .map(([option, entry]) => [optionHead(option, entry), optionText(entry)] as const);
  return [
    `${paint.strong(`talus ${word}`)}: ${summary}`,
    `${paint.strong("Usage:")} talus ${`${word} ${operands}`.trimEnd()} [options]`,
    "",
    ...section("Common options", rows, layout, Math.max(0, ...rows.map(([head]) => head.length))),
    paint.strong("Examples"),
    ...examples.map((example) => `  ${example}`),
    "",
    `All ${entries.length} options: talus ${word} --help`,
  ];
}

/** `-k, --length K`. */
export function optionHead(name: string, entry: OptionEntry): string {
  const alias = entry.alias === undefined ? "" : `-${entry.alias}, `;
  return `${alias}--${name}${entry.value === null ? "" : ` ${entry.value}`}`;
}

/** Describes an option on one line, with its choices, its default and its other name. */
export function optionText(entry: OptionEntry): string {
  const choices = entry.choices === undefined ? "" : `: ${entry.choices.join(", ")}`;
  const byDefault = entry.default === undefined ? "" : ` (default ${entry.default})`;
  const synonym = entry.synonym === undefined ? "" : ` (alias: --${entry.synonym})`;
  return `${entry.text}${choices}${byDefault}${synonym}`;
}

/** A two-column table under a heading; nothing if it has no rows. `left`: the width of the first column. */
function section(
  heading: string,
  rows: readonly (readonly [string, string])[],
  { paint, width }: Layout,
  left: number,
): readonly string[] {
  const column = left + 4;
  const table = rows.map(([name, text]) => {
    const lines = wrapWords(text, Math.max(30, width - column)).split("\n");
    return `  ${paint.note(name.padEnd(left))}  ${lines.join(`\n${" ".repeat(column)}`)}`;
  });
  return rows.length === 0 ? [] : [paint.strong(heading), ...table, ""];
}

/** A word that may follow `talus`. */
export interface ListedCommand {
  readonly word: string;
  readonly heading: string;
  readonly operands: string;
  readonly summary: string;
}

/** Returns the commands and drop-ins in the order of the help. */
export function listCommands(): readonly ListedCommand[] {
  const names = Object.keys(commandHelp) as CommandName[]; // the keys of a literal table
  const all = [
    ...names.map(listedCommand),
    ...dropIns.map(({ name, summary }) => ({
      word: name,
      heading: name === "tlc" ? commandGroups.main : commandGroups.integrate,
      operands: "ARGS",
      summary,
    })),
  ];
  return Object.values(commandGroups).flatMap((heading) => all.filter((command) => command.heading === heading));
}

function listedCommand(name: CommandName): ListedCommand {
  const { group, operands = "SPEC.tla", summary } = commandHelp[name];
  return { word: commandWord(name), heading: commandGroups[group], operands, summary };
}
