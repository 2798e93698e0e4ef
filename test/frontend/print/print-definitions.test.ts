// Definitions survive printing and parsing, also behind an INSTANCE.
import { expect, test } from "vitest";
import { definitionFaults, modelOf } from "./round-trip.ts";

/**
 * Prints Goal and the hidden definitions that it uses, parses the text, and returns the differences or errors. `root`
 * and `inner` are the bodies of the modules Spec and Inner.
 */
function check(root: string, inner: string, config = ""): readonly string[] {
  const model = modelOf(
    { Spec: `VARIABLE x\n${root}`, Inner: `LOCAL INSTANCE Integers\nVARIABLES u, v\n${inner}` },
    config,
  );
  return definitionFaults(model, [model.lowered?.find("Goal") ?? expect.unreachable("Goal is defined")]);
}

/** A refinement mapping in a LOCAL instance, whose definitions another module cannot name. */
const mapped = "LOCAL I == INSTANCE Inner WITH u <- x.f, v <- x\nGoal == I!Op";

test.each<[title: string, root: string, inner: string, config?: string]>([
  ["fairness", mapped, "Up(d) == u' = u + d\nOp == \\A d \\in 1..2 : SF_<<u, v>>(Up(d) /\\ v' = v)"],
  ["ENABLED beside its action", mapped, "Up == u' = u + 1\nOp == ENABLED Up => Up"],
  ["two variables replaced by one", mapped.replace("x.f", "x"), "Op == ENABLED (u' = 1 /\\ v' = 2)"],
  [
    "two mappings",
    "LOCAL I == INSTANCE Inner WITH u <- x.f, v <- 1\nLOCAL J == INSTANCE Inner WITH u <- x.g, v <- x\nGoal == I!Op /\\ J!Op",
    "Op == WF_u(u' = v)",
  ],
  ["recursion under ENABLED", mapped, "RECURSIVE R(_)\nR(n) == IF n = 0 THEN u' = 0 ELSE R(n - 1)\nOp == ENABLED R(2)"],
  ["a recursive function", mapped, "f[n \\in Nat] == IF n = 0 THEN u ELSE f[n - 1]\nOp == f[2] = v"],
  [
    "an infix and a higher-order operator",
    mapped,
    "a ++ b == a + u\nTwice(F(_)) == F(F(v))\nOp == Twice(LAMBDA n : n ++ 1)",
  ],
  ["values of the configuration", mapped, "LOCAL Set == {}\nOp == u \\in Set", "CONSTANT Set = [Inner] {m1, m2}"],
])("definitions keep their structure: %s", (_, root, inner, config = "") => {
  expect(check(root, inner, config)).toEqual([]);
});

test("fairness under a mapping with a parameter is unprintable", () => {
  expect(check("LOCAL I(p) == INSTANCE Inner WITH u <- x[p], v <- x\nGoal == I(1)!Op", "Op == WF_u(u' = 1)")).toEqual([
    "it has ENABLED or fairness under a mapping that depends on a parameter or on ENABLED",
  ]);
});
