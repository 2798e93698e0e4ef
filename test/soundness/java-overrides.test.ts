// An operator that TLC overrides in Java is not silently evaluated by its placeholder definition.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import {
  type Answer,
  check,
  dfs,
  exitCodeOf,
  explore,
  induct,
  memoryHost,
  type Model,
  prove,
  readModel,
  simulate,
} from "../../src/index.ts";
import { bundleHost, bundleOf } from "../../src/commands/jobs/bundle.ts";

type Files = Readonly<Record<string, string>>;

/** A Java class that overrides the operator Ok of the module D. */
const source = "import tlc2.value.impl.*;\npublic class D { public static Value Ok(final IntValue n) { } }";
/** A Java file that overrides Ok in this module by an annotation. */
const annotated = (module: string): Files => ({
  "tlc2/overrides/A.java": `package tlc2.overrides; @TLAPlusOperator(identifier = "Ok", module = "${module}")`,
});
/** The files of a model whose invariant calls Ok, which has this TLA+ body. */
const filesOf = (body: string, more: Files): Files => ({
  "M.tla": `---- MODULE M ----
EXTENDS D
VARIABLE n
Init == n = 0
Next == n' = (n + 1) % Three
Mine(k) == k < 3
Inv == n \\in 0..2 /\\ Ok(n)
====`,
  "D.tla": `---- MODULE D ----\nEXTENDS Integers\nThree == 3\nOk(k) == ${body}\n====`,
  "M.cfg": "INIT Init NEXT Next INVARIANT Inv",
  ...more,
});

/** Returns the codes of the model's diagnostics, then the exit code. W212 warns about a Java override; the exit code 20
 *  is unknown. */
async function outcome(model: Model): Promise<string> {
  return [...model.diagnostics.map(({ code }) => code), exitCodeOf(await explore(model, { workers: 1 }))].join(" ");
}

// Columns: the case, the body of Ok, further files, and the expected outcome.
test.each<[string, string, Files, string]>([
  ["no override", "TRUE", {}, "0"],
  ["a placeholder", "TRUE", { "D.java": source }, "W212 20"],
  ["a false placeholder", "FALSE", { "D.java": source }, "W212 20"],
  ["an arbitrary value", "CHOOSE b \\in {k = k} : TRUE", { "D.java": source }, "W212 20"],
  ["a real definition", "k < 3", { "D.java": source }, "W212 0"],
  ["an unused placeholder", "TRUE", { "D.java": source, "M.cfg": "INIT Init NEXT Next" }, "W212 0"],
  ["a replaced placeholder", "TRUE", { "D.java": source, "M.cfg": "INVARIANT Inv CONSTANT Ok <- Mine" }, "W212 0"],
  ["an implementation", "TRUE", { "D.java": "class D { static boolean Ok(int n) { } }" }, "0"],
  ["an annotation", "TRUE", annotated("D"), "W212 20"],
  ["an annotation for another module", "TRUE", annotated("E"), "0"],
])("%s, here and in a job", async (_, body, more, expected) => {
  const model = await readModel({ spec: "M.tla" }, memoryHost(filesOf(body, more)));
  expect(await outcome(model)).toBe(expected);
  // a job reads the model from a bundle, which must include the evidence of the override
  const { host, missing } = bundleHost(bundleOf(model));
  expect(await outcome(await readModel(model.request, host))).toBe(expected);
  expect(missing()).toBeNull();
});

test.each<[string, (model: Model) => Promise<Answer>]>([
  ["check", (model) => check(model, { engines: ["bounded"], workers: 1 })],
  ["prove", (model) => prove(model, { workers: 1 })],
  ["induct", (model) => induct(model, { candidate: ["Inv"] })],
  ["simulate", (model) => simulate(model, { walks: 1 })],
  ["dfs", (model) => dfs(model)],
])("%s does not succeed on a placeholder", async (_, command) => {
  const model = await readModel({ spec: "M.tla" }, memoryHost(filesOf("TRUE", { "D.java": source })));
  expect(exitCodeOf(await command(model))).toBe(20);
});

test("a compiled class on disk", async () => {
  const folder = mkdtempSync(join(tmpdir(), "talus-java-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  // the magic number of a class file, and two strings of its constant pool
  const files = filesOf("TRUE", { "D.class": "\xca\xfe\xba\xbe\x01\x00\x02Ok\x01\x00\x15tlc2/value/impl/Value" });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text, "latin1");
  expect(await outcome(await readModel({ spec: join(folder, "M.tla") }))).toBe("W212 20");
});
