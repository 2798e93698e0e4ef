import { expect, test } from "vitest";
import { explore } from "../../../src/commands/api/explore.ts";
import { nextCommand } from "../../../src/apps/cli/next-command.ts";
import { coverageMessages } from "../../../src/apps/tlc/count-messages.ts";
import { toJson, toText } from "../../../src/commands/report/index.ts";
import type { StepProgress } from "../../../src/semantics/verdict/report.ts";
import { modelOf } from "../../frontend/model/project.ts";
import { withTuning } from "../../override-tuning.ts";

const read = (step: string, postcondition?: string) =>
  modelOf({
    "M.tla": `---- MODULE M ----
EXTENDS Naturals, TLC
VARIABLES lamp, n
Init == lamp = FALSE /\\ n = 0
Next == lamp' \\in BOOLEAN /\\ n' = ${step}
Post == ${postcondition ?? "TRUE"}
====`,
    "M.cfg": `INIT Init NEXT Next ${postcondition === undefined ? "" : "POSTCONDITION Post"}`,
  });

/** Interrupts a search at its first note. */
async function interrupted(step: string) {
  const stop = new AbortController();
  const notes: string[] = [];
  const onNote = (text: string): void => {
    notes.push(text);
    stop.abort();
  };
  const answer = await withTuning({ "stages.during.delay": 0, "diagnosis.seconds": 0.05 }, async () =>
    explore(await read(step), { workers: 1, signal: stop.signal, onNote, notesSize: true, compile: "never" }),
  );
  expect(toText(answer, { color: false, width: 120, brief: true })).toContain(notes.slice(0, 2).join("\n"));
  return { notes, answer };
}

test("a long run names what grows, and so does its answer", async () => {
  const { notes, answer } = await interrupted("n + 1");
  expect(notes).toEqual([
    expect.stringMatching(/^n keeps growing: Next \(\S*M.tla:5:\d+\)/),
    expect.stringMatching(/^No guard.* depends on n/),
    expect.stringMatching(/may be infinite.* hides any error beyond it/),
    "To try one, press Ctrl-C, and add --constraint 'n <= 3'",
  ]);
  expect(toJson(answer)).toMatchObject({ diagnosis: { growing: [{ variable: "n", constraint: "n <= 3" }] } });
  expect(nextCommand(answer, { out: null, options: {} })).toMatch(/not tried.* --constraint .n <= 3.$/);
});

test("the advice to add a constraint waits until compiling has been tried", async () => {
  const stop = new AbortController();
  const events: string[] = [];
  const onProgress = ({ mayBeCompiled }: StepProgress): void => void events.push(mayBeCompiled ? "untried" : "tried");
  const onNote = (text: string): void => {
    if (!text.includes("Ctrl-C")) return;
    events.push("advice");
    stop.abort();
  };
  const tuned = { "stages.during.delay": 0, "diagnosis.seconds": 0.05, "compiled.settledAfter": 0.01 };
  await withTuning(tuned, async () =>
    explore(await read("n + 1"), { workers: 1, signal: stop.signal, onNote, onProgress }),
  );
  expect([...new Set(events)]).toEqual(["untried", "tried", "advice"]);
});

test("otherwise it names what is large", async () => {
  const { notes } = await interrupted("(n + 1) % 10^9");
  expect(notes).toEqual([
    expect.stringMatching(/most values .*: n \(.*\), lamp \(2\)/),
    expect.stringContaining("Limit these"),
  ]);
});

test("a diagnosis in the thread of a search changes neither its states nor its work", async () => {
  const notes: string[] = [];
  const searched = async (delay: number) => {
    const { verdict, stats } = await withTuning({ "stages.during.delay": delay, "diagnosis.seconds": 0.05 }, async () =>
      explore(await read("(n + 1) % 20000"), { workers: 1, notesSize: true, onNote: (text) => void notes.push(text) }),
    );
    return { verdict, distinct: stats.distinct, work: stats.workSeconds };
  };
  const undisturbed = await searched(1000);
  expect(undisturbed).toMatchObject({ distinct: 40_000, work: expect.any(Number) });
  expect(await searched(0)).toEqual(undisturbed);
  expect(notes).toEqual([expect.stringContaining("most values"), expect.stringContaining("Limit these")]);
});

test("a decided run has no diagnosis, and counts values on request", async () => {
  const answer = await explore(await read("(n + 1) % 40"), { workers: 1, countsValues: true });
  expect(answer.details.diagnosis).toBeUndefined();
  expect(toText(answer, { color: false, width: 120 })).toContain("Distinct values:\n  n     40\n  lamp  2\n");
  expect(coverageMessages(answer, []).map(({ text }) => text)).toContain(
    "<lamp line 3, col 11 to line 3, col 14 of module M>: 2",
  );
});

test.each([
  ['{<<v.name, v.coverage.distinct>> : v \\in TLCGet("spec").variables} = {<<"lamp", 2>>, <<"n", 40>>}', "holds"],
  ['\\A v \\in TLCGet("spec").variables : v.coverage.distinct < 40', "assumption"],
  ['\\A v \\in TLCGet("spec").variables : "location" \\in DOMAIN v', "unknown"],
  ['\\A v \\in TLCGet("spec").variables : TLCGet("spec").actions # {}', "unknown"],
])("the POSTCONDITION %s gives: %s", async (postcondition, kind) => {
  expect((await explore(await read("(n + 1) % 40", postcondition), { workers: 1 })).verdict.kind).toBe(kind);
});

test("partial counts say so", async () => {
  const answer = await withTuning({ "diagnosis.maxCountedStates": 10 }, async () =>
    explore(await read("(n + 1) % 40"), { workers: 1, countsValues: true }),
  );
  expect(toText(answer, { color: false, width: 120 })).toContain("Distinct values in the first 11 states:");
});
