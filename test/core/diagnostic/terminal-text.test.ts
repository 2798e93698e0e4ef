import { expect, test } from "vitest";
import { paintFor, terminalText, visible } from "../../../src/core/diagnostic/index.ts";
import { printString } from "../../../src/core/value/index.ts";

test.each<[kind: string, text: string, shown: string]>([
  ["an escape sequence and a bell", "\u001b[2J\u0007", "\\u001b[2J\\u0007"],
  ["C1 controls and DEL", "\u009b2J\u0085\u007f", "\\u009b2J\\u0085\\u007f"],
  ["C0 controls", "a\rb\u0000\u000b\f", "a\\u000db\\u0000\\u000b\\u000c"],
  ["bidirectional controls", "\u202e\u2066\u200f\u061c", "\\u202e\\u2066\\u200f\\u061c"],
  ["Unicode line separators", "\u2028\u2029", "\\u2028\\u2029"],
  ["tabs, line feeds and printable text", "a\tb\n漢字 é 🙂 👩‍💻 שלום", "a\tb\n漢字 é 🙂 👩‍💻 שלום"],
])("escaping for a terminal: %s", (_, text, shown) => {
  expect(visible(text)).toBe(shown);
  expect(JSON.parse(visible(JSON.stringify(text)))).toBe(text);
});

test("Talus's own colours are kept, also when nested", () => {
  const paint = paintFor(true);
  const text = paint.strong(`a ${paint.error("b\u001b[32m")} c`);
  expect(terminalText(text, true)).toBe("\u001b[1ma \u001b[1;31mb\\u001b[32m\u001b[0m\u001b[1m c\u001b[0m");
  expect(terminalText(text, false)).toBe("a b\\u001b[32m c");
});

test("a string from a spec cannot forge a colour", () => {
  // until output, a colour is marked by lone surrogates, which a printed string must escape
  const forged = paintFor(true).good("No error");
  expect(terminalText(printString(forged), true)).toMatch(/^"\\ud80\dNo error\\ud80\d"$/);
});
