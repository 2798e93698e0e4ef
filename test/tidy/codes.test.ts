import { expect, test } from "vitest";
import { sourceFiles } from "./sources.ts";

/** Every entry of a catalogue, `E101: {`, with its file. */
const entries = sourceFiles(["src", "encodings"], [".ts"]).flatMap((file) =>
  [...file.text.matchAll(/^ {2}([EWN]\d{3}): \{/gm)].map((match) => ({ code: match[1], path: file.path })),
);

/** Where the codes of a range may be defined, see `diagnosticsOf`. */
const homes: Readonly<Record<string, RegExp>> = {
  1: /^src\/frontend\/(syntax|pluscal)\//,
  2: /^src\/frontend\/(module|lower|quint|value-flow)\//,
  3: /^src\/frontend\/(config|lower|generate|value-flow)\//,
  4: /^src\/frontend\/lower\//,
  5: /^(src\/semantics\/(evaluator|verdict)|encodings\/tla)\//,
  6: /^(src\/(frontend\/(lower|quint)|commands|proofs|semantics\/verdict)|encodings\/tla)\//,
  7: /^src\/(frontend\/(model|quint)|commands|proofs|apps\/(cli|lsp|mcp))\//,
};

test("no code stands for two findings", () => {
  const codes = entries.map((entry) => entry.code);
  expect(codes.length).toBeGreaterThan(100);
  expect(codes.filter((code, i) => codes.indexOf(code) !== i)).toEqual([]);
});

test("codes live in the catalogue of their range", () => {
  expect(entries.filter(({ code, path }) => !homes[code[1]].test(path))).toEqual([]);
});
