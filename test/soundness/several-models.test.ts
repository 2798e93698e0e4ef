// The answer for several models claims only what holds for each of them.
import { expect, test } from "vitest";
import { explore, induct, prove } from "../../src/commands/api/index.ts";
import { sweep } from "../../src/commands/api/sweep.ts";
import type { Model } from "../../src/frontend/model/index.ts";
import { modelOfLines, nodes } from "./model-of-lines.ts";

const valuesOfN = (...values: readonly number[]): string[][] => values.map((n) => [`N=${n}`]);

test.each([
  [[1, 2], undefined],
  [[0, 1], ["Node"]],
])("an induction for each N in %j holds for any size of %j", async (values, sets) => {
  const lines = [
    "CONSTANTS Node, N",
    "VARIABLE a",
    "Init == a = {}",
    String.raw`Next == \E n \in Node : a' = a \cup {n}`,
    String.raw`Type == a \subseteq Node`,
    String.raw`Few == N < 2 \/ \A p, q, r \in a : p = q \/ q = r \/ p = r`,
  ];
  const model = modelOfLines(lines, `INIT Init NEXT Next INVARIANT Few CONSTANTS N = 1 ${nodes(2)}`);
  const { verdict } = await sweep(model, valuesOfN(...values), {}, (one) =>
    induct(one, { candidate: ["Type"], workers: 1 }),
  );
  expect(verdict.kind === "proved" ? verdict.anySize?.sets : verdict.kind).toEqual(sets);
});

const ring = (): Model =>
  modelOfLines(["CONSTANT N", "VARIABLE x", "Init == x = 0", "Next == x' = (x + 1) % N"], "INIT Init NEXT Next");

test("the diameter of a sweep is the largest one", async () => {
  const { verdict } = await sweep(ring(), valuesOfN(2, 9), { workers: 1 }, explore);
  expect(verdict).toMatchObject({ kind: "holds", complete: true, depth: 8 });
});

test("a sweep has no diameter if one model was proved", async () => {
  const commands = [prove, explore];
  const { verdict } = await sweep(ring(), valuesOfN(2, 9), {}, (one) => (commands.pop() ?? prove)(one, { workers: 1 }));
  expect(verdict).toMatchObject({ kind: "holds", complete: true, isProved: true });
});
