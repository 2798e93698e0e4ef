// A printed trace shows what each step changes.
import { expect, test } from "vitest";
import { printChanges, type Trace } from "../../../src/core/trace/index.ts";
import type { Value } from "../../../src/core/value/value.ts";
import { action, map, model, record, set, traceOf, tuple } from "./values.ts";

const text = "---- MODULE X ----\nSend(m) ==\n  x' = m\n====\n";
const sources = new Map([["dir/X.tla", text]]);
const span = { file: "dir/X.tla", start: text.indexOf("x'"), end: text.indexOf("m\n==") + 1 };

const message = (kind: string, index: number, ...log: readonly Value[]): Value =>
  record({ mtype: kind, mfrom: model("s1"), mindex: index, mentries: tuple(...log), msubtype: "append", acommit: 7 });
const entries = [1, 2].map((term) => record({ command: set("write", "sync"), term, value: tuple("x", term, "y") }));
// Messages that are too long for a line. The second differs in a scalar field, and the third only in a nested one.
const long = message("Request", 1, ...entries);
const otherIndex = message("Request", 2, ...entries);
const fewerEntries = message("Request", 1, entries[0]);

interface Case {
  readonly title: string;
  readonly states: readonly [Value, Value];
  /** The lines printed under the second state. */
  readonly lines: readonly string[];
  readonly width?: number;
}

test.each<Case>([
  { title: "nothing changes", states: [1, 1], lines: ["(nothing changes)"] },
  { title: "a number", states: [1, 2], lines: ["x: 1 -> 2"] },
  {
    title: "one entry of a long function",
    states: [tuple(...Array(99).fill(0)), tuple(...Array(41).fill(0), 5, ...Array(57).fill(0))],
    lines: ["x[42]: 0 -> 5"],
  },
  { title: "a short sequence that grows", states: [tuple(1), tuple(1, 2)], lines: ["x: <<1>> -> <<1, 2>>"] },
  {
    title: "a long sequence loses its first element and gains a last one",
    states: [tuple(11111, 22222, 33333, 44444), tuple(22222, 33333, 44444, 55555)],
    lines: ["x: loses the first: 11111", "x[4]: new: 55555"],
  },
  {
    title: "a long sequence without its first two elements",
    states: [tuple(11111, 22222, 33333, 44444), tuple(33333, 44444)],
    lines: ["x: loses the first 2: 11111, 22222"],
  },
  {
    title: "a new record is printed in full, with its type and names first",
    states: [set(), set(long)],
    lines: [
      'x: gains [mtype |-> "Request", mfrom |-> s1, msubtype |-> "append",',
      "          acommit |-> 7, mindex |-> 1,",
      "          mentries |-> <<[term |-> 1,",
      '                          command |-> {"sync", "write"},',
      '                          value |-> <<"x", 1, "y">>],',
      "                         [term |-> 2,",
      '                          command |-> {"sync", "write"},',
      '                          value |-> <<"x", 2, "y">>]>>]',
    ],
    width: 80,
  },
  {
    title: "a removed record is abbreviated to the fields that distinguish it",
    states: [set(long, otherIndex), set(long)],
    lines: ['x: loses [mtype |-> "Request", mindex |-> 2, mfrom |-> s1, ...]'],
    width: 72,
  },
  {
    title: "a removed record is printed in full if its abbreviation is ambiguous",
    states: [set(long, fewerEntries), set(long)],
    lines: [
      'x: loses [mtype |-> "Request", mfrom |-> s1, msubtype |-> "append",',
      "          acommit |-> 7, mindex |-> 1,",
      "          mentries |-> <<[term |-> 1,",
      '                          command |-> {"sync", "write"},',
      '                          value |-> <<"x", 1, "y">>]>>]',
    ],
    width: 80,
  },
  { title: "a set that becomes empty", states: [set(long, fewerEntries), set()], lines: ["x: loses all 2 elements"] },
  {
    title: "a bag gains and loses messages",
    states: [map([set(11111, 22222, 33333, 44444), 1]), map([set(11111, 22222, 33333, 55555), 2])],
    lines: ["x: gains ({11111, 22222, 33333, 55555} :> 2)", "x: loses ({11111, 22222, 33333, 44444} :> 1)"],
  },
  {
    title: "the count of a message in a bag increases",
    states: [map([set(11111, 22222, 33333, 44444), 1]), map([set(11111, 22222, 33333, 44444), 2])],
    lines: ["x[{11111, 22222, 33333, 44444}]: 1 -> 2"],
  },
])("$title", ({ states, lines, width }) => {
  const printed = printChanges(traceOf(...states), {
    color: false,
    sources,
    ...(width === undefined ? {} : { width }),
  });
  const [, second] = printed.split("State 2: <Action>\n");
  expect(second).toBe(lines.map((line) => `  ${line}\n`).join(""));
});

test("a message that moves is printed in full only once", () => {
  const trace: Trace = {
    variables: ["network", "outbox", "a", "b", "c"],
    states: [
      { values: [set(), set(), 0, 0, 0], action: null },
      { values: [set(), set(long), 0, 0, 0], action: action("Send", span, 1) },
      { values: [set(long), set(), 0, 0, 0], action: action("Send", span, long) },
      { values: [set(), set(), 1, 0, 0], action: null },
    ],
    loop: 1,
    back: action("Send", span, long),
  };
  expect(`\n${printChanges(trace, { color: false, sources, width: 70 })}`).toBe(`
State 1: <Initial predicate>
  /\\ network = {}
  /\\ outbox = {}
  /\\ a = 0
  /\\ b = 0
  /\\ c = 0

State 2: <Send(1)>  X.tla:3
  outbox: gains [mtype |-> "Request", mfrom |-> s1,
                 msubtype |-> "append", acommit |-> 7, mindex |-> 1,
                 mentries |-> <<[term |-> 1,
                                 command |-> {"sync", "write"},
                                 value |-> <<"x", 1, "y">>],
                                [term |-> 2,
                                 command |-> {"sync", "write"},
                                 value |-> <<"x", 2, "y">>]>>]
  (4 variables unchanged)

State 3: <Send([mtype |-> "Request", mfrom |-> s1, ...])>  X.tla:3
  network: gains [mtype |-> "Request", mfrom |-> s1, ...]
  outbox: loses [mtype |-> "Request", mfrom |-> s1, ...]

State 4: <Action>
  network: loses [mtype |-> "Request", mfrom |-> s1, ...]
  a: 0 -> 1

Back to state 2: <Send([mtype |-> "Request", ...])>  X.tla:3
`);
});
