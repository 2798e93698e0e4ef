// Each replacement computes its tool's values, and a Quint spec must pass with those of both its tools.
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { Dialect } from "../../src/core/ir/ir.ts";
import { check, explore, prove, readModel } from "../../src/index.ts";
import { module, talus } from "../apps/cli/talus.ts";
import { hasQuint, useOwnCache } from "../frontend/quint/quint.ts";
import { temporaryFolder } from "../temporary-folder.ts";
import { modelOfLines } from "./model-of-lines.ts";

useOwnCache();

const r = String.raw;
const files = {
  "Inner.tla": module(
    "Inner",
    "EXTENDS Integers",
    "CONSTANT N",
    "VARIABLE y",
    r`Half(v) == v \div N`,
    "Store(v) == LET w == v - 1 IN y' = w % N",
    r`ASSUME N \div 1 = N`,
  ),
};

// x is -7. Columns: the action, and then y in the dialects tlc, apalache and quint.
const rows: readonly (readonly [string, ...(number | "error")[]])[] = [
  [r`y' = x \div 2`, -4, -4, -3],
  ["y' = x % 2", 1, 1, -1],
  [r`y' = (-7) \div 2`, -4, -3, -3],
  [r`y' = 7 \div (x + 5)`, "error", -3, -3],
  [r`y' = x \div (-2)`, "error", 4, 3],
  [r`y' = (-7) \div (-2)`, "error", 3, 3],
  ["y' = x % (-2)", "error", 1, -1],
  [r`y' = 7 \div (x + 7)`, "error", "error", "error"],
  ["y' = 10 * I!Half(-7) + I!Half(x)", -44, -34, -33],
  ["I!Store(0)", 1, -1, -1],
  ["I!Store(x + 7)", 1, 1, -1],
];

describe.each<Dialect>(["tlc", "apalache", "quint"])("in the dialect %s", (dialect) => {
  const column = ["tlc", "apalache", "quint"].indexOf(dialect);
  test.each(rows.map(([action, ...values]) => [action, values[column]] as const))("%s gives %s", async (action, y) => {
    const lines = [
      "VARIABLES x, y",
      "I == INSTANCE Inner WITH N <- 2",
      "Init == x = -7 /\\ y = 0",
      `Next == x' = x /\\ ${action}`,
      `Inv == y \\in {0, ${y === "error" ? 0 : y}}`,
    ];
    const model = modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv", files, { dialect });
    for (const answer of [
      await explore(model, { workers: 1 }),
      await check(model, { engines: ["bounded"], length: 1 }),
    ])
      expect(answer.verdict.kind).toBe(y === "error" ? "evaluation-error" : "holds");
  });
});

const spec = (value: string) => ({
  "S.tla": module("S", "EXTENDS Integers", "VARIABLE y", "Init == y = 0", `Next == y' = ${value}`, "Inv == y # -3"),
  "S.cfg": "INIT Init NEXT Next",
});

test("talus tlc stops at a negative divisor", async () => {
  const { code, stdout } = await talus.run(["tlc", "S"], spec(r`7 \div (y - 2)`));
  expect(code).toBe(75);
  expect(stdout).toMatch(/\\div.*positive/);
});

test("talus apalache truncates constants", async () => {
  const line = ["apalache", "check", "--inv=Inv", "--length=2", "S.tla"];
  expect(await talus.run(line, spec(r`(-7) \div 2`))).toMatchObject({ code: 12 });
});

describe.runIf(hasQuint)("Quint", () => {
  const text = `module m {
  var n: int
  var y: int
  action init = all { n' = -7, y' = 0 }
  action store(e) = all { n' = n, y' = e }
  action agreed = store(-7 / 2)
  action disputed = store(n / 2)
  action repeated = store(Map(n -> -4, -7 -> -3).get(n))
  action step = disputed
  val notThree = y != -3
  val notFour = y != -4
  val small = y > -5 and n == -7
}`;

  test.each([
    ["agreed", "notThree", "violated", []],
    ["agreed", "notFour", "holds", []],
    ["disputed", "notThree", "violated", []],
    ["disputed", "notFour", "violated", ["W292"]],
    ["disputed", "small", "holds", []],
    ["repeated", "notThree", "violated", []],
    ["repeated", "notFour", "violated", ["W367"]],
  ])("with %s, %s is %s", async (next, invariant, kind, codes) => {
    const path = join(temporaryFolder({ "m.qnt": text }), "m.qnt");
    const { verdict, warnings } = await explore(await readModel({ spec: path, next, invariants: [invariant] }), {
      workers: 1,
    });
    expect([verdict.kind, warnings.map(({ code }) => code)]).toEqual([kind, codes]);
  });

  test("a proof covers both tools", async () => {
    const path = join(temporaryFolder({ "m.qnt": text }), "m.qnt");
    const answer = await prove(await readModel({ spec: path, invariants: ["small"] }), { workers: 1 });
    expect(answer.verdict.kind).toBe("proved");
  });

  test.each([
    ["apalache", "disputed", "notFour"],
    ["apalache", "repeated", "notFour"],
    ["veil", "disputed", "notThree"],
  ])("quint verify --backend %s --step %s violates only %s", async (backend, step, violated) => {
    for (const invariant of ["notThree", "notFour"]) {
      const line = `quint verify m.qnt --invariant ${invariant} --max-steps 2 --backend ${backend} --step ${step}`;
      expect((await talus.run(line.split(" "), { "m.qnt": text })).code).toBe(invariant === violated ? 1 : 0);
    }
  });
});
