// The contents of job folders, and merging answers from other builds or earlier runs.
import { expect, test } from "vitest";
import { answerJob } from "../../../src/commands/jobs/answer-job.ts";
import { fileOfAnswer, mergeRun, modelOfRun, readJob, splitRun, stopFileOf } from "../../../src/commands/jobs/index.ts";
import { isStopped, obsoleteFiles, type ReadFile } from "../../../src/commands/jobs/job-files.ts";
import { readExpectations } from "../../../src/commands/suite/read-expectations.ts";
import { buildId } from "../../../src/base/build-id.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { type Checked, memoryHost, type OutFile } from "../../../src/index.ts";
import { module } from "../../apps/cli/talus.ts";
import type { Options } from "../../../src/commands/api/options.ts";
import type { Combination } from "../../../src/commands/api/sweep.ts";
import { storedPart } from "../../../src/commands/jobs/answer-text.ts";

/** Data files. Their contents are canaries, which show whether a file was packed into the jobs. */
const data = { token: '"canary-token"', "a.json": '"canary-a"', "b.json": '"canary-b"' };
type Split = Options & { readonly combinations?: readonly Combination[] };

const explicit: Split = { engines: ["explore"], parts: 1 };
const bounded: Split = { engines: ["bounded"], parts: 1 };

/** Returns the job folder for a counter modulo 4 with the definitions `body`. `P` is checked as one of the
 *  `section`. */
function split(body: string, options: Split = explicit, section: string = "invariants"): readonly OutFile[] {
  const head =
    "EXTENDS Naturals, Sequences, Json, TLC\nCONSTANT C\nVARIABLE x\nInit == x = 0\nNext == x' = (x + 1) % 4";
  const config = `INIT Init NEXT Next CONSTANT C = "a.json"`;
  const request = { spec: "M.tla", [section]: ["P"] };
  return splitRun(
    readModel(request, memoryHost({ ...data, "M.tla": module("M", head, body), "M.cfg": config })),
    options,
    options.combinations,
  );
}

/** Reads from a list of files, in which a later file replaces an earlier one of the same name. */
const readerOf =
  (files: readonly OutFile[]): ReadFile =>
  (name) =>
    files.findLast((file) => file.name === name)?.text ?? null;

function jobIn(files: readonly OutFile[], name: string): Exclude<ReturnType<typeof readJob>, { code: string }> {
  const found = readJob(name, readerOf(files));
  if ("code" in found) throw new Error(found.message);
  return found;
}

/** Runs the first job, and adds its answer to the files. In the answer's text, `from` is replaced by `to`. */
async function answered(files: readonly OutFile[], from: string = "", to: string = ""): Promise<readonly OutFile[]> {
  const { job, bundle } = jobIn(files, "job-1.json");
  const { name, text } = fileOfAnswer("job-1.json", job, storedPart(await answerJob(job, bundle)));
  expect(text).toContain(from);
  return [...files, { name, text: text.replaceAll(from, to) }];
}

const merge = (files: readonly OutFile[], acceptOtherBuilds: boolean = false): Promise<Checked> =>
  mergeRun(modelOfRun(readerOf(files)), readerOf(files), { acceptOtherBuilds });

test.each<[body: string, packedCanaries: string, options?: Split]>([
  ['P == ToJson("token") # ""', ""],
  ['Unused == JsonDeserialize("token")\nP == JsonDeserialize(C) # "token"', "a"],
  ['P == (IF C = "" THEN JsonDeserialize("token") ELSE JsonDeserialize(C)) # ""', "a"],
  ['R(f, g) == x > 99 => JsonDeserialize(f \\o ".json") # g\nP == \\A n \\in {"a", "b"} : R(n, "token")', "a,b"],
  ['P == JsonDeserialize(IF x = 2 THEN "b.json" ELSE C) # "token"', "a,b"],
  [
    'RECURSIVE R(_)\nR(s) == s = <<>> \\/ (JsonDeserialize(Head(s)) # "" /\\ R(Tail(s)))\nP == R(<<C, "b.json">>)',
    "a,b",
  ],
  ['P == JsonDeserialize(C) # ""', "a,b", { combinations: [['C="a.json"'], ['C="b.json"']] }],
  ['P == x < 9\nI == JsonDeserialize("b.json") # ""', "b", { candidate: ["I"] }],
])("jobs carry only the data that is read: %j", (body, packed, options = explicit) => {
  const texts = JSON.stringify(split(body, options));
  expect((texts.match(/(?<=canary-)\w+/g) ?? []).join()).toBe(packed);
});

