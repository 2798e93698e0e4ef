// When a trace spec cannot match a line of its log, `explore` names the line and the conjunct that fails.
import { expect, test } from "vitest";
import { searchEndLines } from "../../../src/commands/report/text/verdict-text.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { explore } from "../../../src/commands/api/index.ts";

/** The start of a trace spec; each test appends its own Next. `l` is the index of the next line of the log. */
const spec = `---- MODULE Follow ----
EXTENDS Naturals, Sequences, TLC
VARIABLES l, x
Log == <<[event |-> "set", n |-> 1], [event |-> "add", n |-> 5], [event |-> "drop", n |-> 0]>>
Is(event) == l <= Len(Log) /\\ Log[l].event = event
Set(n) == n = Log[l].n /\\ x' = n
Add(n) == x' = x + n
Shown == x > 0 /\\ x' = Log[l].n
Followed == [](l <= Len(Log) => [](TLCGet("queue") = 1 \\/ l > Len(Log)))
Init == l = 1 /\\ x = 0
`;
const config = "INIT Init\nNEXT Next\nPROPERTY Followed\nCHECK_DEADLOCK FALSE\n";

/** Returns the explanation for the first line of the log that `actions` cannot match. */
async function explainMismatch(actions: string, head = spec): Promise<string> {
  const text = `${head}Next == /\\ ${actions}\n        /\\ l' = l + 1\n====`;
  const model = readModel({ spec: "Follow.tla" }, memoryHost({ "Follow.tla": text, "Follow.cfg": config }));
  const answer = await explore(model);
  const end = answer.details.end;
  if (end === undefined) throw new Error("expected an explanation of where the search ended");
  return `\n${searchEndLines(end, { color: false, width: 100 }, model.sources).join("\n")}\n`;
}

test("no action matches the line", async () => {
  expect(await explainMismatch('(Is("set") /\\ \\E n \\in 1..3 : Set(n))')).toMatchInlineSnapshot(`
    "
      No step matches Log[2]:
        [event |-> "add", n |-> 5]

      Next
        fails  Log[l].event = "set"  Follow.tla:5
               Log[l].event = "add"
               l = 2
    "
  `);
});

test("the closest of an action's choices is shown", async () => {
  expect(
    await explainMismatch('((Is("set") /\\ Set(1)) \\/ (Is("add") /\\ \\E n \\in 1..3 : Set(n)))'),
  ).toMatchInlineSnapshot(`
    "
      No step matches Log[2]:
        [event |-> "add", n |-> 5]

      Set(1) (closest of 3 choices)
        fails  1 = Log[l].n  Follow.tla:6
               Log[l].n = 5
               l = 2
    "
  `);
});

test("the next state differs from the logged one", async () => {
  expect(await explainMismatch('((Is("set") /\\ Set(1)) \\/ (Is("add") /\\ Add(2) /\\ Shown))')).toMatchInlineSnapshot(`
    "
      No step matches Log[2]:
        [event |-> "add", n |-> 5]

      Next
        fails  x' = Log[l].n  Follow.tla:8
               x' = 3
               Log[l].n = 5
               l = 2
    "
  `);
});

test("the log is found in a property that compares only with <=", async () => {
  const head = spec.replace("l > Len(Log)", "~(l <= Len(Log))");
  expect(await explainMismatch('Is("set") /\\ Set(1)', head)).toContain("No step matches Log[2]");
});
