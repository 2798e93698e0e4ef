// Control characters from a spec, a path or a trace are escaped before they reach the terminal.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { module, talus } from "./talus.ts";

/** Clears the terminal, writes a verdict and hides what follows. Then come a C1 control and a right-to-left
 *  override. */
const hostile = "\u001b[2J\u001b[1;32mNo error\u001b[8m\u009b2J\u202e";
const files = {
  "Spec.tla": module(
    "Spec",
    "EXTENDS Naturals, Sequences, TLC",
    "VARIABLES x, s",
    'Init == x = 0 /\\ s = "a"',
    `Next == x < 3 /\\ x' = x + 1 /\\ s' = "${hostile}" /\\ PrintT(s')`,
    `Inv == x < 2 \\/ s = "b${hostile}"`,
    `Loud == Assert(x < 2, "*) ${hostile}\\nNo error (*")`,
    `Broken == x < Head("${hostile}") \\* ${hostile}`,
    "Fine == x < 9",
  ),
  "Spec.cfg": "INIT Init\nNEXT Next\n",
  "Odd.tla": module("Odd", `A == ${hostile}`),
  [`${hostile}/Spec.tla`]: module("Spec", "A == B"),
  "trace.itf.json": JSON.stringify({ vars: [`x${hostile}`], states: [{ [`x${hostile}`]: hostile }] }),
};
/** The escape sequences of Talus's own colours; see `terminal-text.ts`. */
const colors = /\u001b\[(?:0|1|2|33|36|1;3[123])m/g;
const controlCharacter = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u202a-\u202e]/;

test.each([
  ["check", "Spec.tla", "--inv", "Inv", "--explain"],
  ["check", "Spec.tla", "--inv", "Loud"],
  ["check", "Spec.tla", "--inv", "Broken"],
  ["check", "Spec.tla", "--inv", "Fine"],
  ["explore", "Spec.tla", "--inv", "Inv", "--profile"],
  ["simulate", "Spec.tla", "--inv", "Inv"],
  ["explain", "Spec.tla", "--inv", "Inv", "--markdown"],
  ["compare", "Spec.tla", "--inv", "Inv"],
  ["replay", "trace.itf.json", "Spec.tla"],
  ["check", "Odd.tla"],
  ["parse", `${hostile}/Spec.tla`],
  ["check", `${hostile}.tla`],
  ["check", "Spec.tla", `--${hostile}`],
])("control characters are escaped: talus %s %j %s %s", async (...args) => {
  const run = await talus.run(args, files, { environment: { FORCE_COLOR: "1" } });
  const shown = (run.stdout + run.stderr).replace(colors, "");
  expect(shown).toContain("\\u001b[2J");
  expect(shown).not.toMatch(controlCharacter);
});

test("JSON escapes them, and decodes to the same string", async () => {
  const run = await talus.run(["check", "Spec.tla", "--inv", "Inv", "--json"], files);
  expect(run.stdout).not.toMatch(controlCharacter);
  expect(JSON.parse(run.stdout).trace.states[1].s).toBe(hostile);
});

test.each(["Inv", "Loud"])("trace files escape them, and the trace module has the same strings: %s", async (inv) => {
  const run = await talus.run(["check", "Spec.tla", "--inv", inv, "--explain", "--out", "."], files);
  const written = readdirSync(run.directory).filter((name) => /_(Trace|Record)1\./.test(name));
  expect(written).toHaveLength(8);
  for (const name of written.filter((file) => !file.endsWith(".tla")))
    expect(readFileSync(join(run.directory, name), "utf8"), name).not.toMatch(controlCharacter);
  const replayed = await talus.run(
    ["replay", "Spec_Trace1.itf.json", "Spec.tla", "-q"],
    {},
    { directory: run.directory },
  );
  expect(replayed).toMatchObject({ code: 0 });
  const again = await talus.run(["check", "Spec_Trace1.tla", "-q", "--inv", inv], {}, { directory: run.directory });
  expect([again.code, again.stdout.split("\n")[0]]).toEqual([run.code, run.stdout.split("\n")[0]]);
});
