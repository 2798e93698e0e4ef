// Files that a release wrote still open. `fixtures/RELEASE` holds its unedited output for `fixtures/Lock.tla`
// and for the specs in that folder. A release is named by its commit. There is one set of files for each version of
// each format, so add files only when a release changes how it writes them. The ITF traces, trace modules, certificates
// and `talus.json` of 9703a1ca equal those of 63945471 byte for byte, and its hints those of f5c379f2.
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { writePlayground } from "../../build.js";
import { talus } from "../apps/cli/talus.ts";
import { hasBrowser, open } from "../apps/web/browser.ts";
import { serve } from "../apps/web/serve.ts";

const fixtures = fileURLToPath(new URL("fixtures", import.meta.url));

/** A temporary folder with the spec and the files that a release wrote for it. */
function folderOf(release: string): string {
  const folder = mkdtempSync(join(tmpdir(), "talus-released-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  for (const from of [fixtures, join(fixtures, release)]) cpSync(from, folder, { recursive: true });
  return folder;
}

/** Runs a command with `--json`, and returns its report with the exit `code` added. */
async function reportOf(line: string, directory: string): Promise<object> {
  const { code, stdout } = await talus.run([...line.split(" "), "--json"], {}, { directory });
  return { code, ...JSON.parse(stdout) };
}

type Row = [release: string, line: string, report: object];
const violated = { code: 12, verdict: "violated", property: "Even", depth: 2 };
const startsAgain = { warnings: expect.arrayContaining([expect.objectContaining({ code: "W782" })]) };
const complete = { code: 0, verdict: "holds", complete: true };

test.each<Row>([
  ...["19d6b5e", "d76f9f1", "63945471"].flatMap((release): Row[] => [
    [release, "replay Lock_Trace1.itf.json Lock.tla", { code: 0, verdict: "accepted", depth: 2 }],
    [release, "explore Lock_Trace1.tla", violated],
    [release, "induct Lock_proof.tla --inv InductiveInvariant --safety Mutex", { code: 0, verdict: "proved" }],
  ]),
  ["d76f9f1", "test Lock.cfg Lock_Bug.cfg", { code: 0, models: [{ states: 9 }, { verdict: "violated" }] }],
  ["d76f9f1", "merge jobs", { code: 20, warnings: [{ code: "W753" }] }],
  ["d76f9f1", "merge jobs --accept-other-builds", complete],
  ["d76f9f1", "merge jobs-violated", violated],
  ["dd2316c", "test Lock.cfg Lock_Bug.cfg Table.cfg", { code: 0, models: [{ states: 9 }, {}, { states: 3 }] }],
  [
    "dd2316c",
    "induct Relay_Arrives_proof.tla --inv InductiveInvariant --safety NoReturn",
    { code: 0, verdict: "proved" },
  ],
  ["dd2316c", "explore Ring.tla --checkpoint checkpoint", { ...complete, ...startsAgain, stats: { distinct: 163 } }],
  [
    "dd2316c",
    "explore Ring.tla --config Ring_Sym.cfg --checkpoint checkpoint-symmetry",
    { ...complete, ...startsAgain, stats: { distinct: 37 } },
  ],
  [
    "dd2316c",
    "explore Ring.tla --config Ring_Random.cfg --checkpoint checkpoint-random --continue --max-error 2",
    { code: 12, ...startsAgain, stats: { distinct: 199, violations: 62 } },
  ],
  ["dd2316c", "explore Pick.tla --checkpoint checkpoint-guess", { code: 12, ...startsAgain }],
  // these answers name their build, and another build does not trust their successes unless it is told to
  ["f9803c4d", "merge jobs", { verdict: "unknown", warnings: [{ code: "W753" }] }],
  ["f9803c4d", "merge jobs --accept-other-builds", { code: 0, verdict: "proved" }],
  ["f9803c4d", "merge jobs-violated", violated],
  // that release took these two for successes: one job left an obligation undecided, and `Gen` lacked a key
  ["f9803c4d", "merge jobs-induction --accept-other-builds", { code: 20, omissions: [{ reason: "undecided" }] }],
  ["f9803c4d", "merge jobs-gen --accept-other-builds", { code: 20, omissions: [{ reason: "values" }] }],
  [
    "f9803c4d",
    "explore Ring.tla --checkpoint checkpoint",
    { ...complete, stats: { resumedStates: expect.any(Number), distinct: 163 } },
  ],
  [
    "f9803c4d",
    "explore Ring.tla --config Ring_Sym.cfg --checkpoint checkpoint-symmetry",
    { ...complete, ...startsAgain, stats: { distinct: 37 } },
  ],
  ...["f0578374", "63945471"].flatMap((release): Row[] => [
    [release, "merge jobs", { verdict: "unknown", warnings: [{ code: "W753" }] }],
    [release, "merge jobs --accept-other-builds", { code: 0, verdict: "proved" }],
    [release, "merge jobs-bounded --accept-other-builds", { code: 0, verdict: "holds", complete: false, depth: 3 }],
    [release, "merge jobs-liveness --accept-other-builds", complete],
    [release, "merge jobs-violated", violated],
  ]),
  ["63945471", "test Lock.cfg Lock_Bug.cfg", { code: 0, models: [{ states: 9 }, { verdict: "violated" }] }],
  [
    "63945471",
    "induct Relay_Arrives_proof.tla --inv InductiveInvariant --safety NoReturn",
    { code: 0, verdict: "proved" },
  ],
  [
    "63945471",
    "explore Ring.tla --checkpoint checkpoint",
    { ...complete, stats: { resumedStates: 13, distinct: 163 } },
  ],
  [
    "63945471",
    "explore Ring.tla --config Ring_Sym.cfg --checkpoint checkpoint-symmetry",
    { ...complete, ...startsAgain, stats: { distinct: 37 } },
  ],
  ["63945471", "test Once.cfg", { code: 0, models: [{ verdict: "deadlock", withoutDeadlock: { states: 4 } }] }],
  ["63945471", "test Relay.cfg", { code: 0, models: [{ states: 9 }] }],
  ["63945471", "check Lock.tla --config Lock_Bug.cfg --hints bug.hints", { ...violated, warnings: [] }],
  [
    "63945471",
    "check Lock.tla --config Lock_Bug.cfg --const Clients={} --no-deadlock --hints bug.hints",
    { code: 0, changes: { checks: [{ before: "violated" }] } },
  ],
  ["63945471", "check Lock.tla --hints pass.hints", { ...complete, warnings: [] }],
  ["f5c379f2", "check Lock.tla --config Lock_Bug.cfg --hints bug.hints", { ...violated, warnings: [] }],
  ["f5c379f2", "check Lock.tla --hints pass.hints", { ...complete, warnings: [] }],
  [
    "f5c379f2",
    "explore Ring.tla --compile always --hints sample.hints",
    { ...complete, stats: { distinct: 163 }, warnings: [{ code: "W310" }] },
  ],
  ...(
    [
      ["", {}],
      ["-compiled", { compiledStates: expect.any(Number) }],
    ] as const
  ).flatMap(([suffix, stats]): Row[] => [
    [
      "f5c379f2",
      `explore Ring.tla --checkpoint checkpoint${suffix}`,
      { ...complete, stats: { ...stats, resumedStates: 13, generated: 490, distinct: 163 } },
    ],
    [
      "f5c379f2",
      `explore Ring.tla --config Ring_Sym.cfg --checkpoint checkpoint${suffix}-symmetry`,
      { ...complete, ...startsAgain, stats: { generated: 112, distinct: 37 } },
    ],
  ]),
  // this checkpoint lacks the violating state, because SYMMETRY is unsound for the spec
  ["f5c379f2", "explore Chosen.tla --checkpoint checkpoint-register", { code: 12, depth: 1, replayed: true }],
  // the trace leads through both files of links
  [
    "f5c379f2",
    "explore Dials.tla --checkpoint checkpoint-spilled",
    { code: 12, depth: 25, replayed: true, stats: { resumedStates: 6054, distinct: 7776 } },
  ],
  [
    "9703a1ca",
    "explore Ring.tla --checkpoint checkpoint",
    { ...complete, stats: { resumedStates: 13, generated: 490, distinct: 163 } },
  ],
  [
    "9703a1ca",
    "explore Ring.tla --checkpoint checkpoint-compiled",
    { ...complete, stats: { compiledStates: expect.any(Number), resumedStates: 13, generated: 490, distinct: 163 } },
  ],
  [
    "9703a1ca",
    "explore Ring.tla --config Ring_Sym.cfg --checkpoint checkpoint-symmetry",
    { ...complete, ...startsAgain, stats: { generated: 112, distinct: 37 } },
  ],
  [
    "9703a1ca",
    "explore Relay.tla --checkpoint checkpoint-liveness",
    { ...complete, stats: { resumedStates: 6, distinct: 9 } },
  ],
  ["9703a1ca", "merge jobs --accept-other-builds", { code: 0, verdict: "proved" }],
  ["9703a1ca", "merge jobs-induction --accept-other-builds", { code: 0, verdict: "proved", command: "induct" }],
  [
    "9703a1ca",
    "merge jobs-sweep --accept-other-builds",
    { ...violated, sweep: [{ verdict: "holds" }, { verdict: "violated" }] },
  ],
  ["9703a1ca", "replay Lock_Trace1.json Lock.tla", { code: 0, verdict: "accepted", depth: 2 }],
  ["9703a1ca", "replay tests/Lock_Test1.itf.json Lock.tla", { code: 0, verdict: "accepted", depth: 2 }],
  ["9703a1ca", "trace Lock.tla tests/Lock_Test1.ndjson", { code: 0, verdict: "accepted", lines: 3 }],
  // `.talus/results.json` has this model's result, which another build must not reuse
  ["9703a1ca", "test Lock.cfg", { code: 0, warnings: [], models: [{ states: 9, known: false }] }],
])("files of %s: talus %s", async (release, line, report) => {
  expect(await reportOf(line, folderOf(release))).toMatchObject(report);
});

test("a job folder that d76f9f1 answered in part can be finished", async () => {
  const directory = folderOf("d76f9f1");
  rmSync(join(directory, "jobs/answer-of-job-2.json"));
  const merge = "merge jobs --accept-other-builds";
  expect(await reportOf(merge, directory)).toMatchObject({ verdict: "holds", complete: false, depth: 10 });
  await talus.run(["run-job", "jobs/job-2.json"], {}, { directory });
  expect(await reportOf(merge, directory)).toMatchObject(complete);
});

test.each(["f0578374", "63945471"])("%s split by first steps, and a success needs every part", async (release) => {
  const directory = folderOf(release);
  rmSync(join(directory, "jobs-bounded/answer-of-job-2.json"));
  const merge = "merge jobs-bounded --accept-other-builds";
  expect(await reportOf(merge, directory)).toMatchObject({ code: 20, verdict: "unknown" });
  await talus.run(["run-job", "jobs-bounded/job-2.json"], {}, { directory });
  expect(await reportOf(merge, directory)).toMatchObject({ code: 0, verdict: "holds", depth: 3 });
});

// Job 1 has timed out. Job 2 has the behaviours that start with Left, and job 3 those with Right, of which one is wrong.
test("the parts of a job that 9703a1ca subdivided merge, and one alone hides no error", async () => {
  const directory = folderOf("9703a1ca");
  const merge = (folder: string) => reportOf(`merge ${folder} --accept-other-builds`, directory);
  const passed = await merge("jobs-subdivided");
  expect(passed).toMatchObject(complete);
  expect(JSON.stringify(passed)).not.toContain("first steps");
  const wrong = { code: 12, verdict: "violated", depth: 3 };
  expect(await merge("jobs-subdivided-violated")).toMatchObject(wrong);
  rmSync(join(directory, "jobs-subdivided-violated/answer-of-job-3.json"));
  expect(await merge("jobs-subdivided-violated")).toMatchObject({ code: 20, verdict: "unknown" });
  await talus.run(["run-job", "jobs-subdivided-violated/job-3.json"], {}, { directory });
  expect(await merge("jobs-subdivided-violated")).toMatchObject(wrong);
});

// Without valid checksums, the translation could have been edited, and `translate` would need `--force`.
test("a translation of 9703a1ca is known to be unedited", async () => {
  const directory = folderOf("9703a1ca");
  const path = join(directory, "Count.tla");
  writeFileSync(path, readFileSync(path, "utf8").replace("while n < 3", "while n < 5"));
  expect(await talus.run(["translate", "Count.tla"], {}, { directory })).toMatchObject({ code: 0 });
  expect(readFileSync(path, "utf8")).toContain("IF n < 5");
});

test("the jobs of f9803c4d can be run again", async () => {
  const directory = folderOf("f9803c4d");
  for (const job of ["job-1.json", "job-2.json"]) {
    rmSync(join(directory, `jobs/answer-of-${job}`));
    await talus.run(["run-job", `jobs/${job}`], {}, { directory });
  }
  expect(await reportOf("merge jobs", directory)).toMatchObject({ code: 0, verdict: "proved" });
});

// Talus does not read mutation reports; Stryker's viewer does, and users pass their ids to `--mutant`.
test.each(["dd2316c", "63945471"])("a mutation report keeps the fields and the mutant ids of %s", async (release) => {
  const directory = folderOf(release);
  await talus.run(["mutate", "Lock.tla", "--out", "new", "--workers", "1"], {}, { directory });
  // the values of `version` and `statusReason` may change, so only their types are compared
  const [released, current] = ["Lock_mutation.json", "new/Lock_mutation.json"].map((name) =>
    JSON.parse(readFileSync(join(directory, name), "utf8"), (key, value) =>
      key === "version" || key === "statusReason" ? typeof value : value,
    ),
  );
  expect(current).toMatchObject(released);
});

// Only the later link has a `formatVersion`.
test.runIf(hasBrowser).each(["d76f9f1", "9703a1ca"])("a playground link of %s opens", async (release) => {
  const folder = folderOf(release);
  await writePlayground(folder);
  const link = readFileSync(join(folder, "playground-link.txt"), "utf8").trim();
  const { page } = await open(`${await serve(folder, false)}#${link}`);
  expect(await page.innerText(".files")).toContain("Lock.cfg");
  expect(await page.innerText(".cm-content")).toContain("VARIABLES pc, holders, last");
});
