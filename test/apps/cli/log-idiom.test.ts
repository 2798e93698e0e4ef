// Trace validation as it is done with TLC: the spec reads a log, and a property fails if some line cannot be matched.
import { expect, test } from "vitest";
import { check, module, talus } from "./talus.ts";

/** A trace spec in the style that TLC users write: a counter that must match the log of its implementation. */
const files = (log: readonly string[]): Record<string, string> => ({
  "Trace.tla": module(
    "Trace",
    "EXTENDS Naturals, Sequences, TLC, Json, IOUtils",
    "VARIABLES n, l",
    'ASSUME TLCGet("config").mode = "bfs" /\\ TLCGet("config").worker = 1 /\\ ~TLCGet("config").deadlock',
    'Log == ndJsonDeserialize(IF "LOG" \\in DOMAIN IOEnv THEN IOEnv.LOG ELSE "run.ndjson")',
    "Is(event) == l <= Len(Log) /\\ Log[l].event = event /\\ l' = l + 1",
    "Up == Is(\"up\") /\\ n < 2 /\\ n' = n + 1 /\\ n' = Log[l].n",
    'Down == Is("down") /\\ n > 0 /\\ n\' = n - 1',
    "Init == n = 0 /\\ l = 1",
    "Next == l > 0 /\\ (Up \\/ Down)",
    "Spec == Init /\\ [][Next]_<<n, l>>",
    // the search queue runs empty before the end of the log exactly if no action matches the next line
    'Followed == [](l <= Len(Log) => [](TLCGet("queue") = 1 \\/ l > Len(Log)))',
  ),
  "Trace.cfg": "SPECIFICATION Spec\nPROPERTY Followed\nCHECK_DEADLOCK FALSE\n",
  "run.ndjson": `${log.join("\n")}\n`,
});

const validLog = ['{"event": "up", "n": 1}', '{"event": "up", "n": 2}', '{"event": "down"}'];

test("the first line that does not match is named, with the conjunct that disables its action", async () => {
  await check("log-idiom", ["explore", "Trace.tla", "-q"], files([...validLog, '{"event": "up", "n": 3}']), 12);
});

test.each([
  { log: validLog, code: 0 },
  { log: ['{"event": "down"}'], code: 12 },
])("talus check exits with $code for the log $log", async ({ log, code }) => {
  const run = await talus.run(["check", "Trace.tla", "-q"], files(log));
  expect(run.code, run.stdout).toBe(code);
});
