import { type Paint, paintFor } from "../../core/diagnostic/paint.ts";
import { wrapWords } from "../../core/diagnostic/wrap-words.ts";
import { commands } from "./commands.ts";
import { exitCodes } from "../../answer/exit-code.ts";
import type { CommandName } from "../../answer/index.ts";
import { type OptionEntry, options, optionsOf } from "./options.ts";
import { dropIns } from "./drop-ins.ts";

/** How the help is laid out. */
interface Layout {
  readonly paint: Paint;
  /** Columns. */
  readonly width: number;
}

/** The help of `talus`, or of one command, in lines of up to `width` columns; ends with a line break. */
export function helpText(command: CommandName | null, color: boolean, width: number): string {
  const layout = { paint: paintFor(color), width };
  return `${(command === null ? general(layout) : ofCommand(command, layout)).join("\n")}\n`;
}

function general(layout: Layout): readonly string[] {
  const { paint } = layout;
  return [
    `${paint.strong("Talus")}, a symbolic model checker for TLA+`,
    "",
    `${paint.strong("Usage:")} talus <command> SPEC.tla [options]`,
    "",
    paint.strong("Commands"),
    ...table(
      [
        ...Object.entries(commands).map(([name, c]) => [name, c.summary] as const),
        ...dropIns.map((c) => [c.name, c.summary] as const),
      ],
      layout,
    ),
    "",
    ...optionGroups(Object.entries<OptionEntry>(options), layout),
    paint.strong("Exit codes"),
    ...table(
      Object.values(exitCodes).map((c) => [String(c.code), c.text] as const),
      layout,
    ),
    "",
    `${paint.strong("Examples")}`,
    ...Object.values(commands).map((c) => `  ${c.examples[0]}`),
    "",
    "talus <command> --help says more about a command, talus help E520 about the code of an error.",
    "talus completion bash (or zsh, fish) prints a script that completes commands and options.",
  ];
}

/** What a command takes besides options, where that is not a spec alone. */
const operands: Readonly<Partial<Record<CommandName, string>>> = {
  replay: "TRACE.itf.json SPEC.tla",
  explain: "SPEC.tla [TRACE.itf.json]",
  trace: "SPEC.tla LOG.ndjson...",
  eval: "EXPRESSION [SPEC.tla]",
  test: "[PATH...]",
};

function ofCommand(name: CommandName, layout: Layout): readonly string[] {
  const { paint, width } = layout;
  const command = commands[name];
  return [
    `${paint.strong(`talus ${name}`)}: ${command.summary}`,
    "",
    `${paint.strong("Usage:")} talus ${name} ${operands[name] ?? "SPEC.tla"} [options]`,
    "",
    wrapWords(command.about.join(" "), width),
    "",
    ...optionGroups(optionsOf(name), layout),
    paint.strong("Examples"),
    ...command.examples.map((example) => `  ${example}`),
  ];
}

function optionGroups(entries: readonly (readonly [string, OptionEntry])[], layout: Layout): readonly string[] {
  const groups = [...new Set(entries.map(([, entry]) => entry.group))];
  const width = Math.max(...entries.map(([name, entry]) => optionHead(name, entry).length));
  return groups.flatMap((group) => [
    layout.paint.strong(group),
    ...table(
      entries.filter(([, e]) => e.group === group).map(([name, e]) => [optionHead(name, e), optionText(e)] as const),
      layout,
      width,
    ),
    "",
  ]);
}

/** `-k, --length K`. */
export function optionHead(name: string, entry: OptionEntry): string {
  const alias = entry.alias === undefined ? "" : `-${entry.alias}, `;
  return `${alias}--${name}${entry.value === null ? "" : ` ${entry.value}`}`;
}

/** What it does, its choices and its default, on one line. */
export function optionText(entry: OptionEntry): string {
  return `${entry.text}${entry.choices === undefined ? "" : `: ${entry.choices.join(", ")}`}${entry.default === null ? "" : ` (default ${entry.default})`}`;
}

function table(
  rows: readonly (readonly [string, string])[],
  { paint, width }: Layout,
  left = Math.max(...rows.map(([name]) => name.length)),
): readonly string[] {
  const column = left + 4;
  return rows.map(([name, text]) => {
    const lines = wrapWords(text, Math.max(30, width - column)).split("\n");
    return `  ${paint.note(name.padEnd(left))}  ${lines.join(`\n${" ".repeat(column)}`)}`;
  });
}
