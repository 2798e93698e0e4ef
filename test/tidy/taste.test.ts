import { transform } from "esbuild";
import { expect, test } from "vitest";
import { codeOnly, sourceFiles } from "./sources.ts";

const code = sourceFiles(["src", "encodings"], [".ts", ".tsx"]).map((file) => ({
  path: file.path,
  lines: codeOnly(file.text).split("\n"),
  raw: file.text.split("\n"),
}));

/** Lines of the code, comments and strings apart, that match. */
function find(pattern: RegExp): readonly string[] {
  return code.flatMap(({ path, lines, raw }) =>
    lines.flatMap((line, i) => (pattern.test(line) ? [`${path}:${i + 1}: ${raw[i].trim()}`] : [])),
  );
}

test("no pass reads the date, chance or the process", () => {
  const allowed =
    /^src\/(apps\/(cli|lsp|mcp|tlc|apalache|quint)|commands\/cluster\/connect|base\/(platform|user-cache)|runtime|solver\/(?:(?:z3|external|threads)\/)?[\w.-]+:|frontend\/model\/disk-host)/;
  const impure = /\bMath\.random\b|\bnew Date\b|\bprocess\.(?:env|argv|exit|std)/;
  expect(find(impure).filter((line) => !allowed.test(line))).toEqual([]);
});

test.each([
  ["starts workers", /\bnew Worker\(|\bfork\(|\bspawn\(process\.execPath/],
  ["reads the clock", /\b(performance|Date)\.now\b|\bhrtime\b/],
  ["sets timers", /\bset(Timeout|Interval)\b|\bAbortSignal\.timeout\b/],
])("only the runtime %s", (what, pattern) => {
  // a view may delay its rendering
  const found = find(pattern).filter((line) => what !== "sets timers" || !/^\S+\.tsx:/.test(line));
  expect(found).not.toEqual([]);
  expect(found.filter((line) => !line.startsWith("src/runtime/"))).toEqual([]);
});

test("benchmarks start processes in one place", () => {
  const starting = sourceFiles(["bench"], [".ts", ".js"]).filter(({ text }) => text.includes("child_process"));
  expect(starting.map(({ path }) => path)).toEqual(["bench/run-process.ts"]);
});

test("no module waits while it is loaded", async () => {
  // Node 20 crashes when it ends a thread in the middle of such a module; this format has no way to write one
  const waits = async ({ path, raw }: (typeof code)[number]): Promise<readonly string[]> =>
    transform(raw.join("\n"), { loader: path.endsWith("x") ? "tsx" : "ts", format: "cjs", logLevel: "silent" }).then(
      () => [],
      (error: Error) => [`${path}: ${error.message}`],
    );
  const withAwait = code.filter(({ raw }) => raw.some((line) => /\bawait\b/.test(line)));
  expect((await Promise.all(withAwait.map(waits))).flat()).toEqual([]);
});

test("engines do not speak of the command line", () => {
  // but for the one that writes down how to check a certificate again
  const engines = code.filter(
    ({ path }) =>
      /^src\/(semantics|engines|analysis|proofs(?!\/catalogue))\//.test(path) && !path.endsWith("/certificate-head.ts"),
  );
  const found = engines.flatMap(({ path, raw }) =>
    raw.flatMap((line, i) =>
      /["`][^"`]*(?:--[a-z]{3,}|Ctrl-C)/.test(line) ? [`${path}:${i + 1}: ${line.trim()}`] : [],
    ),
  );
  expect(found).toEqual([]);
});

test("nothing is left to do later", () => {
  const marks = new RegExp(`\\b(${["TO" + "DO", "FIX" + "ME", "X" + "XX", "HA" + "CK"].join("|")})\\b`);
  const everything = sourceFiles(
    ["src", "encodings", "test", "bench", "specs", "bin"],
    [".ts", ".js", ".tla", ".cfg", ".md"],
  );
  const found = everything.flatMap((file) =>
    file.text.split("\n").flatMap((line, i) => (marks.test(line) ? [`${file.path}:${i + 1}`] : [])),
  );
  expect(found).toEqual([]);
});

test("no path of one machine stands in any file", () => {
  const machine = /(?<![\w.$}*])(\/(home|Users|root|work)\/|[A-Z]:\\Users)/;
  const everything = sourceFiles(
    ["src", "encodings", "test", "bench", "specs", "bin", "docs", ".ci"],
    ["", ".ts", ".js", ".tla", ".cfg", ".md", ".json", ".txt"].filter((e) => e !== ""),
  );
  const found = everything.flatMap((file) =>
    file.text.split("\n").flatMap((line, i) => (machine.test(line) ? [`${file.path}:${i + 1}: ${line.trim()}`] : [])),
  );
  expect(found).toEqual([]);
});
