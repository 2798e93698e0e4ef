// Temporal formulas that a recursive operator builds from constants.
import { describe, expect, test } from "vitest";
import { exitCodeOf } from "../../../src/commands/answer/index.ts";
import { strategies } from "../../../src/commands/portfolio/strategies.ts";
import { runRow } from "../../../src/commands/runner/run-alone.ts";
import { modelOf } from "../../frontend/model/project.ts";

const formulas = String.raw`---- MODULE Formulas ----
EXTENDS Naturals
VARIABLE v
RECURSIVE Reaches(_), Rises(_), Endless(_), Depends(_)
Reaches(n) == IF n = 0 THEN TRUE ELSE <>(v = n) /\ Reaches(n - 1)
Rises(n) == [](IF n = 0 THEN v # 2 ELSE LET m == n - 1 IN v = 2 => [](v # 2 => Rises(m)))
Endless(n) == <>(v = 1) /\ Endless(n)
Depends(n) == IF n = 0 THEN <>(v = 1) ELSE Depends(n - 1)
====`;

/** `x` counts to 2. It starts again from 0 once. */
const twice = (fairness: string, property: string) =>
  modelOf({
    "Formulas.tla": formulas,
    "M.tla": String.raw`---- MODULE M ----
EXTENDS Naturals
VARIABLES x, again
F == INSTANCE Formulas WITH v <- x
Up == x < 2 /\ x' = x + 1 /\ UNCHANGED again
Reset == x = 2 /\ ~again /\ x' = 0 /\ again' = TRUE
RECURSIVE Fair(_)
Fair(n) == IF n = 0 THEN TRUE ELSE WF_x(x = n - 1 /\ Up) /\ Fair(n - 1)
Spec == x = 0 /\ again = FALSE /\ [][Up \/ Reset]_<<x, again>> /\ ${fairness}
P == ${property}
====`,
    "M.cfg": "SPECIFICATION Spec PROPERTY P CHECK_DEADLOCK FALSE",
  });

describe.each(["explore", "bounded", "diagrams"] as const)("%s", (engine) => {
  test.each([
    ["WF_x(Up)", "F!Reaches(2)", 0],
    ["WF_x(Up)", "F!Reaches(3)", 13],
    ["WF_x(Up)", "\\A n \\in 1..2 : F!Reaches(n)", 0],
    ["WF_x(Up)", "~F!Reaches(3)", 0],
    ["WF_x(Up)", "F!Rises(2)", 0],
    ["WF_x(Up)", "F!Rises(1)", 13],
    ["Fair(2)", "<>(x = 2)", 0],
    ["Fair(1)", "<>(x = 2)", 13],
    ["WF_x(Up)", "F!Endless(1)", 20],
    ["WF_x(Up)", "F!Depends(x)", 20],
  ])("under %s, %s exits with %i", async (fairness, property, code) => {
    const answer = await runRow(strategies[engine], await twice(fairness, property), { workers: 1, length: 7 });
    expect(exitCodeOf(answer)).toBe(code);
  });
});
