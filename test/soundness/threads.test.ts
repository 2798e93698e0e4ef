// An explicit search uses one thread if the spec depends on the order of evaluation, as with registers, statistics or
// random values. Otherwise several threads must lose nothing.
import { expect, test } from "vitest";
import { pose } from "../../src/frontend/model/index.ts";
import { check, explore } from "../../src/index.ts";
import { needsOneThread } from "../../src/engines/shared/states/needs-one-thread.ts";
import { modelOfLines } from "./model-of-lines.ts";

const r = String.raw;
const counter = ["VARIABLE x", "ASSUME TLCSet(1, 0)", "Init == x = 0", "Next == x' = 1 - x"];

// Columns: the section of the configuration, the body of P, and whether the search needs one thread.
test.each([
  ["INVARIANT P", "x < 2", false],
  ["INVARIANT P", r`PrintT(x) /\ Assert(x < 2, "large")`, false],
  ["CONSTRAINT P", 'TLCGet("level") < 3', false],
  ["INVARIANT P", "TLCGet(1) < 2", false],
  ["POSTCONDITION P", "TLCGet(1) < 2", false],
  ["VIEW P", "x", false],
  ["VIEW Same INVARIANT P", 'Assert(x < 2, "large")', false],
  ["VIEW Same INVARIANT P", "PrintT(x)", true],
  ["VIEW P", "Print(x, x)", true],
  ["INVARIANT P", "TLCSet(1, x)", true],
  ["INVARIANT P", "I!Note(x)", true],
  ["INVARIANT P CONSTANT Quiet <- Noted", "Quiet(x)", true],
  ["ACTION_CONSTRAINT P", "TLCSet(1, x')", true],
  ["PROPERTY P", "[]<>TLCSet(1, x)", true],
  ["CONSTRAINT P", 'TLCSet("exit", x = 1)', true],
  ["CONSTRAINT P", 'TLCGet("distinct") < 9', true],
  ["CONSTRAINT P", 'TLCGet(IF x = 0 THEN "level" ELSE "queue") < 9', true],
  ["CONSTRAINT P", "RandomElement({0, 1}) = x", true],
  ["INVARIANT P", "Len(Trace) < 9", true],
  ["INVARIANT P", 'x # TLCModelValue("none")', true],
  ["POSTCONDITION P", 'TLCGet("all") # <<>>', true],
  ["POSTCONDITION P", 'TLCGet("diameter") = 2', true],
  ["POSTCONDITION P", 'TLCGet("config").worker = 1', true],
])("%s with P == %s needs one thread: %s", (section, body, expected) => {
  const notes = "---- MODULE Notes ----\nLOCAL INSTANCE TLC\nLOCAL Set(v) == TLCSet(1, v)\nNote(v) == Set(v)\n====";
  const operators = [
    "I == INSTANCE Notes",
    "Same == x",
    "Quiet(v) == TRUE",
    "Noted(v) == TLCSet(1, v)",
    `P == ${body}`,
  ];
  const model = modelOfLines([...counter, ...operators], `INIT Init NEXT Next ${section}`, { "Notes.tla": notes });
  const { problem } = pose(model, { checks: ["POSTCONDITION"] });
  expect(problem && needsOneThread(problem)).toBe(expected);
});

test.each([
  ["explore", explore],
  ["check", check],
])("%s counts all states in one register, whatever the number of workers", async (_, run) => {
  const lines = [
    "VARIABLES id, n",
    "ASSUME TLCSet(1, 0)",
    r`Init == id \in 1..20 /\ n = 0`,
    r`Next == n < 4 /\ n' = n + 1 /\ UNCHANGED id`,
    "Note == TLCSet(1, TLCGet(1) + 1)",
    "Few == TLCGet(1) < 100",
  ];
  const model = modelOfLines(lines, "INIT Init NEXT Next INVARIANT Note POSTCONDITION Few CHECK_DEADLOCK FALSE");
  // there are 100 states, so Few is false only if one register counts them all
  const options = { workers: 8, eagerThreads: true };
  expect((await run(model, options)).verdict).toMatchObject({ kind: "assumption", name: "Few" });
});

test("threads lose no state whose sets hold values of TLCModelValue", async () => {
  const lines = [
    "VARIABLES leader, members, job, round",
    r`Id(i) == TLCModelValue("N_" \o ToString(i))`,
    r`Node == {Id(i) : i \in 1..3}`,
    r`Init == members = Node /\ leader = Id(3) /\ job \in 1..20 /\ round = 0`,
    r`Next == members = Node /\ round < 4 /\ round' = round + 1 /\ UNCHANGED <<leader, members, job>>`,
  ];
  const model = modelOfLines(lines, "INIT Init NEXT Next CHECK_DEADLOCK FALSE");
  expect((await explore(model, { workers: 2, eagerThreads: true })).stats.distinct).toBe(100); // 20 jobs times 5 rounds
});
