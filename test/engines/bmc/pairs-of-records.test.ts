// Lemmas about pairs of records in the bounded search: NOTE(by fields) under symmetry breaking, and the budget of the
// queries that filter their cells.
import { expect, test, vi } from "vitest";
import { Feasibility } from "../../../encodings/unrolling/feasibility.ts";
import { spend, ticks, workwatch } from "../../../src/runtime/index.ts";
import { bounded } from "../../commands/portfolio/alone.ts";
import { withTuning } from "../../override-tuning.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const config = "INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE";

/** The integers of `Shop` are symmetric names. */
const orders = modelOfLines(
  [
    "VARIABLE queue",
    "Shop == 1..2",
    "Order == [item : 1..3, size : 1..4, day : 1..5]",
    "Inv == \\A s \\in Shop : \\A a, b \\in queue[s] : a.item = b.item => a.size = b.size",
    "Init == queue \\in [Shop -> SUBSET Order] /\\ Inv",
    "Next == \\E s \\in Shop : \\E a \\in queue[s] : queue' = [queue EXCEPT ![s] = @ \\ {a}]",
  ],
  config,
);

async function workOfSearch(): Promise<number> {
  const worked = workwatch();
  const { verdict } = await bounded(orders, { length: 1, findVacuous: false, crossCheck: false });
  expect(verdict).toMatchObject({ kind: "holds", depth: 1 });
  return worked();
}

test("symmetry breaking keeps the encoding by fields", async () => {
  expect(3 * (await workOfSearch())).toBeLessThan(
    await withTuning({ "quantifiers.minCellsByFields": 256 }, workOfSearch),
  );
});

test("costly queries that drop no cell have a budget", async () => {
  const { feasible } = Feasibility.prototype;
  const queries = vi.spyOn(Feasibility.prototype, "feasible").mockImplementation(function (
    this: Feasibility,
    ...query
  ) {
    spend(1000 * ticks.symbolicValue);
    return feasible.apply(this, query);
  });
  const countWith = async (filtering: number): Promise<number> => {
    queries.mockClear();
    await withTuning({ "bounded.expansions.filtering": filtering }, workOfSearch);
    return queries.mock.calls.filter(([, matters]) => matters === true).length;
  };
  const [few, all] = [await countWith(0), await countWith(100)];
  queries.mockRestore();
  expect(2 * few).toBeLessThan(all);
});

// The first node always sends n = 1. Its message decides the quantifier, unless a permutation puts it last.
test.each([
  ["Node", "CONSTANT Node", "CONSTANT Node = {a, b}"],
  ["1..2", "", ""],
])("an error that only a permutation of %s meets is found", async (nodes, declared, values) => {
  const lines = [
    `${declared} VARIABLES msgs, sent`,
    "Init == msgs = {} /\\ sent = {}",
    `Next == \\E p \\in (${nodes}) \\ sent, k \\in {2, 4} :`,
    "  sent' = sent \\cup {p} /\\ msgs' = msgs \\cup {[from |-> p, n |-> IF sent = {} THEN 1 ELSE k]}",
    "Inv == msgs = {} \\/ \\E m \\in msgs : <<TRUE>>[m.n]",
  ];
  const search = () => bounded(modelOfLines(lines, `${config} ${values}`), { length: 2, findVacuous: false });
  const { verdict } = await withTuning({ "quantifiers.minCellsByFields": 1 }, search);
  expect(verdict.kind).toBe("evaluation-error");
});
