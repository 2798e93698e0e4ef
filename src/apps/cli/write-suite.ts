import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { checksumOf } from "../../base/checksum.ts";
import type { OutFile } from "../../commands/report/index.ts";
import { type Diagnostic, visible } from "../../core/diagnostic/index.ts";
import { recordGenerated } from "./generated-files.ts";
import { type OnBackup, removeFiles, resultsFolder, writeInto } from "./write-files.ts";

/**
 * Replaces the generated tests of `spec` in an existing directory, so that a harness that reads the directory finds no
 * test of an earlier suite. An edited test is kept as a backup. Returns E704 on failure.
 *
 * A suite is often committed, and generated again on another machine, so its checksums are kept beside it, in
 * `.Spec_Tests`.
 */
export function writeSuite(
  directory: string,
  spec: string,
  tests: readonly OutFile[],
  onBackup: OnBackup,
): Diagnostic | null {
  const list = `.${spec}_Tests`;
  const files = readdirSync(directory, { withFileTypes: true }).flatMap((entry) => (entry.isFile() ? entry.name : []));
  const read = (name: string): string => readFileSync(join(directory, name), "utf8");
  const listed = new Set(files.includes(list) ? read(list).split(/\r?\n/) : []);
  const earlier = files.filter((name) => /^(.*)_Test\d+\.(?:itf\.json|ndjson)$/.exec(name)?.[1] === spec);
  for (const name of earlier) if (listed.has(lineOf(name, read(name)))) recordGenerated(join(directory, name));
  const lines = tests.map(({ name, text }) => `${lineOf(name, visible(text))}\n`);
  const names = new Set(tests.map(({ name }) => name));
  const stale = earlier.filter((name) => !names.has(name));
  return (
    writeInto(directory, [...tests, { name: list, text: lines.join(""), isStore: true }], resultsFolder, onBackup) ??
    removeFiles(directory, stale, onBackup)
  );
}

/** Line endings do not count, since Git may change them. */
const lineOf = (name: string, text: string): string => `${checksumOf(text.replaceAll("\r\n", "\n"))} ${name}`;
