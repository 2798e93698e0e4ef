// `talus translate` writes the translation of a PlusCal algorithm into its file.
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { memoryHost, readModel, translate } from "../../src/index.ts";

/** Returns the text of a file after `talus translate`, or the error codes if it fails. */
async function check(text: string, force = false): Promise<string> {
  const model = await readModel({ spec: "Count.tla" }, memoryHost({ "Count.tla": text }));
  const answer = await translate(model, { force });
  return answer.text ?? answer.warnings.map(({ code }) => code).join(" ");
}

// The text of a module before and after its translation, and the translation itself.
const before = `---- MODULE Count ----
EXTENDS Naturals
(* --algorithm count
variables x = 0;
begin
  Go: x := x + 1;
end algorithm; *)`;
const after = "\n\nSmall == x < 3\n\n====\nremarks";
const translation = `VARIABLES pc, x

vars == << pc, x >>

Init == (* Global variables *)
        /\\ x = 0
        /\\ pc = "Go"

Go == /\\ pc = "Go"
      /\\ x' = x + 1
      /\\ pc' = "Done"

(* Allow infinite stuttering to prevent deadlock on termination. *)
Terminating == pc = "Done" /\\ UNCHANGED vars

Next == Go \\/ Terminating

Spec == Init /\\ [][Next]_vars

Termination == <>(pc = "Done")

\\* END TRANSLATION`;
/** The checksums after the BEGIN marker. The first is the one that pcal.trans computes. */
const sums = '(chksum(pcal) = "c54dd09b" /\\ chksum(tla) = "4c0ead07")';
/** Returns the whole file, with `head` after the BEGIN marker. */
const translated = (head: string): string => `${before}\n\\* BEGIN TRANSLATION ${head}\n${translation}${after}`;

test.each<[name: string, file: string, expected: string]>([
  ["without translation markers", before + after, translated(sums)],
  ["with translation markers", `${before}\n\\* BEGIN TRANSLATION\n\\* END TRANSLATION${after}`, translated(sums)],
  ["with only the BEGIN marker", `${before}\n\\* BEGIN TRANSLATION${after}`, translated(sums)],
  ["with its own translation", translated(sums), translated(sums)],
  ["with an older translation", translated(sums).replace(sums, "").replace("x' = x + 1", "x' = x"), translated(sums)],
  [
    "whose user wants no checksums",
    translated("(chksum(pcal) \\in STRING /\\ chksum(tla) \\in STRING)").replace("x' = x + 1", "x' = x"),
    translated("(chksum(pcal) \\in STRING /\\ chksum(tla) \\in STRING)"),
  ],
  ["with a syntax error", `${before.replace(":=", "=")}${after}`, "E158"],
  ["that needs labels", `${before.replace("x + 1;", "x + 1; x := 2;")}${after}`, "E148"],
  ["that is not there", "---- MODULE Count ----\n====\n", "E718"],
])("an algorithm %s", async (_, text, expected) => expect(await check(text)).toBe(expected));

test("the translation uses the file's line endings", async () => {
  expect(await check((before + after).replaceAll("\n", "\r\n"))).toBe(translated(sums).replaceAll("\n", "\r\n"));
});

test("a manually edited translation is kept, unless forced", async () => {
  const changed = translated(sums).replace("x' = x + 1", "x' = x + 2");
  expect(await check(changed)).toBe("E719");
  expect(await check(changed, true)).toBe(translated(sums));
});

test("a translation by pcal.trans is left unchanged", async () => {
  const sample = fileURLToPath(new URL("../frontend/pluscal/samples/Workers.tla", import.meta.url));
  const text = readFileSync(sample, "utf8").replaceAll("Workers", "Count");
  expect(await check(text)).toBe(text);
});
