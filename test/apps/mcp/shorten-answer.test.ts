import { expect, test } from "vitest";
import { shortenAnswer } from "../../../src/apps/mcp/shorten-answer.ts";
import { essential, plain, titled, traceSections } from "../../../src/commands/report/text/section.ts";

const many = (count: number, line: (i: number) => string) => Array.from({ length: count }, (_, i) => line(i + 1));

test("a failure that exceeds the limit stays whole", () => {
  const failure = ["Failure in state 9", ...many(50, (i) => `  fails  x[${i}] = 0`)].join("\n");
  const flow = ["Data flow to the failure", ...many(50, (i) => `       x[${i}] = 1`)].join("\n");
  expect(
    shortenAnswer([essential("Invariant I is violated.\n\n"), essential(`${failure}\n\n`), titled(flow)], 300),
  ).toBe(`Invariant I is violated.\n\n${failure}\n\nData flow to the failure\n(50 lines omitted; see answer.txt)`);
});

test("a trace keeps its last state, even before a long text", () => {
  const states = many(99, (i) => `State ${i}: <Up>\n  x: ${i - 1} -> ${i}`);
  const text = shortenAnswer(
    [
      essential("Invariant I is violated.\n\n"),
      ...traceSections(`${states.join("\n\n")}\n`, false),
      plain(`\n${many(99, (i) => `note ${i}`).join("\n\n")}`),
    ],
    500,
  );
  expect(text.length).toBeLessThan(520);
  expect(text).toMatch(/^Invariant I is violated\.\n\nState 1: [^]*omitted.*\nState \d+: /);
  expect(text).toContain(`${states[98]}\n\nnote 1\n`);
});

test("an evaluation error stays whole, even if the last state takes all the room", () => {
  const error = "An Assert failed.\nerror E516: Assert failed\n  at M.tla:9:1\n   |\n 9 | Assert(x, y)\n   | ^^^^^^";
  const state = `State 1: <Initial predicate>\n${many(50, (i) => `  x${i} = 0`).join("\n")}`;
  expect(shortenAnswer([essential(`${error}\n\n`), ...traceSections(state, false)], 300)).toBe(`${error}\n\n${state}`);
});
