// As in TLC, an AXIOM is never evaluated. So it may be false, and no proof may assume it.
import { expect, test } from "vitest";
import { check } from "../../src/commands/api/check.ts";
import { induct } from "../../src/commands/api/induct.ts";
import { prove } from "../../src/commands/api/prove.ts";
import { behaviour, run } from "../frontend/model/project.ts";
import { modelOfLines, nodes } from "./model-of-lines.ts";

const basket = [
  "VARIABLE basket",
  "Init == basket = {}",
  "Next == \\E fruit \\in 1..3 : basket' = basket \\cup {fruit}",
  "Light == Cardinality(basket) < 3",
];

test.each<[lines: string, summary: string]>([
  ["AXIOM Singletons == \\A x : Cardinality({x}) = 1", "12"],
  ["AXIOM FALSE", "12"],
  ["AXIOM 1 \\div 0 = 1", "12"],
  ["ASSUMPTION FALSE", "10 E534"],
  ["AXIOM Wrong == 1 = 2  ASSUME Wrong", "10 E534"],
  ["INSTANCE Laws WITH N <- 0", "12"],
  ["L == INSTANCE Laws WITH N <- 0  ASSUME L!Positive", "10 E534"],
  ["AXIOM missing", "150 E220"],
  ["AXIOM basket = {}", "150 E404"],
])("a search with %s", async (lines, summary) => {
  const project = {
    "M.tla": ["EXTENDS FiniteSets, Base", ...basket, lines],
    "M.cfg": `${behaviour} INVARIANT Light`,
    "Base.tla": ["EXTENDS Naturals", "AXIOM \\A n \\in Nat : n >= 0"],
    "Laws.tla": ["EXTENDS Naturals", "CONSTANT N", "AXIOM Positive == N > 0"],
  };
  expect((await run(project)).summary).toBe(summary);
});

test("an AXIOM counts in the name of a later ASSUME, which talus.json may record", async () => {
  const model = modelOfLines([...basket, "AXIOM TRUE", "ASSUME FALSE"], behaviour);
  expect((await check(model, { workers: 1 })).verdict).toMatchObject({ kind: "assumption", name: "assumption 2" });
});

test("a false AXIOM hides no violation from a symbolic engine", async () => {
  const model = modelOfLines([...basket, "AXIOM \\A x : x # x"], `${behaviour} INVARIANT Light`);
  const candidate = ["basket \\in SUBSET (1..3) /\\ Light"];
  expect((await check(model, { engines: ["bounded"], workers: 1 })).verdict.kind).toBe("violated");
  expect((await prove(model, { workers: 1 })).verdict.kind).toBe("violated");
  expect((await induct(model, { candidate, workers: 1 })).verdict.kind).toBe("violated");
});

test.each([
  ["ASSUME", "0"],
  ["AXIOM", "12"],
])("%s about a constant that --cinit chooses: %s", async (keyword, summary) => {
  const lines = [
    "CONSTANT N",
    `${keyword} N > 0`,
    "VARIABLE x",
    "CInit == N \\in 0..2",
    "Init == x = N",
    "Next == x' = x",
  ];
  const project = { "M.tla": ["EXTENDS Naturals", ...lines, "Inv == x > 0"], "M.cfg": `${behaviour} INVARIANT Inv` };
  expect((await run(project, { constantInit: "CInit" })).summary).toBe(summary);
});

test("an AXIOM that bounds a set gives no proof for all sizes", async () => {
  const lines = [
    "CONSTANT Node",
    "AXIOM \\A a, b, c \\in Node : a = b \\/ b = c \\/ a = c",
    "VARIABLE up",
    "Init == up = {}",
    "Next == \\E n \\in Node : up' = up \\cup {n}",
    "Few == \\A a, b, c \\in up : a = b \\/ b = c \\/ a = c",
  ];
  const model = modelOfLines(lines, `${behaviour} CONSTANT ${nodes(2)} INVARIANT Few`);
  expect((await prove(model, { workers: 1 })).verdict).toMatchObject({ kind: "proved", anySize: { sets: [] } });
});
