// The command that a run suggests as the next step works.
import { expect, test } from "vitest";
import { module, talus } from "./talus.ts";

const files = {
  "my specs/Spec.tla": module(
    "Spec",
    "EXTENDS Naturals",
    "VARIABLE x",
    "Init == x = 0",
    "Next == x < 30 /\\ x' = x + 1",
    "Fine == x < 50",
    "Few == x < 3",
    "Many == x < 12",
    "Always == [](x < 50)",
    "Double == [x |-> 2 * x]",
  ),
  "my specs/Spec.cfg": "INIT Init\nNEXT Next\n",
  "alias.cfg": "INIT Init\nNEXT Next\nINVARIANT Few\nALIAS Double\n",
};

/** Splits a line into words, as a shell does. */
const words = (line: string): readonly string[] =>
  [...line.matchAll(/'([^']*)'|(\S+)/g)].map(([, quoted, plain]) => quoted ?? plain);

const spec = "'my specs/Spec.tla'";

/** Each row has a run, the suggestion that it prints, and the exit code of the suggested command. */
test.each<{ readonly run: string; readonly next: string; readonly code: number }>([
  { run: `check ${spec} --inv Few`, next: `To see why: talus check ${spec} --inv Few --explain`, code: 12 },
  {
    run: `check ${spec} --engine bounded --inv Few`,
    next: `To see why: talus check ${spec} --engine bounded --inv Few --explain`,
    code: 12,
  },
  {
    run: `explore ${spec} --inv Fine,Many --no-deadlock`,
    next: `To see why: talus explore ${spec} --inv Fine,Many --no-deadlock --explain`,
    code: 12,
  },
  {
    run: `dfs ${spec} --inv Few --out traces`,
    next: `To see why: talus explain ${spec} traces/Spec_Trace1.itf.json --inv Few`,
    code: 12,
  },
  {
    run: `check ${spec} --engine bounded --config alias.cfg --out traces`,
    next: `To see why: talus check ${spec} --engine bounded --config alias.cfg --out traces --explain`,
    code: 12,
  },
  {
    run: `check ${spec} --engine bounded --inv Fine --length 2`,
    next: `To check behaviours of any length: talus prove ${spec} --inv Fine`,
    code: 11,
  },
  {
    run: `check ${spec} --engine bounded --temporal Always --no-deadlock --length 2`,
    next: `To check behaviours of any length: talus prove ${spec} --temporal Always --no-deadlock`,
    code: 0,
  },
  {
    run: `simulate ${spec} --inv Fine --no-deadlock --length 5 --uniform --walks 2`,
    next: `To check all short behaviours: talus check ${spec} --inv Fine --no-deadlock`,
    code: 0,
  },
])("$run", async ({ run, next, code }) => {
  const first = await talus.run(words(run), files);
  expect(first.stderr.trimEnd().split("\n").at(-1)).toBe(next);
  const line = next.replace(/^[^:]*: talus /, "");
  const second = await talus.run(words(line), {}, { directory: first.directory });
  expect(second.code, second.stderr).toBe(code);
});

test("the suggestions of induct lead through all failures, also to one without an action", async () => {
  let line = `induct ${spec} --inv 'x \\in 0..30,x # 2,x # 4' --safety 'x > 1' --advice none`;
  const foci: string[] = [];
  while (foci.length < 3) {
    const { code, stderr } = await talus.run(words(line), files);
    expect([code, stderr.includes("W767")]).toEqual([12, false]);
    line = /^To see the next failure: talus (.*)$/m.exec(stderr)?.[1] ?? "";
    foci.push(line.replace(/^.* --advice none /, ""));
    if (line === "") break;
  }
  expect(foci).toEqual([
    "--focus 'x # 4' --focus-action Next",
    "--focus 'x > 1'",
    "--focus 'x # 2' --focus-action Next",
  ]);
});

test("merge suggests no option of induct", async () => {
  const given = ["my specs/Spec.tla", "jobs", "--induct", "x \\in 0..30,x # 2,x # 4", "--parts", "1"];
  const { directory } = await talus.run(["split", ...given], files);
  await talus.run(["run-job", "jobs/job-1.json"], {}, { directory });
  const { code, stderr } = await talus.run(["merge", "jobs"], {}, { directory });
  expect([code, stderr.includes("--focus")]).toEqual([12, false]);
});
