// The corpus benchmark skips the models whose files a checkout lacks.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test, vi } from "vitest";
import { main } from "../../bench/compatibility/corpus/main.ts";

const directory = mkdtempSync(join(tmpdir(), "talus-corpus-"));
afterAll(() => rmSync(directory, { recursive: true }));

const columns = [
  "test",
  "dir",
  "spec",
  "kind",
  "deadlock",
  "extra_args",
  "expected_exit",
  "actual_exit",
  "actual_trace_len",
  "actual_error_codes",
  "match",
];
const row = (name: string, kind: string, config = ""): string =>
  [name, "suite", name, kind, "on", config, "0", "0", "", "", "yes"].join("\t");

test("rows whose files are missing are named, and the others are run", async () => {
  mkdirSync(join(directory, "suite"));
  for (const name of ["Here.tla", "Other.tla"]) writeFileSync(join(directory, "suite", name), "");
  writeFileSync(
    join(directory, "tlc-test-model.tsv"),
    [
      columns.join("\t"),
      row("Gone", "tla"),
      row("GonePlusCal", "pcal"),
      row("Other", "tla", "-config Gone.cfg"),
      row("Here", "tla"),
      "",
    ].join("\n"),
  );
  writeFileSync(
    join(directory, "talus.mjs"),
    'console.log(JSON.stringify({ verdict: "holds", depth: 4, property: null, reason: null, stats: {}, warnings: [] }));',
  );
  const errorSpy = vi.spyOn(console, "error").mockImplementation(() => {});
  vi.spyOn(console, "log").mockImplementation(() => {});
  const code = await main(
    [
      "--tlc",
      directory,
      "--facts",
      directory,
      "--out",
      join(directory, "out"),
      "--talus",
      join(directory, "talus.mjs"),
    ],
    directory,
  );
  vi.restoreAllMocks();
  const { results } = JSON.parse(readFileSync(join(directory, "out/corpus.json"), "utf8"));
  expect([code, results.map((r: { readonly id: string; readonly class: string }) => `${r.id}: ${r.class}`)]).toEqual([
    0,
    ["tlc Gone: excluded", "tlc GonePlusCal: excluded", "tlc Other: excluded", "tlc Here: right"],
  ]);
  expect(errorSpy.mock.calls.flat().join("\n")).toMatch(/skipped +tlc Other: there is no file Gone\.cfg/);
});
