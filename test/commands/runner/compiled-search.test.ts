// What the commands pass to a compiled search, and what they say about it.
import { expect, onTestFinished, test, vi } from "vitest";
import { check } from "../../../src/commands/api/check.ts";
import { explore } from "../../../src/commands/api/explore.ts";
import { hintsInMemory } from "../../../src/commands/api/hint-stores.ts";
import { toJson } from "../../../src/commands/report/index.ts";
import { parseHints } from "../../../src/commands/stages/hints/parse-hints.ts";
import { maxBytes, printHints } from "../../../src/commands/stages/hints/print-hints.ts";
import { Compiler } from "../../../src/engines/bfs/compiled/compiler.ts";
import { Exhausted } from "../../../src/engines/bfs/compiled/failures.ts";
import { LookAhead } from "../../../src/engines/bfs/compiled/look-ahead.ts";
import { withTuning } from "../../override-tuning.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const dials = (config: string, ...more: readonly string[]) =>
  modelOfLines(
    [
      "VARIABLE c",
      String.raw`Init == c = [i \in 1..5 |-> 0]`,
      String.raw`Next == \E i \in 1..5 : c' = [c EXCEPT ![i] = (@ + 1) % 6]`,
      ...more,
    ],
    `INIT Init NEXT Next ${config}`,
  );

const forced = { compile: "always", workers: 1 } as const;

function spyOnWalks() {
  const walks = vi.spyOn(LookAhead.prototype, "walk");
  onTestFinished(() => walks.mockRestore());
  return walks;
}

test("the note gives the place of each obstacle in the user's module, and the JSON has them too", async () => {
  const model = dials("CONSTRAINT Few", String.raw`Few == TLCGet("distinct") < 9 /\ RandomElement({TRUE})`);
  const onNote = vi.fn();
  const { notCompiled } = toJson(await explore(model, { ...forced, onNote }));
  expect(notCompiled).toEqual([
    {
      reason: expect.stringMatching(/^TLCGet\("distinct"\)/),
      place: expect.stringMatching(/:8$/),
      remedy: "remove it",
    },
    { reason: "RandomElement is random", place: expect.stringMatching(/:34$/), remedy: expect.any(String) },
  ]);
  expect(onNote.mock.calls).toEqual([
    [expect.stringMatching(/^The search is not compiled.*\n.*:8: TLCGet.*\n.*:34: R/)],
  ]);
});

test("a choice without an encoding is named, if all states trap", async () => {
  const model = modelOfLines(
    ["VARIABLE x", "Init == x = 0", String.raw`Next == \E f \in [1..15 -> {0, 1}] : x' = (x + f[1]) % 12`],
    "INIT Init NEXT Next",
  );
  const early = {
    "compiled.attempt.delay": 0.01,
    "compiled.attempt.share": 1,
    "compiled.walks.min": 0.005,
    "compiled.attempt.minBudget": 0.01,
    "compiled.noteDelay": 0.1,
  };
  const { notCompiled } = toJson(await withTuning(early, () => explore(model, { workers: 1 })));
  expect(notCompiled).toMatchObject([
    { reason: expect.stringMatching(/^most states/), place: expect.stringMatching(/:18$/) },
  ]);
});

test.each([
  ["explore", explore],
  ["check", (...[model, options]: Parameters<typeof explore>) => check(model, { ...options, engines: ["explore"] })],
])("with hints, the second run of %s takes no walks, and gives the same answer", async (_, command) => {
  const hints = hintsInMemory();
  const first = await command(dials(""), { ...forced, hints });
  expect(parseHints(hints.read() ?? "").sample?.variables).toEqual(["c"]);
  const walks = spyOnWalks();
  const second = await explore(dials(""), { ...forced, hints });
  expect([second.verdict, second.warnings, second.stats.distinct]).toEqual([first.verdict, first.warnings, 6 ** 5]);
  expect([second.stats.circuits, walks.mock.calls]).toEqual([1, []]);
});

test("the search for a premise about a step gets the sample of the main search", async () => {
  const model = dials("PROPERTY Turns", "Turns == [][c[1] + c'[2] > 10 => c[3] = 0]_c");
  const walks = spyOnWalks();
  await explore(model, { ...forced, findVacuous: false });
  const ofMain = walks.mock.calls.splice(0).length;
  const compilations = vi.spyOn(Compiler.prototype, "compile");
  onTestFinished(() => compilations.mockRestore());
  await withTuning({ "compiled.attempt.delay": 0.001, "compiled.attempt.minBudget": 0.003 }, () =>
    explore(model, forced),
  );
  expect([new Set(compilations.mock.contexts).size, walks.mock.calls.length]).toEqual([2, ofMain]);
});

