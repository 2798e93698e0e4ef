// Trace validation reads the log formats of common loggers.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, expect, test } from "vitest";
import { readLog } from "../../../src/core/log/index.ts";
import { tuning } from "../../../src/runtime/index.ts";
import { door, validate } from "./validate.ts";

const directory = mkdtempSync(join(tmpdir(), "talus-formats-"));
afterAll(() => rmSync(directory, { recursive: true }));

// The messages contain characters that would confuse a reader that splits the text naively.
const records = ["Enter", "Leave"].map((action) => ({ action, msg: 'é \\"}],{' }));
const [enter, leave] = records.map((record) => JSON.stringify(record));
const both = `${enter}\n${leave}\n`;

// `outcome` is the exit code (0: accepted, 21: rejected, 64: invalid input), followed by the codes of any diagnostics.
// `text` is a part of the output.
test.each<[format: string, content: string | Uint8Array, outcome: string, text: string]>([
  ["CR", `${enter}\r${leave}\r`, "0", "2 checked, 0 skipped"],
  ["CRLF and a BOM", `\ufeff${enter}\r\n\r\n${enter}`, "21", "Line 3"],
  ["UTF-16", Buffer.from(`\ufeff${both}`, "utf16le"), "0", "2 checked"],
  ["a banner", `> door@1.0\n\n[INFO] starting\n${both}`, "0 W770", "2 checked, 2 skipped"],
  ["a torn last line", both + enter.slice(0, 14), "0 W770", "2 checked, 1 skipped"],
  ["an array", JSON.stringify(records), "0", "2 checked"],
  ["an indented array", JSON.stringify([...records, records[1]], null, 2), "21", "Line 10"],
  ["an unclosed array", `[\n${enter},\n${leave},\n`, "0 W770", "2 checked"],
  ["indented objects", records.map((record) => JSON.stringify(record, null, 2)).join("\n"), "0", "2 checked"],
  ["gzip in two members", Buffer.concat([gzipSync(both), gzipSync(both)]), "0", "4 checked"],
  ["truncated gzip", gzipSync(both).subarray(0, 30), "64 E715", "gzip data is damaged"],
  ["a torn line in the middle", `${enter}\n{"action":\n${leave}`, "64 E716", "line 2"],
  ["a torn first line", `{"action":"En\n${both}`, "64 E716", "line 1"],
  ["a first line without its start", `${enter.slice(5)}\n${both}`, "64 E716", "line 1"],
  ["a syntax error in the last line", `${enter}\n{"action":"Enter",}`, "64 E716", "line 2"],
  ["a missing brace in an array", `[${enter},${leave.slice(0, -1)},${leave}]`, "64 E716", "line 2"],
  ["text between records", `${enter}\naction=Enter\n${leave}`, "64 E716", "line 2"],
  ["only text", "action=Enter\n", "64 E716", "no line is JSON"],
])("a log with %s", async (name, content, outcome, text) => {
  const path = join(directory, name);
  writeFileSync(path, content);
  expect(await validate(door, [], { logs: [path] })).toMatchObject({ outcome, text: expect.stringContaining(text) });
});

test.each<[open: string, separator: string, close: string]>([
  ["", "\r\n", ""],
  ["[", ",\r\n", "]"],
])("records are read on demand, wherever chunks end: %j", async (open, separator, close) => {
  // The log is longer than the head that is read in advance, and arrives in chunks that split the records.
  const count = Math.ceil(tuning.logs.headCharacters / enter.length) + 50;
  const text = open + Array(count).fill(enter).join(separator) + close;
  let position = 0;
  function* chunks(): Generator<string> {
    for (; position < text.length; position += 11) yield text.slice(position, position + 11);
  }
  const entries = [];
  for await (const entry of readLog(chunks())) {
    entries.push(entry);
    if (entries.length === count - 5) expect(position).toBeLessThan(text.length); // the end has not been read yet
  }
  expect(entries).toEqual(Array.from({ length: count }, (_, i) => ({ kind: "record", line: i + 1, json: records[0] })));
});

// Recorded from each logger: a and b start, visit in turn, and then b enters while a is inside.
test.each(["pino", "winston", "python", "slog"])("the output of %s", async (logger) => {
  const lines = readFileSync(new URL(`loggers/${logger}.ndjson`, import.meta.url), "utf8")
    .trimEnd()
    .split("\n");
  const settings = { fields: { node: "process" } } as const;
  const time = { winston: "timestamp", python: "created" }[logger] ?? "time";
  const translated = `${door}FromLog(e) == IF "action" \\notin DOMAIN e THEN <<>>
  ELSE [action |-> e.action, process |-> e.node, clock |-> e.${time}]`;
  const validPrefix = lines.slice(0, 6);
  for (const { part, code } of [
    { part: validPrefix, code: "0" },
    { part: lines, code: "21" },
  ]) {
    const byNode = ["a", "b"].map((node) => part.filter((line) => JSON.parse(line).node === node).join("\n"));
    expect((await validate(door, [part.join("\n")], settings)).outcome).toBe(code);
    expect((await validate(door, byNode, settings)).outcome).toBe(`${code} W775`); // the clock field is inferred
    expect((await validate(translated, byNode)).outcome).toBe(code);
  }
});
