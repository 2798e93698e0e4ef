import { chmodSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, expect, test } from "vitest";
import { module, type Run, talus } from "../../apps/cli/talus.ts";
import { tlcJar } from "../../../bench/tlc-jar.ts";
import { hasTlc } from "../../with-tlc.ts";

const made: string[] = [];
afterAll(() => made.forEach((path) => rmSync(path, { recursive: true, force: true })));

const spec = module(
  "Spec",
  "EXTENDS Naturals",
  "VARIABLE x",
  "Init == x \\in 0..1",
  "Next == x < 9 /\\ x' = x + 2",
  "Small == x < 4",
);
const files = { "Spec.tla": spec, "Spec.cfg": "INIT Init\nNEXT Next\nINVARIANT Small\n", "tools.jar": "" };
const recorded = (name: string): string =>
  readFileSync(fileURLToPath(new URL(`../tlc/recorded/${name}.out`, import.meta.url)), "utf8");

type Recorded = readonly [output: string, exitCode: number];

/** A `java` that prints what was recorded: `run` for the model, `confirmation` for the trace that it is to confirm, and
 *  `liveness` for the properties about whole behaviours. It writes `dump` where states are to be dumped. */
function fakeJava(run: Recorded, confirmation: Recorded, liveness: Recorded = run, dump = ""): string {
  const directory = mkdtempSync(join(tmpdir(), "talus-java-"));
  made.push(directory);
  const answers = { run, confirmation, liveness };
  for (const [name, [output]] of Object.entries(answers)) writeFileSync(join(directory, `${name}.out`), output);
  writeFileSync(join(directory, "dump"), dump);
  const script = [
    "#!/bin/sh",
    `cp *.cfg "${directory}"`,
    `case "$*" in *-dump*) cp "${directory}/dump" states.dump;; esac`,
    'case "$*" in',
    `  *_Replay*|*loadTrace*) cat "${directory}/confirmation.out"; exit ${confirmation[1]};;`,
    `  *_Liveness*) cat "${directory}/liveness.out"; exit ${liveness[1]};;`,
    "esac",
    `cat "${directory}/run.out"`,
    `exit ${run[1]}`,
    "",
  ];
  writeFileSync(join(directory, "java"), script.join("\n"));
  chmodSync(join(directory, "java"), 0o755);
  return directory;
}

const violation = (states: number): string =>
  [
    "@!@!@STARTMSG 2110:1 @!@!@\nInvariant Small is violated.\n@!@!@ENDMSG 2110 @!@!@\n",
    ...Array.from(
      { length: states },
      (_, i) => `@!@!@STARTMSG 2217:4 @!@!@\n${i + 1}: <Next>\nx = ${i}\n\n@!@!@ENDMSG 2217 @!@!@\n`,
    ),
  ].join("");

function compare(
  args: readonly string[],
  java: string | null,
  changed: Readonly<Record<string, string>> = {},
): Promise<Run> {
  const environment = { PATH: java === null ? "" : `${java}:/usr/bin:/bin`, TLA2TOOLS_JAR: "" };
  return talus.run(["compare", "Spec.tla", ...args], { ...files, ...changed }, { environment });
}

test("checkers that agree on a violation: exit code 0, a table, no files", async () => {
  const run = await compare(["--length", "4"], null);
  expect(run.code, run.stdout).toBe(0);
  expect(run.stdout).toMatchInlineSnapshot(`
    "The checkers agree on Spec up to 4 steps.

                                check            enumeration      explore
    verdict                     violated         violated         violated         agree
    what is wrong               invariant Small  invariant Small  invariant Small  agree
    states of a shortest trace  3                3                3                agree
    the trace of check          found            accepted                          agree
    the explicit trace          accepted         found                             agree
    states after 0 steps        2                2                                 agree
    states after 1 step         2                2                                 agree
    states after 2 steps        2                2                                 agree
    states after 3 steps        2                2                                 agree
    states after 4 steps        2                2                                 agree
    apart from Small            holds            holds            holds            agree

    TLC was not run: pass --tlc tla2tools.jar, or set TLA2TOOLS_JAR.

    The checkers agree on Spec up to 4 steps.
    "
  `);
  expect(readdirSync(run.directory).sort()).toEqual(Object.keys(files).sort());
});

