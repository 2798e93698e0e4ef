// Reading source files: encodings, size limits, special files and system errors.
import { execFileSync } from "node:child_process";
import { chmodSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, truncateSync, writeFileSync } from "node:fs";
import { devNull, tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { readText } from "../../../src/frontend/model/read-text.ts";
import { systemRefusal } from "../../../src/apps/cli/system-refusal.ts";

const directory = mkdtempSync(join(tmpdir(), "talus-read-"));
const at = (name: string): string => join(directory, name);
beforeAll(() => {
  writeFileSync(at("plain"), "漢 é\n");
  // a byte order mark on UTF-8, on little- and big-endian UTF-16, and UTF-16 without one
  writeFileSync(at("marked"), "\uFEFFa");
  writeFileSync(at("little"), Buffer.from("\uFEFFé = 1", "utf16le"));
  writeFileSync(at("big"), Buffer.from("\uFEFFé = 1", "utf16le").swap16());
  writeFileSync(at("unmarked"), Buffer.from("a = 1", "utf16le"));
  writeFileSync(at("huge"), "");
  truncateSync(at("huge"), 3 * 2 ** 30); // a sparse file
  writeFileSync(at("locked"), "");
  chmodSync(at("locked"), 0);
  mkdirSync(at("folder"));
  symlinkSync("circle", at("circle"));
  if (process.platform !== "win32") execFileSync("mkfifo", [at("pipe")]);
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const unix = process.platform !== "win32";
const isRoot = process.getuid?.() === 0;

// A file gives its text, or the reason why it cannot be read. A missing file gives neither.
test.for<{ readonly path: string; readonly text?: string; readonly reason?: string | null; readonly skip?: boolean }>([
  { path: at("plain"), text: "漢 é\n" },
  { path: at("marked"), text: "a" },
  { path: at("little"), text: "é = 1" },
  { path: at("big"), text: "é = 1" },
  { path: devNull, text: "" },
  { path: at("unmarked"), reason: "it is not valid UTF-8" },
  { path: at("huge"), reason: "it is larger than 256 MB, the maximum file size" },
  { path: at("folder"), reason: "it is a directory" },
  { path: at("none"), reason: null },
  { path: at("plain/below"), reason: null },
  { path: at("circle"), reason: "too many levels of symbolic links", skip: !unix },
  { path: at("x".repeat(300)), reason: "its name is too long", skip: !unix },
  { path: at("pipe"), reason: "it is a pipe, not a regular file; write the text to a file first", skip: !unix },
  { path: "/dev/zero", reason: "it is a device, not a regular file; write the text to a file first", skip: !unix },
  { path: at("locked"), reason: "permission denied", skip: !unix || isRoot },
])("reading $path", ({ path, text, reason, skip }, context) => {
  context.skip(skip === true);
  expect(readText(path)).toEqual({ text: text ?? null, reason: reason ?? null });
});

test("no more than the limit is read, whatever size the file reports", () => {
  expect(readText(at("plain"), 8)).toEqual({ text: "漢 é\n", reason: null });
  expect(readText(at("plain"), 6).text).toBeNull();
  if (process.platform === "linux") expect(readText("/proc/self/maps", 100).text).toBeNull(); // it reports a size of 0
});

test.each<[systemMessage: string, description: string | null]>([
  ["EMFILE: too many open files, open '/a/b.js'", "cannot open '/a/b.js': too many open files (EMFILE)"],
  ["EIO: i/o error, read", "cannot read: i/o error (EIO)"],
  ["spawn kissat EAGAIN", "cannot start 'kissat': EAGAIN"],
  ["EAGAIN", "cannot start a thread: the system's thread or memory limit was reached (EAGAIN)"],
  [
    "Worker initialization failure: EAGAIN",
    "cannot start a thread: the system's thread or memory limit was reached (EAGAIN)",
  ],
  ["every variable has a value", null],
  ["Expected: 1, found", null],
])("systemRefusal describes the error '%s'", (message, expected) =>
  expect(systemRefusal(new Error(message))).toBe(expected),
);
