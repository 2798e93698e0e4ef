// The colour and the wording of the playground's results, without a browser.
import { expect, test } from "vitest";
import { hintForPage, textForPage } from "../../../src/apps/web/playground/page-wording.ts";
import type { Command } from "../../../src/apps/web/playground/queries.ts";
import { resultOf } from "../../../src/apps/web/playground/result-of.ts";
import { runCommand } from "../../../src/apps/web/playground/run-command.ts";
import { check } from "../../../src/commands/api/check.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { sourceFiles } from "../../tidy/sources.ts";
import { bank } from "./bank.ts";

const behaviour = "INIT Init NEXT Next";

test.each<[what: string, command: Command, spec: string, config: string, tone: string, shown: string]>([
  [
    "an invariant that holds",
    "explore",
    bank,
    `${behaviour} INVARIANT Total`,
    "holds",
    "Checks: Total, deadlock freedom.",
  ],
  ["no invariant", "explore", bank, behaviour, "open", "or press Generate config"],
  [
    "no behaviour",
    "explore",
    bank.replace("left = 3", "left = 3 /\\ FALSE"),
    `${behaviour} INVARIANT Total`,
    "open",
    "W601",
  ],
  [
    "an invariant that was left out",
    "explore",
    bank,
    `${behaviour} INVARIANTS Total\n  \\* NoOverdraft \\* is false in an initial state`,
    "open",
    "Not checked: NoOverdraft, which is false in an initial state.",
  ],
  [
    "a violation beyond the length",
    "check",
    bank,
    `${behaviour} INVARIANT NoOverdraft`,
    "fails",
    "beyond the Length of 2 steps",
  ],
  ["a deadlock", "explore", bank, "INIT Init NEXT Pay", "fails", "add CHECK_DEADLOCK FALSE"],
  ["an open check", "explore", bank, `${behaviour} INVARIANTS Total NoOverdraft`, "fails", "remove the violated check"],
  [
    "a missing constant",
    "explore",
    bank.replace("VARIABLES", "CONSTANT N VARIABLES").replace("= 3", "= N"),
    behaviour,
    "fails",
    "Generate config",
  ],
  ["a missing module", "explore", bank.replace("Integers", "Integers, Lib"), behaviour, "fails", "Open files"],
])("%s", async (_, command, spec, config, tone, shown) => {
  const model = readModel({ spec: "Bank.tla" }, memoryHost({ "Bank.tla": spec, "Bank.cfg": config }));
  const result = await runCommand(command, model, {
    length: 2,
    signal: new AbortController().signal,
    report: () => {},
  });
  const text = [result.headline, ...result.scope, result.text].join("\n");
  expect([result.tone, text]).toEqual([tone, expect.stringContaining(shown)]);
  expect(text).not.toMatch(/--[a-z]|talus /);
});

test("a bounded result is not green", async () => {
  const files = { "Bank.tla": bank, "Bank.cfg": `${behaviour} INVARIANT NoOverdraft` };
  const answer = await check(readModel({ spec: "Bank.tla" }, memoryHost(files)), { length: 2, engines: ["bounded"] });
  expect(resultOf(answer, 2)).toMatchObject({ tone: "open", headline: expect.stringContaining("up to 2 steps") });
});

test("no hint of any catalogue names an option on the page", () => {
  const hints = sourceFiles(["src"], [".ts"]).flatMap(({ text }) =>
    [...text.matchAll(/hint: "(.*)",$/gm)].map(([, hint]) => hint),
  );
  expect(hints.filter((hint) => hint.includes("--inv"))).not.toEqual([]);
  expect(hints.map(hintForPage).filter((hint) => /--(?!algorithm|fair)[a-z]|talus [a-z]/.test(hint))).toEqual([]);
});

test("the user's text is not reworded", () => {
  const text = 'x = "--inv talus check"\n  3 | (* --algorithm a';
  expect(textForPage(text)).toBe(text);
});
