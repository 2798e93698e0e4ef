// Finding and loading the modules of a model. The expected `summary` of a run is its exit code (0 for success, 12 for a
// violated invariant), followed by the codes of its warnings.
import { expect, test } from "vitest";
import { bundleHost, bundleOf } from "../../../src/commands/jobs/bundle.ts";
import { readModel } from "../../../src/index.ts";
import { behaviour, modelOf, type Project, run } from "./project.ts";

const lamp = ["VARIABLE on", "Init == on = FALSE", "Next == on' = ~on"];
const request = { spec: "models/MC.tla" };
const extending = (name: string): Project => ({
  "models/MC.tla": [`EXTENDS ${name}`, "TypeOK == on \\in BOOLEAN"],
  "models/MC.cfg": `${behaviour} INVARIANT TypeOK`,
});

test.each<[title: string, project: Project, summary: string]>([
  ["is found", { ...extending("Lamp"), "Lamp.tla": lamp }, "0"],
  ["precedes a community module", { ...extending("Graphs"), "Graphs.tla": lamp }, "0"],
  ["may be a copy", { ...extending("Lamp"), "Lamp.tla": lamp, "models/Lamp.tla": lamp }, "0"],
  ["is reported if it is hidden", { ...extending("Lamp"), "Lamp.tla": [], "models/Lamp.tla": lamp }, "0 W213"],
])("a module of the working directory %s", async (_, project, expected) => {
  expect((await run(project, request)).summary).toBe(expected);
  // a job bundle must contain the same modules
  const model = await modelOf(project, request);
  const job = bundleHost(bundleOf(model));
  expect([(await readModel(request, job.host)).modules, job.missing()]).toEqual([model.modules, null]);
});

test("the hint for a missing module names the search path and --library", async () => {
  expect((await run(extending("Lamp"), request)).diagnostics[0].hint).toMatch(
    /models, the current directory.*--library/,
  );
});

test("the translation of a PlusCal dialect is checked on request, with a warning", async () => {
  const mail = [
    "EXTENDS Naturals",
    "(* --algorithm M { variables sent = 0; channels post; { a: while (TRUE) { sent := (sent + 1) % 3 } } } *)",
    ...[
      "\\* BEGIN TRANSLATION",
      "VARIABLE sent",
      "Init == sent = 0",
      "Next == sent' = (sent + 1) % 3",
      "\\* END TRANSLATION",
    ],
    "Inv == sent < 2",
  ];
  expect(
    (await run({ "M.tla": mail, "M.cfg": `${behaviour} INVARIANT Inv` }, { pluscal: "translation" })).summary,
  ).toBe("12 W211");
});

// W216: both texts are checked, also with a definition that was added to the translation.
test.each<[end: readonly string[], summary: string]>([
  [["Inv == x = 0", "\\* END TRANSLATION"], "12 W216 W218"],
  [["\\* END TRANSLATION", "Inv == x = 0"], "12 W216 W218"],
])("a translation without checksums that differs from its algorithm and ends with %j", async (end, expected) => {
  const lines = [
    "(* --algorithm M { variable x = 0; { while (TRUE) { x := 0 } } } *)",
    "\\* BEGIN TRANSLATION",
    "VARIABLE x  vars == <<x>>  Init == x = 0  Next == x' = 1  Spec == Init /\\ [][Next]_vars",
    ...end,
  ];
  expect((await run({ "M.tla": lines, "M.cfg": `${behaviour} INVARIANT Inv` })).summary).toBe(expected);
});

const vote = ["EXTENDS Naturals", "CONSTANTS N, F", "ASSUME N > 3 * F"];

// W341: the ASSUME is false in an instance. One that depends on a parameter or a variable, or is costly, is skipped.
test.each<[instance: string, summary: string]>([
  ["INSTANCE Vote WITH N <- 3, F <- 1", "0 W341"],
  ["INSTANCE Vote WITH N <- 4, F <- 1", "0"],
  ["A == INSTANCE Vote WITH N <- 4, F <- 1  B == INSTANCE Vote WITH N <- 4, F <- 2", "0 W341"],
  ["I == INSTANCE Outer WITH N <- 3", "0 W341"],
  ["I(n) == INSTANCE Vote WITH N <- n, F <- 1", "0"],
  ["CONSTANT N  INSTANCE Vote WITH F <- 1", "0"],
  ["INSTANCE Vote WITH N <- IF on THEN 1 ELSE 2, F <- 1", "0"],
  ["INSTANCE Costly", "0"],
])("the assumptions of an instantiated module: %s", async (line, expected) => {
  const project = {
    "M.tla": [...lamp, line],
    "Vote.tla": vote,
    "Outer.tla": ["EXTENDS Base"],
    "Base.tla": ["CONSTANT N", "LOCAL INSTANCE Vote WITH F <- 1"],
    "Costly.tla": [
      "EXTENDS Naturals",
      "ASSUME \\A a, b, c \\in 1..10000 : a + b + c > 0",
      "ASSUME \\A n \\in Nat : n < 0",
    ],
  };
  expect((await run(project)).summary).toBe(expected);
});
