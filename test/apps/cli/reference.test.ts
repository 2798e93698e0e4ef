import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { exitCodes } from "../../../src/commands/answer/exit-code.ts";
import { optionHead, optionText, listCommands } from "../../../src/apps/cli/help.ts";
import { type OptionEntry, options } from "../../../src/apps/cli/options.ts";
import type { CommandName } from "../../../src/commands/answer/index.ts";
import { commandWord } from "../../../src/apps/cli/command-word.ts";

const root = fileURLToPath(new URL("../../..", import.meta.url));

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const cell = (text: string): string => text.replaceAll("|", "\\|");
  return [
    `| ${head.join(" | ")} |`,
    `|${head.map(() => "---|").join("")}`,
    ...rows.map((row) => `| ${row.map(cell).join(" | ")} |`),
  ].join("\n");
}

/** One row for an option, and one more for each command in which it differs. */
function optionRows([name, entry]: readonly [string, OptionEntry]): readonly (readonly string[])[] {
  const { commands, byCommand = {} } = entry;
  const differs = (command: CommandName): boolean => command in byCommand;
  const usual = commands?.filter((command) => !differs(command)).map(commandWord) ?? ["all"];
  return [
    [`\`${optionHead(name, entry)}\``, usual.join(", "), optionText(entry)],
    ...(commands ?? []).filter(differs).map((c) => ["", commandWord(c), optionText({ ...entry, ...byCommand[c] })]),
  ];
}

const tables: Readonly<Record<string, string>> = {
  commands: table(
    ["task", "command", "description"],
    listCommands().map(({ heading, word, operands, summary }, i, all) => [
      heading === all[i - 1]?.heading ? "" : heading,
      `\`talus ${`${word} ${operands}`.trimEnd()}\``,
      summary,
    ]),
  ),
  options: table(["option", "commands", "description"], Object.entries<OptionEntry>(options).flatMap(optionRows)),
  "exit-codes": table(
    ["code", "meaning"],
    Object.values(exitCodes).map((e) => [String(e.code), e.text]),
  ),
};

/** `vitest -u` writes the tables anew. */
test("the tables of the reference are those of the code", async () => {
  const path = `${root}docs/guide/reference.md`;
  const reference = Object.entries(tables).reduce(
    (text, [name, content]) =>
      text.replace(
        new RegExp(`(<!-- ${name} -->\n)[\\s\\S]*?(<!-- /${name} -->)`),
        (_, open: string, close: string) => `${open}${content}\n${close}`,
      ),
    readFileSync(path, "utf8"),
  );
  await expect(reference).toMatchFileSnapshot(path);
});

test("the README gives the two commands that set everything up", () => {
  const readme = readFileSync(`${root}README.md`, "utf8");
  expect(readme).toMatch(/^npm ci && node bin\/talus\.js check specs\/\S+\.tla/m);
  expect(readme).toMatch(/^npm ci && npm test$/m);
});