test("--json has every point, and --out the traces", async () => {
  const run = await compare(["--length", "4", "--json", "--out", "sides"], null);
  expect(run.code).toBe(0);
  expect(JSON.parse(run.stdout)).toMatchObject({
    tool: "talus",
    command: "compare",
    spec: "Spec",
    verdict: "agree",
    depth: 4,
    reason: null,
    points: expect.arrayContaining([
      {
        what: "verdict",
        said: { check: "violated", enumeration: "violated", explore: "violated" },
        agree: true,
        note: null,
      },
    ]),
  });
  expect(readdirSync(join(run.directory, "sides")).sort()).toEqual(
    ["check", "compare", "enumeration", "explore"].flatMap((side) =>
      side === "compare" ? ["Spec_compare.json"] : [`Spec_${side}.itf.json`, `Spec_${side}.txt`],
    ),
  );
});

test("at the bound a state is looked at and not expanded, by all", async () => {
  const run = await compare(["--length", "2", "--inv", "Small", "--quiet"], null, {
    "Spec.tla": spec.replace("x < 9", "x < 2"),
  });
  expect(run.code).toBe(0);
  expect(run.stdout).toMatch(/^verdict +deadlock +deadlock +deadlock +agree$/m);
  const bounded = await compare(["--length", "1", "--quiet"], null, { "Spec.tla": spec.replace("x < 9", "x < 2") });
  expect(bounded.stdout).toMatch(/^verdict +holds +holds +holds +agree$/m);
  expect(bounded.stdout).toMatch(/^distinct states +4 +4 +agree$/m);
});

test("TLC as a third party", async () => {
  const run = await compare(
    ["--length", "4", "--tlc", "tools.jar", "-q"],
    fakeJava([violation(3), 12], [violation(3), 12]),
  );
  expect(run.code, run.stdout).toBe(0);
  expect(run.stdout).toMatch(/^verdict +violated +violated +violated +violated +agree$/m);
  expect(run.stdout).toMatch(/^states of a shortest trace +3 +3 +3 +3 +agree$/m);
  expect(run.stdout).toMatch(/^the trace of check, in TLC +found +confirmed +agree$/m);
});

test.each<[string, readonly [string, number], readonly [string, number], RegExp]>([
  [
    "TLC finds nothing",
    [recorded("success"), 0],
    [violation(3), 12],
    /^verdict +violated +violated +violated +holds +DIFFER$/m,
  ],
  [
    "TLC finds something else",
    [recorded("deadlock"), 11],
    [violation(3), 12],
    /^what is wrong +invariant Small .* deadlock +DIFFER$/m,
  ],
  [
    "TLC has a longer trace",
    [violation(4), 12],
    [violation(3), 12],
    /^states of a shortest trace +3 +3 +3 +4 +DIFFER$/m,
  ],
  [
    "TLC refuses the trace",
    [violation(3), 12],
    [recorded("success"), 0],
    /^the trace of check, in TLC +found +refused +DIFFER$/m,
  ],
])("%s: exit code 21, and both traces are written", async (_, run, confirmation, line) => {
  const found = await compare(["--length", "4", "--tlc", "tools.jar", "-q"], fakeJava(run, confirmation));
  expect(found.code, found.stdout).toBe(21);
  expect(found.stdout).toMatch(/^The checkers disagree on Spec in \d points?: one of them is wrong\./);
  expect(found.stdout).toMatch(line);
  expect(found.stdout).toMatch(/^Wrote Spec_check\.txt, .* to Spec_compare$/m);
  expect(existsSync(join(found.directory, "Spec_compare/Spec_check.itf.json"))).toBe(true);
  expect(existsSync(join(found.directory, "Spec_compare/Spec_enumeration.itf.json"))).toBe(true);
});

test("a TLC that cannot take part is a line, or an open question, and no disagreement", async () => {
  const noJar = await compare(["--tlc", "elsewhere.jar", "-q"], null);
  expect(noJar).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/^TLC was not run: it was not found at .*elsewhere\.jar\.$/m),
  });
  const noJava = await compare(["--tlc", "tools.jar", "-q"], null);
  expect(noJava).toMatchObject({
    code: 0,
    stdout: expect.stringContaining("TLC was not run: it needs Java, and 'java' does not start."),
  });
  const refusing = await compare(
    ["--tlc", "tools.jar", "-q"],
    fakeJava([recorded("semantic"), 150], [recorded("semantic"), 150]),
  );
  expect(refusing).toMatchObject({ code: 20, stdout: expect.stringContaining("TLC ended without a verdict") });
});

