// A `check` that ends at a depth of its own choice keeps the verdict `holds`, but does not exit with 0.
import { expect, test } from "vitest";
import { check, type CheckOptions, exitCodeOf, toJson, toText } from "../../src/index.ts";
import type { Checked } from "../../src/commands/answer/index.ts";
import { sweep } from "../../src/commands/api/sweep.ts";
import type { Model } from "../../src/frontend/model/index.ts";
import { module, talus } from "../apps/cli/talus.ts";
import { modelOfLines } from "./model-of-lines.ts";

/** Ordered is false once the number wraps. */
const window = [
  "CONSTANT Size",
  "VARIABLES sent, acked",
  "Init == sent = 0 /\\ acked = 0",
  "Send == sent = acked /\\ sent' = (sent + 1) % Size /\\ UNCHANGED acked",
  "Next == Send \\/ (acked' = sent /\\ UNCHANGED sent)",
  "Ordered == acked <= sent \\/ Size = 2",
];
const config = "CONSTANT Size = 4294967296 INIT Init NEXT Next INVARIANT Ordered";
const wide = (): Model => modelOfLines(window, config);
const outcome = (answer: Checked): string => `${toJson(answer).verdict} ${exitCodeOf(answer)}`;

/** Ends a run at its first success, as a time limit would. Returns that partial result and the final one. */
async function stoppedEarly(model: Model): Promise<readonly Checked[]> {
  const stop = new AbortController();
  const drafts: Checked[] = [];
  const onDraft = (draft: Checked): void => {
    if (draft.verdict.kind !== "holds") return;
    drafts.push(draft);
    stop.abort();
  };
  const answer = await check(model, { workers: 1, engines: ["bounded", "explore"], signal: stop.signal, onDraft });
  return [drafts[0], answer];
}

test("a run that is stopped at some depth has given up, and names the length that accepts it", async () => {
  const [draft, answer] = await stoppedEarly(wide());
  expect([draft, answer].map(outcome)).toEqual(["holds 20", "holds 20"]);
  expect(toText(answer, { color: false, width: 200 })).toMatch(
    /^Incomplete\. No error up to (\d+) steps.*\nTo accept this depth as a pass, add --length \1\.\n/,
  );
});

test.each<[CheckOptions, string]>([
  [{ length: 3 }, "holds 0"],
  [{ length: 3, beyondLength: true, engines: ["bounded"] }, "holds 0"],
  [{ engines: ["bounded"] }, "holds 0"],
  [{ solver: "sat" }, "holds 20"],
  [{ profile: true }, "holds 20"],
])("%j gives %s", async (options, expected) => {
  expect(outcome(await check(wide(), { workers: 1, ...options }))).toBe(expected);
});

const drawing = (update: string): Model =>
  modelOfLines(
    [
      "VARIABLES n, d",
      "Init == n = 0 /\\ d = 1",
      `Next == n' = ${update} /\\ d' = RandomElement(1..2)`,
      "Inv == d < 3",
    ],
    "INIT Init NEXT Next INVARIANT Inv",
  );

test("a sample passes only if it has finished", async () => {
  for (const engines of [["explore"], ["bounded", "explore"]] as const)
    expect(outcome(await check(drawing("(n + 1) % 20"), { workers: 1, engines }))).toBe("holds 0");
  expect((await stoppedEarly(drawing("n + 1"))).map(outcome)).toEqual(["holds 20", "holds 20"]);
});

test("the search that goes on past an undefined value has a bound of its own", async () => {
  const lines = ["VARIABLE n", "Init == n = 0", "Next == n' = n + 1 /\\ (<<TRUE>>[2] \\/ TRUE)", "Inv == n < 50"];
  const model = modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv");
  const options: CheckOptions = { workers: 1, engines: ["bounded", "explore"], undefinedValues: "skip" };
  expect(outcome(await check(model, options))).toBe("holds 20");
  expect(outcome(await check(model, { ...options, length: 3 }))).toBe("holds 0");
});

test("a sweep gives up if one of its models does", async () => {
  const options: CheckOptions = { workers: 1, solver: "sat" };
  expect(outcome(await sweep(wide(), [["Size=2"], ["Size=99"]], options, check))).toBe("holds 20");
});

test.each([
  ["--engine bounded,explore", 20],
  ["--engine bounded,explore --length 10", 0],
  ["--engine bounded", 0],
])("jobs with %s, of which only the bounded one has run, exit with %d", async (options, code) => {
  const files = { "M.tla": module("M", "EXTENDS Naturals", ...window), "M.cfg": config };
  const { directory } = await talus.run(`split M.tla jobs --parts 1 ${options}`.split(" "), files);
  await talus.run(["run-job", "jobs/job-1.json"], {}, { directory });
  const merged = await talus.run(["merge", "jobs"], {}, { directory });
  expect([merged.code, merged.stdout]).toEqual([code, expect.stringContaining("No error up to 10 steps")]);
});
