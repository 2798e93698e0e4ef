// Editing a file preserves its encoding, line endings, mode and links.
import { chmodSync, lstatSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { writeFiles } from "../../src/apps/cli/write-files.ts";
import { encodeLike } from "../../src/base/encode-like.ts";
import { editTextFile, writeAtomically } from "../../src/base/write-file.node.ts";
import { filesOf, readModel, translate } from "../../src/index.ts";
import { temporaryFolder } from "../temporary-folder.ts";

const algorithm = `---- MODULE Alg ----
\\* Zähler für Türen
(* --algorithm Alg
variables x = "zu";
begin
 A: x := "open"; \\* geöffnet
end algorithm; *)
\\* Schluß
====
`;

test.each<[encoding: string, encode: (text: string) => Buffer]>([
  ["Latin-1", (text) => Buffer.from(text, "latin1")],
  ["Latin-1 with CRLF", (text) => Buffer.from(text.replaceAll("\n", "\r\n"), "latin1")],
  ["UTF-8 with a byte-order mark", (text) => Buffer.from(`\ufeff${text}`)],
  ["UTF-16LE", (text) => Buffer.from(`\ufeff${text}`, "utf16le")],
  ["UTF-16BE", (text) => Buffer.from(`\ufeff${text}`, "utf16le").swap16()],
])("translate preserves %s, the mode and a symbolic link", async (_, encode) => {
  const folder = temporaryFolder();
  const spec = join(folder, "Alg.tla");
  const target = join(folder, "target");
  writeFileSync(target, encode(algorithm));
  chmodSync(target, 0o640);
  const { mode } = lstatSync(target); // Windows keeps only the permission to write
  symlinkSync("target", spec);
  const answer = await translate(await readModel({ spec }));
  expect(writeFiles(folder, filesOf(answer, new Date(), new Date()))).toBeNull();
  const [translation = ""] = /\\\* BEGIN.*END TRANSLATION\n/s.exec(answer.text?.replaceAll("\r", "") ?? "") ?? [];
  expect(translation).toContain("x' = ");
  const expected = algorithm.replace("*)\n", `*)\n${translation}`);
  expect(readFileSync(target)).toEqual(encode(expected));
  expect(lstatSync(target).mode).toBe(mode);
  expect(lstatSync(spec).isSymbolicLink()).toBe(true);
});

test("unchanged lines keep their line ends, and new ones follow the first", () => {
  expect(encodeLike(Buffer.from("a\r\nb\nc\nd"), "a\nb\nnew\nc\nd").toString()).toBe("a\r\nb\nnew\r\nc\nd");
});

test("a new line with bytes that were not decoded is refused, but one with a real U+FFFD is not", () => {
  const old = Buffer.from("Bär\n", "latin1");
  expect(() => encodeLike(old, `${old}${old}`)).toThrow("convert it to UTF-8");
  expect(encodeLike(Buffer.from(`${old}`), `${old}${old}`).toString()).toBe("B\ufffdr\nB\ufffdr\n");
});

test("a failed write leaves the old file and nothing else", () => {
  const folder = temporaryFolder({ file: "old" });
  function* chunks(): Generator<Uint8Array> {
    yield Buffer.from("new");
    throw new Error("halfway");
  }
  expect(() => writeAtomically(join(folder, "file"), chunks())).toThrow("halfway");
  expect(readdirSync(folder)).toEqual(["file"]);
  expect(readFileSync(join(folder, "file"), "utf8")).toBe("old");
});

test("generated output follows no link, and an edit follows no broken one", () => {
  const folder = temporaryFolder({ mine: "mine" });
  symlinkSync("mine", join(folder, "output"));
  writeAtomically(join(folder, "output"), "generated");
  expect(readFileSync(join(folder, "mine"), "utf8")).toBe("mine");
  symlinkSync("absent", join(folder, "broken"));
  expect(() => editTextFile(join(folder, "broken"), "")).toThrow("broken symbolic link");
});