// The answer is edited to come from another build, or to name no build.
test.each([
  [buildId, "0.2.0+other"],
  [`"build":"${buildId}",`, ""],
])("another build's 'no error' is unknown unless it is accepted (%#)", async (from, to) => {
  const files = await answered(split("P == x < 9"), from, to);
  expect(await merge(files)).toMatchObject({ verdict: { kind: "unknown", depth: -1 }, warnings: [{ code: "W753" }] });
  expect(await merge(files, true)).toMatchObject({ verdict: { kind: "holds", complete: true }, warnings: [] });
});

test.each<[body: string, verdict: string, options: Split, section?: string]>([
  ["P == x < 3", "violated", explicit],
  ["P == [][x' > x]_x", "violated", bounded, "properties"],
  ["P == [](x = 1 => <>(x = 7))", "violated", explicit, "properties"],
  ["P(h) == Len(h) < 4", "violated", bounded],
  ['P == Assert(x < 3, "no")', "assert", explicit],
  ["P == 1 \\div (3 - x) < 5", "evaluation-error", bounded],
  ["P == x \\in 0..1", "violated", { candidate: ["P"], parts: 1 }],
])(
  "a counterexample counts from any build, and only if it replays: %s",
  async (body, kind, options, section = "invariants") => {
    const files = split(body, options, section);
    expect((await merge(await answered(files, buildId, "0.2.0+other"))).verdict.kind).toBe(kind);
    // With a state of the trace changed, the counterexample no longer replays.
    const edited = await merge(await answered(files, '"values":[1]', '"values":[77]'), true);
    expect(edited.verdict.kind).toBe("unknown");
    expect(edited.warnings.map(({ code }) => code)).toContain("W754");
  },
);

test("an error of an earlier run in the folder stops no job", async () => {
  const two: Split = { engines: ["explore", "bounded"], parts: 1 };
  const first = split("P == x < 3", two);
  const stop = { name: stopFileOf(jobIn(first, "job-1.json").job), text: "job-1.json\n" };
  const old = [...(await answered(first)), stop];
  const stops = (files: readonly OutFile[]): boolean =>
    isStopped("job-2.json", jobIn(files, "job-2.json").job, readerOf(files));
  expect(stops(old)).toBe(true);
  expect(stops([...old, ...split("P == x < 4", two)])).toBe(false);
  // Splitting the same model again keeps everything. Another model keeps only the names that it overwrites.
  expect(obsoleteFiles(readerOf(old), first)).toEqual([]);
  const obsolete = obsoleteFiles(readerOf(old), split("P == x < 4"));
  expect(old.map(({ name }) => name).filter((name) => !obsolete.includes(name))).toEqual(["job-1.json", "run.json"]);
});

test("files in a newer format are refused by name", async () => {
  const files = split("P == x < 9");
  const newer = files.map((file) => ({ ...file, text: file.text.replace('"formatVersion":2', '"formatVersion":9') }));
  const message = expect.stringContaining("has format version 9");
  expect(readJob("job-1.json", readerOf(newer))).toMatchObject({ message });
  expect((await merge(newer)).warnings).toMatchObject([{ message }]);
  expect((await merge(await answered(files, '"formatVersion":2', '"formatVersion":9'))).verdict).toMatchObject({
    detail: message,
  });
  expect(readExpectations("talus.json", '{"formatVersion":9,"models":{}}').diagnostics).toMatchObject([{ message }]);
});