test("a sample that is too large loses its last states, and nothing else", () => {
  const states = Array.from({ length: 100 }, (_, i) => [String(i).repeat(50_000)]);
  const checks = [{ kind: "invariant", name: "Inv", status: "proved" }] as const;
  const sample = { variables: ["x"], wide: [], states };
  const text = printHints({ module: "M", traces: [], paths: [], checks, reached: [], sample });
  expect(text.length).toBeLessThanOrEqual(maxBytes);
  expect(parseHints(text)).toMatchObject({ checks, sample: { states: states.slice(0, 25) } });
});

const bounded = (definitions: string, config: string) =>
  modelOfLines(
    ["CONSTANT N", "VARIABLE x", "Init == x = 0", ...definitions.split("\n")],
    `INIT Init NEXT Next CHECK_DEADLOCK FALSE ${config}`,
  );
const count = String.raw`Next == x < N /\ x' = x + 1`;

// Columns: the definitions and the configuration with a bound of `$`, and whether the sample survives its change.
test.each([
  [count, "CONSTANT N = $", false],
  [`const_$ == $\n${count}`, "CONSTANT N <- const_$", false],
  [`S == {1, 9, 5, $ + 1}\n${count} /\\ x < Cardinality(S) + 3`, "CONSTANT N = 9", false],
  [`${count} /\\ x < $`, "CONSTANT N = 20", false],
  [`${count}\nSmall == x < $`, "CONSTANT N = 20 CONSTRAINT Small", false],
  [`const_$ == 7\n${count}\nInv == x < 10 + $`, "CONSTANT N <- const_$ INVARIANT Inv", true],
])("a sample is ignored once a bound has changed: %j %s", async (definitions, config, isKept) => {
  const hints = hintsInMemory();
  const search = (bound: string) =>
    explore(bounded(definitions.replaceAll("$", bound), config.replaceAll("$", bound)), { ...forced, hints });
  await search("9");
  const walks = spyOnWalks();
  await search("5");
  expect(walks.mock.calls.length === 0).toBe(isKept);
});

test("a sample with which compiling has run out of time is not written back", async () => {
  const hints = hintsInMemory();
  await explore(dials(""), { ...forced, hints });
  const compilations = vi.spyOn(Compiler.prototype, "compile").mockRejectedValue(new Exhausted("time"));
  onTestFinished(() => compilations.mockRestore());
  expect((await explore(dials(""), { ...forced, hints })).stats.distinct).toBe(6 ** 5);
  expect(parseHints(hints.read() ?? "").sample).toBeUndefined();
});

const turn = String.raw`\E i \in 1..5 : c' = [c EXCEPT ![i] = (@ + 1) % 6]`;
const unseen = String.raw`c[1] = 7 /\ PrintT("never") /\ c' = c`;

// Columns: a further action, and the reason and the column of the note.
test.each<[string, string?, number?]>([
  [String.raw`c[1] = 2 /\ PrintT(c) /\ c' = c`, "the spec prints", 22],
  [String.raw`c[1] = 2 /\ c[2] = 3 /\ PrintT(c) /\ c' = c`],
  [String.raw`c[1] = 2 /\ \A i \in {c[2]} : i >= 0 /\ c' = c`, String.raw`a \A extends over an assignment`, 22],
  [String.raw`c[1] = 2 /\ (\A i \in {c[2]} : i >= 0) /\ c' = c`],
  [String.raw`(c[1] < 9 => c' = c) /\ (c[1] = 2 \/ c[2] >= 0)`, "a test is true in several ways, or fails", 35],
  [String.raw`(c[1] < 9 => c' = c) /\ (c[1] = 2 \/ c[2] >= 0) = TRUE`],
])("a note names the place at which a tenth of the states trap: %s", async (action, reason, column) => {
  const lines = ["VARIABLE c", String.raw`Init == c = [i \in 1..5 |-> 0]`, `Other == ${action}`];
  const model = modelOfLines([...lines, String.raw`Next == Other \/ (${unseen}) \/ ${turn}`], "INIT Init NEXT Next");
  const onNote = vi.fn();
  const answer = await withTuning({ "compiled.noteDelay": 0.03 }, () => explore(model, { ...forced, onNote }));
  const notes = onNote.mock.calls.flat().filter((note) => note.startsWith("The "));
  const expected = { reason, place: expect.stringMatching(new RegExp(`:${column}$`)), remedy: expect.any(String) };
  expect(toJson(answer).notCompiled).toEqual(reason && [expected]);
  expect(notes).toEqual(reason ? [expect.stringMatching(/^The compiled search leaves many states.*\n.*$/)] : []);
});
