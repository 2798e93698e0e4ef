// The exit code and the text of `trace`, for valid and invalid logs.
import { expect, test } from "vitest";
import { exitCodeOf } from "../../../src/commands/answer/index.ts";
import { toText } from "../../../src/commands/report/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { trace } from "../../../src/commands/api/index.ts";

const spec = [
  "---- MODULE Vote ----",
  "EXTENDS Integers, FiniteSets",
  "CONSTANT Server",
  "VARIABLES term, role, votes, asked",
  'Init == /\\ term = [s \\in Server |-> 0] /\\ role = [s \\in Server |-> "follower"]',
  "        /\\ votes = [s \\in Server |-> {}] /\\ asked = {}",
  'Stand(s) == /\\ role[s] # "leader"',
  "            /\\ term' = [term EXCEPT ![s] = @ + 1] /\\ role' = [role EXCEPT ![s] = \"candidate\"]",
  "            /\\ votes' = [votes EXCEPT ![s] = {s}] /\\ asked' = asked \\union {[by |-> s, term |-> term[s] + 1]}",
  "Grant(s, m) == /\\ m.term > term[s]",
  "               /\\ term' = [term EXCEPT ![s] = m.term] /\\ role' = [role EXCEPT ![s] = \"follower\"]",
  "               /\\ votes' = [votes EXCEPT ![m.by] = @ \\union {s}] /\\ UNCHANGED asked",
  'Win(s) == /\\ role[s] = "candidate" /\\ Cardinality(votes[s]) * 2 > Cardinality(Server)',
  '          /\\ role\' = [role EXCEPT ![s] = "leader"] /\\ UNCHANGED <<term, votes, asked>>',
  "Next == \\E s \\in Server : Stand(s) \\/ Win(s) \\/ \\E m \\in asked : Grant(s, m)",
];
const config = "CONSTANT Server = {s1, s2, s3}\nINIT Init\nNEXT Next\n";

/** A valid log: s1 stands for election, gets the vote of s2, and wins. */
const good = [
  '{"action": "Stand", "process": "s1", "term": 1}',
  '{"action": "Grant", "process": "s2", "term": 1, "role": "follower"}',
  '{"action": "Win", "arguments": ["s1"], "role": {"s1": "leader", "s3": "follower"}}',
];

/** Validates a log, and returns the exit code, the errors and the output. `more` are further definitions for the
 *  spec. */
async function outcome(lines: readonly string[], unlogged = 0, more: readonly string[] = []): Promise<string> {
  const files = {
    "Vote.tla": [...spec, ...more, "===="].join("\n"),
    "Vote.cfg": config,
    "run.ndjson": lines.join("\n"),
  };
  const answer = await trace(readModel({ spec: "Vote.tla" }, memoryHost(files)), { logs: ["run.ndjson"], unlogged });
  const found = answer.warnings.filter((d) => d.severity === "error").map((d) => `${d.code} ${d.message}`);
  return [`exit ${exitCodeOf(answer)}`, ...found, toText(answer, { color: false, width: 100 }).trimEnd()].join("\n");
}

test.each<{
  readonly what: string;
  readonly lines: readonly string[];
  readonly unlogged?: number;
  readonly more?: readonly string[];
}>([
  { what: "a log that fits", lines: good },
  { what: "a line is missing", lines: [good[0], good[2]] },
  { what: "a line may be missing", lines: [good[0], good[2]], unlogged: 1 },
  { what: "another value", lines: [good[0], good[1].replace("1", "2"), good[2]] },
  { what: "another process", lines: [good[0], good[1], good[2].replace('["s1"]', '["s2"]')] },
  { what: "an unknown process", lines: [good[0].replace("s1", "s9")] },
  { what: "an unknown process, for an action that has one", lines: ['{"action": "Stand", "process": "s9"}'] },
  { what: "a misspelled action", lines: [good[0].replace("Stand", "Stant")] },
  { what: "an integer beyond 2^53", lines: ['{"term": {"s1": 9007199254740993}}'] },
  {
    what: "an integer beyond 2^53 in FromLog",
    lines: ['{"term": 9007199254740993}'],
    more: ["FromLog(e) == [term |-> [s1 |-> e.term - 9007199254740993]]"],
  },
  {
    what: "values alone",
    lines: ['{"term": {"s1": 0}}', '{"role": {"s3": "candidate"}}', '{"role": {"s3": "leader"}}'],
  },
  { what: "the initial state", lines: ['{"action": "Init", "term": {"s1": 1}}'] },
  { what: "an unknown name", lines: [good[0].replace("term", "therm")] },
  { what: "a torn last line", lines: [good[0], good[1].slice(0, 20)] },
  { what: "not an object", lines: ["null"] },
  { what: "an empty log", lines: ["", ""] },
  {
    what: "lines of another form",
    lines: ['{"event": "stands", "id": 1}', '{"event": "metrics"}', '{"event": "votes", "id": 2, "for": 1}'],
    more: [
      'Name == <<"s1", "s2", "s3">>',
      'FromLog(e) == CASE e.event = "stands" -> [action |-> "Stand", process |-> Name[e.id]]',
      '  [] e.event = "votes" -> [action |-> "Grant", arguments |-> <<Name[e.id], [by |-> Name[e.for]]>>]',
      "  [] OTHER -> <<>>",
    ],
  },
  { what: "an error in FromLog", lines: ['{"event": "stands"}'], more: ["FromLog(e) == [action |-> e.name]"] },
])("$what", async ({ lines, unlogged, more }) => {
  expect(await outcome(lines, unlogged, more)).toMatchSnapshot();
});

test("a sparse log is validated with a subset of the states that match it", async () => {
  const counters = [
    "---- MODULE Counters ----",
    "EXTENDS Integers",
    "VARIABLE count",
    "Init == count = [p \\in 1..8 |-> 0]",
    "Up(p) == count' = [count EXCEPT ![p] = @ + 1]",
    "Next == \\E p \\in 1..8 : Up(p)",
    "====",
  ].join("\n");
  // The lines do not say which counter goes up, so hundreds of thousands of states match the first twenty.
  const log = `${'{"action": "Up"}\n'.repeat(20)}{"count": {"3": 2, "8": 1}}\n`;
  const model = readModel({ spec: "Counters.tla" }, memoryHost({ "Counters.tla": counters, "run.ndjson": log }));
  const answer = await trace(model, { logs: ["run.ndjson"] });
  expect(answer).toMatchObject({ lines: 21, result: { kind: "accepted" } });
});
