// GitHub takes the file of an annotation from the root of the repository, whatever the step's working directory.
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { afterAll, expect, test } from "vitest";
import { nothingFound } from "../../../src/commands/suite/found.ts";
import { githubAnnotations } from "../../../src/commands/suite/github.ts";
import type { Tested } from "../../../src/commands/suite/suite.ts";

const root = realpathSync(mkdtempSync(join(tmpdir(), "talus-github-")));
afterAll(() => rmSync(root, { recursive: true, force: true }));
for (const folder of ["plain", "top/.git", "top/module/.git", "nested/repo/.git"])
  mkdirSync(join(root, folder), { recursive: true });
symlinkSync(join(root, "plain"), join(root, "link"), "junction");

/** Returns the annotated files of a failure in `file`: one for its source line, and one for its configuration. */
function annotated(file: string, workspace: string): readonly string[] {
  const differences = [{ file, line: 2 }, null].map((place) => ({ message: "wrong", place }));
  const model: Tested = {
    ...{ config: file, spec: file, expected: null, span: null, found: nothingFound("", false), differences },
    ...{ status: "failed", engine: "explore", seconds: 0, isKnown: false },
  };
  const text = githubAnnotations({ models: [model], expectations: [], diagnostics: [], sources: new Map() }, workspace);
  return text.match(/(?<=file=)[^,]*/g) ?? [];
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