test.each([
  [
    "one answer is not an agreement",
    { "Spec.tla": module("Spec", "EXTENDS Naturals", "ASSUME 1 < 2"), "Spec.cfg": "" },
    /^Unknown: no two results for Spec could be compared\.$/m,
  ],
  [
    "a spec without a state has nothing to compare",
    { "Spec.tla": spec.replace("x \\in 0..1", "x \\in {}") },
    /nothing could be compared: no state satisfies Init and the constraints/,
  ],
  [
    "a constraint that lets nothing through leaves nothing to compare",
    {
      "Spec.tla": spec.replace("Small ==", "Not == x > 9\nSmall =="),
      "Spec.cfg": `${files["Spec.cfg"]}CONSTRAINT Not\n`,
    },
    /nothing could be compared: no state satisfies Init and the constraints/,
  ],
  [
    "a section that is not compared is an open question",
    { "Spec.cfg": `${files["Spec.cfg"]}POSTCONDITION Init\n`, "Spec.tla": spec.replace("Init ==", "Init == TRUE /\\") },
    /^Init +unknown$/m,
  ],
])("%s", async (_, changed, line) => {
  expect(await compare(["-q", "--length", "2"], null, changed)).toMatchObject({
    code: 20,
    stdout: expect.stringMatching(line),
  });
});

/** Counts up to 2 and stays there; TLC counts the states that are expanded. */
const climbing = {
  "Spec.tla": module(
    "Spec",
    "EXTENDS Naturals",
    "VARIABLE x",
    "Init == x = 0",
    "Next == x' = IF x < 2 THEN x + 1 ELSE x",
    "Spec == Init /\\ [][Next]_x /\\ WF_x(Next)",
    "Rests == <>[](x = 2)",
    "Returns == []<>(x = 0)",
  ),
  "Spec.cfg": "SPECIFICATION Spec\nPROPERTY Rests\n",
};
const message = (code: number, text: string): string =>
  `@!@!@STARTMSG ${code}:1 @!@!@\n${text}\n@!@!@ENDMSG ${code} @!@!@\n`;
const success =
  message(2193, "") + message(2199, "4 states generated, 3 distinct states found, 0 states left on queue.");
const behaviour = (name: string, ...states: readonly number[]): Recorded => [
  message(2116, `Temporal property ${name} was violated.`) +
    states.map((x, i) => message(2217, `${i + 1}: <Next>\nx = ${x}`)).join("") +
    message(2218, `${states.length + 1}: Stuttering`),
  13,
];

test.each<readonly [string, readonly string[], string, readonly string[]]>([
  [
    "Init and Next by custom",
    ["--inv", "x < 9"],
    "Spec_Bounded",
    ["INVARIANTS\n  Expression1", "INIT Init\nNEXT Next"],
  ],
  ["Spec where fairness matters", ["--temporal", "<>(x = 2)"], "Spec_Liveness", ["SPECIFICATION Spec"]],
  ["a step of the command line", ["--next", "x' = x"], "Spec_Bounded", ["INIT Init\nNEXT Expression1"]],
  ["a constant", ["--inv", "x < N", "--const", "N=3"], "Spec_Bounded", ["N = 3"]],
])("TLC is told what the configuration leaves open: %s", async (_, args, name, lines) => {
  const java = fakeJava([success, 0], [success, 0]);
  const text = climbing["Spec.tla"].replace("VARIABLE", "CONSTANT N\nVARIABLE");
  const constants = args.includes("--const") ? [] : ["--const", "N=1"];
  await talus.run(
    ["compare", "Spec.tla", "--length", "2", "--tlc", "tools.jar", "-q", ...args, ...constants],
    { "Spec.tla": text, "tools.jar": "" },
    { environment: { PATH: `${java}:/usr/bin:/bin`, TLA2TOOLS_JAR: "" } },
  );
  const config = readFileSync(join(java, `${name}.cfg`), "utf8");
  for (const line of lines) expect(config).toContain(line);
});

