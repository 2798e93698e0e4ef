// The types keep a spread from forging a success. These tests close the ways around them.
import { expect, test } from "vitest";
import { sourceFiles } from "./sources.ts";

const files = sourceFiles(["src"], [".ts", ".tsx"]);
const filesWith = (pattern: RegExp, among = /./): readonly string[] =>
  files.filter(({ path, text }) => among.test(path) && pattern.test(text)).map(({ path }) => path.slice("src/".length));

test("only `conclude` casts to a success", () => {
  expect(filesWith(/\bas (?:[\w.]+ & )?(?:Success|Earned|NoError|Verdict|Checked|Conclusion)\b/)).toEqual([
    "eval/verdict/conclude.ts",
  ]);
});

test("`conclude` is called only to build an answer", () => {
  expect(filesWith(/import \{[^}]*\bconclude\b/).toSorted()).toEqual(["api/scope.ts", "run/answer/answer-of.ts"]);
});

test("nothing replaces the verdict of an answer", () => {
  const replaces = /\{\s*\.\.\.[\w.()]+,(?:[^{}]*,)?\s*(?:verdict|others)\s*[:,}]/;
  // these replace the verdict of a mutant, of TLC's run, and of a report that is withdrawn after a crash
  expect(filesWith(replaces, /^src\/(?:api|apps|cluster|jobs|portfolio|proof|report|run|task)\//).toSorted()).toEqual([
    "api/compare-with-tlc.ts",
    "api/mutate.ts",
    "apps/cli/cut-short.ts",
    "apps/cli/main.ts",
  ]);
});

test("only engines, provers and migrations make coverage", () => {
  const elsewhere = /^src\/(?!engines|search|proof|eval\/verdict)/;
  expect(filesWith(/import \{[^}]*\bcover\b[^}]*\} from "[^"]*verdict\/coverage/, elsewhere).toSorted()).toEqual([
    "api/export.ts", // of no depth
    "api/scope.ts", // of a search that was stopped, as are the last two
    "jobs/migrate-answer.ts",
    "portfolio/join-attempts.ts",
    "portfolio/strategies/bounded.ts",
  ]);
});
