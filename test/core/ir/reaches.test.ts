// Memoized reachability in the IR, also through recursive operators.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Argument, Program } from "../../../src/core/ir/ir.ts";
import { mentionedVariables } from "../../../src/core/ir/mentioned-variables.ts";
import { mentionsPrime } from "../../../src/core/ir/mentions-prime.ts";
import { evaluatedParts, reachable } from "../../../src/core/ir/reachable.ts";
import { reaches } from "../../../src/core/ir/reaches.ts";
import { bodyOfE, definitionOf, programOf } from "./lowered-program.ts";

const head = "EXTENDS Naturals\nVARIABLES x, y\n";

/** Each row has definitions that end with E, whether E mentions a prime, and the variables that it mentions. */
const rows: readonly (readonly [definitions: string, primed: boolean, variables: readonly string[]])[] = [
  ["E == x = 1", false, ["x"]],
  ["E == x' = y", true, ["x", "y"]],
  ["E == UNCHANGED <<y, x>>", true, ["y", "x"]],
  ["A == y' = 1 B == A E == x = 1 /\\ B", true, ["x", "y"]],
  ["A(p) == p E == A(x')", true, ["x"]],
  ["A(o(_)) == o(1) E == A(LAMBDA a : x' = a)", true, ["x"]],
  ["E == LET d == x' IN 1", true, ["x"]],
  ["A == x' = 1 E == y", false, ["y"]],
  ["RECURSIVE A(_) A(n) == IF n = 0 THEN x ELSE A(n - 1) E == A(2)", false, ["x"]],
  ["RECURSIVE A(_) A(n) == IF n = 0 THEN x' ELSE A(n - 1) E == A(2)", true, ["x"]],
];

test.each(rows)("the primes and variables of %s", (text, primed, variables) => {
  const { program, body } = bodyOfE(`${head}${text}`);
  expect(mentionsPrime(program, body)).toBe(primed);
  expect([...mentionedVariables(program, body)].map((id) => program.variables[id].name)).toEqual(variables);
});

/** Two mutually recursive operators. Only A primes x, after its call of B. The search therefore returns to A before it
 *  finds the prime, and must not cache B's call of A as reaching nothing. */
const twoOperators = `${head}RECURSIVE A(_), B(_)
A(n) == IF n = 0 THEN TRUE ELSE B(n - 1) /\\ x' = n
B(n) == n = 0 \\/ (A(n - 1) /\\ y = n)
C(n) == B(n)
D(n) == n = y`;

test.each([
  ["A", "B", "C", "D"],
  ["D", "C", "B", "A"],
  ["B", "A", "D", "C"],
])("mutual recursion, queried in the order %s, %s, %s, %s", (...order) => {
  const program = programOf(twoOperators);
  const answers = new Map(order.map((name) => [name, mentionsPrime(program, definitionOf(program, name).body)]));
  expect(["A", "B", "C", "D"].map((name) => answers.get(name))).toEqual([true, true, true, false]);
  const call = [...reachable(definitionOf(program, "B").body)].find((e) => e.kind === "apply");
  expect(call !== undefined && mentionsPrime(program, call)).toBe(true);
});

test("each expression other than a variable is visited once across all queries", () => {
  const program = programOf(twoOperators);
  const seen: Argument[] = [];
  const isAbsent = reaches((e) => {
    if (e.kind !== "variable") seen.push(e);
    return false;
  });
  for (const { body } of [...program.definitions, ...program.definitions.toReversed()])
    for (const e of reachable(body)) expect(isAbsent(program, e)).toBe(false);
  expect(seen.length).toBe(new Set(seen).size);
});

test("the caller chooses the edges: only the branches of an IF", () => {
  const { program, body } = bodyOfE("VARIABLE x\nE == IF x = 1 THEN 2 ELSE IF TRUE THEN 3 ELSE 4");
  const next = (e: Argument): readonly Argument[] => (e.kind === "if" ? [e.then, e.else] : []);
  const mayBe = (value: number): boolean =>
    reaches((e) => e.kind === "literal" && e.value === value, next)(program, body);
  expect([1, 2, 3, 4].map(mayBe)).toEqual([false, true, true, true]);
});

/** Operators call one another at random, and some prime x. The oracle is a search without memoization. */
test("the memoized search agrees with a plain one on random call graphs", async () => {
  const operatorCount = 8;
  const operatorIndex = fc.nat(operatorCount - 1);
  const operator = fc.record({
    calls: fc.array(operatorIndex, { maxLength: 3 }),
    isPrimed: fc.nat(5).map((n) => n === 0),
    isEquationLast: fc.boolean(),
  });
  const callGraph = fc.array(operator, { minLength: operatorCount, maxLength: operatorCount });
  const plain = (program: Program, e: Argument): boolean =>
    [...reachable(e, (x) => evaluatedParts(x, program))].some((x) => x.kind === "prime");
  await fc.assert(
    fc.property(callGraph, operatorIndex, (operators, start) => {
      const lines = operators.map(({ calls, isPrimed, isEquationLast }, i) => {
        const parts = calls.map((to) => `Op${to}(n)`);
        const equation = isPrimed ? "x' = n" : "x = n";
        return `Op${i}(n) == ${(isEquationLast ? [...parts, equation] : [equation, ...parts]).join(" /\\ ")}`;
      });
      const heads = operators.map((_, i) => `Op${i}(_)`).join(", ");
      const program = programOf(`VARIABLE x\nRECURSIVE ${heads}\n${lines.join("\n")}`);
      const ordered = [...program.definitions.slice(start), ...program.definitions.slice(0, start)];
      for (const { body } of ordered)
        for (const e of reachable(body)) expect(mentionsPrime(program, e)).toBe(plain(program, e));
    }),
    { numRuns: 200 },
  );
});