test.each<readonly [string, readonly string[], Recorded, number, RegExp]>([
  ["TLC agrees on a property", [], [success, 0], 0, /^liveness of Rests +no violation up to 4 +holds +holds +agree$/m],
  [
    "TLC agrees on a violation, and its behaviour is judged",
    ["--temporal", "Returns"],
    behaviour("Returns", 0, 1, 2),
    0,
    /^Returns: the behaviour of TLC +accepted +accepted +found +agree$/m,
  ],
  [
    "an expression is a property, too",
    ["--temporal", "<>(x = 2)"],
    [success, 0],
    0,
    /^liveness of <>\(x = 2\) +no violation up to 4 +holds +holds +agree$/m,
  ],
  [
    "TLC reports a violation that does not exist",
    [],
    behaviour("Rests", 0, 1),
    21,
    /^First difference: TLC says that Rests is violated, and check that it is not\.$/m,
  ],
  [
    "TLC misses a violation",
    ["--temporal", "Returns"],
    [success, 0],
    21,
    /^First difference: check says that Returns is violated, and TLC that it is not\.$/m,
  ],
  ["TLC has no answer", [], [message(1000, "Out of luck"), 1], 20, /^ +TLC: Out of luck$/m],
])("%s", async (_, args, liveness, code, line) => {
  const java = fakeJava([success, 0], [success, 0], liveness);
  const run = await compare(["--length", "4", "--tlc", "tools.jar", "-q", ...args], java, climbing);
  expect(run.stdout).toMatch(line);
  expect(run.code).toBe(code);
});

test.each([
  ["misses", [0, 1], "the enumeration has the state x = 2 after 2 steps, and TLC does not"],
  ["invents", [0, 1, 2, 7], "TLC has the state x = 7, and the enumeration does not"],
])("a state that TLC %s is named", async (_, states, difference) => {
  const count = message(2199, `9 states generated, ${states.length} distinct states found, 0 states left on queue.`);
  const dump = states.map((x, i) => `State ${i + 1}:\nx = ${x}\n`).join("\n");
  const java = fakeJava([message(2193, "") + count, 0], [success, 0], [success, 0], dump);
  const run = await compare(["--length", "4", "--tlc", "tools.jar", "-q"], java, climbing);
  expect(run.stdout).toContain(`\nFirst difference: ${difference}.\n`);
});

test("what TLC printed when it crashed is shown, without the stack", async () => {
  const crash =
    'Exception in thread "main" java.lang.OutOfMemoryError: Java heap space\n\tat tlc2.TLC.main(TLC.java)\n';
  const run = await compare(["--tlc", "tools.jar", "-q"], fakeJava([crash, 1], [crash, 1]));
  expect(run.stdout).toContain(
    'TLC ended without a verdict. It printed:\n  Exception in thread "main" java.lang.OutOfMemoryError: Java heap space\n',
  );
  expect(run.stdout).not.toContain("TLC.java");
});

test("the jar of the environment is used", async () => {
  const environment = {
    PATH: `${fakeJava([violation(3), 12], [violation(3), 12])}:/usr/bin:/bin`,
    TLA2TOOLS_JAR: "tools.jar",
  };
  const run = await talus.run(["compare", "Spec.tla", "--length", "4", "-q"], files, { environment });
  expect(run.stdout).toMatch(/^the trace of check, in TLC +found +confirmed/m);
});

test("errors of the input are what they are for check", async () => {
  expect(await compare([], null, { "Spec.tla": spec.replace("Init ==", "Init =") })).toMatchObject({ code: 150 });
  expect(await compare([], null, { "Spec.cfg": "INIT Start\nNEXT Next\n" })).toMatchObject({ code: 151 });
});

// The tests above replay its recorded output.
test.runIf(hasTlc)("the real TLC: live", async () => {
  const run = await talus.run(["compare", "Spec.tla", "--length", "4", "-q", "--tlc", tlcJar ?? ""], files);
  expect(run.code, run.stdout).toBe(0);
  expect(run.stdout).toMatch(/^the trace of check, in TLC +found +confirmed +agree$/m);
});
