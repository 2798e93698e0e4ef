import { expect, test } from "vitest";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { answerLines } from "../../src/api/answer-lines.ts";
import { startLiveRun } from "../../src/api/logs/live-run.ts";

const count = `---- MODULE Count ----
EXTENDS Integers, Sequences
VARIABLE n
Init == n = 0
Add == n < 2 /\\ n' = n + 1
Next == Add
FromLog(e) == IF "note" \\in DOMAIN e THEN <<>> ELSE e
====
`;

test("each line is answered, and a refused one changes nothing", () => {
  const run = startLiveRun(readModel({ spec: "Count.tla" }, memoryHost({ "Count.tla": count })), {});
  if ("error" in run) throw new Error(run.error);
  const answer = answerLines(run);
  const rows: readonly (readonly [string, string])[] = [
    ['{"action":"Add","n":1}', "true"],
    ['{"action":"Add","n":5}', "after Add n is 2; the log says 5"],
    ['{"action":"Add","n":9007199254740993}', "after Add n is 2; the log says 9007199254740993"],
    ["{", "the line is not JSON"],
    ["", "-"],
    ['{"note":"slow"}', "true"],
    ['{"action":"Add","n":2}', "true"],
    ['{"action":"Add"}', "Add is not enabled"],
    ['{"action":"Init","n":0}', "true"],
    ['{"action":"Add","n":1}', "true"],
  ];
  const said = rows.map(([text]) => {
    const reply = answer(text);
    return [text, reply === null ? "-" : (reply.reason ?? String(reply.accepted))];
  });
  expect(said).toEqual(rows);
});
