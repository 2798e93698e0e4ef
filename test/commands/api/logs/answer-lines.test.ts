// Live trace validation: one reply for each line of input.
import { expect, test } from "vitest";
import { memoryHost } from "../../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../../src/frontend/model/read-model.ts";
import { answerLines } from "../../../../src/commands/api/answer-lines.ts";
import { startLiveRun } from "../../../../src/commands/api/logs/live-run.ts";

const count = `---- MODULE Count ----
EXTENDS Integers, Sequences
VARIABLE n
Init == n = 0
Add == n < 2 /\\ n' = n + 1
Next == Add
FromLog(e) == IF "note" \\in DOMAIN e THEN <<>> ELSE e
====
`;

test("each line gets a reply, and a rejected line changes nothing", () => {
  const run = startLiveRun(readModel({ spec: "Count.tla" }, memoryHost({ "Count.tla": count })), {});
  if ("error" in run) throw new Error(run.error);
  const answer = answerLines(run);
  // A reply is shown as the reason of a rejection, as "true" if the line is accepted, or as "-" if there is no reply.
  const rows: readonly (readonly [line: string, reply: string])[] = [
    ['{"action":"Add","n":1}', "true"],
    ['{"action":"Add","n":5}', "after Add n is 2; the log says 5"],
    ['{"action":"Add","n":9007199254740993}', "after Add n is 2; the log says 9007199254740993"],
    ["{", "the line is not JSON"],
    ["", "-"],
    ['{"note":"slow"}', "true"], // FromLog skips it
    ['{"action":"Add","n":2}', "true"],
    ['{"action":"Add"}', "Add is not enabled"],
    ['{"action":"Init","n":0}', "true"], // starts a new run
    ['{"action":"Add","n":1}', "true"],
  ];
  const replies = rows.map(([text]) => {
    const reply = answer(text);
    return [text, reply === null ? "-" : (reply.reason ?? String(reply.accepted))];
  });
  expect(replies).toEqual(rows);
});

test.each<[line: string, reason: string]>([
  ['{"action":"Pay","cash":"1"}', 'after Pay(1) cash is 1; the log says the string "1", not a number'],
  ['{"action":"Pay","open":"true"}', 'after Pay(1) open is TRUE; the log says the string "true", not a Boolean'],
  [
    '{"action":"Pay","arguments":["1"]}',
    'Pay("1") is not enabled; enabled actions: Pay(1); the log has the string "1", not a number',
  ],
])("a quoted value in %s is named as the cause", (line, reason) => {
  const till = `---- MODULE Till ----
VARIABLES cash, open
Init == cash = 0 /\\ open = TRUE
Pay(n) == cash' = n /\\ UNCHANGED open
Next == \\E n \\in {1} : Pay(n)
====`;
  const run = startLiveRun(readModel({ spec: "Till.tla" }, memoryHost({ "Till.tla": till })), {});
  if ("error" in run) throw new Error(run.error);
  expect(answerLines(run)(line)).toMatchObject({ accepted: false, reason });
});
