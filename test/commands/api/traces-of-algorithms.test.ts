// A trace of a PlusCal algorithm is shown in the algorithm's terms: by process, and with its source locations.
import { expect, test } from "vitest";
import { type Checked, explore, memoryHost, readModel, toJson, toText, translate } from "../../../src/index.ts";
import type { ItfTrace } from "../../../src/core/trace/index.ts";

const algorithm = `---- MODULE M ----
EXTENDS Integers, Sequences
(* --algorithm shop
variables stock = 1;
procedure take(n)
variables old = 0;
begin
  Take: old := stock; stock := stock - n;
  Leave: return;
end procedure;
process clerk = 0
variables orders = 0;
begin
  Count: orders := orders + 1;
end process;
process client \\in 1..2
variables money = 9, things = <<>>;
begin
  Pay: money := money - 4;
  Get: call take(1);
end process;
end algorithm; *)
====
`;

/** Returns the result with the shortest behaviour that violates `invariant`. */
async function violation(text: string, invariant: string): Promise<Checked> {
  const model = await readModel({ spec: "M.tla", invariants: [invariant] }, memoryHost({ "M.tla": text }));
  return explore(model);
}

test("variables are grouped by process", async () => {
  const answer = await violation(algorithm, 'pc[0] = "Count" \\/ stock = 1');
  const parts = toText(answer, { color: false, width: 100 }).split("\n\n");
  expect(parts.filter((part) => part.startsWith("State ")).join("\n")).toBe(`State 1: <Initial predicate>
  stock = 1
  clerk  pc = "Count", stack = <<>>, n = defaultInitValue, old = 0, orders = 0
  client(1)  pc = "Pay", stack = <<>>, n = defaultInitValue, old = 0, money = 9, things = <<>>
  client(2)  pc = "Pay", stack = <<>>, n = defaultInitValue, old = 0, money = 9, things = <<>>
State 2: <Count>  M.tla:14
  clerk  pc: "Count" -> "Done", orders: 0 -> 1
State 3: <Pay(1)>  M.tla:19
  client(1)  pc: "Pay" -> "Get", money: 9 -> 5; things = <<>>
State 4: <Get(1)>  M.tla:20
  client(1)
    pc: "Get" -> "Take",
    stack: <<>> -> <<[n |-> defaultInitValue, pc |-> "Done", procedure |-> "take", old |-> 0]>>,
    n: defaultInitValue -> 1
State 5: <Take(1)>  M.tla:8
  stock: 1 -> 0
  client(1)  pc: "Take" -> "Leave", old: 0 -> 1; money = 5, things = <<>>`);
});

/** Returns the ITF metadata of the first step, which has its source locations. */
async function locations(text: string): Promise<unknown> {
  const { trace } = toJson(await violation(text, "stock = 1"));
  return (trace as ItfTrace).states[1]["#meta"];
}

test("a step has locations in the algorithm and in the translation", async () => {
  const step = { index: 1, action: "Pay(1)", place: "M.tla:19:3" };
  // If the file has no translation, Talus generates one in memory. After `translate`, it is part of the file.
  expect(await locations(algorithm)).toEqual({ ...step, translation: "<translation of M.tla>:44:14" });
  const model = await readModel({ spec: "M.tla" }, memoryHost({ "M.tla": algorithm }));
  const { text } = await translate(model);
  expect(await locations(text ?? "")).toEqual({ ...step, translation: "M.tla:67:14" });
});
