import { expect, test } from "vitest";
import { tokenize } from "../../../src/apps/web/tla-tokens.ts";

test.each<[source: string, markedTokens: string]>([
  ["Op(a) == RM \\cup {1}", "definition‹Op›(a) == RM operator‹\\cup› {number‹1›}"],
  ['IF "(*" \\* IF', 'keyword‹IF› string‹"(*"› comment‹\\* IF›'],
  ["(* (* a *)\r\nIF **) <<>>", "comment‹(* (* a *)›\ncomment‹IF **)› <<>>"],
  [
    "(* --algorithm A { skip (* if *) } *) skip",
    "comment‹(* ›keyword‹--algorithm› A { keyword‹skip› comment‹(* if *)› } comment‹*)› skip",
  ],
])("highlights %j", (source, expected) => {
  const lines = tokenize(source).map((line) => line.map(({ kind, text }) => (kind ? `${kind}‹${text}›` : text)));
  expect(lines.map((line) => line.join("")).join("\n")).toBe(expected);
});
