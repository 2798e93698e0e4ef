// The extension's TextMate grammars agree with Talus's scanner.
import { expect, test } from "vitest";
import { scan } from "../../src/frontend/syntax/scan.ts";
import { sourceFiles } from "../tidy/sources.ts";
import { colours } from "./colours.ts";

/** Returns the text with each coloured token as `scope|text|`. The last part of the scope is omitted. */
function marked(language: "tla" | "config", text: string): string {
  return colours(language, text)
    .map(({ text, scope }) => (scope === "" ? text : `${scope.replace(/\.\w+$/, "")}|${text}|`))
    .join("");
}

test.each<[text: string, markedTokens: string]>([
  [
    "(*--algorithm A { process (P \\in 1..2) { go: while (TRUE) skip; } } *)",
    "comment.block|(*|keyword.other|--|keyword.other|algorithm| entity.name.function.definition|A| { keyword.other|process| (entity.name.function.definition|P| keyword.operator.wordlike|\\in| constant.numeric|1|keyword.operator|..|constant.numeric|2|) { entity.name.label|go|: keyword.other|while| (constant.language|TRUE|) keyword.other|skip|; } } comment.block|*)|",
  ],
  ["(* an --algorithm in prose *)", "comment.block|(*|comment.block| an --algorithm in prose |comment.block|*)|"],
  [
    "r.f = [f |-> 1]",
    "r.variable.other.property|f| keyword.operator|=| [variable.other.property|f| keyword.operator||->| constant.numeric|1|]",
  ],
  [
    "F(a, G(_)) == a'",
    "entity.name.function.definition|F|(a, entity.name.function|G|(_)) keyword.operator|==| akeyword.operator|'|",
  ],
])("%s", (text, expected) => {
  expect(marked("tla", text)).toBe(expected);
});

test("text after a module is a comment, up to the next one", () => {
  const scopes = colours("tla", "---- MODULE A ----\nX == 1\n====\nIF so\n---- MODULE B ----\nY == 1\n====\nIN fact");
  expect(scopes.filter(({ scope }) => scope.startsWith("comment")).map(({ text }) => text)).toEqual([
    "IF so",
    "IN fact",
  ]);
});

test("a configuration has its own keywords", () => {
  expect(marked("config", "CONSTANTS N = 3 \\* three\nINVARIANT IF")).toBe(
    "keyword.other|CONSTANTS| variable.other.constant|N| keyword.operator|=| constant.numeric|3| comment.line|\\* three|keyword.other|INVARIANT| IF",
  );
});

/** The editor scopes that are allowed for each token type of Talus's scanner. */
const allowed: Readonly<Record<string, RegExp>> = {
  ScannedStart: /^keyword\.other\.module/,
  ScannedEnd: /^keyword\.other\.module/,
  Dashes: /^keyword\.other\.module/,
  Step: /^keyword\.other\.proof-step/,
  FairnessWord: /^keyword\.operator\.wordlike/,
  Word: /^$|^(?:keyword|entity\.name|constant\.language|support\.type|variable)/,
  Numeral: /^constant\.numeric/,
  Quoted: /^string/,
  AtSign: /^$/,
  Symbol: /^$|^keyword\.operator/,
};

const specs = sourceFiles(["specs", "src/frontend/module/library"], [".tla"]);

test("editors and Talus find the same tokens in every spec that comes with Talus", () => {
  expect(specs.length).toBeGreaterThan(30);
  expect(specs.flatMap(({ path, text }) => differences(text).map((difference) => `${path}: ${difference}`))).toEqual(
    [],
  );
});

/** Lists the tokens that have a wrong scope, and the comments that are coloured as code. */
function differences(text: string): readonly string[] {
  const coloured = colours("tla", text);
  const found: string[] = [];
  let i = 0; // the coloured token at the last position; positions only increase
  const expectAt = (start: number, image: string, expected: RegExp): void => {
    while (i + 1 < coloured.length && coloured[i + 1].start <= start) i++;
    if (!expected.test(coloured[i].scope)) found.push(`${image} at ${start} is "${coloured[i].scope}"`);
  };
  // The scanner skips comments, so any text between two of its tokens is one. `end` is the end of the previous token.
  let end = text.length;
  for (const { image, startOffset, tokenType } of scan(text, false).tokens) {
    const comment = text.slice(end, startOffset).search(/\S/);
    if (comment >= 0) expectAt(end + comment, "comment", /^comment/);
    expectAt(startOffset, image, allowed[tokenType.name]);
    end = startOffset + image.length;
  }
  return found;
}
