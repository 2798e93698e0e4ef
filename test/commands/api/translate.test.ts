// `talus translate` writes the translation of a PlusCal algorithm into its file.
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { memoryHost, readModel, translate } from "../../../src/index.ts";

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
const exempt = "(chksum(pcal) \\in STRING /\\ chksum(tla) \\in STRING)";
/** Returns the whole file, with `head` after the BEGIN marker. */
const translated = (head: string): string => `${before}\n\\* BEGIN TRANSLATION ${head}\n${translation}${after}`;

test.each<[name: string, file: string, expected: string]>([
  ["without translation markers", before + after, translated(sums)],
  ["with translation markers", `${before}\n\\* BEGIN TRANSLATION\n\\* END TRANSLATION${after}`, translated(sums)],
  ["with only the BEGIN marker", `${before}\n\\* BEGIN TRANSLATION${after}`, translated(sums)],
  ["with its own translation", translated(sums), translated(sums)],
  ["with an older translation", translated(sums).replace(sums, "").replaceAll("pc, x", "x, pc"), translated(sums)],
  ["whose user wants no checksums", translated(exempt).replaceAll("pc, x", "x, pc"), translated(exempt)],
  ["with a syntax error", `${before.replace(":=", "=")}${after}`, "E158"],
  ["that needs labels", `${before.replace("x + 1;", "x + 1; x := 2;")}${after}`, "E148"],
  ["that is not there", "---- MODULE Count ----\n====\n", "E718"],
])("an algorithm %s", async (_, text, expected) => expect(await check(text)).toBe(expected));

test("the translation uses the file's line endings", async () => {
  expect(await check((before + after).replaceAll("\n", "\r\n"))).toBe(translated(sums).replaceAll("\n", "\r\n"));
});

describe.each([sums, "", exempt])("a translation marked '%s' is kept, unless forced, if it has", (head) => {
  test.each([
    ["another step", "x' = x + 1", "x' = x + 2"],
    ["a comment", "Next ==", "\\* see the design notes\nNext =="],
    ["a block comment", "(* Global variables *)", "(* Global variables, as agreed *)"],
    ["a definition", "Next ==", "Big == x > 1\nNext =="],
    ["an assumption", "Next ==", "ASSUME 1 < 2\nNext =="],
    ["a constant", "VARIABLES", "CONSTANT N\nVARIABLES"],
    ["a variable", "VARIABLES", "VARIABLES y,"],
    ["output", "/\\ x' = x + 1", "/\\ x' = x + 1 /\\ PrintT(x)"],
    ["a syntax error", "Next ==", "to do ?\nNext =="],
    ["nothing but a comment", /VARIABLES[^]*(?=\\\* END)/, "\\* translate this later\n"],
  ])("%s", async (_, from, to) => {
    const changed = translated(head).replace(from, to);
    expect(await check(changed)).toBe("E719");
    expect(await check(changed, true)).toBe(translated(head || sums));
  });
});

test("a stale translation needs no force, unless it was edited too", async () => {
  const stale = translated(sums).replace("x := x + 1", "x := x + 2");
  expect(await check(stale)).toContain("x' = x + 2");
  expect(await check(stale.replace("x = 0\n", "x = 1\n"))).toBe("E719");
});

test("a change of blanks that changes the meaning reaches the translation", async () => {
  const text = await check(before.replace("x + 1", '"a b"') + after);
  expect(await check(text.replace("a b", "ab"))).toContain(`x' = "ab"`);
});

test("a translation by pcal.trans is left unchanged", async () => {
  const sample = fileURLToPath(new URL("../../frontend/pluscal/samples/Workers.tla", import.meta.url));
  const text = readFileSync(sample, "utf8").replaceAll("Workers", "Count");
  expect(await check(text)).toBe(text);
});

describe("the text around a new translation", () => {
  const inserted = (text: string): string => text.replace(/\\\* BEGIN TRANSLATION \([^]*?END TRANSLATION\r?\n?/, "@");

  test.each([
    ["mixed line ends", `${before.replace("\n", "\r\n")}\n`, "Small == x < 3\n===="],
    ["other mixed line ends", `${before}\r\n`, "Small == x < 3\n===="],
    ["carriage returns", `${before.replaceAll("\n", "\r")}\r`, "Small == x < 3\r===="],
    ["a line comment after the algorithm", `${before} \\* (* done\n`, "===="],
    [
      "a mention of the marker",
      `${before}\n`,
      "(* Add a BEGIN TRANSLATION line\nand an END TRANSLATION line. *)\n====",
    ],
  ])("stays, with %s", async (_, above, below) =>
    expect(inserted(await check(above + below))).toBe(`${above}@${below}`),
  );

  test.each([" (* a long\nremark *)\n====", " Both == /\\ x > 0\n                          /\\ x < 2\n====", " ===="])(
    "keeps its column if it shares a line with the algorithm: %j",
    async (rest) =>
      expect(inserted(await check(before + rest))).toBe(`${before}\n@${" ".repeat("end algorithm; *)".length)}${rest}`),
  );

  test("stays below a lone BEGIN marker with another line end", async () => {
    const above = `${before.replace("\n", "\r\n")}\n`;
    expect(inserted(await check(`${above}\\* BEGIN TRANSLATION\nOne == 1\n====`))).toBe(`${above}@One == 1\n====`);
  });
});

test.each(["EXTENDS Count", "(* --algorithm own { variable y = 0; { y := 1 } } *)"])(
  "the named module is translated, not its MC module with %s",
  async (body) => {
    const files = { "Count.tla": before + after, "MCCount.tla": `---- MODULE MCCount ----\n${body}\n====` };
    const model = await readModel({ spec: "Count" }, memoryHost({ ...files, "MCCount.cfg": "" }));
    expect(await translate(model)).toMatchObject({ path: "Count.tla", text: translated(sums) });
  },
);
