// Interleavings of several logs on a symbolic path. A path is dropped if another at the same positions subsumes it.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { ticksSpent } from "../../../src/runtime/work.ts";
import { withTuning } from "../../override-tuning.ts";
import { type Log, type Settings, validate } from "./validate.ts";

/** No state is enumerated, unless the path cannot decide a line. */
const onPath = (body: string, logs: readonly Log[], settings?: Settings) =>
  withTuning({ "paths.enumeration.maxSuccessors": 0 }, () => validate(body, logs, settings));

const clients = (step: string): string => `VARIABLES budget, sent
Init == budget \\in 100..1000 /\\ sent = [c \\in {"a", "b"} |-> 0]
Send(c) == sent' = [sent EXCEPT ![c] = @ + 1] /\\ ${step}
Next == \\E c \\in {"a", "b"} : Send(c)`;

const sends = (client: string, lines: number, last = lines): Log =>
  Array.from({ length: lines }, (_, i) => ({
    action: "Send",
    arguments: [client],
    sent: { [client]: i + 1 === lines ? last : i + 1 },
  }));

test.each([
  ["the same constraints", 'sent["a"] + sent["b"] < budget /\\ UNCHANGED budget'],
  ["equivalent constraints", `3 * sent'["a"] + 5 * sent'["b"] < 4 * budget - 400 /\\ UNCHANGED budget`],
  ["a new input in each step", "budget' \\in 100..1000"],
])("with %s, the work grows with the positions and not with the interleavings", async (_, step) => {
  const workFor = async (lines: number): Promise<number> => {
    const before = ticksSpent();
    const { answer, outcome } = await onPath(clients(step), [sends("a", lines), sends("b", lines, 99)]);
    expect([outcome, answer.kind === "followed" && answer.lines]).toEqual(["21", 2 * lines - 1]);
    return ticksSpent() - before;
  };
  // the positions grow fourfold, and the interleavings 180-fold
  expect((await workFor(8)) / (await workFor(4))).toBeLessThan(12);
});

const actions = [
  "x' = x + 1",
  "x' = 2 * x",
  "x > 3 /\\ x' = x",
  "x < 6 /\\ x' = x - 1",
  "\\E d \\in 0..2 : x' = x + d",
  "x % 2 = 0 /\\ x' = x",
];

test("random logs have the verdict and the longest prefix of the enumeration", async () => {
  const body = `VARIABLE x\nInit == x \\in 0..7\nSmall == x < 12
${actions.map((text, i) => `A${i} == ${text}`).join("\n")}
Next == ${actions.map((_, i) => `A${i}`).join(" \\/ ")}`;
  const log = fc.array(fc.nat(actions.length - 1), { minLength: 2, maxLength: 3 });
  const outcomes = new Set<string>();
  for (const [first, second, x] of await fc.sample(fc.tuple(log, log, fc.nat(13)), { numRuns: 25 })) {
    const [a, b] = [first, second].map((steps) => steps.map((i) => ({ action: `A${i}` })));
    const logs = [a, [...b.slice(0, -1), { ...b.at(-1), x }]];
    const [expected, found] = [
      await validate(body, logs, { config: "INVARIANT Small" }),
      await onPath(body, logs, { config: "INVARIANT Small" }),
    ].map(({ answer }) => answer.kind === "followed" && `${answer.result.kind} ${answer.lines}`);
    expect(found, JSON.stringify(logs)).toBe(expected);
    outcomes.add(String(found).split(" ")[0]);
  }
  expect([...outcomes].sort()).toEqual(["accepted", "refused"]);
});

test("a path that only the formulas of another subsume is not lost", async () => {
  // Two logged items compete for one element if x > 3, which the formula of Look overlooks.
  const body = `VARIABLES x, seen, isLate
Init == x \\in 0..7 /\\ seen = {} /\\ isLate = FALSE
Items(k) == {<<0, 0>>, <<k, 1>>, <<2, 2>>}
Look == seen' = (IF isLate \\/ x <= 3 THEN Items(0) ELSE Items(1)) /\\ UNCHANGED <<x, isLate>>
Wait == isLate' = TRUE /\\ UNCHANGED <<x, seen>>
Forget == isLate /\\ seen' = {} /\\ UNCHANGED <<x, isLate>>
Large == x > 3 /\\ UNCHANGED <<x, seen, isLate>>
Next == Look \\/ Wait \\/ Forget \\/ Large`;
  const look = { action: "Look", seen: [[0, null], [0, null], null] };
  const steps = [[look, { action: "Forget" }, { action: "Large" }], [{ action: "Wait" }]];
  const logs = steps.map((log) => log.map((line) => ({ ...line, clock: 1 })));
  // after a short window, the search is repeated breadth first, which drops a path before any is enumerated
  const breadthFirst = await withTuning({ "logs.backtrackLines": 1 }, () => onPath(body, logs));
  const results = [await validate(body, logs), await onPath(body, logs), breadthFirst];
  expect(results.map(({ outcome }) => outcome)).toEqual(["0", "0", "0"]);
});

test("each slow line is reported, in case the process is killed in the next", async () => {
  const stop = new AbortController();
  const reported: number[] = [];
  const onProgress: Settings["onProgress"] = ({ depth }) => {
    reported.push(depth);
    if (depth === 3) stop.abort();
  };
  const body = "VARIABLE x\nInit == x = 0\nNext == (\\A i \\in 1..100000 : i * (x + 1) > x) /\\ x' = x + 1";
  const { text } = await validate(body, [Array(50).fill({ action: "Next" })], { onProgress, signal: stop.signal });
  expect(reported).toEqual(Array.from({ length: 20 }, (_, i) => i + 1));
  expect(text).toContain("Unknown: interrupted. Accepted so far: 20 lines.");
});
