// How the trace page infers processes and messages.
import { expect, test } from "vitest";
import { whatIf } from "../../../src/commands/api/what-if.ts";
import { endsOf, messagesOf } from "../../../src/apps/web/trace/messages-of.ts";
import { processesOf } from "../../../src/apps/web/trace/processes.ts";
import type { TraceState } from "../../../src/core/trace/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";

/** Builds a trace of three states by always taking the first successor, and returns its messages and processes. */
function analyse(definitions: string, handled: readonly (readonly string[])[] = []) {
  const text = `---- MODULE M ----\nEXTENDS Naturals, TLC\nVARIABLES pc, x\n${definitions}\n====`;
  const simulator = whatIf(readModel({ spec: "M.tla" }, memoryHost({ "M.tla": text })));
  const states: TraceState[] = [];
  for (let i = 0; i < 3; i++) states.push(...(simulator?.next(states.at(-1) ?? null).slice(0, 1) ?? []));
  const trace = { variables: ["pc", "x"], states };
  const ends = endsOf(trace);
  const messages = ends === null ? [] : messagesOf(trace, ends, handled);
  return { messages, ...processesOf(trace, messages) };
}

test.each<[source: string, definitions: string, processes: string[], inFirstStep: string[]]>([
  [
    "the domain of pc",
    "Init == pc = (2 :> 0 @@ 10 :> 0) /\\ x = 0 Next == pc' = [pc EXCEPT ![10] = 1] /\\ x' = x",
    ["2", "10"],
    ["10"],
  ],
  ["arguments", `Init == pc = 0 /\\ x = 0 Go(p) == x' = p /\\ pc' = pc Next == \\E p \\in {"a"} : Go(p)`, ["a"], ["a"]],
  [
    "senders and receivers, also inside records",
    `Init == pc = 0 /\\ x = [net |-> {}] Next == pc' = pc /\\ x' = [net |-> {[src |-> "a", dst |-> "b"]}]`,
    ["a", "b"],
    ["a"],
  ],
  [
    "the receiver field that most messages have",
    `Init == pc = 0 /\\ x = {}
Next == pc' = pc /\\ x' = IF x = {} THEN {[from |-> "a", to |-> "b", target |-> "c"]} ELSE {[from |-> "b", to |-> "a"]}`,
    ["a", "b"],
    ["a"],
  ],
  ["no record's fields", "Init == pc = 0 /\\ x = [a |-> 0, b |-> 0] Next == x' = x /\\ pc' = 1", [], []],
])("the names of processes come from %s", (_, definitions, all, inFirstStep) => {
  const { names, byStep } = analyse(definitions);
  expect([names, [...byStep[1]]]).toEqual([all, inFirstStep]);
});

test("a message is received by the step that consumes it, one copy at a time", () => {
  const { messages } = analyse(`Init == pc = 0 /\\ x = ([from |-> 1, to |-> 2] :> 2)
Take(m) == pc' = 1 /\\ x' = [x EXCEPT ![m] = @ - pc]
Next == \\E m \\in DOMAIN x : Take(m)`);
  // The bag starts with two copies. The first step handles one but keeps it, and the second step removes it.
  expect(messages.map(({ received }) => received)).toEqual([2, null]);
});

test("a message that no step handles is not received by the step that loses it", () => {
  const spec = `Init == pc = 0 /\\ x = {[from |-> 1, to |-> 2]} Lose(m) == pc' = 0 /\\ x' = {} Next == \\E m \\in x : Lose(m)`;
  expect(analyse(spec, [[], []]).messages).toMatchObject([{ received: null }]);
});

test.each<[title: string, send: string, receive: string, arrows: string[]]>([
  ["no field names a process", '[type |-> "ping"]', 'Get("b", m)', ["a 1 b 2"]],
  ["a field names only the receiver", '[type |-> "ping", to |-> "c"]', "Take(m)", ["a 1 c 2"]],
  ["the receiver is no process", '[type |-> "ping"]', "Take(m)", ["a 1 (global) 2"]],
])("the sender is the process whose action adds the message: %s", (_, message, receive, arrows) => {
  const { messages } = analyse(`Init == pc = 0 /\\ x = {}
Send(p) == pc = 0 /\\ pc' = 1 /\\ x' = {${message}}
Take(m) == pc = 1 /\\ pc' = 2 /\\ x' = x
Get(p, m) == pc = 1 /\\ pc' = 2 /\\ x' = x
Next == (\\E p \\in {"a"} : Send(p)) \\/ \\E m \\in x : ${receive}`);
  expect(messages.map(({ from, sent, to, received }) => `${from} ${sent} ${to} ${received}`)).toEqual(arrows);
});
