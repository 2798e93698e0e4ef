// The files of the playground: adding, renaming and deleting.
import { expect, test } from "vitest";
import { readFiles } from "../../../src/apps/web/playground/read-files.ts";
import {
  addFiles,
  createFile,
  deleteFile,
  editFile,
  nameError,
  renameFile,
  type Workspace,
} from "../../../src/apps/web/playground/workspace.ts";

const tla = (name: string, body = ""): string => `---- MODULE ${name} ----\n${body}\n====\n`;
const start: Workspace = {
  files: { "A.tla": tla("A", "EXTENDS B, \\* not MC\n Lib"), "A_Small.cfg": "", "B.tla": tla("B") },
  spec: "A.tla",
  config: "A_Small.cfg",
  active: "A.tla",
};
const empty: Workspace = { ...start, files: {} };

/** The file names, with a star after the root module and the configuration. */
const summary = ({ files, spec, config }: Workspace): string =>
  Object.keys(files)
    .map((file) => file + "*".repeat(Number(file === spec) + Number(file === config)))
    .join(" ");

test.each<[operation: string, result: Workspace, summary: string]>([
  ["pasting a module", editFile(start, `Notes\n${tla("C")}`), "C.tla* C_Small.cfg* B.tla"],
  ["pasting a module whose name is taken", editFile(start, tla("B")), "A.tla* A_Small.cfg* B.tla"],
  ["pasting a CONFIG section", editFile(start, `${tla("C")}---- CONFIG C ----\n====`), "C.tla** C_Small.cfg B.tla"],
  ["clearing the text", editFile(start, ""), "A.tla* A_Small.cfg* B.tla"],
  ["renaming", renameFile(start, "C.tla"), "C.tla* C_Small.cfg* B.tla"],
  ["creating a configuration", createFile(start, "B.cfg"), "A.tla A_Small.cfg B.tla* B.cfg*"],
  ["deleting the root module", deleteFile(start), "A_Small.cfg B.tla*"],
  ["adding an imported module", addFiles(start, { "Lib.tla": tla("Lib") }), "A.tla* A_Small.cfg* B.tla Lib.tla"],
  ["adding a model", addFiles(start, { "MC.tla": tla("MC"), "MC.cfg": "" }), "A.tla A_Small.cfg B.tla MC.tla* MC.cfg*"],
  [
    "opening several modules",
    addFiles(empty, { "B.tla": tla("B"), "C.tla": tla("C", "I == INSTANCE B"), "big.cfg": "" }),
    "B.tla C.tla* big.cfg*",
  ],
])("%s", (_, workspace, expected) => {
  expect(summary(workspace)).toBe(expected);
});

test.each<[name: string, reason: string]>([
  ["B.tla", "already exists"],
  ["C", "with an extension"],
  ["My spec.tla", "letters, digits"],
  ["A.cfg", "Keep the extension"],
])("A.tla cannot be renamed to %s", (name, reason) => {
  expect(nameError(start.files, name, "A.tla")).toContain(reason);
});

test("files are decoded and named after their modules, and none is skipped silently", async () => {
  const chosen = [
    new File([Buffer.from(`\ufeff${tla("A")}`, "utf16le")], "A (1).tla"),
    new File([tla("A")], "A (2).tla"),
    new File(["\0"], "A.pdf"),
  ];
  expect(await readFiles(chosen)).toEqual({
    files: { "A.tla": tla("A") },
    notices: [
      "Opened A (1).tla as A.tla.",
      "Skipped A (2).tla: another file is also A.tla.",
      "Skipped A.pdf: it is not UTF-8 text.",
    ],
  });
});
