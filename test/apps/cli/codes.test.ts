// The help pages of diagnostic codes, their examples, and docs/guide/codes.md.
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import type { Answer } from "../../../src/commands/answer/index.ts";
import { codePage, codes } from "../../../src/apps/cli/codes/code-page.ts";
import { codeExamples } from "../../../src/apps/cli/codes/code-examples.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { explore } from "../../commands/portfolio/alone.ts";
import { sourceFiles } from "../../tidy/sources.ts";
import { talus } from "./talus.ts";

/** Completes an example to a module, with default EXTENDS, variables, Init and Next. */
function moduleOf(text: string): string {
  if (text.includes("MODULE")) return text;
  const lacks = (start: string): boolean => !new RegExp(`^${start}`, "m").test(text);
  const isPlusCal = text.includes("--algorithm"); // its translation supplies the variables, Init and Next
  return [
    "---- MODULE Example ----",
    ...(lacks("EXTENDS") ? ["EXTENDS Integers, Sequences, TLC"] : (text.match(/^EXTENDS.*$/gm) ?? [])),
    ...(isPlusCal ? [] : ["VARIABLES x, y"]),
    text.replace(/^EXTENDS.*$/gm, ""),
    ...(!isPlusCal && lacks("Init ==") ? ["Init == x = 0 /\\ y = 0"] : []),
    ...(!isPlusCal && lacks("Next ==") ? ["Next == UNCHANGED <<x, y>>"] : []),
    "====",
  ].join("\n");
}

/** The spec for those examples that are configurations. */
const configured = `---- MODULE Example ----
EXTENDS Integers
CONSTANT N
VARIABLE x
Init == x = 0
Next == x' = x
Spec == Init /\\ [][Next]_x
Small == x <= N
Positive == x >= 0
Grows == [][x' >= x]_x
====
`;

/** Completes an example to a model, explores it, and returns the codes of its errors and warnings. */
async function codesIn(language: "tla" | "cfg", text: string): Promise<readonly string[]> {
  const withN = /CONSTANT N|INVARIANT Small$/m.test(text) ? "" : "CONSTANT N = 3\n";
  const behaviour = /SPECIFICATION/.test(text) ? "" : "INIT Init\nNEXT Next\n";
  const host = memoryHost(
    language === "tla"
      ? { "Example.tla": moduleOf(text) }
      : { "Example.tla": configured, "Example.cfg": `${withN}${behaviour}${text}\n` },
  );
  const invariants = /^Inv ==/m.test(text) ? { invariants: ["Inv"] } : {};
  const answer: Answer = await explore(readModel({ spec: "Example.tla", deadlock: false, ...invariants }, host));
  const verdict = answer.kind === "checked" ? answer.verdict : null;
  const diagnostics = [
    ...answer.warnings,
    ...(verdict !== null && "diagnostic" in verdict ? [verdict.diagnostic] : []),
    ...(verdict !== null && "diagnostics" in verdict ? verdict.diagnostics : []),
  ];
  return [...new Set(diagnostics.map((diagnostic) => diagnostic.code))].filter((code) => !code.startsWith("N"));
}

test("every code has a page", () => {
  const defined = sourceFiles(["src", "encodings"], [".ts"]).flatMap(({ text }) =>
    [...text.matchAll(/^ {2}([EWN]\d{3}): \{/gm)].map(([, code]) => code),
  );
  expect([...codes].sort()).toEqual(defined.sort());
});

test("no message has an unfilled parameter", () => {
  const messages = codes.map((code) => codePage(code)?.message ?? "");
  expect(messages.filter((message) => /undefined(?! value)|NaN|\[object|^$/.test(message))).toEqual([]);
});

test("every page has words in its message or its hint", () => {
  const textOf = (code: string): string => `${codePage(code)?.message} ${codePage(code)?.hint ?? ""}`;
  expect(codes.filter((code) => !/[a-z]/i.test(textOf(code)))).toEqual([]);
});

test.each([
  ["E323", "the ... '...' must be a state-level expression, but it is ..."],
  ["E398", "the config replaces the constant '...' by ..."],
  ["E402", "an operand of ... is ..., but can be at most ..."],
])("the page of %s shows a placeholder for the level", (code, message) => {
  expect(codePage(code)?.message).toBe(message);
});

test("no page shows a number in place of a parameter", () => {
  const fixedNumbers = /UTF-8|Z3|format 1/g;
  expect(codes.filter((code) => /\d/.test(codePage(code)?.message.replace(fixedNumbers, "") ?? ""))).toEqual([]);
});

test.each([
  ["W603", "advice about the model"],
  ["W780", "housekeeping"],
])("the page of the warning %s names its kind", (code, kind) => expect(codePage(code)?.about).toContain(kind));

test("there are examples for the most common codes", () => expect(codeExamples.size).toBeGreaterThanOrEqual(50));

test.each([...codeExamples])(
  "%s: the wrong example has this diagnostic, and the right one does not",
  async (code, example) => {
    expect(await codesIn(example.language, example.wrong)).toContain(code);
    expect(await codesIn(example.language, example.right)).toEqual(
      code === "W310" ? [] : expect.not.arrayContaining([code]),
    );
  },
);

/** `vitest -u` writes the page. */
test("the page of the guide lists every code", async () => {
  const groups = [
    ["E", "Errors"],
    ["W", "Warnings"],
    ["N", "Notes"],
  ] as const;
  const sections = groups.flatMap(([kind, title]) => [
    `## ${title}`,
    ...codes.filter((code) => code.startsWith(kind)).map(sectionOf),
  ]);
  const head = [
    "# Codes",
    "Every diagnostic has a code. `talus help E520` prints the entry for that code. `...` marks the variable parts of a message.",
  ];
  const path = fileURLToPath(new URL("../../../docs/guide/codes.md", import.meta.url));
  await expect(`${[...head, ...sections].join("\n\n")}\n`).toMatchFileSnapshot(path);
});

const inlineCode = (text: string): string => (text.includes("`") ? `\`\` ${text} \`\`` : `\`${text}\``);

function sectionOf(code: string): string {
  const page = codePage(code);
  if (page === null) return "";
  const { message, hint, example } = page;
  const fence = (title: string, text: string): string =>
    `${title}:\n\n\`\`\`${example?.language ?? ""}\n${text}\n\`\`\``;
  return [
    `### ${code}`,
    `${inlineCode(message)}${hint === null ? "" : `\n\nHint: ${inlineCode(hint)}`}`,
    ...(example === null ? [] : [fence("Wrong", example.wrong), fence("Right", example.right)]),
  ].join("\n\n");
}

test("talus help prints the page of a code, and explain does too", async () => {
  const help = await talus.run(["help", "E520"]);
  expect(help.stdout).toBe(`error E520: ... leaves ... unassigned

Category: evaluation.

hint: write x = e in Init, and x' = e or UNCHANGED x in an action

Wrong

    Next == x' = 1 - x

Right

    Next == x' = 1 - x /\\ UNCHANGED y
`);
  expect((await talus.run(["explain", "e520"])).stdout).toBe(help.stdout);
  const unknown = await talus.run(["help", "E999"]);
  expect([unknown.code, unknown.stderr]).toEqual([64, expect.stringContaining("unknown diagnostic code E999")]);
});
