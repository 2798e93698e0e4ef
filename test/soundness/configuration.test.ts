// No part of a configuration is silently dropped or misapplied.
import { expect, test } from "vitest";
import { check, exitCodeOf, explore, memoryHost, type Model, readModel } from "../../src/index.ts";

/** Builds a module M in which x cycles through 0, 1, 2. It extends L, where `Op` is the constant C and `Use` calls
 *  `Op`. N instantiates L twice. `definitions` must include Spec and the property P. */
function modelOf(definitions: readonly string[], constants = "", init?: string): Promise<Model> {
  const head = ["---- MODULE M ----", "EXTENDS Integers, L", "VARIABLE x", "Next == x' = (x + 1) % 3"];
  const host = memoryHost({
    "M.tla": [...head, "Safe == x = 0 /\\ [][Next]_x", ...definitions, "===="].join("\n"),
    "L.tla": "---- MODULE L ----\nCONSTANT C\nOp == C\nUse == Op\n====",
    "N.tla": "---- MODULE N ----\nCONSTANT C\nK == INSTANCE L\nINSTANCE L\n====",
    "M.cfg": `SPECIFICATION Spec PROPERTY P CONSTANT C = 0 ${constants}`,
  });
  return readModel({ spec: "M.tla", init }, host);
}

// Columns: the body of Spec, the property, and the exit code: 0 if it holds, 12 for a violated invariant, 13 for
// another property.
test.each([
  ["Safe /\\ [](<>(x = 1) /\\ <>(x = 2))", "[]<>(x = 1)", 0],
  ["Safe /\\ <>(x = 1) /\\ <>(x = 2)", "[]<>(x = 1)", 13],
  ["Safe", "LET F == [](x < 1) IN \\A i \\in {} : F", 0],
  ["Safe", "LET F == [](x < 1) IN \\A <<i, j>> \\in {<<1, 2>>} : F", 12],
  ["Safe", "All({1}, All({}, [](x < 1)))", 0],
  ["Safe", "All({}, All({1}, [](x < 1)))", 0],
  ["Safe", "All({1}, All({2}, [](x < 1)))", 12],
  ["Safe", "\\A k \\in 1..3 : All(3..k, [](x < k))", 0],
  ["Safe", "\\A k \\in 1..3 : All(2..k, [](x < k))", 12],
  ["Safe", "All({}, [][x' > x]_x)", 0],
  ["Safe", "All({1}, [][x' > x]_x)", 13],
  ["Safe", "All({}, <>(x = 1))", 0],
  ["Safe", "All({1}, <>(x = 1))", 13],
])("SPECIFICATION %s PROPERTY %s: exit code %i", async (spec, property, code) => {
  const model = await modelOf(["All(S, G) == \\A e \\in S : G", `Spec == ${spec}`, `P == ${property}`]);
  expect(exitCodeOf(await explore(model, { workers: 1 }))).toBe(code);
  expect(exitCodeOf(await check(model, { engines: ["bounded"], length: 4, workers: 1 }))).toBe(code);
});

// Columns: the overrides, and the values of Op, Use, I!Op, I!Use, J!Op and J!Use, as TLC computes them. Without an
// override they are 0, 0, 1, 1, 2, 2. A is 7, and B is 8.
test.each([
  ["C <- A", "7, 7, 1, 1, 2, 2"],
  ["Op = 3 Op <- A", "7, 7, 1, 7, 2, 7"],
  ["I!Op <- A", "0, 0, 7, 1, 2, 2"],
  ["I!Op <- A J!Op <- B", "0, 0, 7, 1, 8, 2"],
  ["I!Op = 7 J!Op = 8", "0, 0, 7, 1, 8, 2"],
  ["Op <- A I!Op <- B", "7, 7, 8, 7, 2, 7"],
  ["Op <- A Op <- [L] B", "7, 7, 8, 7, 8, 7"],
  ["Op <- [L] B I!Op <- A", "8, 8, 7, 8, 8, 8"],
  ["Op = [L] 7 Op <- B", "8, 8, 7, 8, 7, 8"],
])("no override is dropped or applied to another instance: %s", async (constants, values) =>
  expect(await exitCodeWith("L", constants, `<<Op, Use, I!Op, I!Use, J!Op, J!Use>> = <<${values}>>`)).toBe(0),
);

test.each([
  ["I!K!Op <- A", "<<I!K!Op, J!K!Op, I!Op>> = <<7, 2, 1>>"],
  ["I!Op <- A", "<<I!Op, J!Op, I!K!Op>> = <<7, 2, 1>>"],
  ["I!Op <- A", "ENABLED (x' = I!Op /\\ x' = 7 /\\ J!Op = 2)"],
])("an override follows nested instances: %s gives %s", async (constants, claim) =>
  expect(await exitCodeWith("N", constants, claim)).toBe(0),
);

/** Checks the claim as an invariant, where I and J are instances of `module` with C = 1 and C = 2. */
async function exitCodeWith(module: string, constants: string, claim: string): Promise<number> {
  const instances = [`I == INSTANCE ${module} WITH C <- 1`, `J == INSTANCE ${module} WITH C <- 2`];
  const model = await modelOf([...instances, "A == 7", "B == 8", "Spec == Safe", `P == [](${claim})`], constants);
  return exitCodeOf(await explore(model, { workers: 1 }));
}

test("an ignored value and dropped fairness are reported", async () => {
  const model = await modelOf(["A == 7", "Spec == Safe /\\ WF_x(Next)", "P == <>(x = 0)"], "C <- A", "x = 1");
  // `C <- A` makes the value of C unused, and a given Init replaces the SPECIFICATION with its fairness
  expect((await explore(model, { workers: 1 })).warnings.map(({ code }) => code)).toEqual(["W337", "W338"]);
});
