// The types keep a spread from forging a success. These tests close the ways around them.
import { expect, test } from "vitest";
import { sourceFiles } from "./sources.ts";

const files = sourceFiles(["src", "encodings"], [".ts", ".tsx"]);
const filesWith = (pattern: RegExp, among = /./): readonly string[] =>
  files
    .filter(({ path, text }) => among.test(path) && pattern.test(text))
    .map(({ path }) => path.replace(/^src\//, ""));

test("only `conclude` casts to a success", () => {
  expect(filesWith(/\bas (?:[\w.]+ & )?(?:Success|Earned|NoError|Verdict|Checked|Conclusion)\b/)).toEqual([
    "semantics/verdict/conclude.ts",
  ]);
});

test("`conclude` is called only to build an answer", () => {
  expect(filesWith(/import \{[^}]*\bconclude\b/).toSorted()).toEqual([
    "commands/api/scope.ts",
    "commands/runner/answer/answer-of.ts",
  ]);
});

test("nothing replaces the verdict of an answer", () => {
  const replaces = /\{\s*\.\.\.[\w.()]+,(?:[^{}]*,)?\s*(?:verdict|others)\s*[:,}]/;
  // these replace the verdict of a mutant, of TLC's run, and of a report that is withdrawn after a crash
  expect(filesWith(replaces, /^src\/(?:apps|commands(?!\/suite)|proofs)\//).toSorted()).toEqual([
    "apps/cli/cut-short.ts",
    "apps/cli/main.ts",
    "commands/api/compare-with-tlc.ts",
    "commands/api/mutate.ts",
  ]);
});

test("only a migration reads a fact from the code of its diagnostic", () => {
  const compared = /(?<!Diagnostic\()"(?:W60[1267]|W617|W630|W71[27]|E53[58])"(?!,\n)|\bW60[26]:/;
  expect(filesWith(compared, /^(?!.*catalogue\.ts$)/).toSorted()).toEqual([
    "commands/jobs/migrate-answer.ts",
    "commands/task/fact-warnings.ts", // makes the warnings
    "semantics/verdict/facts-behind.ts",
  ]);
});

test("no verdict, exit code or recorded result depends on whether there is a certain warning", () => {
  const asks = /\b(?:warnings|diagnostics)\??\.(?:some|every|find)\([^\n]*"[WN]\d{3}"/;
  const deciding = /^src\/(?:semantics|proofs|commands\/(?:answer|induct|portfolio|runner|stages|suite))\//;
  // this one chooses the module of a configuration
  expect(filesWith(asks, deciding)).toEqual(["commands/suite/infer-module.ts"]);
});

test("only engines, provers and migrations make coverage", () => {
  const elsewhere = /^(?!src\/(?:engines|proofs|commands\/induct|semantics\/verdict))/;
  expect(filesWith(/import \{[^}]*\bcover\b[^}]*\} from "[^"]*verdict\/coverage/, elsewhere).toSorted()).toEqual([
    "commands/api/export.ts", // of no depth
    "commands/api/scope.ts", // of a search that was stopped, as are the last two
    "commands/jobs/migrate-answer.ts",
    "commands/portfolio/join-attempts.ts",
    "commands/portfolio/strategies/bounded.ts",
  ]);
});
