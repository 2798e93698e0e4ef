// As in TLC, the body of an applied function is an action, also if an operator builds the function from its arguments.
import { describe, expect, test } from "vitest";
import { exitCodeOf } from "../../src/commands/answer/index.ts";
import { check } from "../../src/commands/api/index.ts";
import { modelOf } from "../frontend/model/project.ts";

const model = (next: string) =>
  modelOf({
    "M.tla": String.raw`---- MODULE M ----
EXTENDS Naturals
VARIABLE x
Table(A) == [i \in 1..2 |-> i = 1 /\ A]
Moves(n) == [i \in 1..2 |-> x' = n * i]
Can(A, i) == ENABLED Table(A)[i]
Init == x = 0
Next == ${next}
Low == x < 4
====`,
    "M.cfg": "INIT Init NEXT Next INVARIANT Low CHECK_DEADLOCK FALSE",
  });

describe.each([
  { engines: ["explore"], compile: "never" },
  { engines: ["explore"], compile: "always" },
  { engines: ["bounded"], length: 2 },
] as const)("%j", (options) => {
  test.each([
    ["Table(x' = 4)[1]", 12],
    ["Table(x' = 4)[2]", 0],
    ["Table(x' = 4)[3]", 75],
    ["Table(x' = 1 \\/ x' = 4)[1]", 12],
    ["\\E i \\in 1..2 : Moves(2)[i]", 12],
    ["Moves(2)[1]", 0],
    ["Can(x' = 1, 1) /\\ x' = 4", 12],
    ["Can(x' = 1, 2) /\\ x' = 4", 0],
  ])("%s exits with %i", async (next, code) => {
    expect(exitCodeOf(await check(await model(next), { ...options, workers: 1 }))).toBe(code);
  });
});
