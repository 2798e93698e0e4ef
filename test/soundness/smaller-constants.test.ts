// A proof through smaller instances claims nothing that holds only for them.
import { expect, test } from "vitest";
import type { ProofResult } from "../../src/proofs/task.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { begin } from "../../src/commands/task/run.ts";
import { proveModel } from "../../src/commands/portfolio/prove-model.ts";
import { proveSmaller } from "../../src/proofs/provers/smaller.ts";
import { modelOfLines, nodes } from "./model-of-lines.ts";
import { type WithVerdict, withVerdict } from "../with-verdict.ts";

/** Proves a model of six nodes through smaller ones, without the direct search that `prove` runs in parallel. Returns
 *  null if that gives no proof. Progress messages are appended to `notes`. */
async function check(
  lines: readonly string[],
  config = "",
  notes: string[] = [],
): Promise<WithVerdict<ProofResult> | null> {
  const model = modelOfLines(
    ["CONSTANT Node", "VARIABLE in", "Init == in = {}", "Join(S) == \\E n \\in S : in' = in \\union {n}", ...lines],
    `INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE CONSTANT ${nodes(6)} ${config}`,
  );
  const run = begin({ onNote: (text) => void notes.push(text) });
  const problem = pose(model).problem ?? expect.unreachable("the model is valid");
  const report = await proveSmaller({ model, problem, options: {}, run }, proveModel);
  return report && withVerdict(report);
}

const typeInvariant = "Inv == in \\subseteq Node";
const joining = ["Next == Join(Node)", typeInvariant];

test("an action that needs more nodes is not reported as dead", async () => {
  const report = await check([
    "Reset == Cardinality(in) > 4 /\\ in' = {}",
    "Next == Join(Node) \\/ Reset",
    typeInvariant,
  ]);
  expect(report).toMatchObject({
    verdict: { kind: "proved", restsOn: "first-order-encoding" },
    others: [],
    warnings: [],
  });
  expect(report?.details.untaken).toBeUndefined();
});

test.each([
  ["an assumption", "ASSUME Cardinality(Node) < 5", ""],
  ["a property of initial states", "Few == Cardinality(Node \\ in) < 5", "PROPERTY Few"],
])("%s that only the smaller models satisfy prevents the proof", async (_, line, config) => {
  expect(await check([...joining, line], config)).toBeNull();
});

test("other sets are generalized at the configured number of nodes", async () => {
  // the invariant holds for two keys and six nodes, but not for more of either, so no set may be generalized
  const inv = "Inv == Cardinality(Node) > 4 => Cardinality(in) <= 2";
  const limited = await check(
    ["CONSTANT Key", "Next == Join(Key)", `${inv} /\\ Cardinality(Node) < 7`],
    "Key = {k1, k2}",
  );
  expect(limited).toMatchObject({ verdict: { kind: "proved", anySize: { sets: [] } }, others: [] });
  expect(limited?.verdict).not.toHaveProperty("restsOn");
});

test("an error of a smaller instance is not announced as one of the model", async () => {
  const notes: string[] = [];
  expect(await check(["Next == Cardinality(in) < 4 /\\ Join(Node)", "Inv == in # Node"], "", notes)).toBeNull();
  // the note about the error must be prefixed with the instance that it belongs to
  expect(notes.filter((text) => text.includes("An error is reachable"))).not.toEqual([]);
  expect(notes.filter((text) => text.startsWith("An error is reachable"))).toEqual([]);
});

const inner = String.raw`---- MODULE Inner ----
VARIABLE x
Node == {"a", "b", "c", "d", "e", "f"}
Init == x = {}
Next == \E n \in Node : x' = x \union {n}
Inv == x \subseteq Node
====`;

test.each([
  ["a named instance", ["M == INSTANCE Inner", "First == M!Init", "Step == M!Next", "Safe == M!Inv"], "M!Node"],
  ["an unnamed instance", ["INSTANCE Inner", "First == Init", "Step == Next", "Safe == Inv"], "Node"],
])("a set of strings in %s is resized", async (_, lines, set) => {
  const model = modelOfLines(["VARIABLE x", ...lines], "INIT First NEXT Step INVARIANT Safe", { "Inner.tla": inner });
  const problem = pose(model).problem ?? expect.unreachable("it is valid");
  const report = await proveSmaller({ model, problem, options: {}, run: begin({}) }, proveModel);
  expect(report && withVerdict(report).verdict).toMatchObject({
    kind: "proved",
    anySize: { sets: [set] },
    restsOn: "first-order-encoding",
  });
});
