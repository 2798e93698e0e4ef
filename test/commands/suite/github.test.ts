// GitHub takes the file of an annotation from the root of the repository, whatever the step's working directory.
// It also limits the size of annotations and summaries.
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { afterAll, expect, test } from "vitest";
import { nothingFound } from "../../../src/commands/suite/found.ts";
import { githubAnnotations, markdownSummary } from "../../../src/commands/suite/github.ts";
import type { Suite, Tested } from "../../../src/commands/suite/suite.ts";

const root = realpathSync(mkdtempSync(join(tmpdir(), "talus-github-")));
afterAll(() => rmSync(root, { recursive: true, force: true }));
for (const folder of ["plain", "top/.git", "top/module/.git", "nested/repo/.git"])
  mkdirSync(join(root, folder), { recursive: true });
symlinkSync(join(root, "plain"), join(root, "link"), "junction");

/** Returns a suite in which each of these models fails with the `differences`. */
function failing(files: readonly string[], differences: Tested["differences"]): Suite {
  const models = files.map(
    (file): Tested => ({
      ...{ config: file, spec: file, expected: null, span: null, found: nothingFound("", false), differences },
      ...{ status: "failed", engine: "explore", seconds: 0, isKnown: false },
    }),
  );
  return { models, expectations: [], diagnostics: [], sources: new Map() };
}

/** Returns the annotated files of a failure in `file`: one for its source line, and one for its configuration. */
function annotated(file: string, workspace: string): readonly string[] {
  const differences = [{ file, line: 2 }, null].map((place) => ({ message: "wrong", place }));
  return githubAnnotations(failing([file], differences), workspace).match(/(?<=file=)[^,]*/g) ?? [];
}

test.each([
  ["a subfolder", "plain", "plain/models/Tank.tla", "models/Tank.tla"],
  ["a linked workspace", "link", "plain/models/Tank.tla", "models/Tank.tla"],
  ["a submodule", "top", "top/module/Tank.tla", "module/Tank.tla"],
  ["a checkout below the workspace", "nested", "nested/repo/models/Tank.tla", "models/Tank.tla"],
])("a file in %s", (_, workspace, file, expected) => {
  for (const path of [join(root, file), relative("", join(root, file))])
    expect(annotated(path, join(root, workspace))).toEqual([expected, expected]);
});

test.each(["", join(root, "plain"), join(root, "missing")])(
  "a file outside the workspace keeps its path",
  (workspace) => expect(annotated("specs/Tank.tla", workspace)).toEqual(["specs/Tank.tla", "specs/Tank.tla"]),
);

/** Returns the message of the annotation for a difference, as GitHub decodes it. */
const annotationFor = (message: string): string =>
  decodeURIComponent(
    githubAnnotations(failing(["A.cfg"], [{ message, place: null }]))
      .split("::")[2]
      .slice(0, -1),
  );

test("an annotation of 4,096 characters is complete", () => {
  expect(annotationFor("%\n".repeat(2048))).toBe("%\n".repeat(2048));
});

test.each(["x".repeat(4097), "%\n".repeat(5000), "😀".repeat(3000), `x${"😀".repeat(3000)}`])(
  "a longer annotation is cut between characters, and says so (%#)",
  (message) => {
    const [shown, note] = annotationFor(message).split("...");
    expect([message.startsWith(shown), /\p{Surrogate}/u.test(shown)]).toEqual([true, false]);
    expect(note).toBe(" (the log has the full text)");
    expect(annotationFor(message).length).toBeGreaterThan(4090);
    expect(annotationFor(message).length).toBeLessThanOrEqual(4096);
  },
);

const mebibyte = 1024 * 1024;

test.each([0, mebibyte - 20_000, mebibyte - 200])(
  "a summary fits into 1 MiB after %i bytes, and counts the rest",
  (used) => {
    const files = Array.from({ length: 300 }, (_, i) => `M${i}.cfg`);
    const summary = markdownSummary(failing(files, [{ message: "é*".repeat(1500), place: null }]), used);
    expect(used + Buffer.byteLength(summary)).toBeLessThanOrEqual(mebibyte);
    expect(used + Buffer.byteLength(summary)).toBeGreaterThan(0.85 * mebibyte);
    const shown = summary.match(/^\| M\d+\.cfg .* \|$/gm) ?? [];
    expect(summary).toContain(`\n\nThe log has ${300 - shown.length} more, which do not fit here.\n`);
  },
);

test("one huge difference hides no other model, and a full summary gets nothing more", () => {
  const suite = failing(["A.cfg", "B.cfg"], [{ message: "x".repeat(2 * mebibyte), place: null }]);
  expect(markdownSummary(suite).match(/^\| \w\.cfg|do not fit/gm)).toEqual(["| A.cfg", "| B.cfg"]);
  expect(markdownSummary(suite, mebibyte)).toBe("");
});
