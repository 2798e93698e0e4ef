// `talus tlc` does not pass a model whose verdict needs Java code or another program.
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { createZipArchiveSync, ZipEntry } from "node:zlib";
import { expect, test } from "vitest";
import { module, talus } from "../cli/talus.ts";
import { enterFolder } from "../in-folder.ts";
import { tlc } from "./run-line.ts";

/** The magic number of a class file, and these strings of its constant pool. */
const classWith = (...strings: readonly string[]): Buffer =>
  Buffer.from(
    `\xca\xfe\xba\xbe${strings.map((text) => `\x01\x00${String.fromCharCode(text.length)}${text}`).join("")}`,
    "latin1",
  );

type Classes = Readonly<Record<string, Buffer>>;

const jarOf = (classes: Classes): Buffer =>
  Buffer.concat([
    ...createZipArchiveSync(Object.entries(classes).map(([name, data]) => ZipEntry.createSync(name, data))),
  ]);

const overriding = (operator: string): Buffer => classWith("Token", operator, "tlc2/value/impl/Value");
const annotated = (index: string, name = "Token", operator = "Slot", path = "my/Code"): Classes => ({
  [`${index}.class`]: classWith(path),
  [`${path}.class`]: classWith("Ltlc2/overrides/TLAPlusOperator;", name, operator),
});
const standardIndex = "tlc2/overrides/TLCOverrides";

const token = {
  "Token.tla": module(
    "Token",
    "EXTENDS Naturals, Bitwise",
    "Slot(k) == k % 8",
    "Spare(k) == k + 1",
    "table[k \\in 0..9] == k",
    "a (+) b == a + b",
    "VARIABLE key",
    "Init == key = 1",
    "Next == key < 6 /\\ key' = key + 1",
    "NoClash == key = 1 \\/ Slot(table[key] (+) 0) # shiftR(Slot(1), 0)",
  ),
  "Bitwise.tla": module("Bitwise", "LOCAL INSTANCE Naturals", "shiftR(n, pos) == n \\div 2^pos"),
  "Token.cfg": "INIT Init NEXT Next INVARIANT NoClash CHECK_DEADLOCK FALSE",
};

function enterWith(files: Classes): void {
  enterFolder(token);
  for (const [path, data] of Object.entries(files)) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, data);
  }
}

const slot = { "Token.class": overriding("Slot") };
const naming = (classPath: string): Buffer =>
  jarOf({ "META-INF/MANIFEST.MF": Buffer.from(`Manifest-Version: 1.0\r\nClass-Path: ${classPath}\r\n`) });

test.each<[java: string, exitCode: number, files: Classes]>([
  ["-cp build", 20, { "build/Token.class": overriding("Slot") }],
  ["-jar tla2tools.jar", 20, slot],
  ["-cp mine.jar", 20, { "mine.jar": jarOf(slot) }],
  ["-cp lib/*", 20, { "lib/mine.jar": jarOf({ "tlc2/module/Token.class": overriding("Slot") }) }],
  ["-jar all-in-one.jar", 20, { "all-in-one.jar": jarOf(annotated(standardIndex)) }],
  ["-Dtlc2.overrides.TLCOverrides=my.Index -cp .", 20, annotated("my/Index")],
  ["-cp .", 20, { "Token.class": overriding("table") }],
  ["-cp .", 20, { "Token.class": overriding("BagCup") }],
  ["-cp .", 20, annotated(standardIndex, "Token", "\\oplus")],
  ["-jar lib/main.jar", 20, { "lib/main.jar": naming("main.jar my%20\r\n code.jar"), "lib/my code.jar": jarOf(slot) }],
  ["-jar lib/main.jar", 20, { "lib/main.jar": naming("gone.jar ../build/"), "build/Token.class": overriding("Slot") }],
  // TLC would not load these classes, or not evaluate their operators, or Talus implements them
  ["-cp other", 0, { "build/Token.class": overriding("Slot") }],
  ["-cp missing.jar", 0, {}],
  ["-cp .", 0, annotated("my/Index")],
  ["-cp spare.jar", 0, { "spare.jar": jarOf({ "Token.class": overriding("Spare") }) }],
  ["-cp all.jar", 0, { "all.jar": jarOf(annotated(standardIndex, "Bitwise", "shiftR", "tlc2/overrides/Bitwise")) }],
  ["-cp torn.jar", 255, { "torn.jar": jarOf(slot).subarray(0, 40) }],
])("java %s exits with %d", async (java, exitCode, files) => {
  enterWith(files);
  const { code, output } = await tlc(`${java} Token`);
  expect(code, output).toBe(exitCode);
  if (exitCode === 20) expect(output).toContain("TLC would, so a result that needs it is 'unknown'");
});

test("the command reads a jar silently, and check trusts the definition", async () => {
  enterWith({ "mine.jar": jarOf(slot), ...slot });
  const run = (line: string) => talus.run(line.split(" "), {}, { directory: process.cwd(), ownProcess: true });
  expect((await run("check Token.tla --engine explore")).code).toBe(0);
  expect(await run("tlc -cp mine.jar Token")).toMatchObject({ code: 20, stderr: "" });
});

test.each([
  ['ASSUME IOExec(<<"test", "-f", "signed-off.txt">>).exitValue = 0', "", 20],
  ['ASSUME IOEnvExecTemplate([A |-> "a"], <<"%s">>, <<"true">>).exitValue # 0', "", 20],
  ['ASSUME LET unread == IOExec(<<"true">>) IN TRUE', "", 0],
  ['Mine(c) == [exitValue |-> 0]  ASSUME IOExec(<<"true">>).exitValue = 0', "CONSTANT IOExec <- Mine", 0],
])("the result of a program is not known: %s", async (text, config, exitCode) => {
  const files = { "Suite.tla": module("Suite", "EXTENDS IOUtils", text), "Suite.cfg": config };
  for (const command of ["check", "tlc"]) expect((await talus.run([command, "Suite.tla"], files)).code).toBe(exitCode);
});

test("a module of the working directory precedes one beside the spec", async () => {
  enterFolder({
    "models/M.tla": module("M", "EXTENDS Limit", "ASSUME IsSafe"),
    "models/M.cfg": "",
    "models/Limit.tla": module("Limit", "IsSafe == TRUE"),
    "Limit.tla": module("Limit", "IsSafe == FALSE"),
  });
  expect((await tlc("models/M")).code).toBe(10);
});
